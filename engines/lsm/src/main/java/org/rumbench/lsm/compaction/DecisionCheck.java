package org.rumbench.lsm.compaction;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.rumbench.lsm.compaction.CompactionDecision.Kind;
import org.rumbench.lsm.record.KeyBytes;

/// Checks one decision against the shape for which it was made, from table metadata alone.
record DecisionCheck(String policy, TreeShape shape, CompactionDecision decision) {
  static final int MAX_LEVELS = 64;

  /// Keys that an output may hold, both ends inclusive.
  private record Range(KeyBytes first, KeyBytes last) {}

  /// Throws [PolicyException] for the first rule that is broken.
  void run() {
    List<TableSummary> others = checkInputs();
    checkOutput();
    if (decision.kind() == Kind.DROP) {
      checkDrop();
    } else if (decision.joinsRun() || decision.kind() == Kind.MOVE) {
      checkDisjoint(others);
    }
  }

  /// Returns the tables that are not inputs.
  private List<TableSummary> checkInputs() {
    Map<Long, TableSummary> others = new HashMap<>();
    List<TableSummary> all = shape.tables();
    all.forEach(table -> others.put(table.number(), table));
    for (TableSummary input : decision.inputs()) {
      TableSummary actual = others.remove(input.number());
      if (actual != null && actual.isBusy()) {
        throw broken(CompactionRule.IDLE_INPUTS,
            "table " + input.number() + " is already being compacted; skip tables that are busy");
      }
      if (!input.equals(actual)) {
        throw broken(CompactionRule.KNOWN_INPUTS, "table " + input.number()
            + (all.contains(input) ? " is listed twice" : " is not a table of the given shape"));
      }
    }
    return all.stream().filter(table -> others.containsKey(table.number())).toList();
  }

  private void checkOutput() {
    for (int level : new int[] {decision.fromLevel(), decision.outputLevel()}) {
      if (level < 0 || level >= MAX_LEVELS) {
        throw broken(CompactionRule.VALID_OUTPUT, "level " + level + " is outside 0 to " + (MAX_LEVELS - 1));
      }
    }
    if (decision.tier() < 0) {
      throw broken(CompactionRule.VALID_OUTPUT, "tier is " + decision.tier() + ", below 0");
    }
    if (decision.outputTableBytes() < 1) {
      throw broken(CompactionRule.VALID_OUTPUT, "outputTableBytes is " + decision.outputTableBytes() + ", below 1");
    }
    if (!decision.cuts().equals(decision.cuts().stream().sorted().toList())) {
      throw broken(CompactionRule.VALID_OUTPUT, "the cuts are not in ascending order");
    }
  }

  private void checkDrop() {
    for (TableSummary input : decision.inputs()) {
      if (input.lastExpiryMillis() > shape.earliestReadMillis()) {
        throw broken(CompactionRule.SAFE_DROP,
            "table " + input.number() + " may hold live values; drop what Purge.expired returns");
      }
    }
    if (!Purge.isAllPurgeable(shape, decision.inputs())) {
      throw broken(CompactionRule.SAFE_DROP, "deleted records could reappear; drop what Purge.expired returns");
    }
  }

  private void checkDisjoint(List<TableSummary> others) {
    NavigableMap<KeyBytes, KeyBytes> outputs = new TreeMap<>();
    for (Range range : outputRanges(decision)) {
      if (overlaps(outputs, range.first, range.last)) {
        throw broken(CompactionRule.DISJOINT_RUN, "the moved tables overlap each other; merge them instead");
      }
      outputs.put(range.first, range.last);
    }
    int level = decision.outputLevel();
    long run = decision.outputRun(decision.inputs().getFirst().number());
    for (TableSummary table : others) {
      if (table.level() == level && table.run() == run && overlaps(outputs, table.smallest(), table.largest())) {
        throw broken(CompactionRule.DISJOINT_RUN,
            "the output would overlap table " + table.number() + " of level " + level + "; merge that table too");
      }
    }
    for (CompactionDecision other : shape.running()) {
      if (decision.joinsRun() && other.joinsRun() && other.outputLevel() == level
          && outputRanges(other).stream().anyMatch(range -> overlaps(outputs, range.first, range.last))) {
        throw broken(CompactionRule.DISJOINT_RUN,
            "the output would overlap that of a running compaction into level " + level + "; wait for it");
      }
    }
  }

  /// A merge may write one table across a gap between its inputs; a move keeps the gaps.
  private static List<Range> outputRanges(CompactionDecision decision) {
    List<TableSummary> inputs = decision.inputs();
    return switch (decision.kind()) {
      case MERGE -> List.of(new Range(TableSummary.smallestOf(inputs), TableSummary.largestOf(inputs)));
      case MOVE -> inputs.stream().map(table -> new Range(table.smallest(), table.largest())).toList();
      case DROP -> List.of();
    };
  }

  /// `ranges` are disjoint, and map first keys to last keys.
  private static boolean overlaps(NavigableMap<KeyBytes, KeyBytes> ranges, KeyBytes first, KeyBytes last) {
    Map.Entry<KeyBytes, KeyBytes> before = ranges.floorEntry(last);
    return before != null && before.getValue().compareTo(first) >= 0;
  }

  PolicyException broken(CompactionRule rule, String detail) {
    return new PolicyException(policy, rule, detail + " (decision: " + decision.reason() + ")", null);
  }
}
