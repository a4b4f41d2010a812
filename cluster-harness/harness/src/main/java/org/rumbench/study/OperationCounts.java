package org.rumbench.study;

import java.util.function.ToLongFunction;
import org.rumbench.result.OperationCount;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.OperationType;

/// Converts the driver's outcomes to those of the run record.
public final class OperationCounts {
  private OperationCounts() {}

  /// The record of one operation type, given how many operations ended with each outcome.
  public static OperationCount of(OperationType type, ToLongFunction<OperationOutcome> ended) {
    long early = ended.applyAsLong(OperationOutcome.EARLY);
    return new OperationCount(
        type.name(), ended.applyAsLong(OperationOutcome.OK), ended.applyAsLong(OperationOutcome.NOT_FOUND),
        ended.applyAsLong(OperationOutcome.UNAVAILABLE), ended.applyAsLong(OperationOutcome.TIMED_OUT),
        ended.applyAsLong(OperationOutcome.FAILED) + ended.applyAsLong(OperationOutcome.OVERLOADED)
            + ended.applyAsLong(OperationOutcome.TOO_LARGE),
        ended.applyAsLong(OperationOutcome.UNSUPPORTED), 0, early == 0 ? null : Long.valueOf(early));
  }
}
