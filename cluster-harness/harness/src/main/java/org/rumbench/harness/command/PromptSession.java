package org.rumbench.harness.command;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.simulation.story.Prompt;
import picocli.CommandLine;

/// Passes the lines of a terminal or a text to a [Prompt] and shows its answers. Lines of a text are shown too, so that
/// the whole session can be read afterwards.
final class PromptSession {
  private static final String BYTE_ORDER_MARK = "\ufeff";

  private final BufferedReader lines;
  private final String source;
  private final boolean isTerminal;
  private final PrintWriter out;
  private final PrintWriter err;

  private PromptSession(BufferedReader lines, String source, boolean isTerminal, CommandLine told) {
    this.lines = lines;
    this.source = source;
    this.isTerminal = isTerminal;
    this.out = told.getOut();
    this.err = told.getErr();
  }

  /// A session with a user who types.
  static PromptSession ofTerminal(BufferedReader typed, CommandLine told) {
    return new PromptSession(typed, "the terminal", true, told);
  }

  /// A session that reads a text; mistakes are reported with the name of its source and the line number.
  static PromptSession ofText(BufferedReader text, String source, CommandLine told) {
    return new PromptSession(text, source, false, told);
  }

  /// Shows a line.
  void say(String line) {
    out.println(line);
  }

  /// Continues to the end of the lines, or to `quit`. Returns false if a line of a text was not understood.
  boolean run(Prompt prompt) {
    if (isTerminal) {
      out.println("type help for a list of commands");
    }
    int mistakes = 0;
    int number = 0;
    Prompt.Fate fate = Prompt.Fate.DONE;
    while (fate != Prompt.Fate.END) {
      if (isTerminal) {
        out.print(prompt.sign());
        out.flush();
      }
      String line = next();
      if (line == null) {
        out.print(isTerminal ? System.lineSeparator() : "");
        break;
      }
      number++;
      String text = number == 1 && line.startsWith(BYTE_ORDER_MARK) ? line.substring(1) : line;
      if (!isTerminal) {
        out.println(text.isBlank() ? "" : prompt.sign() + Prompt.shown(text));
      }
      Prompt.Answer answer = prompt.answer(text);
      fate = answer.fate();
      if (fate == Prompt.Fate.MISTAKE && !isTerminal) {
        mistakes++;
        out.flush();
        err.println("rumbench: " + source + " line " + number + ": " + answer.lines().getFirst());
      } else {
        answer.lines().forEach(out::println);
      }
    }
    out.flush();
    return mistakes == 0;
  }

  private @Nullable String next() {
    try {
      return lines.readLine();
    } catch (IOException e) {
      throw new UserException(source + " cannot be read any further (" + e.getMessage() + ")");
    }
  }
}
