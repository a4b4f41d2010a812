package org.rumbench.harness.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import one.convert.Arguments;
import one.convert.JfrToFlame;
import one.jfr.JfrReader;
import one.jfr.event.ExecutionSample;
import org.rumbench.harness.UserException;

/// Draws flame graphs of Java flight recordings: where the processor time went.
public final class FlameGraphs {
  /// End of the name of a cell's flame graph.
  public static final String PAGE = ".flame.html";

  private FlameGraphs() {}

  /// Draws a recording as a page that needs no network; `page` is whole or not there. Returns false, and draws nothing,
  /// when the recording has no sample of a running thread. Samples by processor time are drawn alone where there are
  /// any.
  public static boolean draw(Path recording, Path page, String title) throws IOException {
    Path part = page.resolveSibling("." + page.getFileName() + ".part");
    try (JfrReader reader = new JfrReader(recording.toString())) {
      ExecutionSample sample = reader.readEvent(ExecutionSample.class);
      if (sample == null) {
        return false;
      }
      while (sample != null && sample.threadState != ExecutionSample.CPU_TIME_SAMPLE) {
        sample = reader.readEvent(ExecutionSample.class);
      }
      Arguments arguments = new Arguments("--title", title.replaceAll("[<>&\"']", "_"));
      arguments.cpuTime = sample != null;
      JfrToFlame.convert(recording.toString(), part.toString(), arguments);
      Files.move(part, page, StandardCopyOption.REPLACE_EXISTING);
      return true;
    } catch (RuntimeException | IOException e) {
      throw new UserException(recording + " is not a complete JFR recording: " + e);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /// The name of a recording without its ending.
  public static String title(Path recording) {
    return String.valueOf(recording.getFileName()).replaceFirst("\\.jfr$", "");
  }
}
