package org.rumbench.lsm.compaction;

import java.util.List;
import java.util.stream.Stream;

/// Compactions that leave tables where they are, and so suit every policy.
public final class InPlace {
  private InPlace() {}

  /// What is rewritten together: one table of a level, or a whole run of a tier, which would otherwise fall apart.
  public static Stream<List<TableSummary>> inputsOf(RunSummary run) {
    return run.number() == CompactionDecision.LEVEL_RUN ? run.tables().stream().map(List::of) : Stream.of(run.tables());
  }

  /// The rewrite of one element of [#inputsOf].
  public static CompactionDecision rewrite(String reason, List<TableSummary> tables) {
    int level = tables.getFirst().level();
    return new CompactionDecision(
        reason, CompactionDecision.Kind.MERGE, level, level, tables.getFirst().run() == CompactionDecision.LEVEL_RUN,
        level, tables, List.of(), Long.MAX_VALUE, tables.stream().skip(1).map(TableSummary::smallest).toList());
  }
}
