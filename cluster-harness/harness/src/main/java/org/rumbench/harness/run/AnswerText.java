package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.answer.ValueTable.Column;
import org.rumbench.analysis.answer.ValueTable.Field;
import org.rumbench.analysis.answer.ValueTable.Row;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricChoice;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.verdict.Placing;

/// The [ValueTable] for the terminal.
final class AnswerText {
  /// A longer table has one line for each row, even in the details.
  private static final int MAX_FULL_ROWS = 13;
  private static final int HEADING_WIDTH = 19;
  /// Leaves room for six metrics.
  private static final int BRIEF_HEADING_WIDTH = 13;
  private static final int POINT_WIDTH = 22;
  private static final String INDENT = "  ";
  private static final String BINDING = " (Java binding)";

  private AnswerText() {}

  /// Values and ratios with their intervals.
  static String full(ValueTable table) {
    String text = byPoint(table, false);
    return withCaption(text, (text.contains(" ~") ? Placing.LEGEND + " " : "") + table.caption());
  }

  /// One line for each design, without intervals.
  static String brief(ValueTable table) {
    String text = byPoint(table, true);
    return withCaption(text, briefCaption(table, text));
  }

  /// Brackets mark the leading values. The title of a group has a line of its own, and widens no column.
  static String byWorkload(ValueTable table) {
    Stream<String> names = table.columns().stream().map(column -> " " + column.name());
    List<List<String>> lines = new ArrayList<>(List.of(line("", names)));
    table.rows().forEach(row -> lines.add(line(INDENT + row.name(), row.fields().stream()
        .map(field -> field.text(words -> words, value -> "[" + value + "]"))
        .map(text -> text.startsWith("[") ? text : " " + text))));
    List<String> text = new ArrayList<>(TextTable.render(lines, Integer.MAX_VALUE).lines().toList());
    int index = 1;
    for (List<Row> group : table.groups().values()) {
      text.add(index, RunText.ascii(group.getFirst().group()));
      index += 1 + group.size();
    }
    return String.join("\n", text) + "\n";
  }

  private static String briefCaption(ValueTable table, String text) {
    List<String> sentences = new ArrayList<>();
    if (table.ranked().map(value -> value.placing().kind())
        .anyMatch(kind -> kind == Placing.Kind.WORSE || kind == Placing.Kind.BETTER)) {
      sentences.add(table.isOfBaselines() ? "Ratios are to the baseline." : "2x means twice as bad as the best.");
    }
    sentences.add(text.contains(" ~") ? Placing.LEGEND : "");
    sentences.add(table.ranked().anyMatch(value -> value.estimate().count() > 1) ? "Values are medians." : "");
    sentences.add(table.remarks());
    sentences.add(table.rows().stream().anyMatch(row -> row.name().contains(BINDING)) ? Headlines.BINDING : "");
    return sentences.stream().filter(each -> !each.isEmpty()).collect(Collectors.joining(" "));
  }

  private static String withCaption(String text, String caption) {
    return text.isEmpty() ? "" : text + RunText.wrap(caption, RunText.TABLE_COLUMNS);
  }

  /// Brief points share one table, unless none of them has every column.
  private static String byPoint(ValueTable table, boolean isBrief) {
    Collection<List<Row>> points = table.groups().values();
    List<Integer> indexes = indexes(table, table.rows());
    if (isBrief && points.size() > 1 && points.stream().anyMatch(rows -> indexes(table, rows).equals(indexes))) {
      List<List<String>> lines = new ArrayList<>();
      addHeadings(lines, table, indexes, true);
      for (List<Row> rows : points) {
        add(lines, RunText.wrap(rows.getFirst().group(), POINT_WIDTH).lines().toList(),
            withLabel(table, "", indexes.stream().map(_ -> List.of())));
        rows.forEach(row -> addRow(lines, table, table.rows(), row, INDENT, true));
      }
      return indexes.isEmpty() ? "" : render(lines);
    }
    return points.stream().map(rows -> byDesign(table, rows, isBrief)).filter(text -> !text.isEmpty())
        .collect(Collectors.joining("\n"));
  }

