package org.rumbench.cluster.ring;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.cluster.membership.Member;

/// How many copies each partition has, and where.
///
/// @param replicas      N
/// @param perDataCentre copies in each data centre, sorted by name, with sum N; empty to spread them evenly
public record Replication(int replicas, Map<String, Integer> perDataCentre) {
  /// Checks the counts.
  public Replication {
    perDataCentre = Collections.unmodifiableMap(new TreeMap<>(perDataCentre));
    if (replicas < 1 || perDataCentre.values().stream().anyMatch(count -> count < 1)) {
      throw new IllegalArgumentException("a replica count must be at least 1");
    }
    if (!perDataCentre.isEmpty() && sum(perDataCentre) != replicas) {
      throw new IllegalArgumentException("the replicas " + perDataCentre + " do not add up to " + replicas);
    }
  }

  /// N copies, spread over as many data centres as there are.
  public static Replication of(int replicas) {
    return new Replication(replicas, Map.of());
  }

  /// A fixed number of copies in each data centre.
  public static Replication of(Map<String, Integer> perDataCentre) {
    return new Replication(sum(perDataCentre), perDataCentre);
  }

  private static int sum(Map<String, Integer> counts) {
    return counts.values().stream().mapToInt(Integer::intValue).sum();
  }

  /// Throws `IllegalArgumentException` unless the members can hold these copies on distinct hosts.
  public void check(List<Member> members) {
    perDataCentre.forEach((centre, count) -> {
      long nodes = members.stream().filter(member -> member.dataCentre().equals(centre)).count();
      if (nodes < count) {
        throw new IllegalArgumentException(
            "data centre " + centre + " needs " + count + " nodes for its replicas but has " + nodes);
      }
    });
    if (replicas > members.size()) {
      throw new IllegalArgumentException(
          "cluster.replicas is " + replicas + " but the cluster has " + members.size() + " nodes");
    }
    for (Member member : members) {
      if (replicasIn(member.dataCentre()) == 0) {
        throw new IllegalArgumentException("node " + member.id() + " is in data centre " + member.dataCentre()
            + ", which has no replicas; use one of " + String.join(", ", perDataCentre.keySet()));
      }
    }
  }

  /// The most copies of a partition that a data centre may hold.
  int replicasIn(String dataCentre) {
    return perDataCentre.isEmpty() ? replicas : perDataCentre.getOrDefault(dataCentre, 0);
  }
}
