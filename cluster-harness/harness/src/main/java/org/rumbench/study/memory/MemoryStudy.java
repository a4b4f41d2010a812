package org.rumbench.study.memory;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.StudyPlan.Need;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.Layer;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.Phase;
import org.rumbench.result.ProcessUse;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// Memory use and device reads of cells that have a [MemoryBudget].
public final class MemoryStudy implements Study {
  static final String NAME = "memory";
  static final Key<String> READ_ONLY_PHASE = Key.text("memory.readOnlyPhase", "-",
      "name of the first phase, if it is to issue only gets and report their device reads; needs " + MemoryBudget.KEY
          + "; '-': none");
  static final double MIB = 1 << 20;

  static final MetricSpec BUDGET = count("budget", "Budget per node", "MiB", Direction.NONE);
  static final MetricSpec DATA_RATIO = count("data-ratio", "Live data / budget", "", Direction.NONE);
  static final MetricSpec PEAK = count("peak", "Peak memory per node", "MiB", Direction.NONE).ofWorstRepeat();
  static final MetricSpec EXCESS =
      count("over-budget", "Excess over the memory budget", "MiB", Direction.ZERO).ofWorstRepeat();
  static final MetricSpec MEMTABLES = count("memtables", "Write buffers", "MiB", Direction.NONE);
  static final MetricSpec INDEXES = count("indexes", "Indexes and filters", "MiB", Direction.NONE);
  static final MetricSpec KEY_DIRECTORY = count("key-directory", "Key directory", "MiB", Direction.NONE);
  static final MetricSpec CACHE = count("cache", "Cache", "MiB", Direction.NONE);
  static final MetricSpec FILE_READS = count("file-reads", "Read-only: file reads per get", "", Direction.LOWER);
  static final MetricSpec DEVICE_BYTES =
      count("device-bytes", "Read-only: kernel read_bytes per get", "B", Direction.LOWER);
  static final MetricSpec DEVICE_RECORDS =
      count("device-records", "Read-only: kernel read_bytes per get", "records", Direction.LOWER);
  static final MetricSpec DEVICE_SHARE =
      count("device-share", "Kernel read_bytes / file bytes read, last phase", "", Direction.NONE);

  private static MetricSpec count(String key, String title, String unit, Direction direction) {
    return MetricSpec.of(NAME + "." + key, title, unit, direction, MetricKind.COUNT);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(BUDGET, DATA_RATIO, PEAK, EXCESS, MEMTABLES, INDEXES, KEY_DIRECTORY, CACHE, FILE_READS,
        DEVICE_BYTES, DEVICE_RECORDS, DEVICE_SHARE);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(READ_ONLY_PHASE);
  }

  @Override
  public Optional<StudyPlan> plan(Configuration settings) {
    return StudyPlan.of(READ_ONLY_PHASE, Need.GENERATED_WORKLOAD);
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    String phase = READ_ONLY_PHASE.in(settings);
    if (phase.equals("-")) {
      return;
    }
    READ_ONLY_PHASE.needs(MemoryBudget.bytes(settings) > 0, "a budget; set it to '-', or " + MemoryBudget.KEY + " above 0");
    READ_ONLY_PHASE.require(!phases.isEmpty() && phases.getFirst().name().equals(phase), settings,
        "must name the first phase, which starts on a settled store");
    if (!PlannedFaults.of(settings, phases).of(phase).isEmpty()) {
      throw new UserException("faults: phase " + phase + " measures a settled store; move the fault to a later phase");
    }
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    return MemoryBudget.bytes(context.settings()) == 0 ? Optional.empty() : Optional.of(new MemoryProbe(context));
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    ToDoubleFunction<String> observed = key -> observations.getOrDefault(key, Double.NaN);
    double budget = observed.applyAsDouble(MemoryProbe.BUDGET);
    double peak = observed.applyAsDouble(MemoryProbe.PEAK);
    double gets = observed.applyAsDouble(MemoryProbe.GETS);
    double fileReads = observed.applyAsDouble(MemoryProbe.FILE_READS);
    double liveBytes = cell.comparable(Layer.ENGINE).map(Amplification::space)
        .map(space -> (double) space.liveBytes()).orElse(Double.NaN);
    double deviceBytes = cell.phases().stream().filter(Phase::isMeasured).findFirst().map(Phase::process)
        .map(ProcessUse::deviceReadBytes).map(Long::doubleValue).orElse(Double.NaN);
    // A cell that ended while loading has not shown that it fits.
    boolean isDecided = peak > budget || observations.containsKey(MemoryProbe.CACHE);
    if (peak <= budget
        && (cell.lacksMemory() || cell.hasMark(MarkKind.OVER_BUDGET) || cell.hasMark(MarkKind.CACHED_READS))) {
      // It has memory that nobody counts, such as the page cache.
      return List.of(new MetricValue(BUDGET, budget / MIB));
    }
    int recordBytes = cell.workload().keyBytes() + cell.workload().valueBytes();
    return List.of(
        new MetricValue(BUDGET, budget / MIB),
        new MetricValue(DATA_RATIO, liveBytes / observed.applyAsDouble(MemoryProbe.NODES) / budget),
        new MetricValue(PEAK, peak / MIB),
        new MetricValue(EXCESS, isDecided ? Math.max(0, peak - budget) / MIB : Double.NaN),
        new MetricValue(MEMTABLES, observed.applyAsDouble(MemoryProbe.MEMTABLES) / MIB),
        new MetricValue(INDEXES, observed.applyAsDouble(MemoryProbe.INDEXES) / MIB),
        new MetricValue(KEY_DIRECTORY, observed.applyAsDouble(MemoryProbe.KEY_DIRECTORY) / MIB),
        new MetricValue(CACHE, observed.applyAsDouble(MemoryProbe.CACHE) / MIB),
        new MetricValue(FILE_READS, fileReads / gets),
        new MetricValue(DEVICE_BYTES, deviceBytes / gets),
        new MetricValue(DEVICE_RECORDS, deviceBytes / gets / recordBytes),
        new MetricValue(DEVICE_SHARE, observations.isEmpty() ? Double.NaN : deviceShare(cell, observations)));
  }

  /// 1 if the device served every read that the ledger counted, 0 if the page cache did. The ledger's window includes
  /// the settling after the phase, but the kernel's does not.
  private static double deviceShare(Cell cell, Map<String, Double> observations) {
    double settleBytes = observations.getOrDefault(MemoryProbe.SETTLE_READS, 0.0);
    return cell.phases().reversed().stream().filter(Phase::isMeasured).findFirst()
        .flatMap(phase -> Optional.ofNullable(phase.process()).map(ProcessUse::deviceReadBytes)
            .map(bytes -> bytes / (fileBytes(cell, phase) - settleBytes)))
        .orElse(Double.NaN);
  }

  private static long fileBytes(Cell cell, Phase phase) {
    return cell.ledger().stream()
        .filter(section -> section.layer() == cell.topLayer() && section.window().equals(phase.name()))
        .mapToLong(section -> section.total().readTransferredBytes()).sum();
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    return MemoryView.of(summaries, metrics());
  }
}
