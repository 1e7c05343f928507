/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.orders;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;

/** A row in the database: an order was paid. */
@Entity
public class Payment {
  @Id String id = UUID.randomUUID().toString();
  int orderId;

  protected Payment() {}

  Payment(int orderId) {
    this.orderId = orderId;
  }
}
