package org.rumbench.ycsb;

import org.rumbench.cluster.client.system.ClusterException;
import org.rumbench.cluster.message.Outcome;
import site.ycsb.Status;

/// A failed request in YCSB's terms.
///
/// @param status how it ended
/// @param cause  one line on what went wrong
record Failure(Status status, String cause) {
  /// No answer in time. YCSB has no name for it, and it is neither a success nor a plain failure.
  static final Status TIMED_OUT = new Status("TIMED_OUT", "Timed out; a write may still take effect.");

  /// Translates what a store throws.
  static Failure of(RuntimeException thrown) {
    Status status = switch (thrown) {
      case ClusterException failed -> statusOf(failed.outcome(), failed.isIndeterminate());
      case IllegalArgumentException _ -> Status.BAD_REQUEST;
      case UnsupportedOperationException _ -> Status.NOT_IMPLEMENTED;
      default -> Status.ERROR;
    };
    String cause = thrown.getMessage() == null ? thrown.toString() : thrown.getMessage();
    return new Failure(status, cause.replace("raise cluster.", "raise " + StoreProperties.PREFIX + "cluster."));
  }

  /// What YCSB calls an outcome; `isIndeterminate` says of a write that it may take effect all the same.
  static Status statusOf(Outcome outcome, boolean isIndeterminate) {
    return switch (outcome) {
      case OK -> Status.OK;
      case TIMED_OUT -> TIMED_OUT;
      case UNAVAILABLE, OVERLOADED -> isIndeterminate ? TIMED_OUT : Status.SERVICE_UNAVAILABLE;
      case TOO_LARGE -> Status.BAD_REQUEST;
      case UNSUPPORTED -> Status.NOT_IMPLEMENTED;
      case FAILED, CLOCK_AHEAD -> Status.ERROR;
    };
  }
}
