package org.rumbench.cluster.ring;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.rumbench.cluster.membership.Member;

/// Pure functions that assign partitions to nodes. A table is `int[partition][rank]` of node ids.
///
/// The priorities are, in order: distinct hosts, distinct data centres, distinct racks, balance by weight, least
/// movement. A change gives a partition at most one new owner, at the rank of the owner that it displaces. Arguments
/// are never modified, and the order of the members does not matter. An impossible request throws
/// `IllegalArgumentException` with a line for the user.
public final class Placement {
  private Placement() {}

  /// The table of a new cluster, with `virtualNodes` partitions per member. For equal nodes in one rack it is the
  /// token ring that directories without a stored view were written with, so that case must never change.
  public static int[][] initial(List<Member> members, int virtualNodes, Replication replication) {
    replication.check(members);
    List<Member> sorted = members.stream().sorted(Comparator.comparingInt(Member::id)).toList();
    Member first = sorted.getFirst();
    if (sorted.stream().allMatch(member -> member.isOnRackOf(first) && member.weight() == first.weight())) {
      int[] owners = TokenAllocation.deal(sorted.size(), virtualNodes, replication.replicas());
      return walk(Arrays.stream(owners).map(index -> sorted.get(index).id()).toArray(), replication.replicas());
    }
    int[][] empty = new int[sorted.size() * virtualNodes][replication.replicas()];
    Arrays.stream(empty).forEach(row -> Arrays.fill(row, Balancer.NONE));
    Balancer balancer = new Balancer(empty, sorted, replication);
    balancer.fillVacancies();
    balancer.balance((_, _, _) -> true, 0);
    return balancer.table();
  }

  /// The table after `newcomer` has joined `members`.
  public static int[][] join(int[][] table, List<Member> members, Member newcomer, Replication replication) {
    List<Member> all = with(members, newcomer);
    replication.check(all);
    Balancer balancer = new Balancer(table, all, replication);
    balancer.spreadTo(newcomer.id());
    balancer.balance((partition, _, to) -> to == newcomer.id() || rankOf(table[partition], to) >= 0, 0);
    int[][] next = finish(table, balancer);
    if (copiesOf(next, newcomer.id()) == 0) {
      throw new IllegalArgumentException("node " + newcomer.id() + " would own none of the " + table.length
          + " partitions; raise its weight, or create the cluster with more virtual nodes");
    }
    return next;
  }

  /// The table after node `id` has left `members`.
  public static int[][] leave(int[][] table, List<Member> members, int id, Replication replication) {
    String centre = member(members, id).dataCentre();
    List<Member> rest = members.stream().filter(member -> member.id() != id).toList();
    boolean isPerCentre = !replication.perDataCentre().isEmpty();
    long left = rest.stream().filter(member -> !isPerCentre || member.dataCentre().equals(centre)).count();
    if (left < replication.replicasIn(centre)) {
      throw new IllegalArgumentException("node " + id + " cannot leave: " + (isPerCentre ? centre : "the cluster")
          + " would have " + left + " nodes for " + replication.replicasIn(centre) + " replicas; add a node first");
    }
    Balancer balancer = new Balancer(renamed(table, id, Balancer.NONE), rest, replication);
    balancer.fillVacancies();
    balancer.balance((partition, from, _) -> rankOf(table[partition], from) < 0, 0);
    return finish(table, balancer);
  }

  /// The table after `newcomer` has taken over exactly the copies of node `id`, whose rack it must share.
  public static int[][] replace(int[][] table, List<Member> members, int id, Member newcomer,
      Replication replication) {
    Member former = member(members, id);
    replication.check(with(members, newcomer));
    if (!newcomer.isOnRackOf(former)) {
      throw new IllegalArgumentException("the replacement of node " + id + " must be in rack " + former.rack()
          + " of data centre " + former.dataCentre());
    }
    return renamed(table, id, newcomer.id());
  }

  /// The number of partitions that a node owns.
  public static int copiesOf(int[][] table, int id) {
    return (int) Arrays.stream(table).filter(row -> rankOf(row, id) >= 0).count();
  }

  /// The number of copies that must be streamed to get from one table to the other.
  public static int moved(int[][] before, int[][] after) {
    int moved = 0;
    for (int partition = 0; partition < before.length; partition++) {
      moved += newOwners(before[partition], after[partition]);
    }
    return moved;
  }

  /// The preference lists of a token ring: the first N distinct owners from each token on.
  static int[][] walk(int[] tokenOwners, int replicas) {
    int[][] table = new int[tokenOwners.length][replicas];
    for (int start = 0; start < table.length; start++) {
      Arrays.fill(table[start], Balancer.NONE);
      for (int token = start, found = 0; found < replicas; token = (token + 1) % table.length) {
        if (rankOf(table[start], tokenOwners[token]) < 0) {
          table[start][found++] = tokenOwners[token];
        }
      }
    }
    return table;
  }

  static int rankOf(int[] row, int id) {
    for (int rank = 0; rank < row.length; rank++) {
      if (row[rank] == id) {
        return rank;
      }
    }
    return -1;
  }

  /// Moves further copies only for nodes that are still over one copy from their target, then restores the ranks.
  private static int[][] finish(int[][] before, Balancer balancer) {
    int[][] after = balancer.table();
    balancer.balance((partition, from, to) -> rankOf(before[partition], from) < 0
        || rankOf(before[partition], to) >= 0 || newOwners(before[partition], after[partition]) == 0, 1);
    for (int partition = 0; partition < after.length; partition++) {
      int[] old = before[partition];
      int[] row = after[partition];
      int added = Arrays.stream(row).filter(id -> rankOf(old, id) < 0).findAny().orElse(Balancer.NONE);
      after[partition] = Arrays.stream(old).map(id -> rankOf(row, id) < 0 ? added : id).toArray();
    }
    return after;
  }

  private static int newOwners(int[] before, int[] after) {
    int count = 0;
    for (int id : after) {
      count += rankOf(before, id) < 0 ? 1 : 0;
    }
    return count;
  }

  private static int[][] renamed(int[][] table, int from, int to) {
    return Arrays.stream(table).map(row -> Arrays.stream(row).map(id -> id == from ? to : id).toArray())
        .toArray(int[][]::new);
  }

  private static List<Member> with(List<Member> members, Member newcomer) {
    if (members.stream().anyMatch(member -> member.id() == newcomer.id())) {
      throw new IllegalArgumentException("node " + newcomer.id() + " is already a member");
    }
    List<Member> all = new ArrayList<>(members);
    all.add(newcomer);
    return all;
  }

  private static Member member(List<Member> members, int id) {
    return members.stream().filter(member -> member.id() == id).findAny()
        .orElseThrow(() -> new IllegalArgumentException("node " + id + " is not a member"));
  }
}
