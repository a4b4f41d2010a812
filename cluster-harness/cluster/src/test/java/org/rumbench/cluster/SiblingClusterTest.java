package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.Sibling;
import org.rumbench.cluster.version.VersionMode;

/// Clocks and siblings through live coordinators, in virtual time.
@Tag("deep")
class SiblingClusterTest extends SiblingFixture {
  /// ([s0,1],[s1,1]) precedes ([s0,1],[s1,2]), which replaces it. That one and ([s0,2],[s1,1]) conflict.
  @ParameterizedTest
  @EnumSource(names = "LAST_WRITE_WINS", mode = EnumSource.Mode.EXCLUDE)
  void aLaterClockReplacesAnEarlierOneAndConflictsWithAnother(VersionMode mode) {
    TestCluster cluster = TestCluster.start(config(mode).withQuorums(3, 1, 1), 3);
    List<Person> persons = persons(cluster);
    Person s0 = persons.get(0);
    Person s1 = persons.get(1);
    s0.put("first");
    cluster.runtime.runFor(SECOND);
    s1.get();
    s1.put("second");
    cluster.runtime.runFor(SECOND);
    assertThat(s0.get()).isEqualTo("([0,1],[1,1]) [second]");
    assertThat(s1.get()).isEqualTo("([0,1],[1,1]) [second]");
    cluster.network.lose("node-0", "node-1");
    cluster.network.lose("node-1", "node-0");
    s1.put("third");
    s0.put("other");
    assertThat(s1.get()).isEqualTo("([0,1],[1,2]) [third]");
    assertThat(s0.get()).isEqualTo("([0,2],[1,1]) [other]");
    cluster.runtime.runFor(SECOND);
    assertThat(persons.get(2).get()).isEqualTo("([0,2],[1,2]) [other, third]");
  }

  /// 25 clients put without having read.
  @Test
  void aGetWarnsOfManySiblingsAndGivesWhatItsResolverMakesOfThem() {
    TestCluster cluster = TestCluster.start(config(VersionMode.DOTTED_VERSION_VECTORS), 3);
    for (int i = 0; i < DottedVersions.MANY_SIBLINGS; i++) {
      assertThat(cluster.client().metrics().connected()).isEqualTo(3);
      cluster.put("cart", String.valueOf((char) ('a' + i)));
      assertThat(cluster.get("cart").text().isEmpty()).isEqualTo(i < DottedVersions.MANY_SIBLINGS - 1);
    }
    cluster.client().resolveWith(siblings -> siblings.stream().max(Comparator.comparing(Sibling::text).reversed()).orElseThrow());
    assertThat(cluster.get("cart")).satisfies(found -> {
      assertThat(found.text()).contains("25 siblings");
      assertThat(found.value()).as("the first letter, not the newest").isEqualTo("a");
    });
  }

  @ParameterizedTest
  @EnumSource(names = "LAST_WRITE_WINS", mode = EnumSource.Mode.EXCLUDE)
  void dynamosStoryFromD1ToD5(VersionMode mode) {
    TestCluster cluster = TestCluster.start(config(mode).withQuorums(3, 1, 1), 3);
    List<Person> persons = persons(cluster);
    Person sx = persons.get(0);
    Person sy = persons.get(1);
    Person sz = persons.get(2);
    sx.put("D1");
    assertThat(sx.get()).isEqualTo("([0,1]) [D1]");
    sx.put("D2");
    cluster.runtime.runFor(SECOND);
    assertThat(sy.get()).isEqualTo("([0,2]) [D2]");
    assertThat(sz.get()).isEqualTo("([0,2]) [D2]");
    cluster.network.lose("node-1", "node-2");
    cluster.network.lose("node-2", "node-1");
    sy.put("D3");
    sz.put("D4");
    assertThat(sy.get()).isEqualTo("([0,2],[1,1]) [D3]");
    assertThat(sz.get()).isEqualTo("([0,2],[2,1]) [D4]");
    cluster.runtime.runFor(SECOND);
    assertThat(sx.get()).isEqualTo("([0,2],[1,1],[2,1]) [D3, D4]");
    sx.put("D5");
    assertThat(sx.get()).isEqualTo("([0,3],[1,1],[2,1]) [D5]");
    cluster.heal();
    cluster.runtime.runFor(5 * SECOND);
    assertThat(sy.get()).isEqualTo("([0,3],[1,1],[2,1]) [D5]");
    assertThat(sz.get()).isEqualTo("([0,3],[1,1],[2,1]) [D5]");
  }

