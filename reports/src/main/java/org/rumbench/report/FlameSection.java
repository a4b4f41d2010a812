package org.rumbench.report;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunRecord;

/// Links to the flame graphs of profiled cells.
final class FlameSection {
  private static final Pattern PAGE = Pattern.compile("[A-Za-z0-9._=-]+\\.flame\\.html");

  private FlameSection() {}

  /// Empty when nothing was profiled.
  static String html(RunRecord run, RawFiles files) {
    StringBuilder html = new StringBuilder();
    for (Cell cell : run.cells()) {
      for (Mark mark : cell.marks().stream().filter(each -> each.kind() == MarkKind.PROFILED).toList()) {
        Matcher page = PAGE.matcher(mark.reason());
        html.append("<li>").append(page.find()
            ? files.link(page.group(), cell.id()).orElse(Text.escape(cell.id() + ": its flame graph is missing"))
            : Text.escape(cell.id() + ": " + mark.reason())).append("</li>\n");
      }
    }
    return html.isEmpty()
        ? ""
        : Page.section("flames", "CPU profiles", Page.paragraph("note",
            "Flame graphs: the wider a frame, the more CPU time was spent in it and its callees. Waiting and other "
                + "processes, such as Cassandra nodes, are not shown. Profiling slows the cells down, so none of them "
                + "is compared.")
            + "<ul>\n" + html + "</ul>\n");
  }
}
