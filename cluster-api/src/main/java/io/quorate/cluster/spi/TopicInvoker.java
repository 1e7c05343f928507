/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.spi;

import io.quorate.cluster.TopicMessage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Calls the body of a subscription. */
@FunctionalInterface
public interface TopicInvoker {
  /** Handles a message; returning acknowledges it, throwing asks for it again. */
  void invoke(@Nullable Object payload, TopicMessage message) throws Exception;

  /**
   * Why the subscription takes no messages at present, such as a stream without a consumer. While
   * there is a reason, it keeps its position, holds no publisher back, and is in the node's
   * warnings. Asked often, from any thread: it must neither block nor throw.
   */
  default Optional<String> pauseReason() {
    return Optional.empty();
  }
}