  @ParameterizedTest
  @EnumSource(names = "LAST_WRITE_WINS", mode = EnumSource.Mode.EXCLUDE)
  void twoClientsThatWriteAtOnceLeaveTwoSiblings(VersionMode mode) {
    TestCluster cluster = TestCluster.start(config(mode), 3);
    List<Person> persons = persons(cluster);
    persons.get(0).beginPut("Ann");
    persons.get(1).beginPut("Bob");
    persons.get(0).end();
    persons.get(1).end();
    assertThat(persons.get(2).get()).isEqualTo("([0,1],[1,1]) [Ann, Bob]");
    persons.get(2).put("Ann and Bob");
    assertThat(persons.get(0).get()).isEqualTo("([0,1],[1,1],[2,1]) [Ann and Bob]");
  }

  /// Three clients add to one set: each reads it, and writes it back with one more. All do so at the same time, and wait
  /// for all replicas.
  private static int lostAdds(VersionMode mode) {
    TestCluster cluster = TestCluster.start(config(mode).withQuorums(3, 3, 3), 3);
    List<Person> persons = persons(cluster);
    Set<String> acknowledged = new TreeSet<>();
    for (int round = 0; round < 20; round++) {
      persons.forEach(Person::beginGet);
      List<Set<String>> sets = new ArrayList<>();
      for (Person person : persons) {
        ClientOperation found = person.end();
        person.seen = found.context();
        sets.add(elements(found));
      }
      for (int i = 0; i < persons.size(); i++) {
        String added = i + "-" + round;
        sets.get(i).add(added);
        acknowledged.add(added);
        persons.get(i).beginPut(String.join(",", sets.get(i)));
      }
      persons.forEach(Person::end);
    }
    persons.getFirst().beginGet();
    acknowledged.removeAll(elements(persons.getFirst().end()));
    return acknowledged.size();
  }

  private static Set<String> elements(ClientOperation found) {
    Set<String> elements = new TreeSet<>();
    found.siblings().forEach(sibling -> elements.addAll(List.of(sibling.text().split(","))));
    if (found.siblings().isEmpty() && found.isFound()) {
      byte[] value = new byte[found.valueLength()];
      found.valueBuffer().getBytes(found.valueOffset(), value);
      elements.addAll(List.of(new String(value, StandardCharsets.UTF_8).split(",")));
    }
    return elements;
  }

  /// Bug B1 of other stores.
  @Test
  void lastWriteWinsLosesAcknowledgedAddsAndSiblingsLoseNone() {
    assertThat(lostAdds(VersionMode.LAST_WRITE_WINS)).isPositive();
    assertThat(lostAdds(VersionMode.VECTOR_CLOCKS)).isZero();
    assertThat(lostAdds(VersionMode.DOTTED_VERSION_VECTORS)).isZero();
  }

  /// Bug B3 of other stores: of two rows written at once, readers saw half of each.
  @ParameterizedTest
  @EnumSource
  void aValueOfSeveralFieldsIsSeenWhole(VersionMode mode) {
    TestCluster cluster = TestCluster.start(config(mode), 3);
    List<Person> persons = persons(cluster);
    persons.getFirst().put("first,first");
    for (int round = 0; round < 20; round++) {
      persons.get(0).beginPut("a" + round + ",a" + round);
      persons.get(1).beginPut("b" + round + ",b" + round);
      persons.get(2).beginGet();
      ClientOperation found = persons.get(2).end();
      assertThat(elements(found)).hasSize(Math.max(1, found.siblings().size()));
      persons.get(0).end();
      persons.get(1).end();
      persons.get(0).get();
      persons.get(1).get();
    }
  }

