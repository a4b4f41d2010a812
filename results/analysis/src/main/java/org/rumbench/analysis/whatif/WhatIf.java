package org.rumbench.analysis.whatif;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.Finding;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.Unfinished;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Footprint;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.warning.RunWarnings;
import org.rumbench.analysis.whatif.VariantRow.Standing;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunRecord;
import org.rumbench.result.VariantCells;

/// What the variants of a run say about its defaults and its rankings.
///
/// @param tables   one for each design and point that has variants
/// @param rankings by point and headline metric; none for a single design
/// @param notes    sentences on what was not judged, and on warnings
public record WhatIf(List<VariantTable> tables, List<Ranking> rankings, List<String> notes) {

  /// Copies the lists.
  public WhatIf {
    tables = List.copyOf(tables);
    rankings = List.copyOf(rankings);
    notes = List.copyOf(notes);
  }

  /// Empty for a run without variants.
  public static Optional<WhatIf> of(RunRecord run) {
    if (run.cells().stream().noneMatch(cell -> VariantCells.isVariant(cell.sweep()))) {
      return Optional.empty();
    }
    RunRecord defaults = VariantCells.defaults(run);
    List<CellSummary> bases = CellSummary.of(defaults);
    List<CellSummary> variants =
        CellSummary.of(run).stream().filter(each -> VariantCells.isVariant(each.sweep())).toList();
    List<VariantTable> tables = new ArrayList<>();
    for (CellSummary base : bases) {
      List<CellSummary> own = variants.stream().filter(each -> each.design().equals(base.design())
          && VariantCells.defaultPoint(each.sweep()).equals(base.sweep())).toList();
      if (!own.isEmpty() && !base.marks().contains(MarkKind.NOT_APPLICABLE)) {
        tables.add(VariantTable.of(run, base, own, JudgedMetrics.of(defaults, base)));
      }
    }
    long planned = run.provenance().configuration().keySet().stream().filter(VariantCells::isRecipeKey).count();
    return Optional.of(
        new WhatIf(tables, rankings(defaults, bases, tables), notes(run, tables, variants.size() >= planned)));
  }

  private static List<Ranking> rankings(RunRecord defaults, List<CellSummary> bases, List<VariantTable> tables) {
    List<Ranking> rankings = new ArrayList<>();
    for (List<CellSummary> point : points(bases)) {
      Map<String, VariantTable> byDesign = tables.stream().filter(table -> point.contains(table.base()))
          .collect(Collectors.toMap(table -> table.base().design(), table -> table));
      Ranking.ofBudget(point, byDesign).ifPresent(rankings::add);
      for (Metric metric : JudgedMetrics.of(defaults, point.getFirst()).headlines()) {
        Ranking.of(metric, point, byDesign).ifPresent(rankings::add);
      }
    }
    return rankings;
  }

  private static Collection<List<CellSummary>> points(List<CellSummary> summaries) {
    return summaries.stream()
        .collect(Collectors.groupingBy(CellSummary::sweep, LinkedHashMap::new, Collectors.toList())).values();
  }

  private static List<String> notes(RunRecord run, List<VariantTable> tables, boolean isComplete) {
    List<String> notes = new ArrayList<>();
    run.provenance().configuration().getOrDefault(VariantCells.NOTICES, "").lines()
        .forEach(clause -> notes.add(clause.replaceFirst("^the", "The") + "."));
    if (!isComplete) {
      notes.add("Some variants were skipped, or are yet to run.");
    }
    if (run.cells().stream().anyMatch(Cell::isSimulated) && run.experiment().showsTimings()) {
      notes.add("Times are modelled.");
    }
    Footprint.scope(run).ifPresent(notes::add);
    notes.addAll(obstacles(run, tables));
    String warnings = Warnings.words(tables.stream().flatMap(table -> table.rows().stream()
        .flatMap(row -> table.columns().stream().flatMap(metric -> row.verdict(metric).stream())))
        .flatMap(verdict -> verdict.warnings().stream()).toList());
    if (!warnings.isEmpty()) {
      notes.add("* A warning affects the change: " + warnings + ".");
    }
    return notes;
  }

