package org.rumbench.harness.command;

import java.io.PrintWriter;

/// Two-column terminal output whose right column wraps.
final class Columns {
  private static final int LINE_WIDTH = 120;

  private Columns() {}

  /// Prints `label`, then `text` from column `indent` on. A label that does not fit gets a separate line.
  static void print(PrintWriter out, String label, int indent, String text) {
    String line = label;
    if (label.length() + 2 > indent) {
      out.println(label);
      line = "";
    }
    for (String word : text.strip().split("\\s+", -1)) {
      if (line.length() > indent && line.length() + 1 + word.length() > LINE_WIDTH) {
        out.println(line);
        line = "";
      }
      line += " ".repeat(Math.max(1, indent - line.length())) + word;
    }
    out.println(line.stripTrailing());
  }
}