  /// Nobody reads the key, so only hints can bring it.
  @ParameterizedTest
  @EnumSource(names = "LAST_WRITE_WINS", mode = EnumSource.Mode.EXCLUDE)
  void anAbsentReplicaGetsAllSiblingsLater(VersionMode mode) {
    TestCluster cluster = TestCluster.start(config(mode), 3);
    Person ann = new Person(cluster, 0);
    Person bob = new Person(cluster, 1);
    cluster.stop(2);
    ann.put("Ann");
    bob.put("Bob");
    cluster.nodes.set(2, cluster.startNode(2, 2, cluster.media.get(2)));
    cluster.heal();
    cluster.runtime.runFor(3 * SECOND);
    assertThat(held(cluster, 2, mode)).hasToString("([0,1],[1,1])[Ann, Bob]");
  }

  @ParameterizedTest
  @EnumSource(names = "LAST_WRITE_WINS", mode = EnumSource.Mode.EXCLUDE)
  void aReadRepairsReplicasThatLackASibling(VersionMode mode) {
    TestCluster cluster = TestCluster.start(
        config(mode).withReads(ReadRepair.ASYNCHRONOUS, true).withHints(ClusterConfig.Hints.NONE), 3);
    Person ann = new Person(cluster, 0);
    ann.put("Ann");
    cluster.stop(2);
    new Person(cluster, 1).put("Bob");
    cluster.nodes.set(2, cluster.startNode(2, 2, cluster.media.get(2)));
    cluster.heal();
    cluster.runtime.runFor(5 * SECOND);
    assertThat(ann.get()).isEqualTo("([0,1],[1,1]) [Ann, Bob]");
    cluster.runtime.runFor(SECOND);
    assertThat(held(cluster, 2, mode)).hasToString("([0,1],[1,1])[Ann, Bob]");
  }

  /// Replicas that do not reach each other take values until there is no room for more. Together these still fit into a
  /// message.
  @Test
  void aKeyWithTheMostBytesOfSiblingsIsReadAndResolved() {
    ClusterConfig.Limits limits = ClusterConfig.defaults().limits();
    TestCluster cluster = TestCluster.start(
        config(VersionMode.DOTTED_VERSION_VECTORS).withQuorums(3, 1, 1).withLimits(new ClusterConfig.Limits(
            limits.requestTimeoutMillis(), limits.maxQueuedRequests(), limits.maxRequestsInFlight(), 1 << 20,
            limits.slowReplicas())), 3);
    List<Person> persons = persons(cluster);
    for (int id = 0; id < 3; id++) {
      cluster.network.lose("node-" + id, "node-" + (id + 1) % 3);
      cluster.network.lose("node-" + (id + 1) % 3, "node-" + id);
    }
    cluster.runtime.runFor(2 * SECOND);
    int taken = 0;
    for (Person person : persons) {
      Outcome outcome = Outcome.OK;
      while (outcome == Outcome.OK) {
        person.beginPut("x".repeat(200_000) + taken);
        assertThat(cluster.runtime.runUntil(() -> !person.ended.isEmpty(), 60 * SECOND)).isTrue();
        outcome = person.ended.getFirst().outcome();
        taken += outcome == Outcome.OK ? 1 : 0;
      }
      assertThat(outcome).isEqualTo(Outcome.TOO_LARGE);
      assertThat(person.ended.getFirst().text()).contains("get it and put what they come to");
    }
    cluster.heal();
    cluster.runtime.runFor(5 * SECOND);
    Person ann = persons.getFirst();
    ann.get();
    assertThat(ann.ended.getFirst().siblings()).hasSize(taken).hasSizeGreaterThan(15);
    ann.put("all");
    cluster.runtime.runFor(SECOND);
    assertThat(persons.get(2).get()).endsWith(" [all]");
  }

