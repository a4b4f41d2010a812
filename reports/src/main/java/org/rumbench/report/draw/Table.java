package org.rumbench.report.draw;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// An HTML table under construction: first column names the row, the others hold figures. All text is escaped.
/// A column without any value is left out.
public final class Table {
  private static final int MOST_OPEN_ROWS = 10;

  private final String caption;
  private final List<String> header;
  private final List<List<Value>> rows = new ArrayList<>();
  private List<String> groupNames = List.of();
  private List<Integer> groupSpans = List.of();
  private boolean isLabelled;
  private boolean isAllZero = true;

  /// A table with a caption and its column headings; units belong in the headings.
  public Table(String caption, List<String> header) {
    this.caption = caption;
    this.header = List.copyOf(header);
  }

  /// Value of a cell.
  ///
  /// @param text main text
  /// @param detail smaller text below, such as an interval; may be empty
  /// @param style class, may be empty
  public record Value(String text, String detail, String style) {
    public static Value of(String text) {
      return new Value(text, "", "");
    }
  }

  /// Adds a row of plain values.
  public Table row(String name, List<String> values) {
    return rowOf(Value.of(name), values.stream().map(Value::of).toList());
  }

  /// Adds a row.
  public Table rowOf(Value name, List<Value> values) {
    rows.add(Stream.concat(Stream.of(name), values.stream()).toList());
    isAllZero &= values.stream().allMatch(value -> value.text.matches("0?( B)?|–"));
    return this;
  }

  /// Gives each value the heading of its column, for screens so narrow that a row becomes a card.
  public Table labelled() {
    isLabelled = true;
    return this;
  }

  /// Adds a heading above groups of columns: names with the number of columns each spans.
  public Table groups(List<String> names, List<Integer> spans) {
    groupNames = List.copyOf(names);
    groupSpans = List.copyOf(spans);
    return this;
  }

  /// The number of the row that was added last, from 0.
  public int lastRow() {
    return rows.size() - 1;
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  /// Returns the table, folded if it is long or has only zeros.
  public String html() {
    return rows.size() > MOST_OPEN_ROWS || isAllZero ? folded(unfolded()) : unfolded();
  }

  /// Returns finished HTML, folded under the start of the caption.
  public String folded(String html) {
    String size = rows.size() == 1 ? " (1 row)" : " (" + rows.size() + " rows)";
    return Page.folded(caption.split("[;.] ", 2)[0] + (isAllZero ? " (all zero)" : size), html);
  }

  /// Returns the table within a scrolling box.
  public String unfolded() {
    List<Integer> columns = IntStream.range(0, header.size()).filter(this::isShown).boxed().toList();
    StringBuilder html = new StringBuilder("<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"")
        .append(Text.escape(caption)).append("\"><table><caption>")
        .append(Text.escape(caption)).append("</caption>\n<thead>")
        .append(groupRow(columns)).append("<tr>");
    for (int column : columns) {
      html.append("<th scope=\"col\">").append(Text.escape(header.get(column))).append("</th>");
    }
    html.append("</tr></thead>\n<tbody>\n");
    rows.forEach(row -> appendRow(html, row, columns));
    return html.append("</tbody></table></div>\n").toString();
  }

  private boolean isShown(int column) {
    return column == 0 || rows.isEmpty()
        || rows.stream().anyMatch(row -> column >= row.size() || !content(row.get(column)).equals("–"));
  }

  private String groupRow(List<Integer> columns) {
    StringBuilder html = new StringBuilder();
    int first = 0;
    for (int group = 0; group < groupNames.size(); group++) {
      long span = IntStream.range(first, first + groupSpans.get(group)).filter(columns::contains).count();
      if (span > 0) {
        html.append("<th scope=\"colgroup\" colspan=\"").append(span).append("\">")
            .append(Text.escape(groupNames.get(group))).append("</th>");
      }
      first += groupSpans.get(group);
    }
    return html.isEmpty() ? "" : "<tr class=\"groups\">" + html + "</tr>\n";
  }

  /// Rows and cells end where the next begins: tables are most of a page, and end tags would be a quarter of them.
  private void appendRow(StringBuilder html, List<Value> row, List<Integer> columns) {
    html.append("<tr><th scope=\"row\">").append(content(row.getFirst()));
    columns.stream().filter(column -> column > 0 && column < row.size()).forEach(column -> {
      Value value = row.get(column);
      html.append("<td").append(value.style.isEmpty() ? "" : " class=\"" + value.style + "\"")
          .append(isLabelled ? " data-label=\"" + Text.escape(header.get(column)) + "\"" : "")
          .append('>').append(content(value));
    });
  }

  private static String content(Value value) {
    return Text.escape(value.text) + (value.detail.isEmpty() ? "" : "<small>" + Text.escape(value.detail) + "</small>");
  }
}
