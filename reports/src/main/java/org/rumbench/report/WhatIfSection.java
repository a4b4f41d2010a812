package org.rumbench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.whatif.Ranking;
import org.rumbench.analysis.whatif.VariantRow;
import org.rumbench.analysis.whatif.VariantTable;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;

/// The rankings and the tables of `--what-if`. Its finding is the answer of the run.
final class WhatIfSection {
  /// With more tables, those without a notable row are folded.
  private static final int MAX_OPEN_TABLES = 2;

  private WhatIfSection() {}

  /// The lines to paste for the variants that the finding names.
  static String advisedLines(WhatIf answer) {
    return lines(answer.advised());
  }

  private static String lines(List<VariantRow> rows) {
    return rows.isEmpty() ? "" : rows.stream()
        .map(row -> "<div><small>" + Text.escape(row.base().name() + ", " + row.label())
            + (row.hasOwnLines() ? ": for your OPTIONS file" : ": for the command line") + "</small><pre>"
            + Text.escape(row.lines()) + "</pre></div>")
        .collect(Collectors.joining("", "<div class=\"lines\">", "</div>\n"));
  }

  static String html(WhatIf answer) {
    return Page.section("what-if", "What if", rankings(answer.rankings())
        + answer.tables().stream().map(table -> html(answer, table)).collect(Collectors.joining())
        + Page.paragraph("note", String.join(" ", answer.notes())));
  }

  private static String rankings(List<Ranking> rankings) {
    return rankings.isEmpty() ? "" : rankings.stream().map(ranking ->
        "<dt>" + Text.escape(ranking.name()) + "<small>" + Text.escape(ranking.order()) + "</small></dt><dd>"
            + Text.escape(String.join("\n", ranking.sentences())) + "</dd>\n")
        .collect(Collectors.joining("", "<dl class=\"rankings\">", "</dl>\n"));
  }

  private static String html(WhatIf answer, VariantTable variants) {
    String caption = "Variants of " + variants.base().name();
    String html = table(caption + ", against its options as given (the default)", variants, variants.openColumns())
        + Page.folded("Metrics without a clear change", table(caption, variants, variants.foldedColumns()))
        + Page.folded("How to apply each variant", lines(variants.rows()));
    boolean isOpen = answer.tables().size() <= MAX_OPEN_TABLES || variants.rows().stream().anyMatch(answer::isNotable);
    return isOpen ? html : Page.folded(caption, html);
  }

  private static String table(String caption, VariantTable variants, List<Metric> columns) {
    Table table = new Table(
        caption, Stream.concat(Stream.of("variant", "verdict"), columns.stream().map(WhatIfSection::heading)).toList());
    table.row("default",
        Stream.concat(Stream.of(variants.baseWords()), columns.stream().map(variants::baseValue)).toList());
    for (VariantRow row : variants.rows()) {
      List<Table.Value> values = new ArrayList<>();
      values.add(new Table.Value(row.words(), "", row.isMarked() ? "gain" : ""));
      columns.forEach(metric -> values.add(new Table.Value(
          row.entry(metric), row.remark(metric), row.verdict(metric).map(WhatIfSection::style).orElse("grey"))));
      table.rowOf(Table.Value.of(row.label()), values);
    }
    return columns.isEmpty() ? "" : table.unfolded();
  }

  private static String heading(Metric metric) {
    ValueTable.Column column = ValueTable.Column.of(metric);
    return column.name().replace("amplification", "amp") + (column.unit().matches("×?") ? "" : ", " + column.unit());
  }

  private static String style(PairVerdict verdict) {
    if (verdict.isBetter()) {
      return "gain";
    }
    return verdict.isWorse() ? "bad" : "grey";
  }
}
