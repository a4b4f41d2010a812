package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.rumbench.engine.EngineEvent.Component;
import org.rumbench.engine.EngineEvent.ComponentChanged;
import org.rumbench.engine.EngineEvent.ComponentState;

/// The tables or the segments that one background job removed and added.
final class FileChanges {
  private final SortedSet<Long> removed = new TreeSet<>();
  private final SortedSet<Long> added = new TreeSet<>();
  private Component kind = Component.TABLE;

  void note(ComponentChanged changed) {
    boolean isAdded = changed.state() == ComponentState.FLUSHED;
    if (changed.component() != Component.MEMTABLE && (isAdded || changed.state() == ComponentState.OBSOLETE)) {
      kind = changed.component();
      (isAdded ? added : removed).add(changed.number());
    }
  }

  boolean isEmpty() {
    return removed.isEmpty() && added.isEmpty();
  }

  boolean areSegments() {
    return kind == Component.SEGMENT;
  }

  /// `table 3`.
  String added() {
    return named(added);
  }

  /// `removed tables 3 and 5; added table 6`.
  String removedAndAdded() {
    return "removed " + named(removed) + "; added " + named(added);
  }

  /// `nothing`, `table 3`, or `tables 3, 5 to 8 and 10`.
  private String named(SortedSet<Long> numbers) {
    List<String> names = new ArrayList<>();
    for (long first : numbers) {
      if (numbers.contains(first - 1)) {
        continue;
      }
      long last = first;
      while (numbers.contains(last + 1)) {
        last++;
      }
      names.addAll(last == first + 1 ? List.of("" + first, "" + last)
          : List.of(last == first ? "" + first : first + " to " + last));
    }
    return names.isEmpty() ? "nothing" : Plain.words(kind) + (numbers.size() == 1 ? " " : "s ") + Plain.listed(names);
  }
}
