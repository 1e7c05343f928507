/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.management.net;

import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCallStreamObserver;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/**
 * Sends the replies of a server-streaming call from its own thread, which blocks while the client
 * is slow. The backlog stays at its source.
 */
final class PacedReplies<R> {
  /** What answers a call. */
  interface Source<R> {
    /** Sends until it has no more to say, or the client has left. */
    void sendTo(PacedReplies<R> client) throws InterruptedException;
  }

  private final ServerCallStreamObserver<R> client;
  private final Semaphore changes = new Semaphore(0);

  private PacedReplies(StreamObserver<R> client) {
    this.client = (ServerCallStreamObserver<R>) client;
    this.client.setOnReadyHandler(changes::release);
    this.client.setOnCancelHandler(changes::release);
  }

  /** Answers a call that has just begun. */
  static <R> void start(
      StreamObserver<R> client, GrpcErrorMapper errors, Executor threads, Source<R> source) {
    PacedReplies<R> replies = new PacedReplies<>(client);
    threads.execute(
        Context.current()
            .wrap(
                () -> {
                  try {
                    source.sendTo(replies);
                  } catch (InterruptedException e) {
                    // The port has closed, and nobody is there to be told.
                    Thread.currentThread().interrupt();
                  } catch (RuntimeException | Error e) {
                    client.onError(errors.of(e));
                  }
                }));
  }

  /** Whether nobody takes anything any more. */
  boolean isOver() {
    return client.isCancelled();
  }

  /** Waits until the client has room, and sends; does nothing when it has left. */
  void send(R message) throws InterruptedException {
    while (!client.isReady() && !isOver()) {
      changes.acquire();
    }
    if (!isOver()) {
      client.onNext(message);
    }
  }
}
