/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.tck.interception;

import io.quorate.cluster.ClusterHandler;
import io.quorate.cluster.OnRead;

/** A contract that has its bindings from elsewhere. */
public final class Gates {
  private Gates() {}

  /** Has no binding. */
  public interface Open {
    /** Answers the name. */
    @OnRead("pass")
    String pass(String name);
  }

  /** Protects what it declares and what it inherits. */
  @Checked
  public interface Guarded extends Open {
    /** Answers the name. */
    @OnRead("enter")
    String enter(String name);
  }

  /** What is injected. */
  public interface Gate extends Guarded {
    @Override
    String enter(String name);

    /** Is no operation. */
    @Checked
    default String greet(String name) {
      return name;
    }
  }

  /** Checks nothing. */
  @ClusterHandler("gate")
  public static class Handler implements Gate {
    @Override
    public String pass(String name) {
      return name;
    }

    @Override
    public String enter(String name) {
      return name;
    }
  }
}
