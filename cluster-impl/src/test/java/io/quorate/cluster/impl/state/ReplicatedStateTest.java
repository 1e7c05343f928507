/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cluster.ClusterHandler;
import io.quorate.cluster.LoadSnapshot;
import io.quorate.cluster.OnWrite;
import io.quorate.cluster.SaveSnapshot;
import io.quorate.cluster.TopicHeaders;
import io.quorate.cluster.impl.consensus.IncompatibleNodeException;
import io.quorate.cluster.impl.consensus.LogPosition;
import io.quorate.cluster.impl.consensus.SnapshotImage;
import io.quorate.cluster.impl.format.LogFrameWriter;
import io.quorate.cluster.impl.format.OperationKey;
import io.quorate.cluster.impl.format.Outcome;
import io.quorate.cluster.impl.format.Publication;
import io.quorate.cluster.impl.handlers.BoundOperation;
import io.quorate.cluster.impl.handlers.HandlerRegistry;
import io.quorate.cluster.impl.telemetry.NodeCounters;
import io.quorate.cluster.impl.threads.Threads;
import io.quorate.cluster.impl.topics.TopicCommand;
import io.quorate.cluster.spi.HandlerDefinition;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplicatedStateTest {
  private static final OperationKey APPEND = new OperationKey("list", "append", 1, (byte) 3);
  private static final OperationKey BREAK = new OperationKey("list", "break", 1, (byte) 3);
  private static final OperationKey DIE = new OperationKey("list", "die", 1, (byte) 3);

  private final List<Outcome> outcomes = new ArrayList<>();
  private final OutcomeSinks sinks = new OutcomeSinks();
  private final LogFrameWriter writer = new LogFrameWriter();
  private Threads threads;
  private Replica replica;
  private long index;

  /** A reply that has no JSON. */
  public record Mean(double value) {}

  /** One copy of the state with what its handler holds. */
  private static final class Replica {
    final List<String> list = new ArrayList<>();
    final HandlerRegistry handlers;
    final HaltSwitch halt = new HaltSwitch("n1", reason -> {});
    final ReplicatedState state;

    Replica(Threads threads, OutcomeSinks sinks, boolean deduplicate, HandlerRegistry registry) {
      this.handlers = registry == null ? registry(list) : registry;
      this.state =
          new ReplicatedState(
              new ApplierSettings(
                  "n1",
                  1 << 20,
                  Long.MAX_VALUE,
                  deduplicate,
                  new Spool(Path.of("target", "spool"))),
              handlers,
              sinks,
              halt,
              new NodeCounters(),
              threads);
    }

    static HandlerRegistry registry(List<String> list) {
      HandlerDefinition definition =
          HandlerDefinition.named("list")
              .onWrite(
                  "append",
                  String.class,
                  String.class,
                  (text, context) -> {
                    list.add(text + "@" + context.logTime().toEpochMilli());
                    return String.join(",", list);
                  })
              .onWrite(
                  "break",
                  String.class,
                  void.class,
                  (text, context) -> {
                    throw new IllegalArgumentException((String) text);
                  })
              .onWrite(
                  "die",
                  String.class,
                  void.class,
                  (text, context) -> {
                    throw new AssertionError(text);
                  })
              .onWrite(
                  "speechless",
                  String.class,
                  void.class,
                  (text, context) -> {
                    throw new IllegalStateException() {
                      @Override
                      public String getMessage() {
                        throw new AssertionError("a bug in an exception");
                      }
                    };
                  })
              .onWrite("mean", String.class, Mean.class, (text, context) -> new Mean(Double.NaN))
              .snapshot(
                  1,
                  () -> {
                    byte[] saved = String.join("\n", list).getBytes(StandardCharsets.UTF_8);
                    return out -> out.write(saved);
                  },
                  (in, version) -> {
                    list.clear();
                    String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
                    if (!text.isEmpty()) {
                      list.addAll(List.of(text.split("\n")));
                    }
                  })
              .build();
      return new HandlerRegistry(List.of(), List.of(definition), List.of());
    }
  }

  @BeforeEach
  void start() throws Exception {
    threads = new Threads("n1");
    replica = new Replica(threads, sinks, true, null);
    system(new SystemCommand.EnableOperations(replica.handlers.replicatedOperations()));
    system(new SystemCommand.OpenSession("n1", 10_000));
    sinks.add(1, (at, first, applied) -> outcomes.addAll(List.of(applied)));
  }

  @AfterEach
  void close() {
    threads.close();
  }

  private void system(SystemCommand command) throws Exception {
    writer.begin(1_000);
    writer.command(0, 7, 0, command.key(), null, null, command.encode());
    apply(writer.finish());
  }

  private void apply(byte[] frame) throws Exception {
    index++;
    CompletableFuture<?> done = replica.state.apply(new LogPosition(1, index), frame);
    done.get(5, TimeUnit.SECONDS);
  }

  private Outcome command(long time, long session, long sequence, long below, OperationKey key)
      throws Exception {
    writer.begin(time);
    byte[] payload = ("c" + sequence).getBytes(StandardCharsets.UTF_8);
    writer.command(session, sequence, below, key, null, null, payload);
    outcomes.clear();
    apply(writer.finish());
    return outcomes.get(0);
  }

  @Test
  void repeatedCommand_isAppliedOnceAndAnsweredTheSame() throws Exception {
    Outcome first = command(1_000, 1, 1, 1, APPEND);
    Outcome again = command(2_000, 1, 1, 1, APPEND);
    assertEquals(first, again);
    assertEquals(List.of("c1@1000"), replica.list);
  }

  @Test
  void repeatedCommand_isAppliedTwice_whenDeduplicationIsOff() throws Exception {
    replica = new Replica(threads, sinks, false, null);
    system(new SystemCommand.EnableOperations(replica.handlers.replicatedOperations()));
    system(new SystemCommand.OpenSession("n1", 10_000));
    command(1_000, 1, 1, 1, APPEND);
    command(1_000, 1, 1, 1, APPEND);
    assertEquals(2, replica.list.size());
  }

  @Test
  void acknowledgedCommand_isNeverAppliedAgain() throws Exception {
    command(1_000, 1, 1, 1, APPEND);
    command(1_000, 1, 2, 2, APPEND);
    Outcome stray = command(1_000, 1, 1, 1, APPEND);
    assertEquals(
        RefusalCode.ACKNOWLEDGED.number(), assertInstanceOf(Outcome.Refused.class, stray).code());
    assertEquals(2, replica.list.size());
  }

  @Test
  void commandGivenUpBeforeItCame_isNotApplied() throws Exception {
    command(1_000, 1, 5, 5, APPEND);
    assertInstanceOf(Outcome.Refused.class, command(1_000, 1, 3, 1, APPEND));
    assertEquals(List.of("c5@1000"), replica.list);
  }

  @Test
  void silentSession_expiresByLogTimeAndIsRefused() throws Exception {
    command(1_000, 1, 1, 1, APPEND);
    system(new SystemCommand.OpenSession("n2", 60_000));
    sinks.add(2, (at, first, applied) -> outcomes.addAll(List.of(applied)));
    command(11_500, 2, 1, 1, APPEND);
    Outcome late = command(11_500, 1, 1, 1, APPEND);
    assertEquals(
        RefusalCode.SESSION_EXPIRED.number(), assertInstanceOf(Outcome.Refused.class, late).code());
    assertEquals(2, replica.list.size());
  }

  @Test
  void logTime_neverGoesBack() throws Exception {
    command(5_000, 1, 1, 1, APPEND);
    command(4_000, 1, 2, 1, APPEND);
    assertEquals(List.of("c1@5000", "c2@5000"), replica.list);
  }

  @Test
  void operationNotEnabled_isRefusedAlikeEverywhere() throws Exception {
    OperationKey unknown = new OperationKey("list", "append", 2, (byte) 3);
    assertInstanceOf(Outcome.Refused.class, command(1_000, 1, 1, 1, unknown));
    assertFalse(replica.halt.isHalted());
  }

  @Test
  void enablingAnOperationThatThisNodeLacks_haltsIt() {
    assertThrows(
        Exception.class, () -> system(new SystemCommand.EnableOperations(List.of("list/clear@1"))));
    assertTrue(replica.halt.reason().orElse("").contains("list/clear@1"));
  }

  @Test
  void exceptionOfTheBody_isAnAnswerAndRemembered() throws Exception {
    Outcome first = command(1_000, 1, 1, 1, BREAK);
    assertEquals(
        IllegalArgumentException.class.getName(),
        assertInstanceOf(Outcome.HandlerError.class, first).type());
    assertEquals(first, command(1_000, 1, 1, 1, BREAK));
    assertFalse(replica.halt.isHalted());
  }

  @Test
  void exceptionThatHasNoWords_isAnAnswerToo() throws Exception {
    Outcome outcome = written(operation("speechless").key(), new byte[0]);
    assertEquals("", assertInstanceOf(Outcome.HandlerError.class, outcome).message());
  }

  @Test
  void errorOfTheBody_haltsTheNodeAndNothingIsAppliedAfter() {
    assertThrows(Exception.class, () -> command(1_000, 1, 1, 1, DIE));
    assertTrue(replica.halt.isHalted());
    assertThrows(Exception.class, () -> command(1_000, 1, 2, 1, APPEND));
    assertEquals(List.of(), replica.list);
  }

  private Outcome written(OperationKey key, byte[] payload) throws Exception {
    writer.begin(1_000);
    writer.command(1, index, 1, key, null, null, payload);
    outcomes.clear();
    apply(writer.finish());
    return outcomes.get(0);
  }

  private BoundOperation operation(String name) {
    return replica.handlers.names().versions(name, false).getFirst();
  }

  /** Takes a number, and cannot do without. */
  @ClusterHandler("counter")
  public static class Counting {
    @OnWrite("grow")
    long grow(long by) {
      return by;
    }

    @SaveSnapshot
    void save(OutputStream out) {}

    @LoadSnapshot
    void load(InputStream in) {}
  }

  @Test
  void missingNumber_inOldLogs_isAnAnswer() throws Exception {
    replica =
        new Replica(
            threads,
            sinks,
            true,
            new HandlerRegistry(List.of(new Counting()), List.of(), List.of()));
    system(new SystemCommand.EnableOperations(replica.handlers.replicatedOperations()));
    system(new SystemCommand.OpenSession("n1", 10_000));
    BoundOperation grow = operation("grow");
    assertInstanceOf(
        Outcome.HandlerError.class,
        written(grow.key(), grow.payloadCodec().encode(null, long.class)));
    assertFalse(replica.halt.isHalted());
  }

  /** Takes its payload's order for what it is. */
  @ClusterHandler("post")
  public static class Post {
    @OnWrite("label")
    String label(Set<RefusalCode> codes) {
      return codes.getClass().getSimpleName() + codes;
    }

    @SaveSnapshot
    void save(OutputStream out) {}

    @LoadSnapshot
    void load(InputStream in) {}
  }

  @Test
  void setsInPayloads_haveTheSameOrderEverywhere_fromFeatureLevel6() throws Exception {
    HandlerRegistry handlers = new HandlerRegistry(List.of(new Post()), List.of(), List.of());
    replica = new Replica(threads, sinks, true, handlers);
    system(new SystemCommand.EnableOperations(handlers.replicatedOperations()));
    system(new SystemCommand.OpenSession("n1", 10_000));
    OperationKey label = operation("label").key();
    Set<RefusalCode> all = EnumSet.allOf(RefusalCode.class);
    byte[] payload = operation("label").encodePayload(all);
    system(new SystemCommand.RaiseFeatureLevel(5));
    // As nodes of before apply it, which may be there yet.
    assertTrue(reply(label, payload).startsWith("HashSet["));
    system(new SystemCommand.RaiseFeatureLevel(6));
    assertEquals("LinkedHashSet" + all, reply(label, payload));
  }

  /** Answers what it gets. */
  @ClusterHandler("echo")
  public static class Echo {
    @OnWrite("text")
    @Nullable String text(@Nullable String text) {
      return text;
    }

    @OnWrite("bytes")
    byte @Nullable [] bytes(byte @Nullable [] bytes) {
      return bytes;
    }

    @SaveSnapshot
    void save(OutputStream out) {}

    @LoadSnapshot
    void load(InputStream in) {}
  }

  @Test
  void nullTextsAndBytes_areToldFromEmptyOnes_fromFeatureLevel8() throws Exception {
    HandlerRegistry handlers = new HandlerRegistry(List.of(new Echo()), List.of(), List.of());
    replica = new Replica(threads, sinks, true, handlers);
    system(new SystemCommand.EnableOperations(handlers.replicatedOperations()));
    system(new SystemCommand.OpenSession("n1", 10_000));
    for (String operation : List.of("text", "bytes")) {
      OperationKey key = operation(operation).key();
      assertEquals(new Outcome.Success(new byte[0]), written(key, new byte[0]));
      // Nodes of before know no other reply.
      assertEquals(new Outcome.Success(new byte[0]), written(key.withNull(), new byte[0]));
    }
    system(new SystemCommand.RaiseFeatureLevel(7));
    assertFalse(replica.state.tables().hasNulls());
    system(new SystemCommand.RaiseFeatureLevel(8));
    assertTrue(replica.state.tables().hasNulls());
    for (String operation : List.of("text", "bytes")) {
      OperationKey key = operation(operation).key();
      assertEquals(new Outcome.Success(new byte[0]), written(key, new byte[0]));
      assertEquals(new Outcome.NullReply(), written(key.withNull(), new byte[0]));
    }
    OperationKey text = operation("text").key().withNull();
    assertEquals(new Outcome.NullReply(), command(1_000, 1, 900, 1, text));
    assertEquals(new Outcome.NullReply(), command(1_000, 1, 900, 1, text));
  }

  private String reply(OperationKey key, byte[] payload) throws Exception {
    return new String(
        assertInstanceOf(Outcome.Success.class, written(key, payload)).bytes(),
        StandardCharsets.UTF_8);
  }

  /** What halted all nodes of earlier versions, and is in their logs for good. */
  @Test
  void mistakesOfCallers_inOldLogs_areAnswers() throws Exception {
    TopicHeaders swapped =
        new TopicHeaders(
            Optional.empty(), Optional.of("order \uDE00\uD83D"), Optional.empty(), Map.of());
    SystemCommand message =
        new SystemCommand.ForTopics(
            new TopicCommand.Publish(new Publication("orders", swapped, null, new byte[1])));
    assertInstanceOf(Outcome.HandlerError.class, written(message.key(), message.encode()));

    Outcome.HandlerError reply =
        assertInstanceOf(
            Outcome.HandlerError.class, written(operation("mean").key(), new byte[] {'"', '"'}));
    assertTrue(reply.message().contains("list/mean@1 was applied"), reply::message);
    assertFalse(replica.halt.isHalted());
  }

  @Test
  void corruptFrame_haltsTheNode() {
    assertThrows(Exception.class, () -> apply(new byte[] {1, 2, 3}));
    assertTrue(replica.halt.reason().orElse("").startsWith("entry 3 of term 1 cannot be applied"));
  }

  @Test
  void snapshot_carriesStateAndSessionsAndDigest() throws Exception {
    Outcome first = command(1_000, 1, 1, 1, APPEND);
    byte[] saved = save();
    long digest = replica.state.tables().digest();

    Replica restored = new Replica(threads, sinks, true, null);
    restored.state.load(new LogPosition(1, index), new ByteArrayInputStream(saved)).get();
    assertEquals(replica.list, restored.list);
    assertEquals(digest, restored.state.tables().digest());
    replica = restored;
    assertEquals(first, command(2_000, 1, 1, 1, APPEND));
    assertEquals(1, restored.list.size());
  }

  @Test
  void snapshotOfAHandlerThatThisNodeLacks_isRefused() throws Exception {
    byte[] saved = save();
    Replica other =
        new Replica(threads, sinks, true, new HandlerRegistry(List.of(), List.of(), List.of()));
    IncompatibleNodeException failure = refusal(IncompatibleNodeException.class, other, saved);
    assertTrue(failure.getMessage().contains("handler \"list\""), failure.getMessage());
  }

  @Test
  void corruptSnapshot_isRefused() throws Exception {
    command(1_000, 1, 1, 1, APPEND);
    byte[] saved = save();
    saved[saved.length / 2] ^= 1;
    Replica restored = new Replica(threads, sinks, true, null);
    refusal(IOException.class, restored, saved);
    IOException none =
        assertThrows(IOException.class, () -> restored.state.capture(ReplicatedState.UNLIMITED));
    assertTrue(none.getMessage().contains("closing"), none.getMessage());
  }

  private <E extends Exception> E refusal(Class<E> type, Replica replica, byte[] saved) {
    CompletableFuture<?> loaded =
        replica.state.load(new LogPosition(1, index), new ByteArrayInputStream(saved));
    ExecutionException refusal = assertThrows(ExecutionException.class, loaded::get);
    return assertInstanceOf(type, refusal.getCause());
  }

  private byte[] save() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (SnapshotImage image = replica.state.capture(ReplicatedState.UNLIMITED)) {
      image.writeTo(bytes);
    }
    return bytes.toByteArray();
  }

  @Test
  void openSession_answersItsId() throws Exception {
    List<Outcome> answers = new ArrayList<>();
    sinks.add(0, (at, first, applied) -> answers.addAll(List.of(applied)));
    system(new SystemCommand.OpenSession("n3", 10_000));
    byte[] id = assertInstanceOf(Outcome.Success.class, answers.get(0)).bytes();
    assertEquals(2, ByteBuffer.wrap(id).getLong());
  }
}
