package org.rumbench.result.merge;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.rumbench.result.Background;
import org.rumbench.result.Event;
import org.rumbench.result.HistogramLog;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.OperationCount;
import org.rumbench.result.PendingRun;
import org.rumbench.result.Phase;
import org.rumbench.result.ProcessUse;
import org.rumbench.result.SteadyRate;
import org.rumbench.result.TimelineRow;

/// One phase that several drivers went through together: counts, rates and histograms added up.
final class PhaseMerge {
  private final List<CellPart> parts;
  private final List<Phase> phases;
  private final Phase first;

  PhaseMerge(List<CellPart> parts, String name) {
    this.parts = parts;
    this.phases = parts.stream().map(part -> part.phase(name)).toList();
    this.first = phases.getFirst();
  }

  /// The phase, with its histograms written into `into`; `timeline` and `events` are those of the whole cell.
  Phase merged(PendingRun into, List<TimelineRow> timeline, List<Event> events) throws IOException {
    List<OperationCount> operations = operations();
    long ok = operations.stream().mapToLong(OperationCount::successful).sum();
    // They began together, so it lasted as long as for the slowest.
    double seconds = phases.stream().mapToDouble(Phase::durationSeconds).max().orElse(0);
    return new Phase(first.name(), first.arrival(), first.beginSeconds(), seconds,
        sum(Phase::targetOperationsPerSecond), ok / seconds, sumOf(Phase::offeredOperations), operations,
        latencies(into), Background.of(events, first.name()), sumOf(Phase::updateReads), steadyRate(timeline, ok / seconds),
        phases.stream().anyMatch(phase -> phase.answeredInWindow() == null)
            ? null : Long.valueOf(sumOf(phase -> Objects.requireNonNull(phase.answeredInWindow()))),
        process(), null).withSettleSeconds(settleSeconds());
  }

  /// All drivers wait for the same store.
  private @Nullable Double settleSeconds() {
    return phases.stream().flatMap(phase -> Stream.ofNullable(phase.settleSeconds())).max(Double::compare).orElse(null);
  }

  private long sumOf(ToLongFunction<Phase> figure) {
    return phases.stream().mapToLong(figure).sum();
  }

  private @Nullable Double sum(Function<Phase, @Nullable Double> figure) {
    double sum = 0;
    for (Phase phase : phases) {
      Double each = figure.apply(phase);
      if (each == null) {
        return null;
      }
      sum += each;
    }
    return sum;
  }

  private List<OperationCount> operations() {
    SequencedMap<String, OperationCount> sums = new LinkedHashMap<>();
    for (Phase phase : phases) {
      phase.operations().forEach(count -> sums.merge(count.operation(), count, PhaseMerge::plus));
    }
    return List.copyOf(sums.values());
  }

  private static OperationCount plus(OperationCount a, OperationCount b) {
    long early = a.absent() - a.notFound() + b.absent() - b.notFound();
    return new OperationCount(a.operation(), a.ok() + b.ok(), a.notFound() + b.notFound(),
        a.unavailable() + b.unavailable(), a.timedOut() + b.timedOut(), a.failed() + b.failed(),
        a.unsupported() + b.unsupported(), a.notStarted() + b.notStarted(), early == 0 ? null : Long.valueOf(early))
        .withCorrectNotFound(a.successful() - a.ok() + b.successful() - b.ok());
  }

  private List<LatencySummary> latencies(PendingRun into) throws IOException {
    SequencedMap<String, LatencySummary> kinds = new LinkedHashMap<>();
    phases.forEach(phase -> phase.latencies().forEach(each -> kinds.putIfAbsent(each.operation() + " " + each.kind(), each)));
    List<LatencySummary> merged = new ArrayList<>();
    for (LatencySummary kind : kinds.values()) {
      merged.add(into.write(parts.getFirst().cell().id(), first.name(), kind.operation(), kind.kind(), intervals(kind)));
    }
    return merged;
  }

