package org.rumbench.report;

import java.util.List;
import org.rumbench.analysis.AnswerTable;
import org.rumbench.analysis.AnswerTable.Column;
import org.rumbench.analysis.AnswerTable.Entry;
import org.rumbench.analysis.AnswerTable.Row;
import org.rumbench.analysis.AnswerTable.Standing;
import org.rumbench.report.draw.BarCard;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Svg;
import org.rumbench.report.draw.Text;

/// The table of the first screen with a bar below each value: as HTML for the page, and as a drawing for export.
record BarTable(View view, AnswerTable table) {
  private static final double HEAD = 40;
  private static final double ROW = 36;
  private static final double BAR = 7;
  private static final double GAP = 18;

  boolean isEmpty() {
    return table.columns().isEmpty();
  }

  String legend() {
    return table.legend("Bold:");
  }

  /// Empty without columns.
  String html() {
    if (isEmpty()) {
      return "";
    }
    StringBuilder html = new StringBuilder("<div class=\"scroll\" tabindex=\"0\" role=\"region\" ")
        .append("aria-label=\"Headline metrics\"><table class=\"bars\">\n<thead><tr><th scope=\"col\">design</th>");
    table.columns().forEach(column -> html.append("<th scope=\"col\">%s<small>%s</small></th>"
        .formatted(Text.escape(column.name()), Text.escape(unit(column)))));
    html.append("</tr></thead>\n<tbody>\n");
    String point = "";
    for (Row row : table.rows()) {
      if (!row.point().equals(point)) {
        point = row.point();
        html.append("<tr class=\"point\"><th colspan=\"%s\">%s</th></tr>\n"
            .formatted(table.columns().size() + 1, Text.escape(point)));
      }
      html.append("<tr><th scope=\"row\">").append(Text.escape(row.name())).append("</th>");
      for (int column = 0; column < row.entries().size(); column++) {
        html.append(cell(row, column));
      }
      html.append("</tr>\n");
    }
    return html + "</tbody></table></div>\n" + Page.paragraph("note", legend());
  }

  private String cell(Row row, int column) {
    Entry entry = row.entries().get(column);
    if (Double.isNaN(entry.value())) {
      return "<td>–</td>";
    }
    String number = entry.standing() == Standing.BEST ? "<b>" + entry.number() + "</b>" : entry.number();
    return "<td>%s%s<i class=\"%s\" style=\"width:%s%%\"></i></td>"
        .formatted(number, entry.flags(), style(row, entry), Math.round(100 * length(entry, column)));
  }

  Svg draw(double width) {
    List<Row> rows = table.rows();
    double names = Math.min(width / 3,
        rows.stream().mapToDouble(row -> 1.1 * Text.width(row.fullName())).max().orElse(0));
    double step = (width - names) / table.columns().size();
    Svg svg = new Svg(width, HEAD + ROW * rows.size(), "Headline metrics of each design");
    for (int i = 0; i < rows.size(); i++) {
      svg.line("grid", 0, HEAD + ROW * i, width, HEAD + ROW * i)
          .label("name", 0, HEAD + ROW * i + 22, "start", Text.fitted(rows.get(i).fullName(), names));
    }
    for (int column = 0; column < table.columns().size(); column++) {
      double x = names + GAP + step * column;
      Column heading = table.columns().get(column);
      svg.label("entry", x, 16, "start", Text.fitted(heading.name(), step))
          .label("unit", x, 32, "start", Text.fitted(heading.unit(), step));
      for (int i = 0; i < rows.size(); i++) {
        Entry entry = rows.get(i).entries().get(column);
        double y = HEAD + ROW * i;
        svg.label(entry.standing() == Standing.BEST ? "value first" : "plainvalue", x, y + 17, "start",
            entry.number() + entry.flags());
        if (!Double.isNaN(entry.value())) {
          svg.rectangle("small " + style(rows.get(i), entry), x, y + 22,
              Math.max(1, (step - GAP) * length(entry, column)), BAR, "");
        }
      }
    }
    return svg;
  }

  private static String unit(Column column) {
    return column.unit() + (column.metric().isMoreBetter() ? ", more is better" : "");
  }

  /// The colour of the design alone, so that the choice of designs for the charts leaves the table whole.
  private String style(Row row, Entry entry) {
    return view.style(row.design()).replaceFirst(" d[0-9]+$", "") + (entry.hasWarning() ? " " + BarCard.DOUBTFUL : "");
  }

  /// The share of the largest value of its column.
  private double length(Entry entry, int column) {
    double largest = table.rows().stream().mapToDouble(row -> row.entries().get(column).value())
        .filter(Double::isFinite).max().orElse(0);
    return largest > 0 ? Math.clamp(entry.value() / largest, 0, 1) : 0;
  }
}
