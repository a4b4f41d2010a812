package org.rumbench.result;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Figure of a cell that a [Goal] is about.
public enum GoalFigure {
  /// Operations of a phase that ended ok, per second.
  RATE("rate", true),
  /// Response time of one operation type of a phase, or of an [OperationGroup], p99.9, in nanoseconds.
  RESPONSE_P999("response-p999", true),
  /// Syncs of files over writes of a phase.
  SYNCS_PER_WRITE("syncs-per-write", true),
  /// Time to open the store again before the phase, in nanoseconds.
  OPEN_TIME("open-time", true),
  /// Bytes issued over bytes of client writes that the engine accepted, commit log included, over the work that designs are
  /// compared by ([Cell#comparable]); of older runs, over all bytes accepted.
  WRITE_AMPLIFICATION("engine-write", false),
  /// The same while loading, background work until settled included.
  LOAD_WRITE_AMPLIFICATION("engine-write-load", false),
  /// Measured write amplification over what the design's own cost model said.
  WRITE_OVER_FORECAST("write-over-forecast", false),
  /// Bytes of log and merges over those of the log, times 1 - u, where u is the share of what merges read that they
  /// wrote again: 1 where a log is cleaned at the cost 1/(1-u) (Rosenblum and Ousterhout, TOCS 1992), hints and
  /// manifests left aside. Of designs that merge logs, over the same work.
  WRITE_OVER_CLEANING_COST("write-over-cleaning-cost", false),
  /// Allocated over live bytes after the same work, all background work done.
  SETTLED_SPACE("engine-space", false),
  /// Largest allocation of any replica over its live bytes, in the window of the mean space.
  PEAK_SPACE("engine-space-peak", false),
  /// Largest resident total of the engine's memory in the timeline after loading, in bytes.
  PEAK_MEMORY("memory-peak", false);

  private static final String MERGE = "MERGE";

  private final String key;
  private final boolean isOfPhase;

  GoalFigure(String key, boolean isOfPhase) {
    this.key = key;
    this.isOfPhase = isOfPhase;
  }

  /// Name in experiment files, the same as in `summary.csv` where that has the figure too: `engine-write`.
  public String key() {
    return key;
  }

  /// The figure with that key, if there is one.
  public static Optional<GoalFigure> named(String key) {
    return Arrays.stream(values()).filter(each -> each.key.equals(key)).findFirst();
  }

  /// Whether it belongs to a phase; the others belong to the cell.
  public boolean isOfPhase() {
    return isOfPhase;
  }

  /// Its value in a cell; empty where it was not measured. `phase` and `operation` are those of the goal.
  public OptionalDouble of(Cell cell, @Nullable String phase, @Nullable String operation) {
    if (!cell.isComplete() || (cell.hasUncountedFiles() && (!isOfPhase || this == SYNCS_PER_WRITE))) {
      return OptionalDouble.empty();
    }
    if (AgedStore.isPrepared(cell) && Set.of(LOAD_WRITE_AMPLIFICATION, SETTLED_SPACE, PEAK_SPACE).contains(this)) {
      return OptionalDouble.empty();
    }
    Double value = switch (this) {
      case RATE, RESPONSE_P999 -> phase(cell, phase)
          .flatMap(each -> paired(operation).flatMap(figure -> figure.in(each).stream().boxed().findFirst()))
          .orElse(null);
      case SYNCS_PER_WRITE -> phase(cell, phase).map(each -> syncsPerWrite(cell, each)).orElse(null);
      case OPEN_TIME -> phase(cell, phase)
          .flatMap(each -> each.latency(Phase.OPEN, LatencyKind.PROBE))
          .map(latency -> (double) latency.maxNanos())
          .orElse(null);
      case LOAD_WRITE_AMPLIFICATION -> cell.lacksWrites() ? null : loadWrites(cell);
      case WRITE_OVER_FORECAST -> AgedStore.hasFewWrites(cell) ? null : writeOverForecast(cell);
      case WRITE_OVER_CLEANING_COST -> AgedStore.hasFewWrites(cell) ? null : writeOverCleaningCost(cell);
      case WRITE_AMPLIFICATION -> cell.comparable(Layer.ENGINE).filter(_ -> !cell.lacksWriteAmplification())
          .map(Amplification::writtenPerClientByte).orElse(null);
      case SETTLED_SPACE -> cell.comparable(Layer.ENGINE).map(each -> each.space().allocatedOverLiveRatio()).orElse(null);
      case PEAK_SPACE -> peakSpace(cell, SpaceUse::peakOfReplica);
      case PEAK_MEMORY -> peakMemory(cell);
    };
    return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
  }

