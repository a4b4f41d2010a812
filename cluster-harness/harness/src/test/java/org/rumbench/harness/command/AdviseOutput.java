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

  static String wrapped(int status, String line) {
    StringWriter text = new StringWriter();
    assertThat(RumbenchCommand.execute(new PrintWriter(text, true), line.split(" ", -1))).as("%s: %s", line, text)
        .isEqualTo(status);
    return text.toString();
  }
}
