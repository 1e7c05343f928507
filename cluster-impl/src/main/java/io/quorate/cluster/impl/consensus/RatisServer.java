/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.consensus;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One Ratis server instance: repairs the files on disk, builds the server and closes it.
 * Thread-safe.
 */
final class RatisServer {
  private static final Logger LOG = LoggerFactory.getLogger(RatisServer.class);
  private static final Duration THREAD_EXIT_TIMEOUT = Duration.ofSeconds(1);

  /** How long a close waits for one that is under way. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final RaftServer server;
  private final RatisThreadGroup threads;
  private final ReentrantLock closing = new ReentrantLock();
  private volatile boolean ending;

  /**
   * Opens what is there; nothing runs yet.
   *
   * @param stateMachine makes that of a group; also told whether this server is ending
   */
  RatisServer(
      ConsensusSettings settings,
      RaftPeerId peerId,
      RaftProperties properties,
      Parameters parameters,
      ConsensusListener listener,
      BiFunction<RaftGroupId, BooleanSupplier, StateMachine> stateMachine)
      throws IOException {
    this.threads = new RatisThreadGroup(peerId.toString(), listener, this::isEnding);
    Path groups = settings.groups();
    TornLogRepair.cut(groups, groups.resolveSibling("removed"));
    for (Path group : GroupFiles.all(groups)) {
      ReceivedSnapshots.recover(group);
      LostVoteRepair.repair(group);
    }
    GroupFiles.refuseFullDisk(groups);
    this.server =
        RaftServer.newBuilder()
            .setServerId(peerId)
            .setGroup(unwritten(settings))
            .setStateMachineRegistry(id -> stateMachine.apply(id, this::isEnding))
            .setThreadGroup(threads)
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setProperties(properties)
            .setParameters(parameters)
            .build();
  }

  private static @Nullable RaftGroup unwritten(ConsensusSettings settings) throws IOException {
    Optional<InitialConfiguration> first = settings.initialConfiguration();
    return first.isEmpty() ? null : first.get().unwritten(settings.groups()).orElse(null);
  }

  private boolean isEnding() {
    return ending;
  }

  RaftServer server() {
    return server;
  }

  RatisThreadGroup threads() {
    return threads;
  }

  /** Whoever closes a server that another thread is closing waits for it: its files are in use. */
  void close() {
    ending = true;
    String id = server.getId().toString();
    boolean locked = false;
    boolean interrupted = false;
    try {
      locked = closing.tryLock(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (!locked) {
      LOG.warn("{}: the log is still being closed, and its files are in use", id);
    }
    try {
      RatisThreadCleanup.endCacheEviction(id, THREAD_EXIT_TIMEOUT);
      server.close();
    } catch (IOException e) {
      LOG.warn("{}: the log did not close cleanly", id, e);
    } finally {
      if (locked) {
        closing.unlock();
      }
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
    RatisThreadCleanup.end(id, THREAD_EXIT_TIMEOUT);
  }
}
