package org.rumbench.cluster.ring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.rumbench.cluster.membership.Member;

/// How many copies each node should hold: in proportion to its weight, within what its failure domains allow.
public final class Shares {
  private static final Function<Member, Object> HOST = Member::id;

  private final int partitions;
  private final Map<Integer, Double> copiesById = new TreeMap<>();

  private Shares(int partitions) {
    this.partitions = partitions;
  }

  /// The capped target of each node, by id: its share by weight, but at most one copy of each partition. Racks are
  /// ignored, so the distance from it is what unequal racks cost.
  public static Map<Integer, Double> capped(List<Member> members, int partitions, Replication replication) {
    return new Shares(partitions).of(members, replication, List.of(HOST));
  }

  /// The targets when each partition is also spread over data centres and racks.
  static Map<Integer, Double> spread(List<Member> members, int partitions, Replication replication) {
    return new Shares(partitions).of(members, replication, List.of(Member::dataCentre, Member::rack, HOST));
  }

  private Map<Integer, Double> of(List<Member> members, Replication replication,
      List<Function<Member, Object>> levels) {
    boolean isPerCentre = !replication.perDataCentre().isEmpty();
    for (List<Member> group : isPerCentre ? groups(members, Member::dataCentre) : List.of(members)) {
      int replicas = replication.replicasIn(group.getFirst().dataCentre());
      split(new Domain(group, replicas, replicas), replicas, levels);
    }
    return copiesById;
  }

  /// Nodes that fail together, with the bounds on their copies of any one partition.
  private record Domain(List<Member> members, int min, int max) {
    double copiesAt(double copiesPerWeight) {
      return Math.clamp(copiesPerWeight * members.stream().mapToDouble(Member::weight).sum(), min, max);
    }
  }

  /// Divides the mean copies per partition of a domain among its parts, by bisection on the copies per weight.
  private void split(Domain domain, double copies, List<Function<Member, Object>> levels) {
    if (levels.isEmpty()) {
      copiesById.put(domain.members().getFirst().id(), copies * partitions);
      return;
    }
    List<List<Member>> groups = groups(domain.members(), levels.getFirst());
    long[] all = groups.stream().flatMapToLong(Shares::overlaps).sorted().toArray();
    long firstUnused = domain.min() < all.length ? all[domain.min()] : Long.MAX_VALUE;
    long lastUsed = all[domain.max() - 1];
    List<Domain> parts = groups.stream().map(group -> new Domain(group,
        (int) overlaps(group).filter(overlap -> overlap < firstUnused).count(),
        (int) overlaps(group).filter(overlap -> overlap <= lastUsed).count())).toList();
    double low = 0;
    double high = 1 / domain.members().stream().mapToDouble(Member::weight).min().orElseThrow();
    for (int step = 0; step < 80; step++) {
      double middle = (low + high) / 2;
      if (parts.stream().mapToDouble(part -> part.copiesAt(middle)).sum() < copies) {
        low = middle;
      } else {
        high = middle;
      }
    }
    for (Domain part : parts) {
      split(part, part.copiesAt(high), levels.subList(1, levels.size()));
    }
  }

  /// The failure domains that a group's first, second, ... copy of a partition shares with those before it. A
  /// partition uses the smallest of all groups.
  private static LongStream overlaps(List<Member> group) {
    int[] racks = groups(group, Member::rack).stream().flatMapToInt(rack -> IntStream.range(0, rack.size()))
        .sorted().toArray();
    return IntStream.range(0, racks.length).mapToLong(copy -> copy * Balancer.SHARED_CENTRE + racks[copy]);
  }

  private static List<List<Member>> groups(List<Member> members, Function<Member, Object> key) {
    return List.copyOf(
        members.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList())).values());
  }
}
