/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.tck.lifecycle;

import io.quorate.tck.handlers.AccountsApi;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;

/** Writes when the application scope is about to end. */
@ApplicationScoped
public class LastDeposit {
  void deposit(
      @Observes @BeforeDestroyed(ApplicationScoped.class) Object event, AccountsApi accounts) {
    accounts.depositOne("last");
  }
}
