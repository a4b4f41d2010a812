package org.rumbench.report.draw;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Where a chart's data table has the points of a line. A tooltip quotes those cells.
///
/// @param column the heading of the line's column; empty if each point has a whole row
/// @param rows   the row of each point, from 0
record TableCells(String column, List<Integer> rows) {
  /// As attributes of the line. Of consecutive rows, only the first is named.
  String attributes() {
    boolean areConsecutive = IntStream.range(0, rows.size()).allMatch(i -> rows.get(i) == rows.getFirst() + i);
    String numbers =
        rows.stream().limit(areConsecutive ? 1 : rows.size()).map(String::valueOf).collect(Collectors.joining(" "));
    return " data-rows=\"" + numbers + "\"" + (column.isEmpty() ? "" : " data-column=\"" + Text.escape(column) + "\"");
  }
}
