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
    String line = text(warnings);
    if (line.equals(String.join(" ", warnings))) {
      return Page.paragraph("warnings", line);
    }
    return "<details class=\"warnings\"><summary>" + Text.escape(line) + "</summary>\n"
        + warnings.stream().map(each -> Page.paragraph("", each)).collect(Collectors.joining()) + "</details>\n";
  }

  /// The line alone.
  static String text(List<String> warnings) {
    String all = String.join(" ", warnings);
    return all.length() <= MAX_OPEN_LENGTH
        ? all
        : warnings.stream().map(WarningLine::topic).distinct()
            .collect(Collectors.joining(" · ", warnings.size() == 1 ? "Warning: " : warnings.size() + " warnings: ",
                ""));
  }

  /// The first clause.
  private static String topic(String warning) {
    return warning.split("( by)?[:,;] |\\.$", 2)[0];
  }
}