  /// The histograms of all drivers, second by second since the phase began where they are kept so.
  private List<Histogram> intervals(LatencySummary kind) throws IOException {
    SortedMap<Long, Histogram> bySecond = new TreeMap<>();
    long begin = parts.getFirst().beginMillis(first);
    for (int i = 0; i < parts.size(); i++) {
      LatencySummary latency = phases.get(i).latency(kind.operation(), kind.kind()).orElse(null);
      List<Histogram> intervals = latency == null ? List.of() : parts.get(i).intervals(latency);
      long ownBegin = parts.get(i).beginMillis(phases.get(i));
      for (Histogram interval : intervals) {
        long second = intervals.size() == 1 ? 0 : Math.round((interval.getStartTimeStamp() - ownBegin) / 1e3);
        Histogram sum = bySecond.computeIfAbsent(second, key -> {
          Histogram empty = new Histogram(HistogramLog.SIGNIFICANT_DIGITS);
          empty.setStartTimeStamp(begin + 1_000 * key);
          empty.setEndTimeStamp(begin + 1_000 * key + interval.getEndTimeStamp() - interval.getStartTimeStamp());
          return empty;
        });
        long start = sum.getStartTimeStamp();
        long end = sum.getEndTimeStamp();
        sum.add(interval);
        sum.setStartTimeStamp(start);
        sum.setEndTimeStamp(end);
      }
    }
    return List.copyOf(bySecond.values());
  }

  /// The rate of the sum over the seconds by which every driver was judged; over the whole phase if there are none, because rates
  /// of different times must not be added.
  private @Nullable SteadyRate steadyRate(List<TimelineRow> timeline, double achieved) {
    long from = 0;
    long to = Long.MAX_VALUE;
    for (Phase phase : phases) {
      SteadyRate rate = phase.steadyRate();
      if (rate == null) {
        return null;
      }
      long begin = rate.beginSecond() - (long) phase.beginSeconds();
      from = Math.max(from, begin);
      to = Math.min(to, begin + rate.seconds());
    }
    long base = (long) first.beginSeconds();
    if (to <= from) {
      return new SteadyRate(base, 0, achieved, 0, 0, false);
    }
    double[] perSecond = new double[(int) (to - from)];
    for (TimelineRow row : timeline) {
      long index = row.second() - base - from;
      if (row.phase().equals(first.name()) && index >= 0 && index < perSecond.length) {
        perSecond[(int) index] += row.okOperations();
      }
    }
    return SteadyRate.of(base + from, perSecond);
  }

  private @Nullable ProcessUse process() {
    if (phases.stream().anyMatch(phase -> phase.process() == null)) {
      return null;
    }
    List<ProcessUse> uses = phases.stream().map(phase -> Objects.requireNonNull(phase.process())).toList();
    return new ProcessUse(uses.stream().mapToDouble(ProcessUse::processorSeconds).sum(),
        sum(uses, ProcessUse::otherProcessorSeconds, Double::doubleValue), whole(uses, ProcessUse::residentBytes),
        whole(uses, ProcessUse::deviceReadBytes), whole(uses, ProcessUse::deviceWrittenBytes),
        sumOfKnown(uses, ProcessUse::stolenSeconds), sumOfKnown(uses, ProcessUse::throttledSeconds),
        sumOfKnown(uses, ProcessUse::pausedSeconds), sum(uses, ProcessUse::compilerSeconds, Double::doubleValue));
  }

  /// A fault of one driver's machine counts even if the others have no such counter.
  private static @Nullable Double sumOfKnown(List<ProcessUse> uses, Function<ProcessUse, @Nullable Double> figure) {
    return uses.stream().flatMap(use -> Stream.ofNullable(figure.apply(use))).reduce(Double::sum).orElse(null);
  }

  private static @Nullable Long whole(List<ProcessUse> uses, Function<ProcessUse, @Nullable Long> figure) {
    Double sum = sum(uses, figure, Long::doubleValue);
    return sum == null ? null : Long.valueOf(sum.longValue());
  }

  private static <T> @Nullable Double sum(
      List<ProcessUse> uses, Function<ProcessUse, @Nullable T> figure, ToDoubleFunction<T> number) {
    double sum = 0;
    for (ProcessUse use : uses) {
      T each = figure.apply(use);
      if (each == null) {
        return null;
      }
      sum += number.applyAsDouble(each);
    }
    return sum;
  }
}