  /// The rows of one point, in the columns that have a value there.
  private static String byDesign(ValueTable table, List<Row> rows, boolean isBrief) {
    List<Integer> indexes = indexes(table, rows);
    List<List<String>> lines = new ArrayList<>();
    addHeadings(lines, table, indexes, isBrief);
    rows.forEach(row -> addRow(lines, table, rows, row, "", isBrief));
    return indexes.isEmpty() ? "" : RunText.wrap(RunText.ascii(rows.getFirst().group())) + render(lines);
  }

  private static List<Integer> indexes(ValueTable table, List<Row> rows) {
    return IntStream.range(0, table.columns().size())
        .filter(index -> rows.stream().anyMatch(row -> !row.fields().get(index).isEmpty()))
        .boxed().toList();
  }

  private static void addHeadings(List<List<String>> lines, ValueTable table, List<Integer> indexes, boolean isBrief) {
    add(lines, List.of(), withLabel(table, table.labelTitle(),
        indexes.stream().map(index -> heading(table, index, isBrief))));
  }

  /// `rows` are those that share its columns.
  private static void addRow(
      List<List<String>> lines, ValueTable table, List<Row> rows, Row row, String indent, boolean isBrief) {
    String name = isBrief ? row.name().replace(BINDING, "") : row.name();
    List<String> nameLines =
        Stream.of(name.split(" (?=\\(Java binding)|, (?=latency at )", -1)).map(line -> indent + line).toList();
    add(lines, nameLines, withLabel(table, row.label(), indexes(table, rows).stream().map(index -> isBrief
        ? List.of(aligned(rows, row, index))
        : lines(row.fields().get(index), table.hasDesignsAcross() || table.rows().size() > MAX_FULL_ROWS))));
  }

  private static Stream<List<String>> withLabel(ValueTable table, String label, Stream<List<String>> values) {
    List<List<String>> all = new ArrayList<>(values.toList());
    if (!table.labelTitle().isEmpty()) {
      all.add(Math.min(1, all.size()), List.of(label));
    }
    return all.stream();
  }

  private static List<String> heading(ValueTable table, int index, boolean isBrief) {
    Column column = table.columns().get(index);
    if (!isBrief) {
      return (RunText.wrap(column.name(), HEADING_WIDTH) + column.unit()).lines().toList();
    }
    Metric metric = table.metrics().get(index);
    boolean isOfReads = metric.family() == MetricFamily.GET_READS || metric.family() == MetricFamily.SCAN_READS;
    if (isOfReads && !MetricChoice.countsDiskReads(metric)) {
      return RunText.wrap(column.unit(), BRIEF_HEADING_WIDTH).lines().toList();
    }
    boolean needsNoUnit = Headlines.impliesUnit(metric) && !column.unit().equals(ValueTable.MEAN_AND_PEAK);
    return (RunText.wrap(column.name(), BRIEF_HEADING_WIDTH) + (needsNoUnit ? "" : column.unit())).lines().toList();
  }

  private static List<String> lines(Field field, boolean isOneLine) {
    return isOneLine || field.isEmpty()
        ? List.of(field.text(value -> (value.number() + " " + value.placing().brief()).strip()))
        : Stream.concat(Stream.of(field.withInterval()), field.first().placing().lines().stream()).toList();
  }

  /// A value and its verdict, which begins at the same place in all rows.
  private static String aligned(List<Row> rows, Row row, int index) {
    Field field = row.fields().get(index);
    if (field.isEmpty()) {
      return field.numbers();
    }
    int width = rows.stream().map(each -> each.fields().get(index)).filter(each -> !each.isEmpty())
        .mapToInt(each -> each.numbers().length()).max().orElseThrow();
    return (field.numbers() + " ".repeat(width - field.numbers().length() + 1) + field.first().remark()).strip();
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