  /// Two of three replicas are down, and stand-ins keep what they miss.
  @ParameterizedTest
  @EnumSource(names = "LAST_WRITE_WINS", mode = EnumSource.Mode.EXCLUDE)
  void standInsKeepSiblings(VersionMode mode) {
    int[] replicas = SloppyQuorumTest.replicasOf("name");
    TestCluster cluster = TestCluster.start(SloppyQuorumTest.SLOPPY.withVersionMode(mode), 5);
    Person ann = new Person(cluster, replicas[2]);
    cluster.stop(replicas[0]);
    cluster.stop(replicas[1]);
    cluster.runtime.runFor(SECOND);
    ann.put("Ann");
    ann.put("Bob");
    String both = ann.get();
    assertThat(both).endsWith("[Ann, Bob]");
    for (int id : List.of(replicas[0], replicas[1])) {
      cluster.nodes.set(id, cluster.startNode(id, 2, cluster.media.get(id)));
    }
    cluster.heal();
    cluster.runtime.runFor(3 * SECOND);
    assertThat(held(cluster, replicas[0], mode)).isEqualTo(held(cluster, replicas[2], mode));
    assertThat(held(cluster, replicas[1], mode)).isEqualTo(held(cluster, replicas[2], mode));
  }

  @Test
  void clientsThatOverwriteInTurnLeaveOneValue() {
    TestCluster cluster = TestCluster.start(config(VersionMode.DOTTED_VERSION_VECTORS), 3);
    for (int i = 0; i < 10; i++) {
      String value = "value " + i;
      assertThat(cluster.await(operation -> TestCluster.put("name", value, 0).andThen(ClientOperation::overwriting)
          .accept(operation)).outcome()).isEqualTo(Outcome.OK);
    }
    assertThat(new Person(cluster, 0).get()).endsWith(" [value 9]");
  }

  /// Bob's node has never heard of Ann's put, but it is slow and asks a replica that has.
  @Test
  void onlyABlindPutReplacesWhatItsCoordinatorHasNotSeen() {
    for (boolean isBlind : List.of(true, false)) {
      TestCluster cluster = TestCluster.start(config(VersionMode.DOTTED_VERSION_VECTORS).withQuorums(3, 1, 1), 3);
      Person ann = new Person(cluster, 0);
      Person bob = new Person(cluster, 2);
      cluster.network.lose("node-0", "node-2");
      cluster.network.lose("node-1", "node-2");
      ann.put("Ann");
      cluster.runtime.runFor(SECOND / 100);
      cluster.engine(2).isStalled = true;
      bob.ended = cluster.submitTo(2, bob.client,
          TestCluster.put("name", "Bob", 0).andThen(isBlind ? ClientOperation::overwriting : _ -> {}));
      cluster.runtime.runFor(SECOND / 4);
      cluster.engine(2).unstall();
      bob.end();
      cluster.heal();
      cluster.runtime.runFor(3 * SECOND);
      assertThat(ann.get()).endsWith(isBlind ? " [Bob]" : " [Ann, Bob]");
    }
  }

  /// One of two siblings is on one replica alone. The newest is the value, and keys whose newest is a deletion are left
  /// out.
  @ParameterizedTest
  @EnumSource(names = "LAST_WRITE_WINS", mode = EnumSource.Mode.EXCLUDE)
  void scansResolveSiblings(VersionMode mode) {
    TestCluster cluster = TestCluster.start(config(mode).withReads(ReadRepair.NONE, false), 5);
    for (int i = 10; i < 40; i++) {
      cluster.put("key" + i, "old " + i);
      if (i % 3 == 0) {
        cluster.delete("key" + i);
      } else if (i % 3 == 1) {
        cluster.put("key" + i, "new " + i);
      }
    }
    TestCluster.Result found = cluster.scan("key11", 10, 0);
    assertThat(found.records()).containsExactly(
        "key11=old 11", "key13=new 13", "key14=old 14", "key16=new 16", "key17=old 17", "key19=new 19", "key20=old 20",
        "key22=new 22", "key23=old 23", "key25=new 25");
    assertThat(cluster.scan("key11", 100, 0).records()).hasSize(19);
  }
}
