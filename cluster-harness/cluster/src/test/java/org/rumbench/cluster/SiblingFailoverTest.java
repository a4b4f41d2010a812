package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.Sibling;
import org.rumbench.cluster.version.VersionMode;

/// Puts with siblings while the replica or coordinator that they reach first fails, hangs or is slow.
class SiblingFailoverTest extends SiblingFixture {
  @Test
  void anotherReplicaMakesTheEventIfTheFirstFails() {
    VersionMode mode = VersionMode.DOTTED_VERSION_VECTORS;
    TestCluster cluster = TestCluster.start(config(mode), 3);
    Person ann = new Person(cluster, 0);
    cluster.engine(0).isFailing = true;
    ann.put("Ann");
    DottedVersions made = held(cluster, 1, mode);
    assertThat(made.siblings()).hasSize(1);
    assertThat(made.clock().entries()).hasSize(1).allMatch(entry -> entry.actor().node() != 0);
    cluster.engine(0).isFailing = false;
    cluster.runtime.runFor(3 * SECOND);
    assertThat(held(cluster, 0, mode)).isEqualTo(made);
  }

  /// The engine of the first replica takes no writes for a while; then it takes this one too.
  @Test
  void anotherReplicaMakesTheEventIfTheFirstHangs() {
    TestCluster cluster = TestCluster.start(config(VersionMode.DOTTED_VERSION_VECTORS), 3);
    Person ann = new Person(cluster, 0);
    cluster.engine(0).isStalled = true;
    ann.put("Ann");
    cluster.engine(0).unstall();
    cluster.runtime.runFor(3 * SECOND);
    assertThat(ann.get()).endsWith(" [Ann]");
    ann.beginGet();
    assertThat(ann.end().siblings()).singleElement()
        .satisfies(sibling -> assertThat(sibling.dots()).hasSize(2));
  }

  /// Coordinators do not wait for replicas that fall behind.
  private static ClusterConfig impatient() {
    ClusterConfig config = config(VersionMode.DOTTED_VERSION_VECTORS);
    ClusterConfig.Limits limits = config.limits();
    return config.withLimits(new ClusterConfig.Limits(
        limits.requestTimeoutMillis(), limits.maxQueuedRequests(), limits.maxRequestsInFlight(),
        limits.maxRecordBytes(), SlowReplicas.REFUSE));
  }

  /// How long some puts take, one after the other, the slowest first.
  private static List<Long> putMillis(TestCluster cluster, Person person, int puts) {
    List<Long> millis = new ArrayList<>();
    for (int i = 0; i < puts; i++) {
      long beginNanos = cluster.runtime.nanos();
      person.put("value " + i);
      millis.add((cluster.runtime.nanos() - beginNanos) / 1_000_000);
      person.get();
    }
    return millis.stream().sorted(Comparator.reverseOrder()).toList();
  }

  @Test
  void aReplicaThatHangsHoldsUpTheFirstPutAlone() {
    TestCluster cluster = TestCluster.start(impatient(), 3);
    cluster.engine(0).isStalled = true;
    List<Long> millis = putMillis(cluster, new Person(cluster, 0), 500);
    assertThat(millis.getFirst()).isLessThan(150);
    assertThat(millis.get(1)).isLessThan(5);
  }

  @Test
  void aSlowReplicaHoldsUpFewPuts() {
    TestCluster cluster = TestCluster.create(impatient(), 3, 1);
    cluster.lanes = (id, node) -> new LoopLanes(cluster.runtime.environment("node-" + id + "/lane").scheduler(), node);
    cluster.startAll();
    Person ann = new Person(cluster, 0);
    cluster.runtime.runFor(SECOND);
    cluster.engine(0).cost = () -> cluster.runtime.charge(SECOND / 5);
    List<Long> millis = putMillis(cluster, ann, 200);
    assertThat(millis.getFirst()).isLessThan(250);
    assertThat(millis.get(10)).isLessThan(5);
  }

  @Test
  void twoReplicasOfFiveThatHangFailNoPut() {
    TestCluster cluster = TestCluster.start(impatient().withQuorums(5, 3, 3), 5);
    cluster.engine(0).isStalled = true;
    cluster.engine(1).isStalled = true;
    List<Long> millis = putMillis(cluster, new Person(cluster, 0), 20);
    assertThat(millis.getFirst()).isLessThan(250);
  }

  /// The engine of the first replica takes no writes for a while, so another one makes the event too. Who has seen the
  /// put from one of them replaces it on all.
  @ParameterizedTest
  @EnumSource(names = "LAST_WRITE_WINS", mode = EnumSource.Mode.EXCLUDE)
  void aPutThatBecameTwoEventsDoesNotReturn(VersionMode mode) {
    TestCluster cluster = TestCluster.start(config(mode).withReads(ReadRepair.NONE, false), 3);
    Person ann = new Person(cluster, 0);
    Person bob = new Person(cluster, 1);
    cluster.engine(0).isStalled = true;
    ann.put("Ann");
    assertThat(bob.get()).endsWith(" [Ann]");
    cluster.engine(0).unstall();
    cluster.runtime.runFor(3 * SECOND);
    bob.put("Bob");
    cluster.runtime.runFor(3 * SECOND);
    assertThat(held(cluster, 0, mode).siblings()).singleElement().returns("Bob", Sibling::text);
    assertThat(held(cluster, 0, mode)).isEqualTo(held(cluster, 1, mode));
    assertThat(held(cluster, 2, mode)).isEqualTo(held(cluster, 1, mode));
  }

  /// The client hears nothing of two nodes, so it sends its put to another one, and each makes an event of it.
  @Test
  void aPutThroughSeveralCoordinatorsLeavesOneSibling() {
    TestCluster cluster = TestCluster.start(config(VersionMode.DOTTED_VERSION_VECTORS), 3);
    Person ann = new Person(cluster, 0);
    cluster.network.lose("node-0", "client");
    cluster.network.lose("node-1", "client");
    for (int i = 0; i < 3; i++) {
      cluster.put("name", "put " + i);
    }
    assertThat(cluster.client().metrics().resentWrites()).isPositive();
    cluster.heal();
    cluster.runtime.runFor(3 * SECOND);
    ann.beginGet();
    assertThat(ann.end().siblings()).hasSize(3);
  }
}
