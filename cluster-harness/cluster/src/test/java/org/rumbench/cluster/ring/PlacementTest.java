package org.rumbench.cluster.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

class PlacementTest {
  private static final Replication THREE = Replication.of(3);
  private static final double ONE_COPY = 1 + 1e-6;

  private final DoubleSummaryStatistics offTarget = new DoubleSummaryStatistics();
  private final DoubleSummaryStatistics overMoveBound = new DoubleSummaryStatistics();

  @Test
  void inOneRackNodesAreWithinOneCopyOfTheirTargetAndJoinsMoveLittle() {
    Seeds.of(60).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      int heaviest = random.nextInt(3) * 5 + 1;
      change(random, Replication.of(1 + random.nextInt(5)), id -> node(id, 0, 0, 1 + random.nextInt(heaviest)));
      assertThat(offTarget.getMax()).as("seed %d", seed).isLessThanOrEqualTo(ONE_COPY);
      assertThat(overMoveBound.getMax()).as("seed %d", seed).isZero();
    });
  }

  @Test
  void copiesSpreadOverRacksAndDataCentres() {
    Seeds.of(30).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      int centres = 1 + random.nextInt(3);
      int racks = 2 + random.nextInt(4);
      change(random, Replication.of(1 + random.nextInt(5)),
          id -> node(id, random.nextInt(centres), random.nextInt(racks), 1 + random.nextInt(3)));
    });
    System.out.printf("Several racks, in copies: worst node off its capped target by %.1f (mean) and %.1f (max); "
        + "joins over the movement bound by %.1f (mean) and %.1f (max)%n",
        offTarget.getAverage(), offTarget.getMax(), overMoveBound.getAverage(), overMoveBound.getMax());
  }

  @Test
  void eachDataCentreKeepsItsReplicaCount() {
    Seeds.of(20).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      change(random, Replication.of(Map.of("dc0", 3, "dc1", 2)),
          id -> node(id, id % 2, random.nextInt(3), 1 + random.nextInt(3)));
    });
  }

  @Test
  void targetsAreCappedAndTheRestIsSharedByWeight() {
    List<Member> members = List.of(node(0, 0, 0, 100), node(1, 0, 0, 1), node(2, 0, 0, 3));
    assertThat(Shares.capped(members, 120, Replication.of(2)).values()).map(share -> Math.round(share))
        .containsExactly(120L, 30L, 90L);
  }

  @Test
  void weightsHoldInsideUnequalRacks() {
    List<Member> members = List.of(node(0, 0, 0, 1), node(1, 0, 0, 3), node(2, 0, 1, 10), node(3, 0, 1, 10));
    int[][] table = Placement.initial(members, 25, Replication.of(2));
    assertThat(members).map(member -> Placement.copiesOf(table, member.id())).containsExactly(25, 75, 50, 50);
  }

  @Test
  void impossibleRequestsAreRefused() {
    List<Member> members = IntStream.range(0, 3).mapToObj(id -> node(id, 0, 0, 1)).toList();
    int[][] table = Placement.initial(members, 4, THREE);
    Map<String, Runnable> requests = Map.of(
        "would have 2 nodes for 3 replicas", () -> Placement.leave(table, members, 1, THREE),
        "node 7 is not a member", () -> Placement.leave(table, members, 7, THREE),
        "already a member", () -> Placement.join(table, members, members.getFirst(), THREE),
        "would own none", () -> Placement.join(table, members, node(3, 0, 0, 0.001), THREE),
        "must be in rack r0", () -> Placement.replace(table, members, 1, node(3, 0, 1, 1), THREE),
        "has no replicas", () -> Placement.join(table, members, node(3, 1, 0, 1), Replication.of(Map.of("dc0", 3))),
        "dc1 needs 2 nodes", () -> Placement.initial(members, 4, Replication.of(Map.of("dc0", 1, "dc1", 2))));
    requests.forEach((message, request) ->
        assertThatIllegalArgumentException().isThrownBy(request::run).withMessageContaining(message));
  }

  /// Creates a cluster, then checks it after each of several joins, leaves and replacements.
  private void change(RandomStream random, Replication replication, IntFunction<Member> nodes) {
    int count = replication.replicas() + random.nextInt(10);
    List<Member> members = new ArrayList<>(IntStream.range(0, count).mapToObj(nodes).toList());
    int virtualNodes = 24 + random.nextInt(16);
    int[][] table = Placement.initial(members, virtualNodes, replication);
    assertThat(Arrays.deepEquals(table, Placement.initial(members.reversed(), virtualNodes, replication))).isTrue();
    checkSpread(table, members, replication);
    if (members.stream().map(m -> List.of(m.dataCentre(), m.rack(), m.weight())).distinct().count() > 1) {
      offTarget.accept(distance(table, members, replication));
    } else {
      // The token ring is fixed by stored data, and uneven where it closes.
      assertThat(distance(table, members, replication)).isLessThan(replication.replicas() - 0.5);
    }
    for (int id = count; id < count + 4; id++) {
      Member old = members.get(random.nextInt(members.size()));
      boolean canLeave = members.stream().filter(member -> replication.perDataCentre().isEmpty()
          || member.dataCentre().equals(old.dataCentre())).count() > replication.replicasIn(old.dataCentre());
      int size = members.size();
      int[][] next;
      if (canLeave && random.nextInt(3) == 0) {
        next = Placement.leave(table, members, old.id(), replication);
        members.remove(old);
      } else if (id > count && random.nextInt(6) == 0) {
        Member newcomer = new Member(id, old.address(), old.rack(), old.dataCentre(), old.weight());
        next = Placement.replace(table, members, old.id(), newcomer, replication);
        members.set(members.indexOf(old), newcomer);
        assertThat(Placement.moved(table, next)).isEqualTo(Placement.copiesOf(table, old.id()));
      } else {
        Member newcomer = nodes.apply(id);
        next = Placement.join(table, members, newcomer, replication);
        members.add(newcomer);
        double share = Shares.capped(members, table.length, replication).getOrDefault(id, 0.0);
        overMoveBound.accept(Math.max(0, Placement.moved(table, next) - (1.05 * share + members.size())));
      }
      checkOneSlotChanged(table, next);
      checkSpread(next, members, replication);
      double distance = distance(next, members, replication);
      if (distance > ONE_COPY && members.size() < size && needsTwoNewOwners(table, members, replication)) {
        return;
      }
      offTarget.accept(distance);
      table = next;
    }
  }

  /// Whether one change provably cannot reach the targets: the heaviest nodes together lack more copies than there are
  /// partitions that miss any of them.
  private static boolean needsTwoNewOwners(int[][] table, List<Member> members, Replication replication) {
    Map<Integer, Double> targets = Shares.capped(members, table.length, replication);
    List<Integer> heaviest = new ArrayList<>();
    double lacking = 0;
    for (Member member : members.stream().sorted(Comparator.comparingDouble(Member::weight).reversed()).toList()) {
      heaviest.add(member.id());
      lacking += targets.getOrDefault(member.id(), 0.0) - Placement.copiesOf(table, member.id());
      if (lacking > 0.5 + Arrays.stream(table)
          .filter(row -> heaviest.stream().anyMatch(id -> Placement.rankOf(row, id) < 0)).count()) {
        return true;
      }
    }
    return false;
  }

  private static void checkOneSlotChanged(int[][] before, int[][] after) {
    assertThat(IntStream.range(0, before.length).filter(partition -> IntStream.range(0, before[partition].length)
        .filter(rank -> before[partition][rank] != after[partition][rank]).count() > 1)).isEmpty();
  }

  /// Hosts are distinct, and two owners share a data centre or rack only if none is left unused.
  private static void checkSpread(int[][] table, List<Member> members, Replication replication) {
    long centres = members.stream().map(Member::dataCentre).distinct().count();
    assertThat(Arrays.stream(table)
        .map(row -> members.stream().filter(member -> Placement.rankOf(row, member.id()) >= 0).toList()).distinct())
        .allMatch(owners -> owners.size() == replication.replicas(), "distinct hosts")
        .allMatch(owners -> owners.stream().map(Member::dataCentre).distinct().count()
            == Math.min(centres, owners.size()), "distinct data centres")
        .allMatch(owners -> owners.stream().map(Member::dataCentre).distinct().allMatch(centre -> {
          List<String> used = racksIn(centre, owners);
          long racks = racksIn(centre, members).stream().distinct().count();
          return used.stream().distinct().count() == Math.min(racks, used.size())
              && used.size() == replication.perDataCentre().getOrDefault(centre, used.size());
        }), "distinct racks and the replica count of each data centre");
  }

  private static List<String> racksIn(String centre, List<Member> members) {
    return members.stream().filter(member -> member.dataCentre().equals(centre)).map(Member::rack).toList();
  }

  private static double distance(int[][] table, List<Member> members, Replication replication) {
    return Shares.capped(members, table.length, replication).entrySet().stream()
        .mapToDouble(each -> Math.abs(Placement.copiesOf(table, each.getKey()) - each.getValue())).max().orElseThrow();
  }

  private static Member node(int id, int centre, int rack, double weight) {
    return new Member(id, new NodeAddress("node", id + 1), "r" + rack, "dc" + centre, weight);
  }
}
