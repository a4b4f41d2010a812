package org.rumbench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.RunFinding;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.Subtitle;
import org.rumbench.analysis.answer.TailSimulation;
import org.rumbench.analysis.answer.Unfinished;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.answer.ValueTable.Row;
import org.rumbench.analysis.warning.Warning;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.result.CsvText;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;
import org.rumbench.result.VariantCells;

/// The table of a run's answer with its conditions, to be pasted into a document or a spreadsheet.
public enum TableExport {
  MARKDOWN,
  CSV,
  LATEX;

  private static final List<String> CSV_HEADER =
      List.of("table", "metric", "unit", "row", "point", "design", "value", "verdict", "warning", "conditions");

  /// In Markdown, the `setup` stands above the table.
  private record Captioned(String title, ValueTable table, String setup, String conditions) {
    String note() {
      return (table.legend(TableFigure.MARK) + " " + conditions).strip();
    }
  }

  /// Empty if the answer has no table. A quickstart has two.
  public String of(StoredRun stored, List<StudyView> studies) {
    RunRecord run = VariantCells.defaults(stored.record());
    RunAnswer answer = WhatIf.answer(stored.record(), studies);
    String setup = new Subtitle(run).ofTable();
    List<Captioned> tables = new ArrayList<>();
    String question = run.experiment().question();
    if (run.experiment().hasDistinctRows()) {
      tables.add(new Captioned(question, answer.table(), (setup + " " + answer.details()).strip(),
          conditions(stored.record(), answer, "")));
    } else {
      tables.add(new Captioned(question, answer.table(), "", setup + " " + conditions(stored.record(), answer)));
    }
    TailSimulation.of(stored).filter(TailSimulation::hasTable).ifPresent(simulation -> tables.add(new Captioned(
        simulation.heading(), simulation.table(), "", Warning.line(simulation.warnings()))));
    tables.removeIf(each -> each.table.values().findAny().isEmpty());
    if (tables.isEmpty()) {
      return "";
    }
    return switch (this) {
      case MARKDOWN -> tables.stream().map(TableExport::markdown).collect(Collectors.joining("\n"));
      case LATEX -> tables.stream().map(TableExport::latex).collect(Collectors.joining("\n"));
      case CSV -> tables.stream().map(TableExport::csv)
          .collect(Collectors.joining("", CsvText.line(CSV_HEADER.stream()), ""));
    };
  }

  /// What must stay with a table that leaves its report: why values are missing or in doubt, and their source.
  static String conditions(RunRecord run, RunAnswer answer) {
    return conditions(run, answer, answer.details());
  }

  private static String conditions(RunRecord run, RunAnswer answer, String details) {
    return Stream.of(Unfinished.of(run).map(Unfinished::sentence).orElse(""), new RunFinding(run).refusal().orElse(""),
            details, Warning.line(answer.warnings()), "Rumbench run " + run.id() + ".")
        .filter(text -> !text.isEmpty()).collect(Collectors.joining(" "));
  }

  private static String markdown(Captioned captioned) {
    ValueTable table = captioned.table;
    boolean hasGroups = table.rows().stream().anyMatch(row -> !row.group().isEmpty());
    String names = hasGroups ? "|  |  | " : "|  | ";
    StringBuilder text = new StringBuilder(inMarkdown(captioned.title)).append("\n\n")
        .append(captioned.setup.isEmpty() ? "" : inMarkdown(captioned.setup) + "\n\n")
        .append(markdownRow(names, table.columns().stream().map(column -> inMarkdown(column.text()))))
        .append("|---".repeat(hasGroups ? 2 : 1)).append("|--:".repeat(table.columns().size())).append("|\n");
    for (List<Row> group : table.groups().values()) {
      // The title of a group precedes its first row, in a column of its own.
      String title = inMarkdown(group.getFirst().group());
      for (Row row : group) {
        text.append(markdownRow((hasGroups ? "| " + title + " | " : "| ") + inMarkdown(name(table, row)) + " | ",
            row.fields().stream().map(field -> field.text(TableExport::inMarkdown, value -> "**" + value + "**"))));
        title = "";
      }
    }
    return text + "\n" + inMarkdown(captioned.note()) + "\n";
  }

  private static String markdownRow(String names, Stream<String> fields) {
    return fields.collect(Collectors.joining(" | ", names, " |\n"));
  }

  private static String inMarkdown(String text) {
    return text.replaceAll("\\s+", " ").replaceAll("[\\\\`*_\\[\\]<>|~&$#]", "\\\\$0");
  }

  private static String name(ValueTable table, Row row) {
    return row.label().isEmpty() ? row.name() : row.name() + ", " + table.labelTitle() + ": " + row.label();
  }

  private static String latex(Captioned captioned) {
    String caption = (captioned.setup + " " + captioned.note()).strip();
    return LatexTable.of(captioned.title, captioned.table.withDesignsAcross(), caption);
  }

  /// A line for each value, unrounded. Only the first line has the conditions.
  private static String csv(Captioned captioned) {
    StringBuilder text = new StringBuilder();
    String conditions = Stream.of(String.join(" ", captioned.table.notes()), captioned.setup, captioned.conditions)
        .filter(each -> !each.isEmpty()).collect(Collectors.joining(" ")).strip();
    for (Row row : captioned.table.rows()) {
      for (Value value : row.fields().stream().flatMap(field -> field.values().stream()).toList()) {
        text.append(CsvText.line(Stream.of(captioned.title, value.metric().key(), value.metric().unit(),
            name(captioned.table, row), value.point(), value.design(), value.median(), value.verdict(),
            value.hasWarning(), text.isEmpty() ? conditions : "")));
      }
    }
    return text.toString();
  }
}
