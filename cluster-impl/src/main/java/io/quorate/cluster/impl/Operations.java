/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl;

import io.quorate.cluster.CallOptions;
import io.quorate.cluster.ClusterException;
import io.quorate.cluster.ClusterException.Code;
import io.quorate.cluster.ConfigKeys;
import io.quorate.cluster.HandlerException;
import io.quorate.cluster.NotCommittedException;
import io.quorate.cluster.OutcomeUnknownException;
import io.quorate.cluster.ReadConsistency;
import io.quorate.cluster.ReadResult;
import io.quorate.cluster.impl.format.NamedPayload;
import io.quorate.cluster.impl.format.OperationKey;
import io.quorate.cluster.impl.format.Outcome;
import io.quorate.cluster.impl.format.Utf8;
import io.quorate.cluster.impl.handlers.BoundOperation;
import io.quorate.cluster.impl.writes.WriteRefusal;
import io.quorate.cluster.spi.OperationDefinition.Kind;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Calls of operations by the application: finds them, encodes, sends, and decodes the answer. */
final class Operations {
  private static final int MAX_CALLER = 256;
  private static final byte[] NOTHING = new byte[0];

  private final NodeParts parts;
  private final NodeLifecycle lifecycle;
  private final LeaderCalls leaderCalls;
  private final OperationLookup lookup;
  private final Duration defaultTimeout;
  private final long maxPayload;

  Operations(NodeParts parts, NodeLifecycle lifecycle) {
    this.parts = parts;
    this.lifecycle = lifecycle;
    this.leaderCalls = new LeaderCalls(parts);
    this.lookup = new OperationLookup(parts, lifecycle);
    this.defaultTimeout = parts.config().get(ConfigKeys.WRITE_TIMEOUT);
    this.maxPayload = parts.config().get(ConfigKeys.WRITE_MAX_PAYLOAD);
  }

  void answer(IncomingCalls calls) {
    leaderCalls.answer(calls);
  }

