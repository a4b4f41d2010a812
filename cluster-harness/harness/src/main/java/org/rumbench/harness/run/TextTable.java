package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// Rows of texts as a table of columns for the terminal.
public final class TextTable {
  private static final int MIN_WRAPPED_WIDTH = 40;

  private TextTable() {}

  /// The rows below each other, each as long as the first: the first `left` columns and the last one begin at the left,
  /// the others end at the right.
  public static String render(List<List<String>> rows, int left) {
    int columns = rows.getFirst().size();
    int[] widths = new int[columns];
    for (List<String> row : rows) {
      for (int column = 0; column < columns; column++) {
        widths[column] = Math.max(widths[column], row.get(column).length());
      }
    }
    StringBuilder text = new StringBuilder();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < columns; column++) {
        String padding = " ".repeat(widths[column] - row.get(column).length());
        boolean isLeft = column < left || column == columns - 1;
        line.append(isLeft ? row.get(column) + padding : padding + row.get(column)).append("  ");
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }

  /// Left-aligned rows whose last column continues on further lines, unless that would make it too narrow to read.
  static String renderWrapped(int maxWidth, List<List<String>> rows) {
    int last = rows.getFirst().size() - 1;
    int width = maxWidth;
    for (int column = 0; column < last; column++) {
      int index = column;
      width -= rows.stream().mapToInt(row -> row.get(index).length()).max().orElse(0) + 2;
    }
    if (width < MIN_WRAPPED_WIDTH) {
      return render(rows, last);
    }
    List<List<String>> lines = new ArrayList<>();
    for (List<String> row : rows) {
      List<String> before = row.subList(0, last);
      for (String part : row.get(last).replaceAll("(.{1," + width + "}|\\S+)(?:\\s+|$)", "$1\n").split("\n", 0)) {
        lines.add(Stream.concat(before.stream(), Stream.of(part)).toList());
        before = Collections.nCopies(last, "");
      }
    }
    return render(lines, last);
  }

  /// The same as [#render] for rows whose last column is empty. Columns that do not fit continue in another table
  /// below.
  static String renderWithin(int maxWidth, List<List<String>> rows, int nameColumns) {
    return continued(maxWidth, rows, nameColumns, nameColumns);
  }

  /// The same with one column of names, and all columns aligned to the left.
  static String renderLeftWithin(int maxWidth, List<List<String>> rows) {
    return continued(maxWidth, rows, 1, Integer.MAX_VALUE);
  }

  private static String continued(int maxWidth, List<List<String>> rows, int nameColumns, int left) {
    int end = rows.getFirst().size() - 1;
    List<String> tables = new ArrayList<>();
    for (int first = nameColumns; first < end; ) {
      int last = first + 1;
      while (last < end && render(part(rows, nameColumns, first, last + 1), left).lines()
          .allMatch(line -> line.length() <= maxWidth)) {
        last++;
      }
      tables.add(render(part(rows, nameColumns, first, last), left).replaceAll("(?m)^\n", ""));
      first = last;
    }
    return String.join("\n", tables);
  }

  private static List<List<String>> part(List<List<String>> rows, int nameColumns, int from, int to) {
    return rows.stream()
        .map(row -> Stream.of(row.subList(0, nameColumns), row.subList(from, to), List.of(""))
            .flatMap(List::stream).toList())
        .toList();
  }
}
