package org.rumbench.harness.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.rumbench.harness.cell.PreparedStore;
import org.rumbench.harness.plan.ExperimentPlan;
import org.rumbench.harness.plan.PlannedCell;
import org.rumbench.harness.plan.Prepared;
import org.rumbench.result.Cell;
import org.rumbench.result.Directories;

/// Keeps each prepared store of a run from the end of its ageing until its last cell has finished. One owner.
final class PreparedStores {
  private final StoreDirectory directory;
  /// The ids of the cells that start from a store, by the id of its ageing cell.
  private final Map<String, List<String>> users = new LinkedHashMap<>();

  PreparedStores(Path run, ExperimentPlan plan) {
    this.directory = new StoreDirectory(run);
    for (PlannedCell cell : plan.cells()) {
      Prepared.ageingOf(cell).ifPresent(id -> users.computeIfAbsent(id, _ -> new ArrayList<>()).add(cell.id()));
    }
  }

  /// Takes over the data directory of a finished ageing. `parent` is on the same file system.
  void keep(Cell ageing, Path data, Path parent) throws IOException {
    Path kept = directory.open(parent).resolve(ageing.id());
    new PreparedStore(data).seal(ageing);
    Directories.delete(kept);
    Files.move(data, kept);
  }

  /// Whether a cell needs a store whose ageing did not finish.
  boolean lacks(PlannedCell cell) throws IOException {
    return Prepared.ageingOf(cell).isPresent() && storeOf(cell).isEmpty();
  }

  Optional<PreparedStore> storeOf(PlannedCell cell) throws IOException {
    Optional<String> ageing = Prepared.ageingOf(cell);
    return ageing.isPresent() ? store(ageing.get()) : Optional.empty();
  }

  private Optional<PreparedStore> store(String ageing) throws IOException {
    return directory.find().map(root -> new PreparedStore(root.resolve(ageing))).filter(PreparedStore::isSealed);
  }

  /// Deletes the stores that a resumed run cannot trust. Returns the ids of the cells that must run again: the ageing
  /// of a store that is needed but gone, and all cells of one that has changed.
  Set<String> discardDamaged(Set<String> finished, boolean mayReplace) throws IOException {
    Set<String> again = new HashSet<>();
    for (Map.Entry<String, List<String>> each : users.entrySet()) {
      Optional<PreparedStore> store = store(each.getKey());
      if (store.isPresent() && !store.get().isIntact()) {
        store.get().delete();
        again.add(each.getKey());
        again.addAll(each.getValue());
      } else if (store.isEmpty() && (mayReplace || !finished.containsAll(each.getValue()))) {
        again.add(each.getKey());
      }
    }
    return again;
  }

  /// Deletes the stores whose cells have all finished. Returns the ids of the cells of those that had changed.
  List<String> release(Set<String> finished) throws IOException {
    List<String> doubtful = new ArrayList<>();
    boolean isAnyKept = false;
    for (Map.Entry<String, List<String>> each : users.entrySet()) {
      Optional<PreparedStore> store = store(each.getKey());
      if (store.isPresent() && finished.containsAll(each.getValue())) {
        doubtful.addAll(store.get().isIntact() ? List.of() : each.getValue());
        store.get().delete();
      } else {
        isAnyKept |= store.isPresent();
      }
    }
    if (!isAnyKept && !users.isEmpty()) {
      directory.delete();
    }
    return doubtful;
  }
}
