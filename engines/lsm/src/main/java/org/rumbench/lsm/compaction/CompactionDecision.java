package org.rumbench.lsm.compaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.rumbench.lsm.record.KeyBytes;

/// What should be merged.
///
/// @param reason           explanation for people
/// @param kind             what is done with the inputs
/// @param fromLevel        level that the first inputs are on
/// @param outputLevel      where the result goes
/// @param joinsRun         whether the result joins the one run of its level ([#LEVEL_RUN]) instead of being a new run
/// @param tier             level or tier under which read and written bytes are counted
/// @param inputs           tables to merge, newest first
/// @param grandparents     tables of the level below the output, in key order: an output ends before it overlaps too
///                         many of their bytes
/// @param outputTableBytes length at which an output is cut; [Long#MAX_VALUE] for one output
/// @param cuts             further keys at which an output is cut, ascending: no output has keys on both sides of one
public record CompactionDecision(
    String reason,
    Kind kind,
    int fromLevel,
    int outputLevel,
    boolean joinsRun,
    int tier,
    List<TableSummary> inputs,
    List<TableSummary> grandparents,
    long outputTableBytes,
    List<KeyBytes> cuts) {
  /// Run number on a level that is a single sorted run.
  public static final long LEVEL_RUN = 0;

  /// What is done with the inputs.
  public enum Kind {
    /// They are read and merged.
    MERGE,
    /// The inputs, of which no two overlap, are only moved, without being read.
    MOVE,
    /// They are dropped without being read: all their records are deletions or expired values that no longer hide
    /// anything.
    DROP
  }

  /// Copies the lists.
  public CompactionDecision {
    Objects.requireNonNull(reason, "a decision without a reason");
    Objects.requireNonNull(kind, "a decision without a kind");
    inputs = List.copyOf(inputs);
    grandparents = List.copyOf(grandparents);
    cuts = List.copyOf(cuts);
    if (inputs.isEmpty()) {
      throw new IllegalArgumentException("a decision without inputs");
    }
  }

  /// A merge into one new run of level 0, as tiered policies do it.
  public static CompactionDecision ofRuns(String reason, int tier, List<TableSummary> inputs, long outputTableBytes) {
    return new CompactionDecision(
        reason, Kind.MERGE, 0, 0, false, tier, inputs, List.of(), outputTableBytes, List.of());
  }

  /// A merge of `tables` into the one run of `level`, together with the tables of that run in their key range.
  public static CompactionDecision intoLevel(
      String reason, TreeShape shape, List<TableSummary> tables, int level, long outputTableBytes) {
    List<TableSummary> inputs = new ArrayList<>(tables);
    TableSummary.overlapping(shape.level(level), TableSummary.smallestOf(tables), TableSummary.largestOf(tables))
        .stream().filter(table -> table.run() == LEVEL_RUN && !tables.contains(table)).forEach(inputs::add);
    return new CompactionDecision(
        reason, Kind.MERGE, tables.getFirst().level(), level, true, level, inputs, List.of(), outputTableBytes,
        List.of());
  }

  /// A drop of tables, wherever they are.
  public static CompactionDecision ofDrop(String reason, List<TableSummary> inputs) {
    int level = inputs.getFirst().level();
    return new CompactionDecision(
        reason, Kind.DROP, level, level, false, level, inputs, List.of(), Long.MAX_VALUE, List.of());
  }

  /// Bytes of all inputs.
  public long inputBytes() {
    return TableSummary.bytesOf(inputs);
  }

  /// The run that the outputs belong to; `firstNumber` is the file number of the first output.
  public long outputRun(long firstNumber) {
    return joinsRun ? LEVEL_RUN : firstNumber;
  }
}
