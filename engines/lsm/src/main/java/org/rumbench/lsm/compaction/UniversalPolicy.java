package org.rumbench.lsm.compaction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rumbench.engine.OptionCheck;

/// Universal compaction: sorted runs in order of age, of which only neighbours are merged, so that the order of age is
/// kept. All runs are in level 0.
///
/// Once there are `runTrigger` runs that no merge is reading, the first of these rules that applies is used: (1) merge
/// all runs when those newer than the oldest reach `maxSpaceShare` of it; (2) merge the first row of neighbours in
/// which each run is at most `sizeRatio` larger than all newer ones of the row together; (3) if there are more than
/// `maxRuns`, merge as many of the newest as it takes to get back to `maxRuns`. Narrow merges are expensive: with
/// `minMergeWidth` 2 and `maxRuns` at the trigger, which are RocksDB's defaults, flushes are merged in pairs as soon as
/// older runs alone reach the trigger. For the same reason, while one merge is running, a second one needs a row of
/// `busyMergeWidth`, until more than `maxRuns` are waiting: the runs it leaves alone can be merged together when the
/// first has ended.
///
/// Deletions are weighed ([DeletionWeight]) where newer runs are compared with an older one; the older one counts by
/// its bytes alone. Because nothing is due below `runTrigger` runs, what the last deletions hide may stay until there
/// are more runs.
///
/// Source: RocksDB's `UniversalCompactionPicker`. Differs from it: outputs are cut, but parts of runs are never merged.
///
/// @param runTrigger     number of runs that makes a merge due
/// @param maxRuns        number of runs above which the newest are merged whatever their sizes
/// @param sizeRatio      how much larger than the newer runs of the row together (as a fraction) the next run may be
///                       and still join the merge
/// @param minMergeWidth  fewest runs merged by size
/// @param busyMergeWidth fewest runs merged by size while another merge runs
/// @param maxMergeWidth  most runs merged by size
/// @param maxSpaceShare  merge everything once all runs but the oldest together reach this share of the oldest
/// @param tableBytes     length of output tables
public record UniversalPolicy(
    int runTrigger,
    int maxRuns,
    double sizeRatio,
    int minMergeWidth,
    int busyMergeWidth,
    int maxMergeWidth,
    double maxSpaceShare,
    long tableBytes)
    implements CompactionPolicy {
  /// Checks the ranges.
  public UniversalPolicy {
    OptionCheck.atLeast("runTrigger", runTrigger, 2);
    if (maxRuns < runTrigger) {
      throw new IllegalArgumentException("maxRuns is " + maxRuns + ", below runTrigger " + runTrigger);
    }
    OptionCheck.within("sizeRatio", sizeRatio, 0, 1_000);
    OptionCheck.atLeast("minMergeWidth", minMergeWidth, 2);
    OptionCheck.atLeast("busyMergeWidth", busyMergeWidth, 2);
    if (maxMergeWidth < minMergeWidth) {
      throw new IllegalArgumentException(
          "maxMergeWidth is " + maxMergeWidth + ", below minMergeWidth " + minMergeWidth);
    }
    OptionCheck.within("maxSpaceShare", maxSpaceShare, 0.01, 1_000);
    OptionCheck.atLeast("tableBytes", tableBytes, 1);
  }

  @Override
  public Optional<CompactionDecision> pick(TreeShape shape) {
    List<RunSummary> runs = shape.runs();
    long idle = runs.stream().filter(run -> !run.isBusy()).count();
    if (idle < runTrigger) {
      return Optional.empty();
    }
    boolean isBeside = shape.isAnyBusy() && idle <= maxRuns;
    int atLeast = isBeside ? Math.max(minMergeWidth, busyMergeWidth) : minMergeWidth;
    DeletionWeight weight = DeletionWeight.in(shape);
    return bySpace(runs, weight)
        .or(() -> bySize(runs, weight, sizeRatio, atLeast, maxMergeWidth, "runs of similar size"))
        .or(() -> byCount(runs, weight));
  }

  private Optional<CompactionDecision> bySpace(List<RunSummary> runs, DeletionWeight weight) {
    boolean isDue = isSpaceDue(runs, weight) && runs.stream().noneMatch(RunSummary::isBusy);
    return isDue ? Optional.of(decision(runs, "all runs but the oldest reach " + maxSpaceShare + " of it"))
        : Optional.empty();
  }

  private boolean isSpaceDue(List<RunSummary> runs, DeletionWeight weight) {
    double newer = runs.subList(0, runs.size() - 1).stream().mapToDouble(run -> weighed(run, weight)).sum();
    return newer >= maxSpaceShare * runs.getLast().bytes();
  }

  private static double weighed(RunSummary run, DeletionWeight weight) {
    return run.bytes() + weight.bytesOf(run.tables());
  }

  /// The first row, starting from the newest run, of enough idle neighbours that are each at most `ratio` larger than
  /// those before it together.
  private Optional<CompactionDecision> bySize(
      List<RunSummary> runs, DeletionWeight weight, double ratio, int atLeast, int width, String reason) {
    for (int first = 0; first < runs.size(); first++) {
      if (runs.get(first).isBusy()) {
        continue;
      }
      List<RunSummary> row = new ArrayList<>(List.of(runs.get(first)));
      double together = weighed(runs.get(first), weight);
      for (RunSummary next : runs.subList(first + 1, runs.size())) {
        if (row.size() == width || next.isBusy() || together * (1 + ratio) < next.bytes()) {
          break;
        }
        row.add(next);
        together += weighed(next, weight);
      }
      if (row.size() >= atLeast) {
        return Optional.of(decision(row, row.size() + " " + reason));
      }
    }
    return Optional.empty();
  }

  private Optional<CompactionDecision> byCount(List<RunSummary> runs, DeletionWeight weight) {
    int idle = (int) runs.stream().filter(run -> !run.isBusy()).count();
    return idle <= maxRuns
        ? Optional.empty()
        : bySize(runs, weight, Double.MAX_VALUE, 2, idle - maxRuns + 1, "runs, because there are too many");
  }

  private CompactionDecision decision(List<RunSummary> runs, String reason) {
    List<TableSummary> inputs = runs.stream().flatMap(run -> run.tables().stream()).toList();
    return CompactionDecision.ofRuns(reason, tierInto(runs), inputs, tableBytes);
  }

  /// The tier by size: 1 when the largest and the smallest input have the same size, and one more for each factor of
  /// `runTrigger` between them.
  private int tierInto(List<RunSummary> runs) {
    long smallest = runs.stream().mapToLong(RunSummary::bytes).min().orElse(1);
    long largest = runs.stream().mapToLong(RunSummary::bytes).max().orElse(1);
    double growth = Math.log((double) largest / Math.max(1, smallest)) / Math.log(runTrigger);
    return 1 + (int) Math.round(Math.max(0, growth));
  }

  @Override
  public Optional<CompactionDecision> full(TreeShape shape, boolean isForced) {
    List<RunSummary> runs = shape.runs();
    boolean hasTombstones = shape.tables().stream().anyMatch(table -> table.tombstones() > 0);
    return runs.isEmpty() || (!isForced && runs.size() == 1 && !hasTombstones)
        ? Optional.empty()
        : Optional.of(decision(runs, "manual full compaction"));
  }

  @Override
  public long debtBytes(TreeShape shape) {
    return pick(shape.asIdle()).map(CompactionDecision::inputBytes).orElse(0L);
  }

  @Override
  public List<TierSummary> tiers(TreeShape shape) {
    return TierSummary.ofRuns(shape);
  }
}
