package org.rumbench.harness.run;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/// A terminal that does something once a line begins with certain words.
final class Watched extends OutputStream {
  private final StringBuilder text = new StringBuilder();
  private final String words;
  private Deed deed;

  interface Deed {
    void run() throws IOException, InterruptedException;
  }

  Watched(String words, Deed deed) {
    this.words = words;
    this.deed = deed;
  }

  PrintStream stream() {
    return new PrintStream(this, true, StandardCharsets.UTF_8);
  }

  String text() {
    return text.toString();
  }

  @Override
  public void write(int letter) {
    text.append((char) letter);
    if (!words.isEmpty() && text.toString().endsWith("\n" + words)) {
      Deed once = deed;
      deed = () -> {};
      try {
        once.run();
      } catch (IOException | InterruptedException e) {
        throw new AssertionError(e);
      }
    }
  }
}
