/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.orders;

/** The message that an order has left the warehouse. */
public record Shipment(int order, String carrier) {}
