package org.rumbench.analysis.warning;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.metric.PointSettingTexts;
import org.rumbench.analysis.metric.SimulatedDisks;
import org.rumbench.analysis.verdict.Obstacle;
import org.rumbench.analysis.verdict.PairEvidence;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.CellMethod;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.OperationCount;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// Chooses the [Remedy] of a warning or an undecided pair, with values that follow from the run.
public record Remedies(RunRecord run) {
  /// A run of this many times the length at least halves an interval.
  private static final int LONGER = 4;
  private static final int SHARP_OVERWRITES = 12;
  private static final int MIN_REPLACE_SECONDS = 600;
  private static final String PHASE_OVERWRITES = "workload.phaseOverwrites";

  /// These are set up for the modelled disk.
  private static final Set<String> STUDIES_OF_MODELS = Set.of("flash", "ladder");

  /// For a mark of `cell` that affects `metric`.
  Remedy of(Mark mark, Cell cell, Metric metric) {
    Optional<Remedy> stored = stored(mark);
    if (stored.isPresent()) {
      return stored.get();
    }
    String phase = Objects.requireNonNullElse(mark.phase(), OfferedRate.phaseOf(metric));
    return switch (mark.kind()) {
      case OVERLOADED, GROWING_BACKLOG -> lowerRate(phase);
      case DISTURBED -> isTransient(mark) ? measureAgain(cell) : Remedy.NONE;
      case NOT_STEADY, TOO_SHORT, COLD_JVM -> mark.cause() == MarkCause.BACKLOG ? Remedy.NONE : longer(cell, phase);
      case UNSETTLED -> settle(mark, cell);
      case OVER_BUDGET -> moreMemory(cell);
      case HARNESS_LIMIT -> cell.isSimulated() && SimulatedDisks.isIn(cell) ? measured() : Remedy.NONE;
      case LOCKSTEP -> Remedy.set("workload.prepared", "off");
      case NOT_DURABLE -> Remedy.set("data.dir", ".");
      case MISSED_WRITES -> cell.hasMark(MarkKind.OVERLOADED) ? lowerRate(phase) : Remedy.NONE;
      default -> Remedy.NONE;
    };
  }

  /// For what a model of the disk cannot judge.
  Remedy measured() {
    boolean needsModel = run.cells().stream().flatMap(cell -> cell.studyResults().keySet().stream())
        .anyMatch(STUDIES_OF_MODELS::contains)
        || isVaried("device") || isVaried("target")
        || run.experiment().sweepKeys().stream().anyMatch(key -> key.matches("(device|cpu|link)\\..*"));
    return needsModel ? Remedy.OTHER_MEASURED : Remedy.MEASURED;
  }

  /// The setting that a mark names, if any.
  public Optional<Remedy> stored(Mark mark) {
    return Optional.ofNullable(mark.remedy()).filter(each -> each.matches("[\\w.]+=\\d{1,18}"))
        .map(each -> each.split("=", -1)).map(parts -> set(parts[0], Long.parseLong(parts[1])));
  }

  /// For a pair whose interval is too wide, or that has none.
  public Remedy narrower(PairVerdict pair) {
    Cell cell = pair.subject().shown();
    // The least width of an interval of file reads is the spread between seeds, which a longer run keeps.
    boolean isSharp = overwrites(cell) >= SHARP_OVERWRITES
        && pair.metric().family().has(MetricFamily.Trait.SAVED_BY_CACHE);
    if (pair.obstacle() != Obstacle.TOO_WIDE || isSharp || (!pair.metric().isTimed() && grows(cell))) {
      return moreRepeats();
    }
    return pair.metric().isTimed() ? longer(cell, OfferedRate.phaseOf(pair.metric())) : moreOverwrites(cell);
  }

  private Remedy moreRepeats() {
    return Remedy.set(Remedy.REPEATS, Math.max(PairEvidence.MIN_REPEATS, 2 * run.experiment().repeats()));
  }

  Remedy longer(Cell cell, String phase) {
    return seconds(phase, LONGER * Math.max(2, Math.round(cell.phase(phase).map(Phase::durationSeconds).orElse(0.0))));
  }

  /// A given length turns off `workload.phaseOverwrites`, which would shorten the other phases.
  Remedy seconds(String phase, long seconds) {
    if (PointSettingTexts.of(run, phase + ".operations").anyMatch(text -> text.matches("[1-9][0-9]*"))) {
      return Remedy.advice("give phase " + phase + " more operations");
    }
    String key = phase + ".seconds";
    return setting(PHASE_OVERWRITES) > 0 || isSwept(key)
        ? inFile(key)
        : Remedy.set(key, seconds);
  }

