/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.tck.call;

import io.quorate.cluster.ClusterHandler;
import io.quorate.cluster.LoadSnapshot;
import io.quorate.cluster.OnRead;
import io.quorate.cluster.OnWrite;
import io.quorate.cluster.SaveSnapshot;
import java.io.InputStream;
import java.io.OutputStream;

/** Operations that add their version to the payload, so that a reply shows which one ran. */
@ClusterHandler("versions")
public class TwoVersions {
  @OnWrite(value = "write", version = 1)
  public long writeV1(long value) {
    return value + 1;
  }

  @OnWrite(value = "write", version = 2)
  public long writeV2(long value) {
    return value + 2;
  }

  @OnRead(value = "read", version = 1)
  public long readV1(long value) {
    return value + 1;
  }

  @OnRead(value = "read", version = 2)
  public long readV2(long value) {
    return value + 2;
  }

  @SaveSnapshot
  void save(OutputStream out) {}

  @LoadSnapshot
  void load(InputStream in) {}
}
