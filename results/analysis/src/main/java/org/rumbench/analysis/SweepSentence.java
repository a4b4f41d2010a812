package org.rumbench.analysis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.RunRecord;

/// Says for each metric which design is best along a [SweepAxis], and where that changes. It puts the verdicts of the
/// table into words, and has no rule of its own.
final class SweepSentence {
  /// Beyond these, a metric gets a sentence only if its best design changes.
  private static final int MAX_SENTENCES = 3;

  /// The outcome at one point.
  ///
  /// @param leaders    the compared designs that no rival beats; none if no pair is decided
  /// @param uncompared the designs without a verdict
  private record Outcome(List<String> leaders, List<String> uncompared, boolean isCompared) {}

  /// Adjacent points with one outcome.
  private record Stretch(Outcome outcome, double from, double to) {}

  private record Sentence(String text, boolean hasChange, boolean isDecided) {}

  private final RunRecord run;
  private final SweepAxis axis;
  private final Rivals rivals;

  SweepSentence(RunRecord run, SweepAxis axis) {
    this.run = run;
    this.axis = axis;
    this.rivals = new Rivals(run, RunAnswer.Kind.DESIGNS);
  }

  /// The metrics whose best design changes come first.
  String of(List<Metric> metrics) {
    List<Sentence> sentences = metrics.stream().filter(metric -> metric.spec().direction() != Direction.NONE)
        .filter(metric -> !rivals.measured(metric).isEmpty()).flatMap(this::sentences)
        .sorted(Comparator.comparing(Sentence::hasChange).thenComparing(Sentence::isDecided).reversed()).toList();
    return sentences.stream().limit(Math.max(MAX_SENTENCES, sentences.stream().filter(Sentence::hasChange).count()))
        .map(each -> Character.toUpperCase(each.text.charAt(0)) + each.text.substring(1))
        .collect(Collectors.joining(" "));
  }

  /// A crossed sweep has a curve for each value of the others, and a sentence for each unless they all agree.
  private Stream<Sentence> sentences(Metric metric) {
    Map<String, List<Stretch>> curves = new LinkedHashMap<>();
    AnswerSentence.grouped(rivals.measured(metric), this::others)
        .forEach((others, summaries) -> curves.put(others, stretches(metric, summaries)));
    boolean areAlike = curves.values().stream().distinct().count() == 1;
    boolean hasWarning = rivals.measured(metric).stream().anyMatch(each -> !each.doubts(metric).isEmpty());
    String noun = new AnswerSentence(run, RunAnswer.Kind.DESIGNS).bareNoun(metric) + (hasWarning ? "*" : "");
    return curves.entrySet().stream().limit(areAlike ? 1 : curves.size()).map(curve -> new Sentence(
        noun + (areAlike ? "" : " with " + curve.getKey()) + ": " + words(curve.getValue()) + ".",
        !changes(curve.getValue()).isEmpty(),
        curve.getValue().stream().anyMatch(each -> !each.outcome.leaders.isEmpty())));
  }

  private String others(CellSummary summary) {
    return summary.sweep().entrySet().stream().filter(each -> !each.getKey().equals(axis.key()))
        .map(each -> PointLabels.label(run, each.getKey(), each.getValue())).collect(Collectors.joining(" and "));
  }

  private List<Stretch> stretches(Metric metric, List<CellSummary> summaries) {
    List<Stretch> stretches = new ArrayList<>();
    summaries.stream().collect(Collectors.groupingBy(axis::at, TreeMap::new, Collectors.toList()))
        .forEach((position, designs) -> {
          Outcome outcome = outcome(metric, designs);
          boolean continues = !stretches.isEmpty() && stretches.getLast().outcome.equals(outcome)
              && position.equals(axis.values().higherKey(stretches.getLast().to));
          stretches.add(new Stretch(outcome, continues ? stretches.removeLast().from : position, position));
        });
    return stretches;
  }

  private Outcome outcome(Metric metric, List<CellSummary> designs) {
    Map<Boolean, List<CellSummary>> byCompared = designs.stream().collect(Collectors.partitioningBy(
        each -> !List.of("", Placing.NOT_COMPARED).contains(rivals.placing(metric, each).words())));
    List<CellSummary> compared = byCompared.getOrDefault(true, List.of());
    List<CellSummary> unbeaten =
        compared.stream().filter(each -> rivals.standing(metric, each) != AnswerTable.Standing.BEATEN).toList();
    return new Outcome(unbeaten.size() == compared.size() ? List.of() : names(metric, unbeaten),
        compared.isEmpty() ? List.of() : names(metric, byCompared.getOrDefault(false, List.of())), !compared.isEmpty());
  }

  private static List<String> names(Metric metric, List<CellSummary> summaries) {
    return summaries.stream().map(each -> Headlines.design(metric, each.design())).toList();
  }

  /// "the best design changes between 100 and 1,000 B (leveled at 100 B; wisckey at 1,000 to 10,000 B)"
  private String words(List<Stretch> stretches) {
    List<String> changes = changes(stretches);
    String places = stretches.stream()
        .map(each -> words(each.outcome, changes.isEmpty()) + " " + place(each) + remark(each.outcome))
        .collect(Collectors.joining("; "));
    return changes.isEmpty()
        ? places
        : "the best design changes " + String.join(", and ", changes) + " (" + places + ")";
  }

  private static String words(Outcome outcome, boolean needsVerb) {
    if (outcome.leaders.isEmpty()) {
      return outcome.isCompared ? Placing.NO_DIFFERENCE : Placing.NOT_COMPARED;
    }
    return RunFinding.list(outcome.leaders) + (!needsVerb ? "" : outcome.leaders.size() == 1 ? " is best" : " lead");
  }

  private static String remark(Outcome outcome) {
    return outcome.uncompared.isEmpty() ? "" : ", with " + RunFinding.list(outcome.uncompared) + " not compared";
  }

  private String place(Stretch stretch) {
    boolean spansAxis = stretch.from == axis.values().firstKey() && stretch.to == axis.values().lastKey();
    if (spansAxis && Unfinished.of(run).isEmpty() && run.cells().stream().allMatch(Cell::isFinished)) {
      return "at every point";
    }
    return "at " + (axis.unit().isEmpty() ? axis.name() + " " : "")
        + (stretch.from == stretch.to ? "" : SweepAxis.label(stretch.from) + " to ") + axis.words(stretch.to);
  }

  /// The best design has changed where all that led since the last change are beaten.
  private List<String> changes(List<Stretch> stretches) {
    List<String> changes = new ArrayList<>();
    List<String> leaders = new ArrayList<>();
    double lastLead = 0;
    for (Stretch each : stretches.stream().filter(stretch -> !stretch.outcome.leaders.isEmpty()).toList()) {
      List<String> unbeaten = Stream.concat(each.outcome.leaders.stream(), each.outcome.uncompared.stream()).toList();
      if (!leaders.isEmpty() && Collections.disjoint(leaders, unbeaten)) {
        changes.add("between " + SweepAxis.label(lastLead) + " and " + axis.words(each.from));
      }
      leaders.retainAll(unbeaten);
      if (leaders.isEmpty()) {
        leaders.addAll(unbeaten);
      }
      lastLead = each.to;
    }
    return changes;
  }
}
