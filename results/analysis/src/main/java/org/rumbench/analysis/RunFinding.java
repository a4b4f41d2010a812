package org.rumbench.analysis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// What qualifies the metrics of a run: its conditions and its warnings, in words.
public final class RunFinding {
  /// A sentence names every design or point, up to this many.
  static final int MAX_NAMED = 5;
  private static final int LONGEST_LIST = 120;

  private final RunRecord run;
  private final List<CellSummary> summaries;
  private final List<List<CellSummary>> points;
  private final List<Metric> metrics;

  /// Analyses the headline metrics of a run.
  public RunFinding(RunRecord run) {
    this(run, Headlines.of(run));
  }

  /// Analyses these metrics.
  public RunFinding(RunRecord run, List<Metric> metrics) {
    this.run = run;
    this.metrics = metrics;
    summaries = CellSummary.of(run);
    points = List.copyOf(summaries.stream()
        .collect(Collectors.groupingBy(CellSummary::sweep, LinkedHashMap::new, Collectors.toList())).values());
  }

  /// Why nothing may be concluded from the run.
  Optional<String> refusal() {
    return hasMark(MarkKind.PROFILED)
        ? Optional.of("A profiler slowed these runs down: use the flame graphs, and do not compare the metrics.")
        : Optional.of("This is the part of one of several drivers: merge the parts before you compare anything.")
            .filter(_ -> hasMark(MarkKind.SHARE));
  }

  /// The conditions under which the metrics hold.
  public List<String> conditions() {
    return Stream.of(Footprint.describe(run), PairedFinding.droppedRounds(run),
        String.join(" ", new PairedFinding(run, metrics).remarks()),
        Footprint.hasFewKeys(run)
            ? "With so few keys, preallocated files inflate the peak space, and the memory per key may not scale."
            : "",
        run.cells().stream().anyMatch(Cell::isSimulated)
            ? "Throughput and latency come from a timing model."
            : "").filter(text -> !text.isEmpty()).toList();
  }

  /// Names the designs whose latency phase was too short for the cycle of their largest compaction, or may have been;
  /// else empty.
  String shortPhases() {
    List<CellSummary> doubtful = summaries.stream().filter(summary -> summary.shown().phase(Phase.RUN)
            .filter(phase -> !phase.isClosedLoop()).isPresent()
            && (summary.shown().eventSums() != null
                || value(summary, Metric.COMPACTION_CYCLES) < CompactionCycles.ENOUGH))
        .toList();
    List<String> names = doubtful.stream().map(CellSummary::design).distinct().toList();
    String spanned = doubtful.stream().anyMatch(summary -> summary.shown().eventSums() != null)
        ? "may have spanned"
        : "spanned";
    return names.isEmpty() || metrics.stream().noneMatch(Metric::isLatency)
        ? ""
        : "The latency phase " + spanned + " fewer than " + CompactionCycles.ENOUGH + " of the largest compactions of "
            + String.join(", ", names) + ", so a longer phase may show another tail; raise run.seconds.";
  }

  /// The command that would give enough repeats for a ranking, if this run has too few.
  public Optional<String> advice() {
    return run.experiment().repeats() < PairEvidence.MIN_REPEATS && metrics.stream()
        .flatMap(metric -> PairVerdict.asked(run, metric).stream())
        .anyMatch(each -> each.metric().isTimed() && each.basis() != PairVerdict.Basis.TURNS
            && each.outcome() == PairVerdict.Outcome.UNDECIDED)
        ? Optional.of("For a ranking: " + run.provenance().commandLine().replaceAll(" --set run\\.repeats=\\d+", "")
            + " --set run.repeats=" + PairEvidence.MIN_REPEATS)
        : Optional.empty();
  }

  /// Each warning that casts doubt on a headline metric, with the metrics and the designs that it affects.
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    List<Metric> present = metrics.stream().filter(this::isPresent).toList();
    for (MarkKind kind : Stream.of(MarkKind.values()).filter(Warnings::isDoubt).toList()) {
      Map<String, Set<String>> designs = new LinkedHashMap<>();
      Map<String, Set<String>> affectedPoints = new LinkedHashMap<>();
      for (CellSummary summary : summaries) {
        Predicate<Metric> isAffected = metric -> summary.warnings(metric).contains(kind)
            && kind != MarkKind.CACHED_DATA && kind != MarkKind.UNCOUNTED_WRITES;
        String some = nouns(present.stream().filter(isAffected).toList());
        String affected = Metric.core().stream().allMatch(isAffected) ? "all metrics"
            : some.length() > LONGEST_LIST ? "several metrics" : some;
        if (!affected.isEmpty()) {
          designs.computeIfAbsent(affected, _ -> new LinkedHashSet<>()).add(summary.design());
          affectedPoints.computeIfAbsent(affected, _ -> new LinkedHashSet<>()).add(summary.pointName());
        }
      }
      List<Metric> ofFloor = present.stream().filter(metric -> metric.isLatency()
          && run.floor().warnings(Objects.requireNonNullElse(metric.spec().phase(), Phase.RUN)).stream()
              .anyMatch(mark -> mark.kind() == kind)).toList();
      if (!ofFloor.isEmpty()) {
        designs.computeIfAbsent(nouns(ofFloor), _ -> new LinkedHashSet<>()).add("the floor");
      }
      if (!designs.isEmpty()) {
        warnings.add(designs.entrySet().stream().map(each -> {
          List<String> at = List.copyOf(affectedPoints.getOrDefault(each.getKey(), Set.of()));
          return each.getKey() + " of " + list(List.copyOf(each.getValue()))
              + (at.isEmpty() || at.size() == points.size() ? ""
                  : at.size() > MAX_NAMED ? " at " + at.size() + " of " + points.size() + " points"
                      : " with " + list(at));
        }).collect(Collectors.joining("; ", Warnings.explanation(run, kind) + ": ", ".")));
      }
    }
    return warnings;
  }

  private boolean hasMark(MarkKind kind) {
    return run.cells().stream().anyMatch(cell -> cell.hasMark(kind));
  }

  private boolean isPresent(Metric metric) {
    return run.cells().stream().anyMatch(cell -> metric.of(cell).isPresent());
  }

  /// Lists metrics; all latencies together are just "latency".
  private String nouns(List<Metric> those) {
    boolean hasAllLatencies = metrics.stream().filter(Metric::isLatency).filter(this::isPresent)
        .allMatch(those::contains);
    List<String> nouns = those.stream()
        .map(metric -> hasAllLatencies && metric.isLatency() ? "latency" : Headlines.noun(metric)).distinct().toList();
    return list(nouns);
  }

  static String list(List<String> names) {
    return names.size() < 2
        ? String.join("", names)
        : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
  }

  static double value(CellSummary summary, Metric metric) {
    return summary.estimate(metric).map(Estimate::median).orElse(Double.NaN);
  }
}
