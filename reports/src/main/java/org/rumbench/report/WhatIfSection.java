package org.rumbench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.AnswerTable;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.PairVerdict;
import org.rumbench.analysis.whatif.Ranking;
import org.rumbench.analysis.whatif.VariantRow;
import org.rumbench.analysis.whatif.VariantTable;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.RunRecord;

/// The rankings and the tables of `--what-if`. Its finding is the answer of the run.
final class WhatIfSection {
  /// With more tables, those without a notable row are folded.
  private static final int MAX_OPEN_TABLES = 2;

  private WhatIfSection() {}

  /// Empty for a run without variants.
  static String html(RunRecord run) {
    return WhatIf.of(run).map(answer -> Page.section("what-if", "What if",
        rankings(answer.rankings())
            + Page.paragraph("note", WhatIf.LEGEND + " " + String.join(" ", answer.notes()))
            + answer.tables().stream().map(table -> table(answer, table)).collect(Collectors.joining()))).orElse("");
  }

  private static String rankings(List<Ranking> rankings) {
    return rankings.isEmpty() ? "" : rankings.stream().map(ranking ->
        "<dt>" + Text.escape(ranking.name()) + "<small>" + Text.escape(ranking.order()) + "</small></dt><dd>"
            + Text.escape(String.join("\n", ranking.sentences())) + "</dd>\n")
        .collect(Collectors.joining("", "<dl class=\"rankings\">", "</dl>\n"));
  }

  private static String table(WhatIf answer, VariantTable variants) {
    String caption = "Variants of " + variants.base().name();
    List<String> headings = new ArrayList<>(List.of("variant", "verdict"));
    variants.columns().forEach(metric -> headings.add(heading(metric)));
    headings.add(variants.rows().stream().anyMatch(VariantRow::hasOwnLines) ? "OPTIONS lines" : "to apply it");
    Table table = new Table(caption, headings);
    table.row("default", Stream.of(Stream.of(variants.baseWords()),
        variants.columns().stream().map(variants::baseValue), Stream.of("")).flatMap(each -> each).toList());
    for (VariantRow row : variants.rows()) {
      List<Table.Value> values = new ArrayList<>();
      values.add(new Table.Value(row.words(), "", row.isMarked() ? "gain" : ""));
      variants.columns().forEach(metric -> values.add(
          new Table.Value(row.entry(metric), "", row.verdict(metric).map(WhatIfSection::style).orElse("grey"))));
      values.add(new Table.Value(row.lines(), "", "recipe"));
      table.rowOf(Table.Value.of(row.label()), values);
    }
    boolean isOpen = answer.tables().size() <= MAX_OPEN_TABLES || variants.rows().stream().anyMatch(answer::isNotable);
    return isOpen ? table.unfolded() : Page.folded(caption, table.unfolded());
  }

  private static String heading(Metric metric) {
    AnswerTable.Column column = AnswerTable.column(metric);
    return column.name().replace("amplification", "amp") + (column.unit().matches("×?") ? "" : ", " + column.unit());
  }

  private static String style(PairVerdict verdict) {
    if (verdict.isBetter()) {
      return "gain";
    }
    return verdict.isWorse() ? "bad" : "grey";
  }
}
