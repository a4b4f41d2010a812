package org.rumbench.microbench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.machine.Redaction;

/// JMH's whole output as a file of the run directory, with JVM options redacted. Each line is written when it ends.
final class JmhLog extends OutputStream {
  static final String FILE = "jmh.log";

  /// The lines in which JMH or a fork's JVM repeats the options.
  private static final Pattern OPTIONS =
      Pattern.compile("(# VM options: (?!<none>)|Picked up \\w+: |Forking using command: )(.*)");

  private final OutputStream file;
  private final @Nullable PrintStream copy;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  /// `copy` gets the same lines unchanged, and stays open.
  JmhLog(Path file, @Nullable PrintStream copy) throws IOException {
    this.file = Files.newOutputStream(file);
    this.copy = copy;
  }

  @Override
  public void write(int value) throws IOException {
    line.write(value);
    if (value == '\n') {
      writeLine();
    }
  }

  private void writeLine() throws IOException {
    String text = line.toString(UTF_8);
    line.reset();
    if (copy != null) {
      copy.print(text);
    }
    String redacted = OPTIONS.matcher(text)
        .replaceFirst(found -> Matcher.quoteReplacement(found.group(1) + Redaction.jvmOptions(found.group(2))));
    file.write(redacted.getBytes(UTF_8));
  }

  @Override
  public void close() throws IOException {
    try (file) {
      writeLine();
    }
  }
}
