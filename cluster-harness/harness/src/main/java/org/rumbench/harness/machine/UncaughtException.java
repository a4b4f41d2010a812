package org.rumbench.harness.machine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// How the JVM of a cell or a node describes an exception that no code has handled. Stateless.
public final class UncaughtException {
  private static final int SHOWN_FRAMES = 12;
  /// Causes can form a cycle.
  private static final int MAX_CAUSES = 20;

  private UncaughtException() {}

  /// The thread and the exception's first line, followed by that of its root cause if it adds something.
  public static String line(Thread thread, Throwable exception) {
    String first = firstLine(exception);
    String root = firstLine(rootCause(exception));
    return "uncaught exception in thread " + thread.getName() + ": " + first
        + (first.contains(root) ? "" : "; caused by " + root);
  }

  /// The root cause with its top frames.
  public static List<String> trace(Throwable exception) {
    Throwable root = rootCause(exception);
    List<String> lines = new ArrayList<>(List.of(firstLine(root)));
    Arrays.stream(root.getStackTrace()).limit(SHOWN_FRAMES).forEach(frame -> lines.add("\tat " + frame));
    return lines;
  }

  /// The last of the chain of causes.
  public static Throwable rootCause(Throwable exception) {
    Throwable root = exception;
    for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
      root = root.getCause();
    }
    return root;
  }

  private static String firstLine(Throwable exception) {
    return exception.toString().lines().findFirst().orElse(exception.getClass().getName());
  }
}
