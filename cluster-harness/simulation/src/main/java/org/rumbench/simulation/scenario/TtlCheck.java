package org.rumbench.simulation.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.rumbench.analysis.history.History;
import org.rumbench.analysis.history.Operation;
import org.rumbench.analysis.history.Violation;
import org.rumbench.cluster.version.HybridTime;

/// A put with a TTL is visible until it has expired on some node's clock, and never after it has on all. Such puts go
/// to keys of their own, because an expired value may reappear through a coordinator whose clock is slower.
final class TtlCheck {
  /// Begins the name of those keys, which no scan reaches.
  static final String KEY_PREFIX = "expiring-";
  /// Precedes the TTL, in milliseconds, at the end of a value's name.
  static final String TTL_MARK = "/ttl";

  private TtlCheck() {}

  static boolean covers(Operation operation) {
    return operation.key().startsWith(KEY_PREFIX);
  }

  /// The wall time from which a write reads as absent.
  static long absentFromMillis(Operation write) {
    int mark = write.value().indexOf(TTL_MARK);
    if (mark < 0) {
      return write.kind() == Operation.Kind.DELETE ? 0 : Long.MAX_VALUE;
    }
    return HybridTime.millisOf(write.version()) + Long.parseLong(write.value().substring(mark + TTL_MARK.length()));
  }

  /// Checks the operations that it [#covers]; `clocks` gives the wall times that nodes showed during one.
  static List<Violation> check(History history, int replicas, Function<Operation, LongSummaryStatistics> clocks) {
    Map<String, List<Operation>> writes = history.operations().stream()
        .filter(each -> each.isWrite() && each.fate() != Operation.Fate.FAILED)
        .collect(Collectors.groupingBy(Operation::key));
    List<Violation> found = new ArrayList<>();
    for (Operation read : history.operations()) {
      if (read.isWrite() || !read.isDone()) {
        continue;
      }
      List<Operation> ofKey = writes.getOrDefault(read.key(), List.of());
      Operation owed = ofKey.stream().filter(each -> each.isDone() && each.isBefore(read) && each.meets(read, replicas))
          .max(Comparator.comparingLong(Operation::version)).orElse(null);
      LongSummaryStatistics millis = clocks.apply(read);
      if (owed != null && ofKey.stream().noneMatch(
          write -> (write.version() == 0 || write.version() >= owed.version()) && explains(write, read, millis))) {
        found.add(new Violation(
            "ttl", read.key() + " has lost a live value, or shows a replaced or expired one", List.of(owed, read)));
      }
    }
    return found;
  }

  private static boolean explains(Operation write, Operation read, LongSummaryStatistics millis) {
    return read.value().equals(Operation.ABSENT)
        ? !read.isBefore(write) && absentFromMillis(write) <= millis.getMax()
        : read.value().equals(write.value()) && (write.version() == 0 || absentFromMillis(write) > millis.getMin());
  }
}
