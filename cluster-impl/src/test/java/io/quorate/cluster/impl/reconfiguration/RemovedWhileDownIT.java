/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.reconfiguration;

import static io.quorate.cluster.impl.testing.TestCluster.get;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.cluster.Cluster;
import io.quorate.cluster.impl.testing.Counter;
import io.quorate.cluster.impl.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A voter hears of its removal only when it stands for election: the engine stops then. */
class RemovedWhileDownIT {
  @TempDir private Path directory;
  private TestCluster cluster;

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void voterThatWasRemovedWhileItWasDown_saysSo_andCanJoinAgain() throws Exception {
    cluster = new TestCluster(directory, Counter::new).form(3);
    cluster.stop("n3");
    get(cluster.node("n1").admin().leave("n3"));

    Cluster removed = cluster.start("n3");
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> removed.status().haltReason().orElse("").contains("was removed"));

    cluster.stop("n3");
    cluster.start("n3");
    cluster.join("n1", "n3");
    assertEquals(1, get(cluster.node("n3").appWrite("add", 1L, Long.class)));
  }
}
