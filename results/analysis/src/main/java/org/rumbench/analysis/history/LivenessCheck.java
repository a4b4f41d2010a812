package org.rumbench.analysis.history;

import java.util.ArrayList;
import java.util.List;

/// While nothing changes and enough replicas are well, every operation is done, and in time.
public final class LivenessCheck {
  private LivenessCheck() {}

  /// Operations within one of the `calm` times that were not done, or took more than `limitNanos`. One whose end lies
  /// outside may have met the next fault.
  public static List<Violation> check(History history, List<Span> calm, long limitNanos) {
    List<Violation> found = new ArrayList<>();
    for (Operation operation : history.operations()) {
      if (!isJudged(operation, calm)) {
        continue;
      }
      if (!operation.isDone()) {
        found.add(new Violation("liveness",
            "an operation ended as " + operation.outcome() + " though enough replicas had been healthy for seconds",
            List.of(operation)));
      } else if (operation.endNanos() - operation.beginNanos() > limitNanos) {
        found.add(new Violation("liveness", "an operation took " + (operation.endNanos() - operation.beginNanos()) / 1_000_000
            + " ms though enough replicas had been healthy for seconds", List.of(operation)));
      }
    }
    return found;
  }

  /// Whether an operation lies within one of the `calm` times.
  public static boolean isJudged(Operation operation, List<Span> calm) {
    for (Span span : calm) {
      if (span.contains(operation.beginNanos(), operation.endNanos())) {
        return true;
      }
    }
    return false;
  }
}
