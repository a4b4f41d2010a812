package org.rumbench.report;

import static org.rumbench.report.LatexText.escape;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.answer.ValueTable.Column;
import org.rumbench.analysis.answer.ValueTable.Field;
import org.rumbench.analysis.answer.ValueTable.Row;

/// A table with the designs across as LaTeX floats that fit a page of the class `article` unscaled, in one column or
/// across two. Columns that do not fit continue below, and rows in a further float. Lengths are in points.
///
/// @param maxColumn a wider field wraps
record LatexTable(String title, ValueTable table, String conditions, double maxColumn) {
  private static final double TEXT_WIDTH = 345;
  /// That of the page, less a caption of three lines.
  private static final double ROOM = 490;
  private static final double LINE = 9.5;
  private static final double NOTE_LINE = 8;
  private static final int NOTE_LINE_LETTERS = 80;
  private static final double PADDING = 6;
  /// How much wider bold type is.
  private static final double BOLD = 1.16;
  /// The names of the rows wrap, but not into less room than this.
  private static final double MIN_NAMES = 75;
  private static final double WIDE_COLUMN = 100;

  private record Line(String text, double height, boolean isTitle) {}

  /// The fields wrap if that keeps all designs side by side.
  static String of(String title, ValueTable table, String conditions) {
    LatexTable wide = new LatexTable(title, table, conditions, WIDE_COLUMN);
    double share = Math.floor((TEXT_WIDTH - PADDING - MIN_NAMES) / table.columns().size() - PADDING);
    Stream<String> texts = Stream.concat(table.columns().stream().map(Column::name),
        table.rows().stream().flatMap(row -> row.fields().stream()).map(field -> field.text(Value::flagged)));
    boolean doWordsFit =
        texts.flatMap(text -> Stream.of(text.split(" |(?<=-)", -1))).allMatch(word -> BOLD * width(word) <= share);
    return (wide.bands().size() > 1 && doWordsFit ? new LatexTable(title, table, conditions, share) : wide).text();
  }

  private String text() {
    List<String> floats = new ArrayList<>();
    StringBuilder body = new StringBuilder();
    double height = 0;
    for (ValueTable band : bands()) {
      List<Line> lines = lines(band);
      for (int next = 1; next < lines.size(); ) {
        int end = end(lines, next, ROOM - height - lines.getFirst().height);
        if (end == next) {
          floats.add(body.toString());
          body.setLength(0);
          height = 0;
          end = Math.max(next + 1, end(lines, next, ROOM - lines.getFirst().height));
        }
        List<Line> part = Stream.concat(Stream.of(lines.getFirst()), lines.subList(next, end).stream()).toList();
        body.append(tabular(band, part));
        height += LINE + part.stream().mapToDouble(Line::height).sum();
        next = end;
      }
    }
    if (height + NOTE_LINE * Math.ceilDiv(conditions.length(), NOTE_LINE_LETTERS) > ROOM) {
      floats.add(body.toString());
      body.setLength(0);
    }
    floats.add(body + "\\parbox{\\linewidth}{\\scriptsize\\raggedright " + escape(conditions) + "}\n");
    return IntStream.range(0, floats.size())
        .mapToObj(index -> "\\begin{table*}\n\\caption{" + escape(title) + (index == 0 ? "" : " (continued)") + "}\n"
            + "\\smallskip\\centering\\footnotesize\\setlength{\\tabcolsep}{3pt}\n" + floats.get(index)
            + "\\end{table*}\n")
        .collect(Collectors.joining("\n"));
  }

  /// Where the lines from `first` that fit into `room` end. A group is split only if it is longer than a page.
  private static int end(List<Line> lines, int first, double room) {
    int end = first;
    int lastTitle = first;
    for (double height = 0; end < lines.size() && height + lines.get(end).height <= room; end++) {
      height += lines.get(end).height;
      lastTitle = end + 1 < lines.size() && lines.get(end + 1).isTitle ? end + 1 : lastTitle;
    }
    return end == lines.size() || (lastTitle == first && room > ROOM / 2) ? end : lastTitle;
  }

  /// The table in as few equal parts as its columns need.
  private List<ValueTable> bands() {
    int columns = table.columns().size();
    double names = Math.min(MIN_NAMES, namesWidth(table));
    return IntStream.rangeClosed(1, columns)
        .mapToObj(count -> IntStream.range(0, count)
            .mapToObj(band -> table.withColumns(band * columns / count, (band + 1) * columns / count)).toList())
        .filter(bands -> bands.stream().allMatch(band -> roomForNames(band) >= names))
        .findFirst().orElseThrow();
  }

  private static double namesWidth(ValueTable band) {
    return band.rows().stream().mapToDouble(row -> width(row.name())).max().orElse(0);
  }

