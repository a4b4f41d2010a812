package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.DetailTable;
import org.rumbench.analysis.answer.DetailTables;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.answer.ValueTable.Field;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.result.RunRecord;

/// [DetailTables] for the terminal.
final class DetailText {
  private DetailText() {}

  /// All tables of a run.
  static String render(RunRecord run) {
    return new DetailTables(new Rivals(run, Rivals.Kind.NONE)).all().stream().map(DetailText::render)
        .collect(Collectors.joining("\n"));
  }

  /// The table, followed by its warnings and its legend.
  static String render(DetailTable detail) {
    ValueTable table = detail.table();
    List<List<String>> lines = new ArrayList<>();
    lines.add(line(table, "", table.columns().stream().map(column -> column.name() + " "), table.labelTitle()));
    lines.add(line(table, "", table.columns().stream().map(column -> column.unit().replace('µ', 'u') + " "), ""));
    table.rows().forEach(row ->
        lines.add(line(table, row.name(), row.fields().stream().map(DetailText::text), row.label())));
    return detail.title() + "\n" + TextTable.renderWithin(RunText.COLUMNS, lines, 1)
        + detail.warnings().stream().map(RunText::wrap).collect(Collectors.joining())
        + RunText.wrap(String.join("; ", table.notes()));
  }

  private static List<String> line(ValueTable table, String name, Stream<String> fields, String label) {
    return AnswerText.line(name, table.labelTitle().isEmpty() ? fields : Stream.concat(fields, Stream.of(label)));
  }

  /// A number ends with its asterisk or a space, so that the digits line up.
  private static String text(Field field) {
    return field.values().isEmpty() ? field.text(Value::number) + " " : text(field.first());
  }

  static String text(Value value) {
    String spread = value.spread().isEmpty() ? "" : " (" + value.spread() + ")";
    return value.number() + spread + (value.hasWarning() && spread.isEmpty() ? "" : " ");
  }
}
