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
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.Cell;
import org.rumbench.result.Directories;

/// Keeps each prepared store of a run from the end of its ageing until its last cell has finished. One owner.
final class PreparedStores {
  private final PreparedDirectory directory;
  private final String startTime;
  /// The ids of the cells that start from a store, by the id of its ageing cell.
  private final Map<String, List<String>> users = new LinkedHashMap<>();

  /// The caller holds the name of the run, which began at `startTime`.
  PreparedStores(Path run, String startTime, ExperimentPlan plan) throws IOException {
    this.directory = new PreparedDirectory(run);
    this.startTime = startTime;
    directory.deleteUnlessOf(startTime);
    for (PlannedCell cell : plan.cells()) {
      cell.ageingId().ifPresent(id -> users.computeIfAbsent(id, _ -> new ArrayList<>()).add(cell.id()));
    }
  }

  /// Takes over the data directory of a finished ageing. `parent` is on the same file system.
  void keep(Cell ageing, Path data, Path parent) throws IOException {
    Path kept = directory.open(parent, startTime).resolve(ageing.id());
    new PreparedStore(data).seal(ageing);
    Directories.delete(kept);
    Files.move(data, kept);
  }

  /// Whether a cell needs a store whose ageing did not finish.
  boolean lacks(PlannedCell cell) throws IOException {
    return cell.ageingId().isPresent() && storeOf(cell).isEmpty();
  }

  Optional<PreparedStore> storeOf(PlannedCell cell) throws IOException {
    Optional<String> ageing = cell.ageingId();
    return ageing.isPresent() ? store(ageing.get()) : Optional.empty();
  }

  private Optional<PreparedStore> store(String ageing) throws IOException {
    return directory.find().map(root -> new PreparedStore(root.resolve(ageing))).filter(PreparedStore::isSealed);
  }

  /// Deletes the damaged stores of a resumed run. Returns the ids of the ageing cells whose stores are needed but gone.
  Set<String> discardDamaged(Set<String> finished, boolean mayReplace) throws IOException {
    Set<String> again = new HashSet<>();
    for (Map.Entry<String, List<String>> each : users.entrySet()) {
      Optional<PreparedStore> store = store(each.getKey());
      if (store.isPresent() && !store.get().isIntact()) {
        store.get().delete();
      }
      if (store(each.getKey()).isEmpty() && (mayReplace || !finished.containsAll(each.getValue()))) {
        again.add(each.getKey());
      }
    }
    return again;
  }

  /// Checks the stores whose cells have all `ended`, and deletes those that no resume can use. Returns the ids of the
  /// cells whose store had changed.
  List<String> release(Set<String> ended, Set<String> finished) throws IOException {
    List<String> doubtful = new ArrayList<>();
    boolean isAnyKept = false;
    for (Map.Entry<String, List<String>> each : users.entrySet()) {
      PreparedStore store = store(each.getKey()).orElse(null);
      if (store == null) {
        continue;
      }
      boolean hasChanged = ended.containsAll(each.getValue()) && !store.isIntact();
      doubtful.addAll(hasChanged ? each.getValue() : List.of());
      if (hasChanged || finished.containsAll(each.getValue())) {
        store.delete();
      } else {
        isAnyKept = true;
      }
    }
    if (!isAnyKept && !users.isEmpty()) {
      directory.delete();
    }
    return doubtful;
  }
}
