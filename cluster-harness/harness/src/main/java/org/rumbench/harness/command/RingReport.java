package org.rumbench.harness.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.ring.Placement;
import org.rumbench.cluster.ring.Replication;
import org.rumbench.cluster.ring.Shares;
import org.rumbench.cluster.ring.TextbookPlacement;

/// The output of `ring`: three placements, followed through a sequence of joins and leaves.
final class RingReport {
  private static final List<String> NAMES = List.of("rumbench", "random tokens", "hash modulo n");
  private static final String ROW = "  %-14s %9s %9s %12s %8s";

  private final List<Member> members;
  private final Replication replication;
  private final Function<List<Member>, int[][]> randomTokens;
  private final StringBuilder text = new StringBuilder();
  /// In the order of [#NAMES].
  private List<int[][]> tables = List.of();

  RingReport(List<Member> founders, int virtualNodes, Replication replication,
      Function<List<Member>, int[][]> randomTokens) {
    this.members = new ArrayList<>(founders);
    this.replication = replication;
    this.randomTokens = randomTokens;
    int[][] table = Placement.initial(members, virtualNodes, replication);
    line("%d nodes, N=%d, %d partitions", members.size(), replication.replicas(), table.length);
    step(table);
  }

  void join(Member newcomer) {
    int[][] table = Placement.join(tables.getFirst(), members, newcomer, replication);
    members.add(newcomer);
    line("%nNode %d joins; its share is %s of all copies", newcomer.id(), share(newcomer.id()));
    step(table);
  }

  void leave(int id) {
    int[][] table = Placement.leave(tables.getFirst(), members, id, replication);
    line("%nNode %d leaves; its share was %s of all copies", id, share(id));
    members.removeIf(member -> member.id() == id);
    step(table);
  }

  /// Ends the report with the final copies of each node.
  String text() {
    int[][] table = tables.getFirst();
    Map<Integer, Double> targets = Shares.capped(members, table.length, replication);
    line("%nCopies per node afterwards%n  node   weight   copies   target  rack");
    for (Member member : members) {
      line("  %4d %8s %8d %8.1f  %s/%s", member.id(), member.weight(), Placement.copiesOf(table, member.id()),
          targets.getOrDefault(member.id(), 0.0), member.dataCentre(), member.rack());
    }
    line("%nFullest, emptiest: a node's copies over its target, which is its share by weight, at most one copy per key.");
    line("Shared rack: keys with two copies in one rack. Moved: copies with a new owner.");
    line("The rumbench rows are exact; the others are sampled over %,d keys.", TextbookPlacement.SAMPLE_KEYS);
    return text.toString();
  }

  private void step(int[][] table) {
    List<int[][]> next =
        List.of(table, randomTokens.apply(members), TextbookPlacement.modulo(members, replication.replicas()));
    line(ROW, "placement", "fullest", "emptiest", "shared rack", "moved");
    for (int i = 0; i < next.size(); i++) {
      int[][] rows = next.get(i);
      int[] copies = new int[Member.MAX_ID + 1];
      Arrays.stream(rows).flatMapToInt(Arrays::stream).forEach(id -> copies[id]++);
      DoubleSummaryStatistics fill = Shares.capped(members, rows.length, replication).entrySet().stream()
          .mapToDouble(target -> copies[target.getKey()] / target.getValue()).summaryStatistics();
      double all = (double) rows.length * replication.replicas();
      line(ROW, NAMES.get(i), percent(fill.getMax()), percent(fill.getMin()), sharedRacks(rows),
          tables.isEmpty() ? "-" : percent(Placement.moved(tables.get(i), rows) / all));
    }
    tables = next;
  }

  private String sharedRacks(int[][] rows) {
    if (members.stream().allMatch(members.getFirst()::isOnRackOf)) {
      return "-";
    }
    int[] rack = new int[Member.MAX_ID + 1];
    members.forEach(each -> rack[each.id()] = members.stream().filter(each::isOnRackOf).findFirst().orElseThrow().id());
    BitSet used = new BitSet();
    double shared = 0;
    for (int[] row : rows) {
      used.clear();
      for (int id : row) {
        used.set(rack[id]);
      }
      shared += used.cardinality() < row.length ? 1 : 0;
    }
    return percent(shared / rows.length);
  }

  private String share(int id) {
    return percent(Shares.capped(members, 1, replication).getOrDefault(id, 0.0) / replication.replicas());
  }

  private static String percent(double fraction) {
    return String.format(Locale.ROOT, "%.1f %%", 100 * fraction);
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not a dependency.
  private void line(String format, Object... values) {
    text.append(String.format(Locale.ROOT, format + "%n", values));
  }
}
