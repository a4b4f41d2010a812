package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.whatif.Ranking;
import org.rumbench.analysis.whatif.VariantRow;
import org.rumbench.analysis.whatif.VariantTable;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.result.RunRecord;

/// The rankings and the tables of `--what-if` for the terminal.
final class WhatIfText {
  /// With more tables, the first screen has only their notable rows.
  private static final int MAX_WHOLE_TABLES = 4;
  private static final int HEADING_WIDTH = 9;
  private static final String OMISSION =
      "Only variants that cost nothing or reverse a ranking are shown; the details and the report have all.";

  private WhatIfText() {}

  /// Everything; empty for a run without variants.
  static String render(RunRecord run) {
    return WhatIf.of(run).map(answer -> render(answer, false)).orElse("");
  }

  /// Of many tables, only what dominates or is reversed.
  static String firstScreen(RunRecord run) {
    return WhatIf.of(run).map(answer -> render(answer, answer.tables().size() > MAX_WHOLE_TABLES)).orElse("");
  }

  private static String render(WhatIf answer, boolean isAbridged) {
    List<String> parts = new ArrayList<>();
    parts.add(answer.rankings().stream().filter(each -> !isAbridged || each.outcome() == Ranking.Outcome.REVERSED)
        .map(WhatIfText::ranking).collect(Collectors.joining()));
    for (VariantTable table : answer.tables()) {
      parts.add(table(table, table.rows().stream().filter(row -> !isAbridged || answer.isNotable(row)).toList()));
    }
    parts.add(RunText.wrap(isAbridged ? OMISSION : "")
        + RunText.wrap(String.join(" ", answer.notes())));
    return parts.stream().filter(part -> !part.isEmpty()).collect(Collectors.joining("\n"));
  }

  private static String ranking(Ranking ranking) {
    String order = ranking.name() + ": " + ranking.order() + ".";
    if (ranking.outcome() == Ranking.Outcome.HOLDS) {
      return RunText.wrap(order + " " + String.join(" ", ranking.sentences()));
    }
    return RunText.wrap(order) + ranking.sentences().stream()
        .map(sentence -> RunText.wrap(sentence, RunText.COLUMNS - 2).indent(2)).collect(Collectors.joining());
  }

  private static String table(VariantTable table, List<VariantRow> rows) {
    if (rows.isEmpty()) {
      return "";
    }
    List<List<String>> headings = table.openColumns().stream().map(WhatIfText::heading).toList();
    List<List<String>> lines = new ArrayList<>();
    for (int left = headings.stream().mapToInt(List::size).max().orElse(0); left > 0; left--) {
      int below = left;
      lines.add(line("", "", headings.stream().map(each -> each.size() < below ? "" : each.get(each.size() - below))));
    }
    lines.add(line("default", table.baseWords(), table.openColumns().stream().map(table::baseValue)));
    for (VariantRow row : rows) {
      lines.add(line(row.label(), row.words(), table.openColumns().stream().map(row::entry)));
      lines.add(line("", "", table.openColumns().stream().map(row::remark)));
    }
    String folded = table.foldedColumns().stream().map(Headlines::noun).collect(Collectors.joining(", "));
    return "Variants of " + table.base().name() + "\n"
        + TextTable.renderWithin(RunText.TABLE_COLUMNS, lines, 2).replaceAll("\n{2,}", "\n")
        + (folded.isEmpty() ? "" : RunText.wrap("No clear change in " + folded + ".")) + recipes(rows);
  }

  /// The lines to paste for the variants that the finding names; empty for a run without variants.
  static String advisedLines(RunRecord run) {
    return WhatIf.of(run).map(answer -> recipes(answer.advised())).orElse("");
  }

  private static String recipes(List<VariantRow> rows) {
    return rows.stream()
        .map(row -> "  " + row.label()
            + (row.hasOwnLines() ? ", as OPTIONS lines:\n" + row.lines().indent(4) : ": " + row.recipe() + "\n"))
        .collect(Collectors.joining());
  }

  private static List<String> heading(Metric metric) {
    ValueTable.Column column = ValueTable.Column.of(metric);
    return RunText.wrap(column.name().replace("amplification", "amp") + " " + column.unit().replace("×", ""),
        HEADING_WIDTH).lines().toList();
  }

  private static List<String> line(String label, String standing, Stream<String> values) {
    return Stream.of(Stream.of(label, standing), values, Stream.of("")).flatMap(each -> each).toList();
  }
}
