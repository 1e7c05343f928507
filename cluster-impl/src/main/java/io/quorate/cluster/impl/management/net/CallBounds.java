/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.management.net;

/**
 * The size and concurrency limits for one kind of gRPC call.
 *
 * @param maxMessageBytes the largest message that is read
 * @param permits how many there may be at once
 */
public record CallBounds(int maxMessageBytes, CallPermits permits) {}
