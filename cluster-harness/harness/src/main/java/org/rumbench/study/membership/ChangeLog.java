package org.rumbench.study.membership;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.rumbench.harness.plan.store.PlannedChange;
import org.rumbench.result.Cell;
import org.rumbench.result.StudyResult;

/// The history of a cell's members, as its observations store it. Times are seconds since the start of the cell.
public record ChangeLog(Map<String, Double> observations) {
  static final String INITIAL_NODES = "initial-nodes";
  /// Followed by the second that ends the interval.
  static final String STREAMED = "streamed-bytes@";

  /// One finished event.
  ///
  /// @param nodeId  the new node, if there is one; else the node that went
  /// @param running the nodes that serve afterwards
  public record Change(PlannedChange.Kind kind, int nodeId, double beginSeconds, double endSeconds, int running) {
    void store(int index, Map<String, Double> observations) {
      observations.putAll(Map.of(key(index, kind.text()), (double) nodeId, key(index, "begin"), beginSeconds,
          key(index, "end"), endSeconds, key(index, "running"), (double) running));
    }
  }

  /// The log of a stored cell; empty if its members were fixed.
  public static ChangeLog of(Cell cell) {
    StudyResult result = cell.studyResults().get(MembershipStudy.NAME);
    return new ChangeLog(result == null ? Map.of() : result.observations());
  }

  private static String key(int index, String field) {
    return "event" + (index + 1) + "." + field;
  }

  private double value(String key) {
    return observations.getOrDefault(key, 0.0);
  }

  /// The events in their order.
  public List<Change> changes() {
    List<Change> changes = new ArrayList<>();
    for (int i = 0; observations.containsKey(key(i, "begin")); i++) {
      for (PlannedChange.Kind kind : PlannedChange.Kind.values()) {
        if (observations.containsKey(key(i, kind.text()))) {
          changes.add(new Change(kind, (int) value(key(i, kind.text())), value(key(i, "begin")), value(key(i, "end")),
              (int) value(key(i, "running"))));
        }
      }
    }
    return changes;
  }

  /// The number of serving nodes, by the time from which it holds.
  NavigableMap<Double, Double> nodes() {
    NavigableMap<Double, Double> nodes = new TreeMap<>(Map.of(0.0, value(INITIAL_NODES)));
    changes().forEach(change -> nodes.put(change.endSeconds(), (double) change.running()));
    return nodes;
  }

  /// The MiB streamed so far, by time.
  NavigableMap<Double, Double> streamedMiB() {
    NavigableMap<Double, Double> streamed = new TreeMap<>(Map.of(0.0, 0.0));
    observations.forEach((key, bytes) -> {
      if (key.startsWith(STREAMED)) {
        streamed.put(Double.valueOf(key.substring(STREAMED.length())), bytes / MembershipStudy.MIB);
      }
    });
    double sum = 0;
    for (Map.Entry<Double, Double> each : streamed.entrySet()) {
      sum += each.getValue();
      each.setValue(sum);
    }
    return streamed;
  }
}
