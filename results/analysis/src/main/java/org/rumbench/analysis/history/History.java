package org.rumbench.analysis.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// All operations of a run. Immutable.
public final class History {
  /// The operations on one key, each list by beginning.
  ///
  /// @param key    the key
  /// @param writes puts and deletes, whatever came of them
  /// @param reads  gets and scans that were answered
  record OfKey(String key, List<Operation> writes, List<Operation> reads) {}

  private final List<Operation> operations;
  private final SortedMap<String, OfKey> byKey = new TreeMap<>();
  private final Map<String, Operation> puts = new HashMap<>();

  /// The history of `all`, in any order. Refuses two puts of one value.
  public History(List<Operation> all) {
    operations = all.stream().sorted(Comparator.comparingLong(Operation::beginNanos)).toList();
    for (Operation operation : operations) {
      OfKey key = byKey.computeIfAbsent(operation.key(), name -> new OfKey(name, new ArrayList<>(), new ArrayList<>()));
      if (operation.isWrite()) {
        key.writes().add(operation);
      } else if (operation.isDone()) {
        key.reads().add(operation);
      }
      if (operation.kind() == Operation.Kind.PUT && puts.put(operation.value(), operation) != null) {
        throw new IllegalArgumentException("the value " + operation.value() + " was put twice");
      }
    }
  }

  /// Every operation, by beginning.
  public List<Operation> operations() {
    return operations;
  }

  /// The history of the operations that satisfy `isKept`.
  public History filter(Predicate<Operation> isKept) {
    List<Operation> kept = operations.stream().filter(isKept).toList();
    return kept.size() == operations.size() ? this : new History(kept);
  }

  /// The operations by key, keys in order.
  Iterable<OfKey> keys() {
    return byKey.values();
  }

  /// The put that wrote a value, under whatever key; null when there was none.
  @Nullable Operation putOf(String value) {
    return puts.get(value);
  }
}
