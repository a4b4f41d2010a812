package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.Sibling;
import org.rumbench.cluster.version.VectorClock;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.cluster.version.VersionsCodec;
import org.rumbench.engine.ReadResult;
import org.rumbench.storage.IoPurpose;

/// Clients of one key, for tests of siblings through live coordinators in virtual time.
abstract class SiblingFixture {
  static final long SECOND = 1_000_000_000L;

  /// A client of one node, which remembers what it has seen of the one key that it uses.
  static final class Person {
    private final TestCluster cluster;
    private final int node;
    final ClusterClient client;
    private final UnsafeBuffer key = TestCluster.buffer("name");
    VectorClock seen = VectorClock.NONE;
    List<ClientOperation> ended = List.of();

    Person(TestCluster cluster, int node) {
      this.cluster = cluster;
      this.node = node;
      this.client = cluster.clientOf(node);
    }

    void beginGet() {
      ended = cluster.submitTo(node, client, operation -> operation.get(key, 0, key.capacity()));
    }

    void beginPut(String value) {
      UnsafeBuffer bytes = TestCluster.buffer(value);
      ended = cluster.submitTo(node, client, operation ->
          operation.put(key, 0, key.capacity(), bytes, 0, bytes.capacity()).after(seen));
    }

    ClientOperation end() {
      assertThat(cluster.runtime.runUntil(() -> !ended.isEmpty(), 60 * SECOND)).isTrue();
      ClientOperation operation = ended.getFirst();
      assertThat(operation.outcome()).as(operation.text()).isEqualTo(Outcome.OK);
      return operation;
    }

    void put(String value) {
      beginPut(value);
      end();
    }

    /// Reads, and returns the clock and the siblings in the order of their text.
    String get() {
      beginGet();
      ClientOperation operation = end();
      seen = operation.context();
      return seen + " " + new TreeSet<>(operation.siblings().stream().map(Sibling::text).toList());
    }
  }

  static ClusterConfig config(VersionMode mode) {
    return ClusterConfig.defaults().withVersionMode(mode);
  }

  static List<Person> persons(TestCluster cluster) {
    return List.of(new Person(cluster, 0), new Person(cluster, 1), new Person(cluster, 2));
  }

  /// What a node's engine holds of the key.
  static DottedVersions held(TestCluster cluster, int id, VersionMode mode) {
    ReadResult result = new ReadResult(new UnsafeBuffer(new byte[100_000]));
    UnsafeBuffer key = TestCluster.buffer("name");
    cluster.engine(id).get(key, 0, key.capacity(), IoPurpose.HARNESS, 0, result);
    return Objects.requireNonNull(VersionsCodec.decode(mode, result.buffer(), 0, result.valueLength()));
  }
}
