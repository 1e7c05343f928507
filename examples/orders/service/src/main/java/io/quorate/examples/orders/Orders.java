/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.orders;

import io.quorate.cluster.NotCommittedException;
import io.quorate.cluster.OnRead;
import io.quorate.cluster.OnWrite;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import org.eclipse.microprofile.faulttolerance.Retry;

/** The contract of the order book. Its interceptors and constraints run once, at the caller. */
public interface Orders extends Listing<Order> {
  /** Repeats only attempts that were certainly not applied, so no order is placed twice. */
  @OnWrite("place")
  @Retry(retryOn = NotCommittedException.class, delay = 500, maxRetries = 5)
  Order place(@NotNull @Valid NewOrder order);

  /** Must be called in the transaction that records the payment; a rollback does not undo it. */
  @OnWrite("mark-paid")
  @Transactional(TxType.MANDATORY)
  Order markPaid(int id) throws NotOpenException;

  @OnWrite("cancel")
  Order cancel(int id) throws NotOpenException;

  /** The sum of all paid orders, in cents. */
  @OnRead("revenue")
  long revenue();
}
