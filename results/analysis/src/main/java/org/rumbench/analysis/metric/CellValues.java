package org.rumbench.analysis.metric;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerRow;
import org.rumbench.result.LedgerSection;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MemoryOverhead;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.Phase;
import org.rumbench.result.Ratio;
import org.rumbench.result.ReadAmplification;
import org.rumbench.result.SpaceUse;
import org.rumbench.result.Staleness;
import org.rumbench.result.StallTotal;

/// Reads the values of the core metrics from a cell.
final class CellValues {
  private static final double NANOS_PER_MILLI = 1e6;
  private static final double MIB = 1 << 20;

  private CellValues() {}

  static OptionalDouble optional(@Nullable Double value) {
    return value == null ? OptionalDouble.empty() : OptionalDouble.of(value);
  }

  private static List<Staleness> staleness(Cell cell, Predicate<Phase> isCounted) {
    return cell.phases().stream()
        .filter(Phase::isMeasured)
        .filter(isCounted)
        .flatMap(phase -> Stream.ofNullable(phase.staleness()))
        .toList();
  }

  static OptionalDouble lostUpdates(Cell cell) {
    List<Staleness> phases = staleness(cell, phase -> phase.updateReads() > 0
        || phase.operations().stream().anyMatch(count -> count.operation().equals("READ_MODIFY_WRITE")));
    return phases.isEmpty()
        ? OptionalDouble.empty()
        : OptionalDouble.of((double) phases.stream().mapToLong(Staleness::lostUpdates).sum());
  }

  static OptionalDouble stalePercent(Cell cell) {
    boolean hasRun = cell.phase(Phase.RUN).map(Phase::staleness).isPresent();
    List<Staleness> phases = staleness(cell, phase -> !hasRun || phase.name().equals(Phase.RUN));
    long judged = phases.stream().mapToLong(Staleness::judgedReads).sum();
    return judged == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of(100.0 * phases.stream().mapToLong(Staleness::staleReads).sum() / judged);
  }

  /// How many copies of each live byte a cluster holds; empty for a single engine.
  static OptionalDouble copies(Cell cell) {
    return optional(cell.comparable(Layer.CLUSTER).flatMap(cluster -> cell.comparable(Layer.ENGINE)
        .map(engines -> Ratio.of(engines.space().liveBytes(), cluster.space().liveBytes()))).orElse(null));
  }

  /// A replica's space amplification as that of its cluster.
  static OptionalDouble ofAllCopies(Cell cell, OptionalDouble space) {
    return space.stream().flatMap(own -> copies(cell).stream().map(copies -> copies * own)).findFirst();
  }

  /// The peak of all nodes together, per live byte of all copies.
  static OptionalDouble peakOfSum(Cell cell) {
    return Metric.ENGINE_SPACE_PEAK.of(cell).isEmpty() ? OptionalDouble.empty() : peakSpace(cell, SpaceUse::peakOfSum);
  }

  static OptionalDouble peakSpace(Cell cell, BiFunction<SpaceUse, Long, @Nullable Double> peak) {
    return optional(cell.isComplete() ? SpaceUse.peak(cell, peak) : null);
  }

  /// The rate of a phase if its wait for compaction is a part of it. The load of an older run did not record that.
  static OptionalDouble settledRate(Phase phase) {
    Double waitSeconds = phase.settleSeconds();
    return waitSeconds == null
        ? OptionalDouble.of(phase.achievedOperationsPerSecond())
        : optional(Ratio.of((double) phase.okOperations(), phase.durationSeconds() + waitSeconds));
  }

  static OptionalDouble response(
      Phase phase, OperationGroup group, double percentile, Function<LatencySummary, Long> figure) {
    return millis(phase.response(group.operations(), percentile), figure);
  }

  /// Empty where that percentile of the response time is.
  static OptionalDouble service(
      Phase phase, OperationGroup group, double percentile, Function<LatencySummary, Long> figure) {
    return millis(phase.response(group.operations(), percentile)
        .flatMap(response -> phase.latency(response.operation(), LatencyKind.SERVICE)), figure);
  }

