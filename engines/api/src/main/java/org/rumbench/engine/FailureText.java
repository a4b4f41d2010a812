package org.rumbench.engine;

import java.util.stream.Stream;

/// Describes a failed call of an engine in one line.
public final class FailureText {
  /// A chain of causes may be circular.
  private static final int MAX_CAUSES = 16;

  private FailureText() {}

  /// Rumbench's messages stand alone. Other code is described by its root cause, and by where that was thrown.
  public static String of(Throwable failure) {
    if (failure.getMessage() != null && thrower(failure).startsWith("org.rumbench.")) {
      return failure.getMessage();
    }
    Throwable root = failure;
    for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
      root = root.getCause();
    }
    return root.toString().replaceAll("\\s+", " ") + (thrower(root).isEmpty() ? "" : " at " + thrower(root));
  }

  /// The first frame outside the JDK; empty if there is none.
  private static String thrower(Throwable failure) {
    return Stream.of(failure.getStackTrace())
        .filter(frame -> frame.getModuleName() == null)
        .map(frame -> frame.getClassName() + "." + frame.getMethodName() + ":" + frame.getLineNumber())
        .findFirst().orElse("");
  }
}