  /// Half of the least that any design achieved in the phase. A closed loop has no offered rate.
  public Remedy lowerRate(String phase) {
    if (run.cells().stream().flatMap(cell -> cell.phase(phase).stream()).anyMatch(Phase::isClosedLoop)) {
      return Remedy.NONE;
    }
    double least = run.cells().stream().flatMap(cell -> cell.phase(phase).stream())
        .mapToDouble(Phase::achievedOperationsPerSecond).min().orElse(0);
    return set(phase + ".rate", Math.max(1, Math.round(least / 2)));
  }

  private Remedy settle(Mark mark, Cell cell) {
    CellMethod method = cell.workload().method();
    if (mark.study() != null || mark.cause() == MarkCause.BACKLOG || method == null
        || !run.provenance().configuration().getOrDefault("workload.trace", "-").equals("-")) {
      return Remedy.NONE;
    }
    if (mark.cause() == MarkCause.FORCED_FLUSHES) {
      return moreRecords();
    }
    if (grows(cell)) {
      return Remedy.NONE;
    }
    if (cell.phase(Phase.WARM_UP).isEmpty()) {
      return inFile(cell.phases().getLast().name() + ".overwrites");
    }
    if (method.countedOverwrites() == 0) {
      return method.ageingOverwrites() < AgedStore.SETTLED_OVERWRITES
          ? raised("workload.ageing", AgedStore.SETTLED_OVERWRITES)
          : moreRecords();
    }
    // After enough overwrites, only the write buffer can have been flushed too rarely.
    return mark.cause() == MarkCause.TOO_FEW_WRITES && method.countedOverwrites() >= AgedStore.SETTLED_OVERWRITES
        ? moreRecords()
        : moreOverwrites(cell);
  }

  private static Remedy moreRecords() {
    return Remedy.advice("raise workload.records");
  }

  private static boolean isTransient(Mark mark) {
    return mark.cause() != MarkCause.CPU_QUOTA && mark.cause() != MarkCause.SLOW_HOST;
  }

  private Remedy measureAgain(Cell cell) {
    boolean tookTurns = cell.phases().stream().anyMatch(phase -> phase.turns() != null);
    return tookTurns ? Remedy.IDLE_MACHINE : raised("run.replaceSeconds", MIN_REPLACE_SECONDS);
  }

  /// Data that are a multiple of the budget would grow with it.
  private Remedy moreMemory(Cell cell) {
    double peakMebibytes = Metric.MEMORY_PEAK_PER_NODE.of(cell).orElse(0);
    return setting("memory.dataRatio") > 0
        ? Remedy.advice("lower memory.dataRatio")
        : raised("memory.budgetMiB", Math.round(2 * peakMebibytes));
  }

  /// An option of the command would reach the growing stores of the run too.
  private Remedy moreOverwrites(Cell cell) {
    return run.cells().stream().anyMatch(Remedies::grows)
        ? Remedy.advice("raise workload.overwrites only for the workloads that do not insert")
        : set("workload.overwrites", LONGER * overwrites(cell));
  }

  /// Whether the workload inserts and never deletes, so that more of its writes only grow the store further.
  private static boolean grows(Cell cell) {
    Set<String> operations = cell.phases().stream().filter(phase -> !phase.name().equals(Phase.LOAD))
        .flatMap(phase -> phase.operations().stream()).filter(count -> count.successful() > 0)
        .map(OperationCount::operation).collect(Collectors.toSet());
    return operations.contains("INSERT") && !operations.contains("DELETE");
  }

  private static long overwrites(Cell cell) {
    return Math.max(AgedStore.SETTLED_OVERWRITES, cell.steadyWindow().map(each -> (long) each.overwrites()).orElse(0L));
  }

  private Remedy raised(String key, long least) {
    return set(key, Math.max(least, Math.round(2 * setting(key))));
  }

  /// The command line must not override what the experiment varies.
  private Remedy set(String key, long value) {
    return isVaried(key) ? inFile(key) : Remedy.set(key, value);
  }

  private boolean isVaried(String key) {
    return isSwept(key) || run.provenance().configuration().entrySet().stream()
        .anyMatch(each -> each.getKey().matches("(point|alias)\\..*") && each.getValue().contains(key));
  }

  private boolean isSwept(String key) {
    List<String> swept = run.experiment().sweepKeys();
    return swept.contains(key) || swept.contains(Remedy.OPTION_NAMES.getOrDefault(key, key));
  }

  private Remedy inFile(String key) {
    boolean isOfCommand = isSwept(key) && run.provenance().commandLine().contains(" --sweep ");
    return Remedy.advice((key.endsWith(".rate") ? "lower " : "raise ") + key
        + (isOfCommand ? " in --sweep" : " in the experiment file"));
  }

  private double setting(String key) {
    String text = run.provenance().configuration().getOrDefault(key, "");
    return text.matches("[0-9]+(\\.[0-9]+)?") ? Double.parseDouble(text) : 0;
  }
}
