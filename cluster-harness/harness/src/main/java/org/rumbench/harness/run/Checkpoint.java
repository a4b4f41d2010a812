package org.rumbench.harness.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.recorded.RecordedPlan;
import org.rumbench.harness.UserException;
import org.rumbench.harness.cell.FloorCell;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.AbandonedRun;
import org.rumbench.result.Cell;
import org.rumbench.result.Directories;
import org.rumbench.result.MarkKind;
import org.rumbench.result.PendingRun;
import org.rumbench.result.Relation;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.result.SummaryDigest;

/// The newest saved state of a run that is to be resumed: its published directory, or the one that a killed process
/// left. It is only read. The resumed run copies the finished cells to a new directory, which replaces it.
///
/// @param target    where the run is published
/// @param run       the saved state
/// @param published the record at `target`, if there is one
/// @param killed    the directories that killed attempts at this run left
/// @param discarded the ids of finished cells that run again all the same
record Checkpoint(
    Path target, StoredRun run, @Nullable RunRecord published, List<AbandonedRun> killed, Set<String> discarded) {
  private static final String RESUMED = "notice: resumed ";

  /// Finds a run by its path, or by its name in `runs`.
  static Checkpoint find(String nameOrPath, Path runs) throws IOException {
    if (RunArchive.isArchive(Path.of(nameOrPath))) {
      throw new UserException(nameOrPath + " is an archive; unzip it into a directory, and resume that");
    }
    for (Path named : List.of(Path.of(nameOrPath), runs.resolve(nameOrPath))) {
      Path target = Files.exists(named) ? named.toRealPath() : named.toAbsolutePath().normalize();
      Path parent = target.getParent();
      Checkpoint found = parent == null ? null : find(new RunStore(parent), target);
      if (found != null) {
        found.checkIntact();
        return found;
      }
    }
    throw new UserException("no run " + nameOrPath + " to resume; ./rumbench results list and ./rumbench leftovers "
        + "show the stored and the killed ones");
  }

  private static @Nullable Checkpoint find(RunStore store, Path target) throws IOException {
    String name = target.getFileName().toString();
    if (name.startsWith(".")) {
      throw new UserException(target + " is a run's temporary directory; give the name that ./rumbench leftovers shows");
    }
    if (store.isRunning(name)) {
      throw new UserException(target + " is still running, or its last cell is stopping; retry when it has ended");
    }
    StoredRun published = Files.exists(target) ? RunOrigin.load(target) : null;
    Map<AbandonedRun, StoredRun> drafts = new LinkedHashMap<>();
    for (AbandonedRun each : store.abandoned()) {
      if (each.target().equals(target) && Files.exists(each.path().resolve(RunStore.RECORD_FILE))) {
        drafts.put(each, RunOrigin.load(each.path()));
      }
    }
    // Unrelated runs may have had the same name. All attempts at one run share its start time.
    Optional<String> start = Optional.ofNullable(published).map(Checkpoint::startTime)
        .or(() -> drafts.values().stream().map(Checkpoint::startTime).max(Comparator.naturalOrder()));
    drafts.values().removeIf(draft -> !startTime(draft).equals(start.orElseThrow()));
    return Stream.concat(Stream.ofNullable(published), drafts.values().stream())
        .map(run -> new Checkpoint(
            target, run, published == null ? null : published.record(), List.copyOf(drafts.keySet()), Set.of()))
        .max(Comparator.comparingInt((Checkpoint each) -> each.finished().size())
            .thenComparingInt(each -> each.earlierNotices().size()))
        .orElse(null);
  }

  private static String startTime(StoredRun run) {
    return run.record().provenance().startTime();
  }

  /// The resumed run gets new digests, which must not hide an altered record.
  private void checkIntact() {
    UserException.require(!RunArchive.isSummary(run.directory()),
        run.directory() + " is a summary, without histograms; resume the whole run, or use rerun");
    RunChecks.verify(run.directory()).stream()
        .filter(each -> each.relation() == Relation.DIGEST || each.relation() == Relation.FILE)
        .findFirst().ifPresent(violation -> {
          throw new UserException(run.directory() + " is corrupt (" + violation + "); restore it or start a new run");
        });
  }

  /// The cells that do not run again, in the order in which they ran.
  List<Cell> finished() {
    Map<String, Cell> cells = new HashMap<>();
    run.record().cells().stream().filter(Cell::isFinished).forEach(cell -> cells.put(cell.id(), cell));
    cells.keySet().removeAll(discarded);
    return run.record().provenance().cellOrder().stream().flatMap(id -> Stream.ofNullable(cells.get(id))).toList();
  }

  /// It without the ageing cells whose prepared store is gone or has changed.
  Checkpoint withUsable(PreparedStores stores, boolean mayReplace) throws IOException {
    Set<String> ids = finished().stream().map(Cell::id).collect(Collectors.toCollection(TreeSet::new));
    ids.retainAll(stores.discardDamaged(ids, mayReplace));
    return new Checkpoint(target, run, published, killed, ids);
  }

  boolean hasFloor() {
    return run.record().floor().noopOperationsPerSecond() != null;
  }

  /// Whether the published run has everything that the plan asks for.
  boolean isComplete(ExperimentPlan plan) {
    return killed.isEmpty() && finished().size() == plan.cells().size() && (hasFloor() || FloorCell.of(plan).isEmpty())
        && plan.base().intOf("run.repeats") == run.record().experiment().repeats();
  }

  /// Refuses a plan that would drop a finished cell.
  void checkCoveredBy(ExperimentPlan plan) {
    Set<String> planned = plan.cells().stream().map(PlannedCell::id).collect(Collectors.toSet());
    for (Cell cell : finished().reversed()) {
      if (!planned.contains(cell.id())) {
        throw new UserException("the plan lacks the finished cell " + cell.id()
            + "; keep the run's settings, and run.repeats at " + cell.repeat() + " or more");
      }
    }
  }

  /// The history of the run, including this resume. It keeps the failures of the cells that run again.
  List<String> notices(ExperimentPlan plan, String time) {
    List<String> notices = new ArrayList<>(earlierNotices());
    notices.add(RESUMED + "at " + time + " with " + finished().size() + " of " + plan.cells().size() + " cells finished");
    run.record().cells().forEach(cell -> cell.marks().stream().filter(mark -> mark.kind() == MarkKind.FAILED)
        .forEach(mark -> notices.add(RESUMED + "after " + cell.id() + " had failed: " + mark.reason())));
    return notices;
  }

  private List<String> earlierNotices() {
    return RecordedPlan.facts(run.record()).history();
  }

  /// Deletes the data files of killed cells, whose space and directories are needed again.
  void deleteData() throws IOException {
    for (AbandonedRun each : killed) {
      for (Path data : each.data()) {
        Directories.delete(data);
      }
    }
  }

  /// Copies the files of the finished cells and the floor.
  void copyTo(PendingRun pending) throws IOException {
    Set<String> owners = finished().stream().map(Cell::id).collect(Collectors.toCollection(HashSet::new));
    owners.add("floor");
    try (Stream<Path> files = Files.list(run.directory())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = file.getFileName().toString();
        if (belongsTo(owners, name) || (hasFloor() && name.startsWith("floor-"))) {
          pending.copy(run, name);
        }
      }
    }
  }

  /// A file's name is its cell's id and a dot, then anything. Ids may contain dots.
  static boolean belongsTo(Set<String> ids, String name) {
    return IntStream.range(0, name.length()).anyMatch(i -> name.charAt(i) == '.' && ids.contains(name.substring(0, i)));
  }

  /// Deletes the directories of killed attempts, once `pending` has saved their cells.
  void onSaved(PendingRun pending) throws IOException {
    pending.sync();
    for (AbandonedRun each : killed) {
      each.discard();
    }
  }

  /// Publishes the resumed run. Files that the user added to the directory stay in it.
  StoredRun publish(PendingRun pending) throws IOException {
    if (published == null) {
      return pending.publishSaved();
    }
    Set<String> dropped = published.cells().stream()
        .filter(cell -> !cell.isFinished() || discarded.contains(cell.id())).map(Cell::id).collect(Collectors.toSet());
    return pending.publishInPlaceOf(published.digest(), name -> name.equals(RunStore.REPORT_FILE)
        || name.equals(SummaryDigest.FILE)
        || Set.of(RunStore.SUMMARY_FILE, RunStore.PERCENTILES_FILE, RunStore.EVENTS_FILE).contains(name)
        || (name.matches(".*\\.(hlog|jfr|flame\\.html|settings\\.txt|events\\.jsonl\\.gz)")
            && (belongsTo(dropped, name) || name.startsWith("floor-"))));
  }
}
