package org.rumbench.analysis.micro;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.rumbench.analysis.compare.FigureChange;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.result.micro.MicroFork;
import org.rumbench.result.micro.MicroResult;
import org.rumbench.result.micro.MicroRun;

/// Scores of one microbenchmark that stand side by side: the designs with all else equal, or else all its parameters.
///
/// @param title   the operation, with what tells the group from others of its benchmark
/// @param results at least one
public record MicroGroup(String title, List<MicroResult> results) {
  /// The parameter that names a design.
  public static final String DESIGN = "design";

  private static final Map<String, String> OPERATIONS = Map.of(
      "EngineBenchmark.present", "Get",
      "EngineBenchmark.absent", "Absent get",
      "EngineBenchmark.put", "Put",
      "EngineBenchmark.scan", "Scan");

  /// Copies the list.
  public MicroGroup {
    results = List.copyOf(results);
  }

  /// The groups of a run, in the order of its results.
  public static List<MicroGroup> of(MicroRun run) {
    return run.results().stream()
        .collect(Collectors.groupingBy(result -> List.of(result.benchmark(), result.unit(), shared(result)),
            LinkedHashMap::new, Collectors.toList()))
        .values().stream().map(results -> new MicroGroup(title(results.getFirst(), run), results)).toList();
  }

  private static Map<String, String> shared(MicroResult result) {
    Map<String, String> shared = new TreeMap<>(result.parameters());
    if (shared.remove(DESIGN) == null) {
      shared.clear();
    }
    shared.put("mode", mode(result));
    return shared;
  }

  /// JMH's short name of what the score is.
  static String mode(MicroResult result) {
    return conditions(result).getOrDefault("mode", "avgt");
  }

  private static String title(MicroResult result, MicroRun run) {
    List<Map<String, String>> others = run.results().stream()
        .filter(other -> other.benchmark().equals(result.benchmark())).map(MicroGroup::shared).toList();
    String own = distinctive(shared(result), others);
    String batchSize = conditions(result).get(MicroAnswer.BATCH_SIZE);
    return OPERATIONS.getOrDefault(result.benchmark(), result.benchmark())
        + (batchSize == null ? "" : ", batch of " + batchSize) + (own.isEmpty() ? "" : ", " + own);
  }

  private static String distinctive(Map<String, String> own, List<? extends Map<String, String>> all) {
    return own.entrySet().stream()
        .filter(each -> all.stream().anyMatch(other -> !each.getValue().equals(other.get(each.getKey()))))
        .map(Map.Entry::toString).collect(Collectors.joining(", "));
  }

  /// Whether its scores are those of designs.
  public boolean isOfDesigns() {
    return results.getFirst().parameters().containsKey(DESIGN);
  }

  /// What tells a score from the others of the group.
  public String label(MicroResult result) {
    String design = result.parameters().get(DESIGN);
    String own = distinctive(result.parameters(), results.stream().map(MicroResult::parameters).toList());
    return design != null ? design : own.isEmpty() ? "score" : own;
  }

  /// The lower end of JMH's interval, widened to every fork, since that interval pools their iterations.
  public static Optional<Double> low(MicroResult result) {
    return Optional.ofNullable(result.error()).map(error ->
        forks(result).stream().map(MicroFork::score).reduce(Math.max(0, result.score() - error), Math::min));
  }

  /// The upper end.
  public static Optional<Double> high(MicroResult result) {
    return Optional.ofNullable(result.error()).map(error ->
        forks(result).stream().map(MicroFork::score).reduce(result.score() + error, Math::max));
  }

  /// The results, the best first.
  List<MicroResult> ranked() {
    return results.stream()
        .sorted(Comparator.comparingDouble(result -> result.isRate() ? -result.score() : result.score())).toList();
  }

  /// Where each result stands against the best of those with enough forks, by the rules of `compare`.
  Placing placing(MicroResult result) {
    List<MicroResult> judged = ranked().stream().filter(MicroComparison::hasEnoughForks).toList();
    if (judged.size() < 2 || !judged.contains(result)) {
      return Placing.of(Placing.Kind.NOT_COMPARED);
    }
    List<FigureChange> changes = MicroComparison.against(judged.getFirst(), judged.subList(1, judged.size()));
    if (result.equals(judged.getFirst())) {
      boolean isBest = changes.stream().anyMatch(MicroGroup::isLoss);
      return new Placing(isBest ? Placing.Kind.BEST : Placing.Kind.NO_DIFFERENCE, Double.NaN, "", null, true);
    }
    FigureChange own = changes.get(judged.indexOf(result) - 1);
    double ratio = Objects.requireNonNull(own.ratio());
    Placing.Kind kind = isLoss(own) ? Placing.Kind.WORSE : Placing.Kind.NO_DIFFERENCE;
    return new Placing(kind, result.isRate() ? 1 / ratio : ratio,
        "(" + Objects.requireNonNull(own.interval()).text(result.isRate()) + ")", null, !isLoss(own));
  }

  private static boolean isLoss(FigureChange change) {
    return change.verdict() == FigureChange.Verdict.REGRESSION;
  }

  /// Whether the machine was busy during one of its forks.
  public static boolean isDisturbed(MicroResult result) {
    return forks(result).stream().anyMatch(MicroFork::isDisturbed);
  }

  /// Its forks; none in records of earlier releases.
  public static List<MicroFork> forks(MicroResult result) {
    return Objects.requireNonNull(result.forks());
  }

  /// How it was measured; empty in records of earlier releases.
  public static Map<String, String> conditions(MicroResult result) {
    Map<String, String> conditions = result.conditions();
    return conditions == null ? Map.of() : conditions;
  }

  static String className(MicroResult result) {
    return result.benchmark().replaceFirst("\\..*", "");
  }
}
