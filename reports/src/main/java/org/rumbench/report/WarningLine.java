package org.rumbench.report;

import java.util.List;
import org.rumbench.analysis.Warning;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Text;

/// The warnings of a finding: a line for each group, which unfolds to the causes.
final class WarningLine {
  private WarningLine() {}

  static String html(List<Warning> warnings) {
    StringBuilder html = new StringBuilder();
    for (Warning.Group group : Warning.Group.values()) {
      List<Warning> own = warnings.stream().filter(each -> each.group() == group).toList();
      for (String line : Warning.lines(own)) {
        html.append("<details class=\"warnings\"><summary>").append(Text.escape(line)).append("</summary>\n");
        Warning.details(own).forEach(each -> html.append(Page.paragraph("", each)));
        html.append("</details>\n");
      }
    }
    return html.toString();
  }
}
