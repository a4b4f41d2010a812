package org.rumbench.analysis.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Checks of what the owners of each key store at rest. Each takes one [Copy] per owner, by key; copies on other nodes
/// do not count.
public final class ConvergenceCheck {
  private ConvergenceCheck() {}

  /// Keys whose owners differ; `after` names the mechanism that should have made them agree.
  public static List<Violation> check(Map<String, List<Copy>> copies, String after) {
    List<Violation> found = new ArrayList<>();
    copies.forEach((key, held) -> {
      Copy first = held.getFirst();
      if (held.stream().anyMatch(copy -> copy.version() != first.version() || !copy.value().equals(first.value()))) {
        found.add(
            new Violation("convergence", "the owners of " + key + " differ after " + after + ": " + held, List.of()));
      }
    });
    return found;
  }

  /// Acknowledged writes that fewer owners than their quorum store, themselves or replaced by a higher version. Some
  /// quorum read would miss such a write, whether or not one did. Reports the first of each key.
  ///
  /// @param lostCopies copies that may be missing because nothing restores them
  public static List<Violation> durability(History history, Map<String, List<Copy>> copies, long lostCopies) {
    List<Violation> found = new ArrayList<>();
    for (History.OfKey key : history.keys()) {
      List<Copy> held = copies.get(key.key());
      if (held != null) {
        key.writes().stream()
            .filter(write -> write.isDone()
                && held.stream().filter(copy -> copy.version() >= write.version()).count()
                    < write.quorum() - lostCopies)
            .findFirst()
            .ifPresent(write -> found.add(new Violation("durability", "fewer than " + write.quorum() + " owners of "
                + key.key() + " store an acknowledged write: " + held, List.of(write))));
      }
    }
    return found;
  }
}
