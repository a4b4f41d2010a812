package org.rumbench.report.draw;

import java.util.ArrayList;
import java.util.List;

/// An HTML table under construction: first column names the row, the others hold figures. All text is escaped.
public final class Table {
  private static final int MOST_OPEN_ROWS = 12;

  private final String caption;
  private final List<String> header;
  private final List<String> rows = new ArrayList<>();
  private String groups = "";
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
    // Rows and cells end where the next begins: tables are most of a page, and their end tags would be a quarter of them.
    StringBuilder html = new StringBuilder("<tr><th scope=\"row\">").append(content(name));
    for (int i = 0; i < values.size(); i++) {
      Value value = values.get(i);
      isAllZero &= value.text.matches("0?( B)?|–");
      html.append("<td").append(value.style.isEmpty() ? "" : " class=\"" + value.style + "\"")
          .append(isLabelled ? " data-label=\"" + Text.escape(header.get(i + 1)) + "\"" : "")
          .append('>').append(content(value));
    }
    rows.add(html.toString());
    return this;
  }

  /// Gives each value of the rows to come the heading of its column, for screens so narrow that a row becomes a card.
  public Table labelled() {
    isLabelled = true;
    return this;
  }

  /// Adds a heading above groups of columns: names with the number of columns each spans.
  public Table groups(List<String> names, List<Integer> spans) {
    StringBuilder html = new StringBuilder("<tr class=\"groups\">");
    for (int i = 0; i < names.size(); i++) {
      html.append("<th scope=\"colgroup\" colspan=\"").append(spans.get(i)).append("\">")
          .append(Text.escape(names.get(i))).append("</th>");
    }
    groups = html.append("</tr>\n").toString();
    return this;
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  /// Returns the table, folded if it is long or has only zeros.
  public String html() {
    return rows.size() > MOST_OPEN_ROWS || isAllZero
        ? Page.folded(caption.split("[;.] ", 2)[0] + (isAllZero ? " (all zero)" : " (" + rows.size() + " rows)"), unfolded())
        : unfolded();
  }

  /// Returns the table within a scrolling box.
  public String unfolded() {
    StringBuilder html = new StringBuilder("<div class=\"scroll\" tabindex=\"0\" role=\"region\" aria-label=\"")
        .append(Text.escape(caption)).append("\"><table><caption>")
        .append(Text.escape(caption)).append("</caption>\n<thead>")
        .append(groups).append("<tr>");
    for (String name : header) {
      html.append("<th scope=\"col\">").append(Text.escape(name)).append("</th>");
    }
    html.append("</tr></thead>\n<tbody>\n");
    rows.forEach(html::append);
    return html.append("</tbody></table></div>\n").toString();
  }

  private static String content(Value value) {
    return Text.escape(value.text) + (value.detail.isEmpty() ? "" : "<small>" + Text.escape(value.detail) + "</small>");
  }
}
