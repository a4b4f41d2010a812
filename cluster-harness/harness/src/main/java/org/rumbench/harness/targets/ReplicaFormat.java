package org.rumbench.harness.targets;

import org.agrona.ExpandableArrayBuffer;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.WriteBatch;
import org.rumbench.workload.Operation;

/// Has a bare engine store what a replica would under last-write-wins. One thread at a time.
final class ReplicaFormat {
  private final ExpandableArrayBuffer value = new ExpandableArrayBuffer();

  ReplicaFormat() {
    value.putByte(0, StoredValue.header(VersionMode.LAST_WRITE_WINS));
  }

  /// Adds a put to the batch, and returns its version: a [HybridTime] after `latestVersion`.
  long put(WriteBatch batch, Operation put, long latestVersion, long wallMillis) {
    long tick = Math.max((latestVersion >>> HybridTime.TAG_BITS) + 1, wallMillis << HybridTime.COUNTER_BITS);
    long version = tick << HybridTime.TAG_BITS;
    value.putBytes(StoredValue.HEADER_BYTES, put.value(), 0, put.valueLength());
    batch.put(put.key(), 0, put.keyLength(), version, 0, value, 0, StoredValue.HEADER_BYTES + put.valueLength());
    return version;
  }
}
