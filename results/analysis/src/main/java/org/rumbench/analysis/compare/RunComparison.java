package org.rumbench.analysis.compare;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.compare.FigureChange.Verdict;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.ComparedMetrics;
import org.rumbench.analysis.verdict.MethodPart;
import org.rumbench.result.Direction;
import org.rumbench.result.Goal;
import org.rumbench.result.RunRecord;

/// How the metrics of each design and sweep point changed between two runs. `docs/internals/statistics.md` has the rules.
///
/// @param differences     what differs besides the build; empty for runs of one experiment
/// @param changedDefaults settings that differ although neither run set them
/// @param losses          regressions of a whole design: it fails, or no longer sustains the offered rate
/// @param missing         designs and sweep points that only the base has
/// @param added           those that only the candidate has
/// @param changes         the metrics by point and design; empty when the runs have nothing in common
public record RunComparison(
    List<SetupDifference> differences, List<SetupDifference> changedDefaults, List<String> losses, List<String> missing,
    List<String> added, List<FigureChange> changes) {
  /// How the summary begins if there is nothing to compare.
  public static final String NOTHING_IN_COMMON = "no metric of the same design at the same point";

  /// Corrected p-value below which a difference counts.
  static final double SIGNIFICANCE = 0.05;
  /// Differences that the summary names.
  private static final int MOST_NAMED = 8;
  private static final String MEASURE_AGAIN = "measure the base again, since its method differs";

  /// Copies the lists.
  public RunComparison {
    differences = List.copyOf(differences);
    changedDefaults = List.copyOf(changedDefaults);
    losses = List.copyOf(losses);
    missing = List.copyOf(missing);
    added = List.copyOf(added);
    changes = List.copyOf(changes);
  }

  /// This comparison of two quickstarts, with that of their simulations at a point of its own.
  public RunComparison withSimulated(RunComparison simulated) {
    SortedMap<String, String> point = new TreeMap<>(Map.of(Goal.POINT, "simulated"));
    return new RunComparison(joined(differences, simulated.differences),
        joined(changedDefaults, simulated.changedDefaults), joined(losses, simulated.losses),
        joined(missing, simulated.missing), joined(added, simulated.added),
        joined(changes, simulated.changes.stream().map(change -> change.at(point)).toList()));
  }

  private static <T> List<T> joined(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }

  /// Compares the headline, goal and study metrics of a run with those of an earlier one.
  public static RunComparison of(RunRecord base, RunRecord candidate) {
    return of(base, candidate, false);
  }

  /// The same; with `isAll`, every metric of the catalogue that has a direction.
  public static RunComparison of(RunRecord base, RunRecord candidate, boolean isAll) {
    return of(base, candidate, isAll, Set.of());
  }

  /// The same where the `varied` settings are the change under test, so that they do not make the runs incomparable.
  public static RunComparison of(RunRecord base, RunRecord candidate, boolean isAll, Set<String> varied) {
    return of(base, candidate, ComparedMetrics.of(base, candidate, isAll), varied);
  }

  /// The same without timings. What must be zero, such as lost writes, is still judged.
  public static RunComparison ofCounts(RunRecord base, RunRecord candidate, boolean isAll, Set<String> varied) {
    List<Metric> counts = ComparedMetrics.of(base, candidate, isAll).stream()
        .filter(metric -> !metric.isTimed() || metric.spec().direction() == Direction.ZERO)
        .toList();
    return of(base, candidate, counts, varied);
  }

  private static RunComparison of(RunRecord base, RunRecord candidate, List<Metric> metrics, Set<String> varied) {
    List<PointPair> common = PointPair.of(base, candidate);
    List<SetupDifference> all = SetupDifference.of(base, candidate, common, varied);
    List<SetupDifference> differences = all.stream().filter(each -> !each.isDefault()).toList();
    List<MethodPart> parts = differences.stream().flatMap(each -> each.methodPart().stream()).toList();
    List<FigurePair> pairs = common.stream()
        .flatMap(point -> metrics.stream().flatMap(metric -> new SampleSelection(point, metric).pair(parts).stream()))
        .toList();
    List<String> missing = PointPair.onlyIn(base, candidate);
    List<String> added = PointPair.onlyIn(candidate, base);
    if (parts.size() < differences.size() || parts.contains(MethodPart.FORCED_FLUSHES)) {
      // Across setups, a key that nobody set may follow from one that was set, so it is not called a default.
      return new RunComparison(Stream.concat(differences.stream(), all.stream()).distinct().toList(), List.of(),
          List.of(), missing, added, pairs.stream().map(FigurePair::acrossSetups).toList());
    }
    boolean isAffected =
        pairs.isEmpty() || pairs.stream().anyMatch(pair -> pair.note().equals(SampleSelection.OTHER_METHOD));
    List<String> losses = common.stream().flatMap(point -> point.loss(parts).stream()).toList();
    return new RunComparison(isAffected ? differences : List.of(),
        all.stream().filter(SetupDifference::isDefault).toList(), losses, missing, added, judged(pairs));
  }

  /// Judges all metrics together, with Holm's correction over those that are tested.
  public static List<FigureChange> judged(List<FigurePair> pairs) {
    double[] pValues = holm(pairs.stream().filter(FigurePair::isTested).mapToDouble(FigurePair::pValue).toArray());
    List<FigureChange> changes = new ArrayList<>();
    int next = 0;
    for (FigurePair pair : pairs) {
      changes.add(pair.judged(pair.isTested() && pValues[next++] < SIGNIFICANCE));
    }
    return changes;
  }

  /// Returns p-values after Holm's step-down correction, in the order given.
  static double[] holm(double[] pValues) {
    List<Integer> order = new ArrayList<>();
    for (int i = 0; i < pValues.length; i++) {
      order.add(i);
    }
    order.sort(Comparator.comparingDouble(i -> pValues[i]));
    double[] corrected = new double[pValues.length];
    double running = 0;
    for (int rank = 0; rank < pValues.length; rank++) {
      int index = order.get(rank);
      running = Math.max(running, Math.min(1, pValues[index] * (pValues.length - rank)));
      corrected[index] = running;
    }
    return corrected;
  }

  /// The metrics that regressed.
  public List<FigureChange> regressions() {
    return changes.stream().filter(change -> change.verdict() == Verdict.REGRESSION).toList();
  }

  /// Whether a metric or a whole design regressed.
  public boolean isWorse() {
    return !losses.isEmpty() || !regressions().isEmpty();
  }

  /// Whether the candidate has everything that the base has, and every metric has a verdict.
  public boolean isDecided() {
    return isOfOneExperiment() && missing.isEmpty() && undecided() + count(Verdict.MISSING) == 0;
  }

  /// Whether the runs have something in common and differ at most in their build.
  public boolean isOfOneExperiment() {
    return differences.isEmpty() && !changes.isEmpty();
  }

  /// The result in one line, such as `1 regression (14 metrics, 2 better, 3 undecided)`.
  public String summary() {
    boolean hasOtherMethod = differences.stream().anyMatch(SetupDifference::isOfMethod);
    if (changes.isEmpty()) {
      return NOTHING_IN_COMMON + (hasOtherMethod ? "; " + MEASURE_AGAIN : "");
    }
    String remedy = hasOtherMethod ? MEASURE_AGAIN + "; " : "";
    int regressions = regressions().size() + losses.size();
    String worse = regressions + (regressions == 1 ? " regression" : " regressions");
    String absent = missing.isEmpty() ? "" : "; missing in the candidate: " + named(missing);
    if (!differences.isEmpty()) {
      return (isWorse() ? worse + "; " : "") + remedy + "not the same experiment: "
          + named(differences.stream().map(SetupDifference::words).toList()) + absent;
    }
    String passed = count(Verdict.NO_CHANGE) == changes.size() ? "no change" : "no regression";
    return (isWorse() ? worse : isDecided() ? passed : "cannot decide")
        + " (" + changes.size() + (changes.size() == 1 ? " metric" : " metrics")
        + part(count(Verdict.IMPROVEMENT), "better") + part(undecided(), "undecided")
        + part(count(Verdict.MISSING), "missing") + ")" + absent;
  }

  private static String named(List<String> names) {
    return names.stream().limit(MOST_NAMED).collect(Collectors.joining("; "))
        + (names.size() > MOST_NAMED ? "; and " + (names.size() - MOST_NAMED) + " more" : "");
  }

  private static String part(long count, String name) {
    return count == 0 ? "" : ", " + count + " " + name;
  }

  private long undecided() {
    return count(Verdict.CANNOT_DECIDE) + count(Verdict.NONE);
  }

  private long count(Verdict verdict) {
    return changes.stream().filter(change -> change.verdict() == verdict).count();
  }

  /// What the verdicts mean.
  public static String rules() {
    return "A regression is a significant loss of at least 5 %. A metric passes only if the interval of its ratio "
        + "excludes such a loss. Intervals have 95 % confidence, or span the seeds of simulated runs. They do not cover "
        + "drift of the machine between the runs, which causes false alarms: see docs/internals/statistics.md.";
  }
}
