package org.rumbench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.DetailTable;
import org.rumbench.analysis.answer.DetailTables;
import org.rumbench.analysis.answer.PairedFinding;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.answer.ValueTable.Row;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.recorded.MarkWords;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Table;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;

/// [DetailTables] for the report, and the warnings of each cell with their reasons.
final class DetailSection {
  private DetailSection() {}

  static String html(View view, Rivals rivals) {
    return new DetailTables(rivals).all().stream().map(DetailSection::html).collect(Collectors.joining())
        + Page.paragraph("note", PairedFinding.droppedRounds(view.run())) + warnings(view);
  }

  private static String html(DetailTable detail) {
    ValueTable values = detail.table();
    List<String> headings = new ArrayList<>(List.of("design"));
    values.columns().forEach(each -> headings.add(each.heading()));
    headings.add(values.labelTitle());
    String notes = String.join("; ", values.notes());
    Table table = new Table(detail.title() + (notes.isEmpty() ? "" : "; " + notes), headings);
    for (Row row : values.rows()) {
      Stream<Table.Value> fields = row.fields().stream()
          .map(field -> field.values().isEmpty() ? Table.Value.of("–") : cell(field.first()));
      Table.Value outcomes = row.label().isEmpty() ? Table.Value.of("–") : new Table.Value(row.label(), "", "facts");
      table.rowOf(Table.Value.of(row.name()), Stream.concat(fields, Stream.of(outcomes)).toList());
    }
    return detail.isMinor() ? table.folded(table.unfolded()) : table.html();
  }

  /// The median above what its repeats say.
  static Table.Value cell(Value value) {
    return new Table.Value(value.number(), value.spread(), value.hasWarning() || !value.isPresent() ? "grey" : "");
  }

  private static String warnings(View view) {
    Table table = new Table("Warnings", List.of("cell", "warning", "reason"));
    for (Cell cell : view.run().cells()) {
      for (Mark mark : Warnings.shown(view.run(), cell)) {
        table.row(cell.id(), List.of(Warnings.words(List.of(mark.kind())), MarkWords.plain(mark)));
      }
    }
    return table.isEmpty() ? "" : Page.folded("Warnings by cell", table.unfolded());
  }
}