  <R> CompletableFuture<R> write(
      String name, @Nullable Object payload, Type result, CallOptions options) {
    Prepared call;
    try {
      call = prepare(name, payload, options, false);
    } catch (ClusterException e) {
      return CompletableFuture.failedFuture(e);
    }
    Duration timeout = options.timeout().orElse(defaultTimeout);
    if (call.operation().definition().kind() == Kind.LEADER) {
      return leaderCalls
          .call(call.operation(), call.payload(), options.caller(), timeout)
          .thenApply(outcome -> this.<R>answer(call.operation(), outcome, result));
    }
    OperationKey key = call.operation().key();
    return new WriteFuture<R>(
        parts
            .writer()
            .write(
                call.payload() == null ? key.withNull() : key,
                call.command(),
                options.caller().orElse(null),
                timeout),
        applied -> {
          parts.reads().sawIndex(applied.index());
          return answer(call.operation(), applied.outcome(), result);
        },
        parts.counters());
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals", "NullAway"})
  // the caller says what the reply is; an operation without reply answers null
  private <R> R answer(BoundOperation operation, Outcome outcome, Type result) {
    return switch (outcome) {
      case Outcome.Success success -> {
        try {
          yield (R) operation.decodeReply(success.bytes(), result);
        } catch (RuntimeException e) {
          String done =
              operation.definition().kind() == Kind.READ ? "" : "the operation was done, but ";
          throw new HandlerException(e.getClass().getName(), done + e.getMessage());
        }
      }
      case Outcome.NullReply none -> null;
      case Outcome.HandlerError error -> throw new HandlerException(error.type(), error.message());
      case Outcome.Refused refused ->
          throw new OutcomeUnknownException(Code.LEADER_LOST, refused.detail());
    };
  }

  <R> CompletableFuture<ReadResult<R>> read(
      String name,
      @Nullable Object payload,
      Type result,
      ReadConsistency consistency,
      CallOptions options) {
    Prepared call;
    try {
      call = prepare(name, payload, options, true);
    } catch (ClusterException e) {
      return CompletableFuture.failedFuture(e);
    }
    return parts
        .reads()
        .read(
            call.operation(), call.payload(), consistency, options.timeout().orElse(defaultTimeout))
        .thenApply(
            read ->
                new ReadResult<>(
                    answer(call.operation(), read.value(), result), read.appliedIndex()));
  }

  @SuppressWarnings("ArrayRecordComponent") // handed on, never compared
  private record Prepared(BoundOperation operation, byte @Nullable [] payload) {
    byte[] command() {
      byte[] bytes = payload == null ? NOTHING : payload;
      return operation.takesAnyName()
          ? new NamedPayload(operation.operation(), bytes).encode()
          : bytes;
    }
  }

  private Prepared prepare(
      String name, @Nullable Object payload, CallOptions options, boolean read) {
    if (parts.state().isApplyThread()) {
      throw refused(
          Code.CALLED_FROM_APPLY,
          "operation \""
              + name
              + "\" was called from a replicated method, where waiting for it would never end;"
              + " change the handler's own state there, and call from outside");
    }
    if (lifecycle.isClosed()) {
      throw refused(Code.CLOSED, "the node is closed");
    }
    if (parts.halt().isHalted()) {
      throw refused(Code.HALTED, "this node is halted: " + parts.halt().reason().orElse(""));
    }
    BoundOperation operation = lookup.find(name, payload, options.version(), read);
    if (operation.definition().kind() == Kind.WRITE) {
      Optional<WriteRefusal> disk = parts.disk().refusal();
      if (disk.isPresent()) {
        throw refused(disk.get().code(), disk.get().message());
      }
    }
    options
        .caller()
        .ifPresent(
            caller -> {
              if (!Utf8.isWellFormed(caller)) {
                throw refused(Code.BAD_PAYLOAD, "the caller's name has half of a surrogate pair");
              }
              if (caller.getBytes(StandardCharsets.UTF_8).length > MAX_CALLER) {
                throw refused(Code.TOO_LARGE, "the caller's name has more than 256 bytes");
              }
            });
    byte @Nullable [] bytes = encode(operation, payload);
    if (bytes == null) {
      boolean known = read || parts.state().tables().hasNulls();
      return new Prepared(operation, known ? null : NOTHING);
    }
    parts
        .state()
        .tables()
        .shapes()
        .unseen(operation.key(), bytes)
        .ifPresent(
            unseen -> {
              throw refused(
                  Code.VERSION_MISMATCH,
                  unseen
                      + " of \""
                      + name
                      + "\" is not known to every configured node yet; leave it out until all are"
                      + " upgraded");
            });
    return new Prepared(operation, bytes);
  }

  private byte @Nullable [] encode(BoundOperation operation, @Nullable Object payload) {
    if (payload instanceof String text && !Utf8.isWellFormed(text)) {
      throw refused(
          Code.BAD_PAYLOAD,
          "the payload of \""
              + operation.operation()
              + "\" is a text with half of a surrogate pair");
    }
    byte @Nullable [] bytes;
    try {
      bytes = operation.encodePayload(payload);
      if (operation.definition().kind() != Kind.READ
          || payload == null
          || payload instanceof byte[]
          || payload instanceof String) {
        // What cannot be decoded must not enter the log: applying it would halt every node.
        Object decoded = operation.decodePayload(bytes);
        if (operation.isMisfit(decoded)) {
          throw new IllegalArgumentException(
              "no " + operation.definition().payloadType().getTypeName());
        }
        if (operation.isMissing(decoded)) {
          throw refused(
              Code.BAD_PAYLOAD,
              "the payload of \""
                  + operation.operation()
                  + "\" is missing; send a "
                  + operation.definition().payloadType().getTypeName());
        }
      }
    } catch (NotCommittedException e) {
      throw e;
    } catch (RuntimeException | StackOverflowError e) {
      throw refused(
          Code.BAD_PAYLOAD,
          "the payload of \"" + operation.operation() + "\" is " + e.getMessage());
    }
    if (bytes != null && bytes.length > maxPayload) {
      throw refused(
          Code.TOO_LARGE,
          "the payload of \""
              + operation.operation()
              + "\" has "
              + bytes.length
              + " bytes, quorate.write.max-payload-bytes = "
              + maxPayload
              + " are allowed");
    }
    return bytes;
  }

  private static NotCommittedException refused(Code code, String message) {
    return NotCommittedException.of(code, message);
  }

  /** Unwraps what a stage failed with. */
  static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }
}