  /// Why metrics are undecided; of each metric, the first reason.
  private static List<String> obstacles(RunRecord run, List<VariantTable> tables) {
    Map<String, String> byMetric = new LinkedHashMap<>();
    tables.stream().flatMap(table -> table.undecided().stream()).forEach(verdict -> byMetric.putIfAbsent(
        Headlines.noun(verdict.metric()), RunWarnings.reason(run, verdict)));
    return byMetric.values().stream().distinct()
        .map(obstacle -> "Some changes in "
            + list(byMetric.keySet().stream().filter(noun -> obstacle.equals(byMetric.get(noun))).toList())
            + " are unclear: " + obstacle + ".")
        .toList();
  }

  /// The answer of any run. If it has variants, their [#finding] leads, and the answer for the defaults follows.
  /// That of an unfinished run says so first.
  public static RunAnswer answer(RunRecord run, List<StudyView> studies) {
    RunAnswer answer = ofMeasuredCells(run, studies);
    return Unfinished.of(run).map(unfinished -> answer.after(unfinished.sentence())).orElse(answer);
  }

  private static RunAnswer ofMeasuredCells(RunRecord run, List<StudyView> studies) {
    RunAnswer plain = RunAnswer.of(run, studies);
    String timings = run.experiment().showsTimings() ? "" : "Throughput and latency were not compared. ";
    String defaults = CellSummary.of(VariantCells.defaults(run)).size() > 1
        ? "The first table has the defaults."
        : Footprint.scope(run).orElse("");
    return of(run).map(whatIf -> new RunAnswer(List.of(), whatIf.finding(),
        (timings + defaults + " " + plain.details()).strip(), plain.table(), plain.warnings(),
        plain.metrics(), plain.chart(), plain.study())).orElse(plain);
  }

  /// The variants to try first: those that dominate, then those that gain most without a warning.
  public List<VariantRow> advised() {
    return tables.stream().flatMap(table -> table.rows().stream()).sorted(VariantRow.ORDER)
        .filter(this::isAdvisable).limit(Finding.MAX - ranking().stream().count()).toList();
  }

  /// Among several designs there is always a trade-off, and the rankings say which one matters.
  private boolean isAdvisable(VariantRow row) {
    boolean isUnflagged = Stream.concat(row.gains().stream(), row.losses()).allMatch(each -> each.warnings().isEmpty());
    return row.isMarked() || (isUnflagged && (row.standing() == Standing.MAY_DOMINATE
        || (row.standing() == Standing.TRADE_OFF && (rankings.isEmpty() || isNotable(row)))));
  }

  /// The advice, and each ranking that a variant changes; a sentence each.
  public List<String> finding() {
    boolean hasRivals = tables.size() > 1 || !rankings.isEmpty();
    List<String> sentences = new ArrayList<>(advised().stream().map(row -> row.advice(hasRivals)).toList());
    if (sentences.isEmpty()) {
      sentences.add("No variant is shown to be better than its default at no cost.");
    }
    ranking().ifPresent(sentences::add);
    return sentences;
  }

  /// The largest effect of a variant on the ranking of the designs.
  private Optional<String> ranking() {
    boolean isKept =
        !rankings.isEmpty() && rankings.stream().allMatch(each -> each.outcome().compareTo(Ranking.Outcome.TIED) > 0);
    return changed(Ranking.Outcome.REVERSED, "reverses").or(() -> changed(Ranking.Outcome.TIED, "ties"))
        .or(() -> Optional.of("No variant is shown to change the ranking of the designs.").filter(_ -> isKept));
  }

  private Optional<String> changed(Ranking.Outcome outcome, String verb) {
    List<String> names = rankings.stream().filter(ranking -> ranking.outcome() == outcome)
        .map(ranking -> Character.toLowerCase(ranking.name().charAt(0)) + ranking.name().substring(1)
            + ranking.reversers().stream().findFirst()
                .map(row -> " (" + row.base().design() + " with '" + row.label() + "')").orElse(""))
        .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of("A variant " + verb + " the ranking of two designs in " + list(names) + ".");
  }

  /// Whether a variant dominates, fits the budget unlike its default, or reverses a ranking.
  public boolean isNotable(VariantRow row) {
    return row.isMarked() || rankings.stream().flatMap(each -> each.reversers().stream()).anyMatch(row::equals);
  }

  /// `a, b and c`.
  static String list(List<String> names) {
    return names.size() == 1
        ? names.getFirst()
        : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
  }
}
