package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.analysis.AnswerTable;
import org.rumbench.analysis.AnswerTable.Column;
import org.rumbench.analysis.AnswerTable.Entry;
import org.rumbench.analysis.AnswerTable.Row;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.Placing;

/// The [AnswerTable] for the terminal.
final class AnswerText {
  /// A longer table has one line for each row.
  private static final int MAX_FULL_ROWS = 13;
  private static final int HEADING_WIDTH = 19;
  /// Leaves room for four designs.
  private static final int NAME_WIDTH = 14;

  private AnswerText() {}

  /// A row for each design.
  static String full(AnswerTable table) {
    return withCaption(byPoint(table), table.caption());
  }

  /// The same, unless that is too wide and a column for each design is not.
  static String fitted(AnswerTable table) {
    boolean isOfOnePoint = table.rows().stream().allMatch(row -> row.point().isEmpty());
    return isOfOnePoint && isContinued(byPoint(table)) && !isContinued(byMetric(table))
        ? withCaption(byMetric(table) + floor(table), table.caption().replace(" " + AnswerTable.FLOOR_NOTE, ""))
        : full(table);
  }

  private static boolean isContinued(String text) {
    return text.contains("\n\n");
  }

  private static String withCaption(String text, String caption) {
    String legend = text.contains(" ~") ? Placing.LEGEND + " " : "";
    return text.isEmpty() ? "" : text + RunText.wrap(legend + caption, RunText.TABLE_COLUMNS);
  }

  private static String byPoint(AnswerTable table) {
    return table.rows().stream().collect(Collectors.groupingBy(Row::point, LinkedHashMap::new, Collectors.toList()))
        .values().stream().map(rows -> byDesign(table, rows)).filter(text -> !text.isEmpty())
        .collect(Collectors.joining("\n"));
  }

  /// The rows of one point, in the columns that have a value there.
  private static String byDesign(AnswerTable table, List<Row> rows) {
    List<Integer> indexes = IntStream.range(0, table.columns().size())
        .filter(index -> rows.stream().anyMatch(row -> !Double.isNaN(row.entries().get(index).value())))
        .boxed().toList();
    List<List<String>> lines = new ArrayList<>();
    add(lines, List.of(), indexes.stream().map(table.columns()::get)
        .map(column -> (RunText.wrap(column.name(), HEADING_WIDTH) + column.unit()).lines().toList()));
    for (Row row : rows) {
      add(lines, nameLines(row), indexes.stream().map(row.entries()::get)
          .map(entry -> table.rows().size() > MAX_FULL_ROWS ? List.of(brief(entry)) : whole(entry)));
    }
    return indexes.isEmpty() ? "" : RunText.wrap(rows.getFirst().point()) + render(lines);
  }

  private static List<String> nameLines(Row row) {
    return List.of(row.name().split(" (?=\\(Java binding)|, (?=latency at )", -1));
  }

  private static List<String> whole(Entry entry) {
    return Stream.concat(Stream.of(entry.text()), entry.placing().lines().stream()).toList();
  }

  private static String byMetric(AnswerTable table) {
    List<Row> designs = table.rows().stream().filter(row -> !row.design().equals(AnswerTable.FLOOR)).toList();
    List<List<String>> lines = new ArrayList<>();
    add(lines, List.of(), designs.stream().map(AnswerText::nameLines));
    for (Column column : table.columns()) {
      int index = table.columns().indexOf(column);
      add(lines, RunText.wrap(heading(column), NAME_WIDTH).lines().toList(),
          designs.stream().map(row -> row.entries().get(index)).map(entry -> entry.placing().words().isEmpty()
              ? List.of(entry.text())
              : List.of(brief(entry), entry.placing().interval().replaceAll("\\d(?=[ )])", "$0x"))));
    }
    return render(lines);
  }

  private static String heading(Column column) {
    if (column.metric().equals(Metric.FILE_READS)) {
      return column.unit();
    }
    boolean needsNoUnit = column.name().endsWith("amplification") || column.unit().isEmpty();
    return column.name() + (needsNoUnit ? "" : ", " + RunText.ascii(column.unit()));
  }

  /// The floor has only latencies, so it takes a line instead of a column.
  private static String floor(AnswerTable table) {
    List<String> values = new ArrayList<>();
    for (Row row : table.rows().stream().filter(each -> each.design().equals(AnswerTable.FLOOR)).toList()) {
      for (Column column : table.columns()) {
        Entry entry = row.entries().get(table.columns().indexOf(column));
        if (!Double.isNaN(entry.value())) {
          values.add(column.name() + " " + entry.number() + " " + column.unit());
        }
      }
    }
    String line = "Floor, with an engine that stores nothing: " + String.join(", ", values) + ".";
    return values.isEmpty() ? "" : RunText.wrap(line, RunText.TABLE_COLUMNS);
  }

  private static String brief(Entry entry) {
    return (entry.number() + " " + entry.placing().brief()).strip();
  }

  /// Adds a row whose name and values may each take several lines.
  private static void add(List<List<String>> lines, List<String> name, Stream<List<String>> values) {
    List<List<String>> columns = values.toList();
    int height = columns.stream().mapToInt(List::size).reduce(name.size(), Math::max);
    IntStream.range(0, height)
        .forEach(index -> lines.add(line(at(name, index), columns.stream().map(each -> at(each, index)))));
  }

  private static String at(List<String> lines, int index) {
    return index < lines.size() ? lines.get(index) : "";
  }

  /// A line for [TextTable#renderWithin].
  static List<String> line(String name, Stream<String> values) {
    return Stream.of(Stream.of(name), values.map(RunText::ascii), Stream.of("")).flatMap(each -> each).toList();
  }

  private static String render(List<List<String>> lines) {
    return TextTable.renderLeftWithin(RunText.TABLE_COLUMNS, lines);
  }
}
