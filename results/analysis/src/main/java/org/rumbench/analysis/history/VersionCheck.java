package org.rumbench.analysis.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The store's guarantees in terms of versions. None has a tolerance, and clock skew excuses nothing.
///
/// Cost: n log n.
public final class VersionCheck {
  private VersionCheck() {}

  /// An acknowledged write survives until a higher version replaces it: a later read whose quorum overlaps the write's
  /// returns no lower version. Reports each lost write once.
  public static List<Violation> survival(History history, int replicas) {
    Map<Operation, Violation> lost = new LinkedHashMap<>();
    for (History.OfKey key : history.keys()) {
      NavigableMap<Long, Operation> deletes = highestOverTime(key.writes().stream().filter(
          write -> write.kind() == Operation.Kind.DELETE && write.fate() != Operation.Fate.FAILED),
          Operation::beginNanos);
      Map<Integer, NavigableMap<Long, Operation>> byQuorum = new HashMap<>();
      for (Operation read : key.reads()) {
        Operation owed = before(read.beginNanos(), byQuorum.computeIfAbsent(read.quorum(), _ -> highestOverTime(
            key.writes().stream().filter(write -> write.isDone() && write.meets(read, replicas)),
            Operation::endNanos)));
        Operation shown =
            read.value().equals(Operation.ABSENT) ? before(read.endNanos() + 1, deletes) : history.putOf(read.value());
        if (owed != null && (shown == null || version(shown) < owed.version())) {
          lost.putIfAbsent(owed, new Violation("survival", key.key() + " shows " + Operation.named(read.value())
              + " though a write with a higher version was acknowledged", List.of(owed, read)));
        }
      }
    }
    return List.copyOf(lost.values());
  }

  /// With equal clocks, the later of two writes that do not overlap has the higher version, whatever their keys.
  public static List<Violation> order(History history) {
    List<Operation> writes = history.operations().stream().filter(each -> each.isWrite() && each.isDone()).toList();
    NavigableMap<Long, Operation> highest = highestOverTime(writes.stream(), Operation::endNanos);
    List<Violation> found = new ArrayList<>();
    for (Operation later : writes) {
      Operation earlier = before(later.beginNanos(), highest);
      if (earlier != null && earlier.version() >= later.version()) {
        found.add(new Violation("order", "with equal clocks, a write has no higher version than one that preceded it",
            List.of(earlier, later)));
      }
    }
    return found;
  }

  /// A record keeps the version that its client gave it, whether it travels as a write, a hint or a repair.
  public static List<Violation> origin(History history, List<ExpiryCheck.Execution> executions) {
    Map<String, Set<Long>> given = new HashMap<>();
    history.keys().forEach(key -> given.put(key.key(), key.writes().stream()
        .filter(write -> write.fate() != Operation.Fate.FAILED).map(Operation::version).collect(Collectors.toSet())));
    return executions.stream().filter(each -> {
      Set<Long> versions = given.getOrDefault(each.key(), Set.of());
      return !versions.contains(each.version()) && !versions.contains(0L);
    }).map(each -> new Violation("origin", "node " + each.node() + " stored " + each.key() + " with version "
        + each.version() + ", which belongs to no write that may have succeeded", List.of())).toList();
  }

  /// A write whose client never learned its version may have any.
  private static long version(Operation write) {
    return write.version() == 0 ? Long.MAX_VALUE : write.version();
  }

  /// The write with the highest version so far, at each time at which that changes.
  private static NavigableMap<Long, Operation> highestOverTime(
      Stream<Operation> writes, ToLongFunction<Operation> nanos) {
    NavigableMap<Long, Operation> highest = new TreeMap<>();
    writes.sorted(Comparator.comparingLong(nanos)).forEachOrdered(write -> {
      if (highest.isEmpty() || version(write) > version(highest.lastEntry().getValue())) {
        highest.put(nanos.applyAsLong(write), write);
      }
    });
    return highest;
  }

  private static @Nullable Operation before(long nanos, NavigableMap<Long, Operation> highest) {
    Map.Entry<Long, Operation> entry = highest.lowerEntry(nanos);
    return entry == null ? null : entry.getValue();
  }
}
