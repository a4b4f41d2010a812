package org.rumbench.harness.targets;

import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.cluster.replica.ReplicaComparison;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.Fence;
import org.rumbench.cluster.version.Sibling;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.cluster.version.VersionsCodec;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.ReadOutcome;

/// The replicas of a settled cluster, whatever its nodes run in, as their engines hold them: looked at without a read
/// through the cluster, which could mend them.
///
/// @param config  the cluster's settings
/// @param ring    the owners of its partitions
/// @param fence   what is purged
/// @param running the ids of the running nodes
/// @param source  their records
public record Replicas(
    ClusterConfig config, Ring ring, Fence fence, List<Integer> running, ReplicaComparison.Source source) {
  /// The replicas of nodes in this JVM.
  Replicas(ClusterConfig config, Layout layout, List<NodeMetrics> nodes, Visit visit) {
    this(config, layout.ring(), layout.fence(), nodes.stream().map(NodeMetrics::nodeId).toList(),
        (id, wanted, visitor) -> visit.on(id, node -> {
          try (Cursor cursor = node.replica().entries(wanted)) {
            visitor.accept(cursor);
          }
        }));
  }

  /// Runs something on a node's own loop and returns when it is over.
  public interface Visit {
    /// Runs `action` on the loop of the node with `id`.
    void on(int id, Consumer<Node> action);
  }

  /// Takes in a value of a key; the buffers are free again on return.
  public interface ValueVisitor {
    /// Takes in the value. `sibling` is its number among those that one replica has of the key, from 0.
    void onValue(
        int sibling, DirectBuffer key, int keyOffset, int keyLength, DirectBuffer value, int offset, int length);
  }

  /// Compares the replicas of all keys.
  public ReplicaComparison.Result compare() {
    return ReplicaComparison.of(ring, fence, running, config.versionMode(), source);
  }

  /// Visits every value that any replica holds, siblings one by one; deletions are none.
  public void eachValue(ValueVisitor visitor) {
    running.forEach(id -> eachValue(id, KeyPredicate.ALL, visitor));
  }

  /// Key and value bytes that nodes hold of partitions that they no longer own.
  public long leftoverBytes() {
    long[] bytes = new long[1];
    for (int id : running) {
      eachValue(id, (key, offset, length) -> ring.rankOf(ring.partitionOf(KeyHash.of(key, offset, length)), id) < 0,
          (sibling, _, _, keyLength, _, _, length) -> bytes[0] += (sibling == 0 ? keyLength : 0) + length);
    }
    return bytes[0];
  }

  private void eachValue(int id, KeyPredicate wanted, ValueVisitor visitor) {
    source.visit(id, wanted, cursor -> {
      while (cursor.next()) {
        if (cursor.outcome() != ReadOutcome.TOMBSTONE) {
          eachValue(cursor, visitor);
        }
      }
    });
  }

  private void eachValue(Cursor cursor, ValueVisitor visitor) {
    VersionMode mode = config.versionMode();
    if (!mode.hasSiblings()) {
      visitor.onValue(0, cursor.keyBuffer(), cursor.keyOffset(), cursor.keyLength(), cursor.valueBuffer(),
          cursor.valueOffset() + StoredValue.HEADER_BYTES, cursor.valueLength() - StoredValue.HEADER_BYTES);
      return;
    }
    @Nullable DottedVersions state =
        VersionsCodec.decode(mode, cursor.valueBuffer(), cursor.valueOffset(), cursor.valueLength());
    if (state == null) {
      throw new IllegalStateException("a replica holds a record whose siblings cannot be read");
    }
    int number = 0;
    for (Sibling sibling : state.siblings()) {
      if (!sibling.isDelete()) {
        visitor.onValue(number++, cursor.keyBuffer(), cursor.keyOffset(), cursor.keyLength(), sibling.value(), 0,
            sibling.value().capacity());
      }
    }
  }
}