  /// What turns measure of it, for the operation of a goal.
  public Optional<PairedFigure> paired(@Nullable String operation) {
    if (this == RESPONSE_P999 && operation != null) {
      return Optional.of(new PairedFigure(PairedStatistic.P999, OperationGroup.named(operation)));
    }
    return this == RATE ? Optional.of(PairedFigure.THROUGHPUT) : Optional.empty();
  }

  private static Optional<Phase> phase(Cell cell, @Nullable String name) {
    return name == null ? Optional.empty() : cell.phase(name);
  }

  private static Optional<Amplification> settled(Cell cell) {
    return cell.amplification(Layer.ENGINE, Amplification.SETTLED);
  }

  /// One of a cell's two peaks of space, given the live bytes at the end of its window.
  public static @Nullable Double peakSpace(Cell cell, BiFunction<SpaceUse, Long, @Nullable Double> peak) {
    SpaceUse space = cell.space();
    if (space == null) {
      return null;
    }
    Optional<Amplification> end = space.countedPeakBytes() == null ? settled(cell) : cell.comparable(Layer.ENGINE);
    return end.map(each -> peak.apply(space, each.space().liveBytes())).orElse(null);
  }

  private static @Nullable Double peakMemory(Cell cell) {
    MemoryUse memory = cell.memory();
    return memory == null || cell.lacksMemory() ? null : (double) memory.peakBytes();
  }

  private static @Nullable Double loadWrites(Cell cell) {
    long issued = 0;
    long accepted = 0;
    for (LedgerSection section : cell.ledger()) {
      if (section.layer() == Layer.ENGINE && section.window().equals(Phase.LOAD)) {
        issued += section.total().writtenIssuedBytes();
        Long client = section.clientBytes();
        accepted += client == null ? section.acceptedBytes() : client;
      }
    }
    return Ratio.of(issued, accepted);
  }

  private static @Nullable Double writeOverForecast(Cell cell) {
    List<ForecastFigure> forecasts = cell.forecasts();
    return forecasts == null ? null : forecasts.stream()
        .filter(each -> each.kind() == ForecastKind.WRITE_AMPLIFICATION)
        .findFirst()
        .map(ForecastFigure::measuredOverForecastRatio)
        .orElse(null);
  }

  private static @Nullable Double writeOverCleaningCost(Cell cell) {
    String window = cell.comparable(Layer.ENGINE).map(Amplification::point).orElse(Amplification.SETTLED);
    long logged = 0;
    long merged = 0;
    long read = 0;
    for (LedgerSection section : cell.ledger()) {
      if (section.layer() == Layer.ENGINE && section.window().equals(window)) {
        for (LedgerRow row : section.rows()) {
          boolean isMerge = row.purpose().equals(MERGE);
          logged += row.rollUp() == RollUp.COMMIT ? row.writtenIssuedBytes() : 0;
          merged += isMerge ? row.writtenIssuedBytes() : 0;
          read += isMerge ? row.readTransferredBytes() : 0;
        }
      }
    }
    Double liveShare = Ratio.of(merged, read);
    Double writes = Ratio.of(logged + merged, logged);
    return liveShare == null || writes == null ? null : writes * (1 - liveShare);
  }

  private static @Nullable Double syncsPerWrite(Cell cell, Phase phase) {
    long syncs = cell.ledger().stream()
        .filter(each -> each.layer() == Layer.ENGINE && each.window().equals(phase.name()))
        .mapToLong(each -> each.total().syncCalls())
        .sum();
    long writes = phase.operations().stream()
        .filter(each -> OperationGroup.WRITES.operations().contains(each.operation()))
        .mapToLong(OperationCount::ok)
        .sum();
    // An external engine may not count them.
    return syncs > 0 || !cell.hasMark(MarkKind.OWN_COUNTERS) ? Ratio.of(syncs, writes) : null;
  }
}
