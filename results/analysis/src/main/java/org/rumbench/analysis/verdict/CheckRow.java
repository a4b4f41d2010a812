package org.rumbench.analysis.verdict;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.StoredGoals;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.text.Units;
import org.rumbench.result.Expectation;
import org.rumbench.result.Goal;
import org.rumbench.result.RunRecord;
import org.rumbench.result.SourceKind;

/// The result of a check, a goal with an [Expectation], for one design, in the words of the terminal and the report.
///
/// @param expectation what is to be reproduced
/// @param name        the check's name
/// @param design      the design that was measured
/// @param theirs      the source's value; `-` if it claims only a bound
/// @param ours        the median of the repeats; `-` if there is none
/// @param difference  ours relative to theirs; `-` unless both exist
/// @param tolerance   the bounds, relative to the source's value if it has one
/// @param verdict     the verdict
/// @param remark      why there is no value, or what makes it doubtful; may be empty
/// @param baseline    for a missed value, that of the design's baseline: `rocksdb-leveled has 12.6 %`; else empty
public record CheckRow(
    Expectation expectation, String name, String design, String theirs, String ours, String difference,
    String tolerance, Verdict verdict, String remark, String baseline) {

  /// The key in a run's configuration that lists the optional designs that were not installed.
  public static final String ABSENT_DESIGNS = "engines.absent";

  private static final String NONE = "-";

  /// What became of a check.
  public enum Verdict {
    /// The median lies within the tolerance.
    REPRODUCED,
    /// It does not.
    NOT_REPRODUCED,
    /// The design has no valid value.
    NOT_MEASURED,
    /// An optional design that it needs is not installed.
    SKIPPED;

    /// In lower case, with spaces.
    public String words() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /// The rows of a run, in the order of its goals; empty if it has no checks.
  public static List<CheckRow> of(RunRecord run) {
    List<String> absent = List.of(run.provenance().configuration().getOrDefault(ABSENT_DESIGNS, "").split(",", -1));
    List<CheckRow> rows = new ArrayList<>();
    for (Goal goal : StoredGoals.of(run)) {
      Expectation expectation = goal.expectation();
      if (expectation == null) {
        continue;
      }
      for (GoalRow row : GoalRow.of(run, goal)) {
        String baseline = goal.isRatio() ? row.reference() : null;
        rows.add(baseline != null && absent.contains(baseline)
            ? skipped(goal, expectation, row.design(), baseline)
            : judged(row, expectation, row.warnings(run)));
      }
      Objects.requireNonNullElse(goal.designs(), List.<String>of()).stream().filter(absent::contains)
          .forEach(design -> rows.add(skipped(goal, expectation, design, design)));
    }
    return List.copyOf(rows);
  }

  private static CheckRow skipped(Goal goal, Expectation expectation, String design, String absentDesign) {
    return new CheckRow(expectation, goal.name(), design, format(goal, expectation.value()), NONE, NONE,
        tolerance(goal, expectation.value()), Verdict.SKIPPED, absentDesign + " is not installed", "");
  }

  private static CheckRow judged(GoalRow row, Expectation expectation, String warnings) {
    Goal goal = row.goal();
    Estimate estimate = row.judged();
    Estimate other = row.other();
    Double ours = estimate == null ? null : estimate.median();
    Double theirs = expectation.value();
    Verdict verdict = switch (row.verdict()) {
      case MET -> Verdict.REPRODUCED;
      case MISSED -> Verdict.NOT_REPRODUCED;
      case NOT_MEASURED -> Verdict.NOT_MEASURED;
    };
    // Counts vary little between repeats, so one repeat is enough unless an interval says otherwise.
    boolean isUncertain = estimate != null && !row.isCertain()
        && (estimate.isInterval() || MetricCatalogue.ofGoal(goal).isTimed());
    List<String> remarks = List.of(isUncertain ? "uncertain" : "", Warnings.words(row.leftOut()), warnings);
    return new CheckRow(expectation, row.name(), row.design(), format(goal, theirs), format(goal, ours),
        ours == null || theirs == null ? NONE : String.format(Locale.ROOT, "%+.1f %%", 100 * (ours / theirs - 1)),
        tolerance(goal, theirs), verdict,
        remarks.stream().filter(each -> !each.isEmpty()).collect(Collectors.joining(", ")),
        other == null || goal.isRatio() || verdict != Verdict.NOT_REPRODUCED
            ? ""
            : row.reference() + " has " + format(goal, other.median()));
  }

  private static String format(Goal goal, @Nullable Double value) {
    String unit = MetricCatalogue.ofGoal(goal).unit();
    return value == null
        ? NONE
        : Units.format(value, goal.isRatio() || unit.startsWith("per ") ? "" : unit,
            number -> number >= 1 && number < 100 ? String.format(Locale.ROOT, "%.2f", number) : Units.number(number));
  }

  private static String tolerance(Goal goal, @Nullable Double expected) {
    Double least = goal.atLeast();
    Double most = goal.atMost();
    if (least == null || most == null) {
      return least == null ? "<= " + format(goal, most) : ">= " + format(goal, least);
    }
    if (expected == null) {
      return format(goal, least) + " to " + format(goal, most);
    }
    String below = percent(1 - least / expected);
    String above = percent(most / expected - 1);
    return (below.equals(above) ? "±" : "-" + below + " to +") + above + " %";
  }

  private static String percent(double fraction) {
    return String.format(Locale.ROOT, "%.1f", 100 * fraction).replace(".0", "");
  }

  /// The source's value, or its bound if it claims no value.
  public String expected() {
    return expectation.value() == null ? tolerance : theirs;
  }

  /// What follows the verdict: the baseline's value and the remark.
  public String comment() {
    return baseline.isEmpty() || remark.isEmpty() ? baseline + remark : baseline + "; " + remark;
  }

  /// Why the check is not reproduced; empty for other verdicts.
  public String missReason() {
    return verdict == Verdict.NOT_REPRODUCED
        ? Objects.requireNonNullElse(expectation.missReason(), "No reason is known.")
        : "";
  }

  /// The source and the kind of its value: `db_bench 7.8.3 (measured with this tool)`.
  public String citation() {
    return expectation.source() + switch (expectation.kind()) {
      case MEASURED -> " (measured by its authors)";
      case FORMULA -> " (formula)";
      case TOOL -> " (measured with this tool)";
      case SETUP -> " (check of the set-up)";
    };
  }

  /// The rows by citation, in the order of first appearance.
  public static Map<String, List<CheckRow>> byCitation(List<CheckRow> rows) {
    return rows.stream().collect(Collectors.groupingBy(CheckRow::citation, LinkedHashMap::new, Collectors.toList()));
  }

  /// How many checks of each kind of source pass: `Within tolerance: 4 of 5 formulas.`
  public static String tallyByKind(List<CheckRow> rows) {
    List<CheckRow> judged = rows.stream()
        .filter(row -> row.verdict == Verdict.REPRODUCED || row.verdict == Verdict.NOT_REPRODUCED).toList();
    List<String> counts = new ArrayList<>();
    for (SourceKind kind : SourceKind.values()) {
      List<CheckRow> own = judged.stream().filter(row -> row.expectation.kind() == kind).toList();
      long passed = own.stream().filter(row -> row.verdict == Verdict.REPRODUCED).count();
      if (!own.isEmpty()) {
        counts.add(passed + " of " + own.size() + switch (kind) {
          case MEASURED -> " published measurements";
          case FORMULA -> " formulas";
          case TOOL -> " runs of other tools";
          case SETUP -> " checks of the set-up";
        });
      }
    }
    int rest = rows.size() - judged.size();
    String unjudged = rest == 0 ? "." : "; " + rest + " skipped or not measured.";
    return judged.isEmpty() ? tally(rows) : "Within tolerance: " + String.join(", ", counts) + unjudged;
  }

  /// Counts the verdicts: `Checks: 20 reproduced, 2 not reproduced.`
  public static String tally(List<CheckRow> rows) {
    List<String> counts = new ArrayList<>();
    for (Verdict verdict : Verdict.values()) {
      long count = rows.stream().filter(row -> row.verdict == verdict).count();
      if (count > 0) {
        counts.add(count + " " + verdict.words());
      }
    }
    return "Checks: " + String.join(", ", counts) + ".";
  }
}
