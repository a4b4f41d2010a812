package org.rumbench.analysis.warning;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.result.Cell;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.Phase;

/// Says why a percentile has no value, and how to get one.
public final class ScarcePercentiles {
  /// The key of a client's percentile, in any phase.
  private static final Pattern KEY = Pattern.compile("(?:\\w+\\.)?(read|write)-p(99|999)");
  /// Arrivals are random, so the same time may give fewer samples.
  private static final double ALLOWANCE = 1.1;

  private ScarcePercentiles() {}

  /// A warning if the metric is a percentile for which some design had too few samples.
  public static Optional<Warning> warning(Metric metric, List<CellSummary> summaries, Remedies remedies) {
    if (summaries.stream().anyMatch(each -> hasFewScans(metric, each.shown()))) {
      return Optional.of(new Warning(Warning.Group.TOO_SHORT, Headlines.noun(metric), Remedy.advice("scan more often"),
          Headlines.title(metric) + " needs 20 scans."));
    }
    Matcher key = KEY.matcher(metric.key());
    if (!key.matches() || !metric.isPerPhase()) {
      return Optional.empty();
    }
    String name = OfferedRate.phaseOf(metric);
    long needed = key.group(2).equals("99") ? 1_000 : 10_000;
    ToLongFunction<Phase> samples = phase -> samples(key, phase);
    return summaries.stream().filter(each -> each.values(metric).length == 0)
        .flatMap(each -> each.measured().stream()).flatMap(cell -> cell.phase(name).stream())
        .filter(phase -> samples.applyAsLong(phase) > 0 && samples.applyAsLong(phase) < needed)
        .min(Comparator.comparingDouble(phase -> samples.applyAsLong(phase) / phase.durationSeconds()))
        .map(phase -> {
          long had = samples.applyAsLong(phase);
          long seconds = (long) Math.ceil(ALLOWANCE * phase.durationSeconds() * needed / had);
          return new Warning(Warning.Group.TOO_SHORT, Headlines.noun(metric), remedies.seconds(name, seconds),
              String.format(Locale.ROOT, "%s needs %,d samples and had %,d.", Headlines.title(metric), needed, had));
        });
  }

  /// Why a complete cell has no value; empty if the metric is no percentile of one of its phases.
  static Optional<Absence> reason(Metric metric, Cell cell) {
    if (hasFewScans(metric, cell)) {
      return Optional.of(Absence.FEW_SAMPLES);
    }
    Matcher key = KEY.matcher(metric.key());
    return cell.phase(OfferedRate.phaseOf(metric))
        .filter(phase -> key.matches() && !phase.isClosedLoop())
        .map(phase -> samples(key, phase) > 0 ? Absence.FEW_SAMPLES
            : key.group(1).equals("read") ? Absence.NO_READS : Absence.NO_WRITES);
  }

  private static boolean hasFewScans(Metric metric, Cell cell) {
    return metric.equals(Metric.SCAN_P50) && cell.isComplete() && cell.phase(Phase.MAX)
        .flatMap(phase -> phase.latency("SCAN", LatencyKind.SERVICE)).filter(scans -> !scans.supports(0.5)).isPresent();
  }

  private static long samples(Matcher key, Phase phase) {
    OperationGroup group = key.group(1).equals("read") ? OperationGroup.READS : OperationGroup.WRITES;
    return phase.response(group.operations(), 0).map(LatencySummary::count).orElse(0L);
  }
}
