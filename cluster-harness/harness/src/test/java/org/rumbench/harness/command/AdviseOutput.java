package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;

/// Runs `advise` for a test.
final class AdviseOutput {
  private AdviseOutput() {}

  /// What a command line prints, with wrapped lines joined. It must end with `status`.
  static String output(int status, String line) {
    return wrapped(status, line).replace("\n  ", " ");
  }

  /// A number in a design's row of the forecast; the first has the index 0.
  static double column(String text, String design, int index) {
    String row = text.lines().filter(line -> line.matches(design + " +[0-9].*")).findFirst().orElseThrow();
    return Double.parseDouble(row.split(" +", -1)[1 + index].replace(",", ""));
  }

  static String wrapped(int status, String line) {
    StringWriter text = new StringWriter();
    assertThat(RumbenchCommand.execute(new PrintWriter(text, true), line.split(" ", -1))).as("%s: %s", line, text)
        .isEqualTo(status);
    return text.toString();
  }
}
