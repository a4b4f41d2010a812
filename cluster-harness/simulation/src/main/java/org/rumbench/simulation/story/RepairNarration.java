package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.cluster.antientropy.RepairReport;

/// A round of anti-entropy as lines of text.
final class RepairNarration {
  private RepairNarration() {}

  static List<String> of(RepairReport report) {
    List<RepairReport.Exchange> differing =
        report.exchanges().stream().filter(exchange -> exchange.differingRoots() > 0).toList();
    List<String> lines = new ArrayList<>();
    lines.add("the nodes build their trees; of " + count(report.exchanges().size(), "comparison") + " between them, "
        + (report.exchanges().size() - differing.size()) + " end at the roots");
    for (RepairReport.Exchange each : differing) {
      lines.add("node " + each.receiverId() + " pulls from node " + each.sourceId() + ": " + each.differingRoots()
          + " of " + each.partitions() + " roots and " + (each.hashes() - each.partitions()) + " hashes below lead to "
          + each.leaves() + (each.leaves() == 1 ? " leaf" : " leaves") + "; it lists " + count(each.listedKeys(), "key")
          + " and receives " + count(each.records(), "record"));
    }
    report.failures().forEach(failure -> lines.add(Words.escaped(failure)));
    lines.add("the repair is " + (report.isComplete() ? "complete and fsynced" : "incomplete") + " after "
        + Plain.millis(report.durationNanos()) + "; " + count(report.records(), "record") + " sent");
    return lines;
  }

  private static String count(long number, String what) {
    return Plain.count(Math.toIntExact(number), what);
  }
}
