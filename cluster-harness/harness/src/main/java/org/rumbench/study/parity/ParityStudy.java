package org.rumbench.study.parity;

import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.targets.OutsideStore;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.Layer;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.PurposeRatio;
import org.rumbench.result.RollUp;
import org.rumbench.result.StoredRun;
import org.rumbench.storage.IoPurpose;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// Metrics that mean the same on Rumbench's cluster and on an external store, with the evidence that both did equal
/// work: their flush counts and how busy their JIT compilers were.
public final class ParityStudy implements Study {
  private static final String NAME = "parity";
  private static final double MAX_FLUSH_DIFFERENCE = 0.2;
  private static final double MIB = 1 << 20;

  private static final MetricSpec FLUSHES =
      MetricSpec.of("parity.flushes", "Flushes per node", "", Direction.NONE, MetricKind.COUNT);
  private static final MetricSpec FLUSH_SIZE =
      MetricSpec.of("parity.flush-size", "Mean flush size", "MiB", Direction.NONE, MetricKind.COUNT);
  private static final MetricSpec TABLE_WRITE =
      MetricSpec.of("parity.table-write", "Write amplification without log", "×", Direction.LOWER, MetricKind.COUNT);
  private static final MetricSpec MEAN_SPACE =
      MetricSpec.of("parity.mean-space", "Mean disk space per node", "MiB", Direction.LOWER, MetricKind.COUNT);
  private static final MetricSpec JIT =
      MetricSpec.of("parity.jit", "JIT compilation, worst phase", "%", Direction.NONE, MetricKind.TIMED);
  private static final MetricSpec WRITE_PER_FLUSH = MetricSpec.of("parity.write-per-flush",
      "Write amplification per flushed byte", "×", Direction.LOWER, MetricKind.COUNT);
  private static final MetricSpec MEAN_OVERHEAD = MetricSpec.of("parity.table-overhead-mean",
      "Mean space overhead of the SSTables", "%", Direction.LOWER, MetricKind.COUNT);
  private static final MetricSpec MAX_OVERHEAD = MetricSpec.of("parity.table-overhead-max",
      "Largest space overhead of the SSTables", "%", Direction.LOWER, MetricKind.COUNT);
  private static final MetricSpec OVER_LAST_LEVEL = MetricSpec.of("parity.levels-over-last",
      "All levels over the last level, settled", "×", Direction.LOWER, MetricKind.COUNT);

  static final Key<Boolean> TABLE_SPACE = Key.bool(NAME + ".tableSpace", false,
      "also report the space of an LSM tree's SSTables as RocksDB's authors define it, over the counted writes")
      .onlyIf(settings -> settings.booleanOf(NAME), NAME + " is off");

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(FLUSHES, FLUSH_SIZE, TABLE_WRITE, MEAN_SPACE, JIT, WRITE_PER_FLUSH, MEAN_OVERHEAD, MAX_OVERHEAD,
        OVER_LAST_LEVEL);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(Key.bool(NAME, false,
        "report flush counts, write amplification without the log, mean disk space and JIT activity, to compare "
            + "with an external store; not with several drivers"), TABLE_SPACE);
  }

  /// An external store always gets the JIT warning. Parts store no observations, which `merge` would reject.
  @Override
  public Optional<Probe> open(StudyContext context) {
    boolean isReported = context.settings().booleanOf(NAME) && !Share.of(context.settings()).isPart();
    return isReported || context.target() instanceof OutsideStore
        ? Optional.of(new ParityProbe(context, isReported))
        : Optional.empty();
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    if (observations.isEmpty()) {
      return List.of();
    }
    double flushes = observations.getOrDefault(ParityProbe.FLUSHES, Double.NaN);
    return List.of(
        new MetricValue(FLUSHES, flushes),
        new MetricValue(FLUSH_SIZE, observations.getOrDefault(ParityProbe.FLUSHED_BYTES, Double.NaN) / flushes / MIB),
        new MetricValue(TABLE_WRITE, Metric.TABLE_WRITE.of(cell).orElseGet(() -> ledgerTableWrites(cell))),
        new MetricValue(MEAN_SPACE, observations.getOrDefault(ParityProbe.SPACE_BYTES, Double.NaN) / MIB),
        new MetricValue(JIT, 100 * observations.getOrDefault(ParityProbe.JIT_SHARE, Double.NaN)),
        new MetricValue(WRITE_PER_FLUSH, writePerFlush(cell)),
        new MetricValue(MEAN_OVERHEAD, 100 * observations.getOrDefault(TableSpace.MEAN_OVERHEAD, Double.NaN)),
        new MetricValue(MAX_OVERHEAD, 100 * observations.getOrDefault(TableSpace.MAX_OVERHEAD, Double.NaN)),
        new MetricValue(OVER_LAST_LEVEL, observations.getOrDefault(TableSpace.OVER_LAST_LEVEL, Double.NaN)));
  }

  /// RocksDB's definition of write amplification: what flushes and compactions wrote, over what flushes wrote.
  private static double writePerFlush(Cell cell) {
    return ledgerTableWrites(cell) / ledgerWrites(cell, purpose -> purpose.purpose().equals(IoPurpose.FLUSH.name()));
  }

  private static double ledgerTableWrites(Cell cell) {
    return ledgerWrites(cell, purpose -> purpose.rollUp() == RollUp.REORGANISE);
  }

  private static double ledgerWrites(Cell cell, Predicate<PurposeRatio> isCounted) {
    return cell.comparable(Layer.ENGINE).map(Amplification::write).map(write -> write.shareOf(isCounted))
        .orElse(Double.NaN);
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    return new StudyView(NAME, "Like-for-like comparison", finding(summaries), false, List.of(
        StudyView.MetricTable.of("Measured on each target", summaries, metrics()),
        new StudyView.Note("Flushes, writes and space cover the amplification phase, "
            + "which runs the same operations on every "
            + "target. Space is the mean at ten points where compaction has caught up. JIT "
            + "compilation is compiler time over elapsed time in the busiest JVM.")));
  }

  /// Compares each design between the points that differ in their target only.
  private static String finding(List<CellSummary> summaries) {
    Map<List<Object>, DoubleSummaryStatistics> groups = new HashMap<>();
    for (CellSummary summary : summaries) {
      Map<String, String> point = new HashMap<>(summary.sweep());
      point.remove(KeyNames.TARGET);
      summary.estimate(FLUSHES).filter(flushes -> flushes.median() > 0).ifPresent(flushes -> groups
          .computeIfAbsent(List.of(summary.design(), point), _ -> new DoubleSummaryStatistics())
          .accept(flushes.median()));
    }
    return groups.values().stream().filter(group -> group.getCount() > 1)
        .map(group -> group.getMax() / group.getMin() - 1).max(Double::compare)
        .map(difference -> String.format(Locale.ROOT, "Flush counts differ by up to %.0f %% between the targets%s.",
            100 * difference, difference < MAX_FLUSH_DIFFERENCE
                ? ""
                : ", so writes and space are not comparable; give both the same memtable size"))
        .orElse("");
  }
}
