package org.rumbench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.RunFinding;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.TailSimulation;
import org.rumbench.analysis.answer.Unfinished;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.answer.ValueTable.Column;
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
  private static final Map<Character, String> LATEX_SIGNS = Map.of('\\', "\\textbackslash{}",
      '~', "\\textasciitilde{}", '^', "\\textasciicircum{}", '<', "\\textless{}", '>', "\\textgreater{}",
      '|', "\\textbar{}", '×', "$\\times$", 'µ', "$\\mu$", '[', "{[}", '*', "{*}");

  private record Captioned(String title, ValueTable table, String conditions) {
    String caption() {
      return table.legend(TableFigure.MARK) + " " + conditions;
    }
  }

  /// Empty if the answer has no table. A quickstart has two.
  public String of(StoredRun stored, List<StudyView> studies) {
    RunRecord run = VariantCells.defaults(stored.record());
    RunAnswer answer = WhatIf.answer(stored.record(), studies);
    String conditions = new Subtitle(run).sentences() + " " + conditions(stored.record(), answer);
    List<Captioned> tables = new ArrayList<>();
    tables.add(new Captioned(run.experiment().question(), answer.table(), conditions));
    TailSimulation.of(stored).filter(TailSimulation::hasTable).ifPresent(simulation -> tables.add(new Captioned(
        simulation.heading(), simulation.table(), Warning.line(simulation.warnings()))));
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
    return Stream.of(Unfinished.of(run).map(Unfinished::sentence).orElse(""), new RunFinding(run).refusal().orElse(""),
            answer.details(), Warning.line(answer.warnings()), "Rumbench run " + run.id() + ".")
        .filter(text -> !text.isEmpty()).collect(Collectors.joining(" "));
  }

  private static String markdown(Captioned captioned) {
    List<List<String>> lines = lines(captioned.table, TableExport::inMarkdown, value -> "**" + value + "**");
    int names = lines.getFirst().size() - captioned.table.columns().size();
    StringBuilder text = new StringBuilder(inMarkdown(captioned.title)).append("\n\n");
    for (int index = 0; index < lines.size(); index++) {
      text.append("| ").append(String.join(" | ", lines.get(index))).append(" |\n");
      if (index == 0) {
        text.append("|---".repeat(names)).append("|--:".repeat(captioned.table.columns().size())).append("|\n");
      }
    }
    return text + "\n" + inMarkdown(captioned.caption().strip()) + "\n";
  }

  private static String inMarkdown(String text) {
    return text.replaceAll("\\s+", " ").replaceAll("[\\\\`*_\\[\\]<>|~&$#]", "\\\\$0");
  }

  /// The headings and the rows. The title of a group precedes its first row, in a column of its own.
  private static List<List<String>> lines(ValueTable table, UnaryOperator<String> escape, UnaryOperator<String> mark) {
    List<List<String>> lines = new ArrayList<>();
    lines.add(Stream.concat(Stream.of("", ""), table.columns().stream().map(Column::text).map(escape)).toList());
    for (List<Row> group : table.groups().values()) {
      String title = group.getFirst().group();
      for (Row row : group) {
        lines.add(Stream.concat(Stream.of(title, name(table, row)).map(escape),
            row.fields().stream().map(field -> field.text(escape, mark))).toList());
        title = "";
      }
    }
    boolean hasTitles = table.rows().stream().anyMatch(row -> !row.group().isEmpty());
    return hasTitles ? lines : lines.stream().map(line -> line.subList(1, line.size())).toList();
  }

  private static String name(ValueTable table, Row row) {
    return row.label().isEmpty() ? row.name() : row.name() + ", " + table.labelTitle() + ": " + row.label();
  }

  /// Needs no package. The title of a group has a line of its own, so that the table fits a page's width.
  private static String latex(Captioned captioned) {
    int columns = captioned.table.columns().size();
    StringBuilder text = new StringBuilder("\\begin{table}\n\\centering\\small\n")
        .append("\\caption{").append(inLatex(captioned.title + " " + captioned.caption().strip())).append("}\n")
        .append("\\begin{tabular}{l").append("r".repeat(columns)).append("}\n\\hline\n");
    for (List<String> line : lines(captioned.table, TableExport::inLatex, value -> "\\textbf{" + value + "}")) {
      int name = line.size() - columns - 1;
      if (name > 0 && !line.getFirst().isEmpty()) {
        text.append("\\hline\n\\multicolumn{%s}{l}{\\emph{%s}} \\\\\n".formatted(columns + 1, line.getFirst()));
      }
      text.append(String.join(" & ", line.subList(name, line.size()))).append(" \\\\\n");
    }
    return text + "\\hline\n\\end{tabular}\n\\end{table}\n";
  }

  private static String inLatex(String text) {
    StringBuilder escaped = new StringBuilder();
    for (char sign : text.replaceAll("\\s+", " ").toCharArray()) {
      escaped.append(LATEX_SIGNS.getOrDefault(sign, ("&%$#_{}".indexOf(sign) >= 0 ? "\\" : "") + sign));
    }
    return escaped.toString();
  }

  /// A line for each value, unrounded. Only the first line has the conditions.
  private static String csv(Captioned captioned) {
    StringBuilder text = new StringBuilder();
    String conditions = (String.join(" ", captioned.table.notes()) + " " + captioned.conditions).strip();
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
