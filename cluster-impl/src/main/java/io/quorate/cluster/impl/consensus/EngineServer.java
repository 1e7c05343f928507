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
 * The engine's server, from its opening over what is on the disk to its end. Safe for use from any
 * thread.
 */
final class EngineServer {
  private static final Logger LOG = LoggerFactory.getLogger(EngineServer.class);
  private static final Duration STRAGGLERS = Duration.ofSeconds(1);

  /** How long a close waits for one that is under way. */
  private static final Duration CLOSE = Duration.ofSeconds(5);

  private final RaftServer server;
  private final EngineThreads threads;
  private final ReentrantLock closing = new ReentrantLock();
  private volatile boolean ending;

  /**
   * Opens what is there; nothing runs yet.
   *
   * @param stateMachine makes that of a group; also told whether this server is ending
   */
  EngineServer(
      ConsensusSettings settings,
      RaftPeerId peerId,
      RaftProperties properties,
      Parameters parameters,
      ConsensusListener listener,
      BiFunction<RaftGroupId, BooleanSupplier, StateMachine> stateMachine)
      throws IOException {
    this.threads = new EngineThreads(peerId.toString(), listener, this::isEnding);
    Path groups = settings.groups();
    TornLogRepair.cut(groups, groups.resolveSibling("removed"));
    for (Path group : GroupFiles.all(groups)) {
      ReceivedSnapshots.tidy(group);
      LostVotes.replace(group);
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
    Optional<InitialConfiguration> first = settings.firstVoters();
    return first.isEmpty() ? null : first.get().unwritten(settings.groups()).orElse(null);
  }

  private boolean isEnding() {
    return ending;
  }

  RaftServer server() {
    return server;
  }

  EngineThreads threads() {
    return threads;
  }

  /** Whoever closes a server that another thread is closing waits for it: its files are in use. */
  void close() {
    ending = true;
    String id = server.getId().toString();
    boolean alone = false;
    boolean interrupted = false;
    try {
      alone = closing.tryLock(CLOSE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      interrupted = true;
    }
    if (!alone) {
      LOG.warn("{}: the log is still being closed, and its files are in use", id);
    }
    try {
      RatisThreadCleanup.endCacheEviction(id, STRAGGLERS);
      server.close();
    } catch (IOException e) {
      LOG.warn("{}: the log did not close cleanly", id, e);
    } finally {
      if (alone) {
        closing.unlock();
      }
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
    RatisThreadCleanup.end(id, STRAGGLERS);
  }
}