  static OptionalDouble millis(Optional<LatencySummary> latency, Function<LatencySummary, Long> figure) {
    return optional(latency.map(figure).map(nanos -> nanos / NANOS_PER_MILLI).orElse(null));
  }

  static OptionalDouble write(Cell cell, Optional<Amplification> amplification) {
    return optional(amplification.filter(_ -> !cell.lacksWriteAmplification())
        .map(Amplification::writtenPerClientByte).orElse(null));
  }

  static OptionalDouble engine(Cell cell, Function<Amplification, @Nullable Double> figure) {
    return optional(cell.comparable(Layer.ENGINE).map(figure).orElse(null));
  }

  static OptionalDouble reads(Cell cell, Function<ReadAmplification, @Nullable Double> figure) {
    return optional(cell.comparable(Layer.ENGINE).map(Amplification::read).map(figure)
        .filter(value -> value > 0 || FileReads.areDescribed(cell)).orElse(null));
  }

  static OptionalDouble memory(Cell cell, Function<MemoryOverhead, @Nullable Double> figure) {
    return optional(cell.comparable(Layer.ENGINE).filter(_ -> !cell.lacksMemory()).map(Amplification::memory).map(figure)
        .orElse(null));
  }

  static OptionalDouble mebibytes(long bytes) {
    return OptionalDouble.of(bytes / MIB);
  }

  static OptionalDouble debt(Cell cell) {
    return cell.drain() == null || cell.ledger().isEmpty() || cell.lacksWrites()
        ? OptionalDouble.empty()
        : mebibytes(cell.ledger().stream()
            .filter(each -> each.layer() == cell.topLayer() && each.window().equals(LedgerSection.DRAIN))
            .mapToLong(each -> each.total().writtenIssuedBytes()).sum());
  }

  /// An engine that names no causes has a total only once it has stalled, and in older runs never.
  static OptionalDouble stallSeconds(Cell cell) {
    List<StallTotal> totals = cell.stalls();
    if (totals != null) {
      return Footprint.perNode(cell, totals.stream().mapToDouble(StallTotal::stallSeconds).sum());
    }
    return cell.comparable(Layer.ENGINE).isEmpty() || cell.hasMark(MarkKind.OWN_COUNTERS)
        || cell.phases().stream().anyMatch(phase -> phase.background().stalls() > 0)
        ? OptionalDouble.empty()
        : OptionalDouble.of(0);
  }

  /// Empty for an external cluster, whose servers the kernel's count may not include.
  static OptionalDouble cpuMicros(Cell cell, String name) {
    return optional(cell.phase(name).filter(_ -> !cell.storage().equals(Cell.OWN_STORAGE))
        .map(NetCpuTime::perOperationMicros).orElse(null));
  }

  static OptionalDouble compilerSeconds(Phase phase) {
    return optional(phase.process() == null ? null : phase.process().compilerSeconds());
  }

  static OptionalDouble openSeconds(Stream<Phase> phases) {
    return phases
        .flatMap(phase -> phase.latencies().stream())
        .filter(each -> each.operation().equals(Phase.OPEN) && each.kind() == LatencyKind.PROBE)
        .mapToDouble(each -> each.maxNanos() / 1e9)
        .findFirst();
  }

  static OptionalDouble openMebibytes(Cell cell) {
    return openSeconds(cell.phases().stream()).isEmpty()
        ? OptionalDouble.empty()
        : mebibytes(cell.ledger().stream()
            .filter(each -> each.layer() == Layer.ENGINE && cell.phase(each.window()).isPresent()
                && !each.window().equals(Phase.LOAD))
            .flatMap(each -> each.rows().stream())
            .filter(each -> each.purpose().equals("RECOVERY"))
            .mapToLong(LedgerRow::readTransferredBytes).sum());
  }
}
