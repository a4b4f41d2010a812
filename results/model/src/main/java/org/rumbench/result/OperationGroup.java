package org.rumbench.result;

import java.util.Arrays;
import java.util.List;

/// Operation types that one figure speaks for: the first of them that a phase has measured.
public enum OperationGroup {
  /// Reads, else scans.
  READS,
  /// Updates, else inserts or other writes.
  WRITES;

  /// The operation types, the most telling one first.
  public List<String> operations() {
    return switch (this) {
      case READS -> List.of("READ", "SCAN");
      case WRITES -> List.of("UPDATE", "INSERT", "READ_MODIFY_WRITE", "DELETE");
    };
  }

  /// The operation types of the group of that name, or the one operation type itself.
  public static List<String> named(String name) {
    return Arrays.stream(values()).filter(group -> group.name().equals(name)).findFirst()
        .map(OperationGroup::operations).orElse(List.of(name));
  }
}
