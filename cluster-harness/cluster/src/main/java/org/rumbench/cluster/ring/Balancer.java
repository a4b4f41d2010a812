package org.rumbench.cluster.ring;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.rumbench.cluster.membership.Member;

/// A partition table under construction. No step makes a partition's owners share more failure domains.
///
/// Balancing follows augmenting paths: if the fullest node has nothing that an emptier one may take, it gives a copy
/// to a third node, which passes another on. Each path lowers the sum of squared distances from the targets.
final class Balancer {
  /// A vacant slot.
  static final int NONE = -1;
  private static final long FORBIDDEN = Long.MAX_VALUE;
  /// Outweighs any number of shared racks.
  static final long SHARED_CENTRE = 1L << 16;
  private static final double ROUNDING = 1e-6;

  /// The moves that a change permits.
  interface Moves {
    boolean allows(int partition, int from, int to);
  }

  private final int[][] table;
  private final int[] ids;
  // Indexed by node id.
  private final int[] centre = new int[Member.MAX_ID + 1];
  private final int[] rack = new int[centre.length];
  private final int[] centreLimit = new int[centre.length];
  private final double[] target = new double[centre.length];
  private final int[] copies = new int[centre.length];
  private final int[] pathNode = new int[centre.length];
  private final int[] pathPartition = new int[centre.length];
  private int searches;

  Balancer(int[][] start, List<Member> members, Replication replication) {
    List<Member> sorted = members.stream().sorted(Comparator.comparingInt(Member::id)).toList();
    table = Arrays.stream(start).map(int[]::clone).toArray(int[][]::new);
    ids = sorted.stream().mapToInt(Member::id).toArray();
    Map<List<String>, Integer> domains = new HashMap<>();
    for (Member member : sorted) {
      int id = member.id();
      centre[id] = domains.computeIfAbsent(List.of(member.dataCentre()), _ -> id);
      rack[id] = domains.computeIfAbsent(List.of(member.dataCentre(), member.rack()), _ -> id);
      centreLimit[id] = replication.replicasIn(member.dataCentre());
    }
    Shares.spread(sorted, table.length, replication).forEach((id, share) -> target[id] = share);
    Arrays.stream(table).flatMapToInt(Arrays::stream).filter(id -> id != NONE).forEach(id -> copies[id]++);
  }

  /// The table itself, not a copy.
  int[][] table() {
    return table;
  }

  /// Gives each vacant slot to the emptiest of the nodes that share least with the other owners. Hashes vary the
  /// choice, so that a node has many different partners and all ranks.
  void fillVacancies() {
    for (int partition = 0; partition < table.length; partition++) {
      int[] row = table[partition];
      int first = Math.floorMod(TokenAllocation.mix(partition, centre.length), row.length);
      for (int i = 0; i < row.length; i++) {
        int rank = (first + i) % row.length;
        if (row[rank] == NONE) {
          assign(row, rank, bestFor(partition, rank));
        }
      }
    }
  }

  private int bestFor(int partition, int rank) {
    int best = NONE;
    long bestOverlap = FORBIDDEN;
    double bestFill = 0;
    for (int id : ids) {
      long overlap = overlap(table[partition], rank, id);
      double fill = (copies[id] + (TokenAllocation.mix(partition, id) >>> 11) * 0x1p-53) / target[id];
      if (overlap < bestOverlap || (overlap == bestOverlap && fill < bestFill)) {
        best = id;
        bestOverlap = overlap;
        bestFill = fill;
      }
    }
    return best;
  }

  /// Gives a new node a copy of every partition that is then spread over more failure domains.
  void spreadTo(int id) {
    for (int[] row : table) {
      int best = NONE;
      long bestGain = 0;
      for (int rank = 0; rank < row.length; rank++) {
        long gain = gain(row, rank, id);
        if (gain > bestGain || (gain == bestGain && best != NONE && excess(row[rank]) > excess(row[best]))) {
          best = rank;
          bestGain = gain;
        }
      }
      if (best != NONE) {
        assign(row, best, id);
      }
    }
  }

  /// Moves copies from fuller to emptier nodes, as long as either is more than `slackCopies` from its target.
  void balance(Moves moves, int slackCopies) {
    BitSet open = new BitSet();
    Arrays.stream(ids).forEach(open::set);
    while (!open.isEmpty()) {
      int fullest = open.stream().reduce((a, b) -> excess(b) > excess(a) ? b : a).orElseThrow();
      double lowest = open.stream().mapToDouble(this::excess).min().orElseThrow();
      double limit = excess(fullest) - 1;
      limit = (excess(fullest) > slackCopies + ROUNDING ? limit : Math.min(limit, -slackCopies)) - ROUNDING;
      if (lowest >= limit) {
        return;
      }
      BitSet unreached = (BitSet) open.clone();
      int sink = search(fullest, unreached, moves, limit, lowest);
      if (sink == NONE) {
        open = unreached; // The nodes that it reached are no fuller and can pass nothing to the rest.
        continue;
      }
      for (int id = sink; id != fullest; id = pathNode[id]) {
        int[] row = table[pathPartition[id]];
        assign(row, Placement.rankOf(row, pathNode[id]), id);
      }
    }
  }

  /// Breadth-first search for the emptiest of the nearest nodes whose excess is below `limit`.
  private int search(int source, BitSet unreached, Moves moves, double limit, double lowest) {
    ArrayDeque<Integer> queue = new ArrayDeque<>(List.of(source));
    unreached.clear(source);
    int start = Math.floorMod(TokenAllocation.mix(searches++, source), table.length);
    int sink = NONE;
    while (sink == NONE && !queue.isEmpty()) {
      int from = queue.remove();
      for (int i = 0; i < table.length && (sink == NONE || excess(sink) > lowest); i++) {
        int partition = (start + i) % table.length;
        int rank = Placement.rankOf(table[partition], from);
        if (rank < 0 || isOnPath(partition, source, from)) {
          continue;
        }
        for (int to = unreached.nextSetBit(0); to >= 0; to = unreached.nextSetBit(to + 1)) {
          if (moves.allows(partition, from, to) && gain(table[partition], rank, to) >= 0) {
            unreached.clear(to);
            queue.add(to);
            pathNode[to] = from;
            pathPartition[to] = partition;
            sink = excess(to) < (sink == NONE ? limit : excess(sink)) ? to : sink;
          }
        }
      }
    }
    return sink;
  }

  /// Two moves in one partition may each be valid and yet conflict.
  private boolean isOnPath(int partition, int source, int end) {
    for (int id = end; id != source; id = pathNode[id]) {
      if (pathPartition[id] == partition) {
        return true;
      }
    }
    return false;
  }

  private long gain(int[] row, int rank, int id) {
    return overlap(row, rank, row[rank]) - overlap(row, rank, id);
  }

  /// The failure domains that a node at a rank would share with the other owners.
  private long overlap(int[] row, int rank, int id) {
    int centres = 0;
    int racks = 0;
    for (int other = 0; other < row.length; other++) {
      if (other != rank && row[other] != NONE) {
        if (row[other] == id) {
          return FORBIDDEN;
        }
        centres += centre[row[other]] == centre[id] ? 1 : 0;
        racks += rack[row[other]] == rack[id] ? 1 : 0;
      }
    }
    return centres >= centreLimit[id] ? FORBIDDEN : centres * SHARED_CENTRE + racks;
  }

  private double excess(int id) {
    return copies[id] - target[id];
  }

  private void assign(int[] row, int rank, int id) {
    if (row[rank] != NONE) {
      copies[row[rank]]--;
    }
    row[rank] = id;
    copies[id]++;
  }
}