  private double roomForNames(ValueTable band) {
    return TEXT_WIDTH - PADDING
        - IntStream.range(0, band.columns().size()).mapToDouble(column -> columnWidth(band, column) + PADDING).sum();
  }

  private double columnWidth(ValueTable band, int column) {
    DoubleStream fields = band.rows().stream().mapToDouble(row -> width(row.fields().get(column)));
    DoubleStream heading = headingLines(band.columns().get(column)).mapToDouble(LatexTable::width);
    return Math.min(maxColumn, DoubleStream.concat(fields, heading).max().orElseThrow());
  }

  private static Stream<String> headingLines(Column column) {
    return Stream.of(column.name().split(column.name().equals(ValueTable.FLOOR_NAME) ? " " : " (?=\\()", -1));
  }

  private static String tabular(ValueTable band, List<Line> lines) {
    return lines.stream().map(Line::text).collect(Collectors.joining("",
        "\\begin{tabular}{l" + "r".repeat(band.columns().size()) + "}\n\\hline\n",
        "\\hline\n\\end{tabular}\\par\\smallskip\n"));
  }

  /// The headings, and then the titles of the groups and their rows.
  private List<Line> lines(ValueTable band) {
    double names = roomForNames(band);
    List<Line> lines = new ArrayList<>();
    List<List<String>> headings = band.columns().stream().map(column -> headingLines(column).toList()).toList();
    int depth = headings.stream().mapToInt(List::size).max().orElseThrow();
    String head = IntStream.range(0, depth)
        .mapToObj(line -> headings.stream().map(own -> line < own.size() ? own.get(line) : "")
            .map(text -> box(escape(text), width(text), maxColumn, "raggedleft"))
            .collect(Collectors.joining(" & ", " & ", " \\\\\n")))
        .collect(Collectors.joining());
    double widest = headings.stream().flatMap(List::stream).mapToDouble(LatexTable::width).max().orElseThrow();
    String rule = band.rows().getFirst().group().isEmpty() ? "\\hline\n" : "";
    lines.add(new Line(head + rule, depth * height(widest, maxColumn), false));
    band.groups().forEach((group, rows) -> {
      if (!group.isEmpty()) {
        double room = TEXT_WIDTH - PADDING;
        String text = box("\\emph{" + escape(group) + "}", width(group), room, "raggedright");
        lines.add(new Line("\\hline\n\\multicolumn{" + (band.columns().size() + 1) + "}{l}{" + text + "} \\\\\n",
            height(width(group), room) + 1, true));
      }
      rows.forEach(row -> lines.add(line(row, names)));
    });
    return lines;
  }

  private Line line(Row row, double names) {
    Stream<String> fields = row.fields().stream().map(field ->
        box(field.text(LatexText::escape, value -> "\\textbf{" + value + "}"), width(field), maxColumn, "raggedleft"));
    String name = box(escape(row.name()), width(row.name()), names, "raggedright");
    double height = row.fields().stream().mapToDouble(field -> height(width(field), maxColumn))
        .reduce(height(width(row.name()), names), Math::max);
    String text = Stream.concat(Stream.of(name), fields).collect(Collectors.joining(" & ", "", " \\\\\n"));
    return new Line(text, height, false);
  }

  /// Wraps a text that is wider than its room.
  private static String box(String text, double width, double room, String alignment) {
    return width <= room ? text : "\\parbox[t]{" + (int) room + "pt}{\\" + alignment + " " + text + "\\strut}";
  }

  /// Wrapped lines are rarely full.
  private static double height(double width, double room) {
    return LINE * (width <= room ? 1 : Math.ceil(1.2 * width / room));
  }

  private static double width(Field field) {
    double bold = field.values().stream().filter(Value::isLeading).mapToDouble(value -> width(value.flagged())).sum();
    return width(field.text(Value::flagged)) + (BOLD - 1) * bold;
  }

  /// At least the width in Computer Modern at 8 points.
  private static double width(String text) {
    return text.chars().mapToDouble(LatexTable::width).sum();
  }

  private static double width(int sign) {
    if ("il.,:;'![]".indexOf(sign) >= 0) {
      return 2.4;
    }
    if (" -fjrst()".indexOf(sign) >= 0) {
      return 3.4;
    }
    if (sign == 'M' || sign == 'W') {
      return 8.8;
    }
    boolean isUsual =
        sign < 128 && (Character.isDigit(sign) || Character.isLowerCase(sign) || "/?*".indexOf(sign) >= 0);
    return isUsual && sign != 'm' && sign != 'w' ? (Character.isDigit(sign) ? 4.25 : 4.7) : 7.1;
  }
}
