package org.rumbench.report;

import java.util.List;
import java.util.stream.Collectors;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Text;

/// The warnings of a finding in one line, which unfolds to their full text.
final class WarningLine {
  /// What fits a line of a wide page.
  private static final int MAX_OPEN_LENGTH = 140;

  private WarningLine() {}

  /// The line keeps their order, so lost writes, which come first, stay visible on a narrow screen.
  static String html(List<String> warnings) {
    String all = String.join(" ", warnings);
    if (all.length() <= MAX_OPEN_LENGTH) {
      return Page.paragraph("warnings", all);
    }
    String count = warnings.size() == 1 ? "Warning: " : warnings.size() + " warnings: ";
    String topics = warnings.stream().map(WarningLine::topic).distinct().collect(Collectors.joining(" · "));
    return "<details class=\"warnings\"><summary>" + Text.escape(count + topics) + "</summary>\n"
        + warnings.stream().map(each -> Page.paragraph("", each)).collect(Collectors.joining()) + "</details>\n";
  }

  /// The first clause.
  private static String topic(String warning) {
    return warning.split("( by)?[:,;] |\\.$", 2)[0];
  }
}
