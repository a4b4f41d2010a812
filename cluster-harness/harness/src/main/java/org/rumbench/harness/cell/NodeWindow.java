package org.rumbench.harness.cell;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.AcceptedRow;
import org.rumbench.storage.LedgerSnapshot;

/// What one node did between two moments.
///
/// @param from its counters at the first
/// @param to   its counters at the second
record NodeWindow(NodeSample from, NodeSample to) {
  /// The windows of all nodes of `end`, matched by name; one that `begin` lacks began in between.
  static List<NodeWindow> between(List<NodeSample> begin, List<NodeSample> end) {
    Map<String, NodeSample> byName = new HashMap<>();
    begin.forEach(sample -> byName.put(sample.node(), sample));
    return end.stream()
        .map(to -> new NodeWindow(byName.getOrDefault(to.node(), to.atStart()), to))
        .toList();
  }

  /// Its name.
  String node() {
    return to.node();
  }

  /// The bytes of the window.
  LedgerSnapshot ledger() {
    return to.ledger().since(from.ledger());
  }

  /// How long its engine refused writes.
  long stallNanos() {
    return to.metrics().stalls().totalNanos() - from.metrics().stalls().totalNanos();
  }

  /// What its engine accepted in the window; origins that did not occur are left out.
  List<AcceptedRow> accepted() {
    return to.accepted().stream()
        .map(row -> row.since(AcceptedRow.of(row.origin(), from.accepted())))
        .filter(row -> row.records() > 0)
        .toList();
  }
}
