package org.rumbench.ycsb;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import site.ycsb.Status;

/// How the operations of a run ended, as the client counts them: a read-modify-write is a read and an update.
final class Outcomes {
  private static final int TOLERATED_PERCENT = 1;

  private final Map<String, Long> byOperation = new HashMap<>();
  private long succeeded;
  private long failed;
  private long missed;
  private long runMillis;

  /// Adds the operations of one name, such as `READ`, that returned a status of this name.
  void add(String name, String status, long count) {
    // A measurement type such as `hdrhistogram+raw` puts this before the names.
    String operation = name.replaceFirst("^Hdr", "");
    if (operation.equals("VERIFY")) {
      // These reads have returned OK, but with the wrong bytes.
      if (status.equals(Status.UNEXPECTED_STATE.getName())) {
        succeeded -= count;
        failed += count;
      }
      return;
    }
    byOperation.merge(operation, count, Long::sum);
    if (status.equals(Status.OK.getName()) || status.equals(Status.BATCHED_OK.getName())) {
      succeeded += count;
    } else {
      failed += count;
      missed += status.equals(Status.NOT_FOUND.getName()) ? count : 0;
    }
  }

  void ranFor(long millis) {
    runMillis = millis;
  }

  long succeeded() {
    return succeeded;
  }

  /// The gets that our binding has sent to the store.
  long gets(boolean isUpdateReading) {
    return byOperation.getOrDefault("READ", 0L) + (isUpdateReading ? byOperation.getOrDefault("UPDATE", 0L) : 0);
  }

  /// Whether the client's numbers are a result. A load retries its inserts, so failures do not count if it is complete.
  boolean isValid(ClientPlan plan) {
    if (plan.isLoading() && succeeded >= plan.operations()) {
      return true;
    }
    return !isCutShort(plan) && succeeded > 0 && 100 * failed <= TOLERATED_PERCENT * (succeeded + failed);
  }

  /// A thread of the client gives up at an insert of the load that fails for good, or if its binding does not start.
  private boolean isCutShort(ClientPlan plan) {
    boolean isTimeUp = plan.timeLimitMillis() > 0 && runMillis >= plan.timeLimitMillis();
    return !isTimeUp && (plan.isLoading() ? succeeded : succeeded + failed) < plan.operations();
  }

  /// One line on what went wrong, if anything did; `remedyOfMisses` ends it if records were not found.
  Optional<String> problem(ClientPlan plan, String remedyOfMisses) {
    if (plan.isLoading()) {
      return succeeded >= plan.operations() ? Optional.empty() : Optional.of(
          String.format(Locale.ROOT, "the load inserted only %,d of %,d records", succeeded, plan.operations()));
    }
    if (isCutShort(plan)) {
      return Optional.of(String.format(Locale.ROOT,
          "the client ran only %,d of %,d operations; its error is above", succeeded + failed, plan.operations()));
    }
    if (failed == 0) {
      return succeeded > 0 ? Optional.empty() : Optional.of("no operation succeeded");
    }
    String text = String.format(Locale.ROOT, "%,d of %,d operations failed, and YCSB's throughput includes them",
        failed, succeeded + failed);
    return Optional.of(
        missed == 0 ? text : text + String.format(Locale.ROOT, "; %,d found no record: %s", missed, remedyOfMisses));
  }
}
