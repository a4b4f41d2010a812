package org.rumbench.harness.run;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.rumbench.analysis.text.ShellWords;
import org.rumbench.harness.cell.CellResult;
import org.rumbench.result.AbandonedRun;
import org.rumbench.result.Cell;
import org.rumbench.result.Directories;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.PendingRun;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.result.TimelineRow;

/// What killed runs left: measurements that were never published, and data that is no longer needed. One owner.
public final class Leftovers {
  private static final String CELL_SUFFIX = ".cell.json";

  private final PrintStream terminal;

  /// `terminal` receives messages on what is found and done.
  public Leftovers(PrintStream terminal) {
    this.terminal = terminal;
  }

  /// Says in one line whether there are any next to the place of a new run.
  static void mention(Path target, PrintStream terminal) {
    Path parent = target.toAbsolutePath().getParent();
    int found = 0;
    try {
      found = parent == null ? 0 : new RunStore(parent).abandoned().size();
    } catch (IOException e) {
      // Another process may be tidying up there. This message is a courtesy, and no reason not to run.
    }
    if (found > 0) {
      terminal.println("notice: " + (found == 1 ? "a killed run has" : found + " killed runs have") + " left files in "
          + parent + "; ./rumbench leftovers " + ShellWords.quoted(String.valueOf(parent)) + " shows them");
    }
  }

  /// Lists what killed runs left in a directory of runs; with `isRemoving` it also publishes what they had measured,
  /// marked as partial, and removes the rest. Returns how many there were.
  public int tidy(Path runs, boolean isRemoving) throws IOException {
    List<AbandonedRun> abandoned = new RunStore(runs).abandoned();
    for (AbandonedRun run : abandoned) {
      try {
        tidy(run, isRemoving);
      } catch (IOException | IllegalArgumentException e) {
        terminal.println(run.path() + " cannot be cleaned up: " + e.getMessage());
      }
    }
    List<PreparedDirectory> stores = PreparedDirectory.leftIn(runs);
    for (PreparedDirectory each : stores) {
      String place = each.find().map(Path::toString).orElse("no directory");
      terminal.printf(Locale.ROOT, "%s is unfinished: %,d MB of prepared stores in %s%n", each.run(),
          Math.ceilDiv(each.sizeBytes(), 1_000_000), place);
      if (isRemoving) {
        each.delete();
        terminal.println("  removed " + place);
      }
    }
    return abandoned.size() + stores.size();
  }

  private void tidy(AbandonedRun run, boolean isRemoving) throws IOException {
    List<Path> data = run.data();
    long dataBytes = 0;
    for (Path each : data) {
      dataBytes += Directories.sizeBytes(each);
    }
    terminal.printf(Locale.ROOT, "%s was killed: %d cells measured, %,d MB of data in %s%n", run.target(), cells(run),
        Math.ceilDiv(dataBytes, 1_000_000),
        data.isEmpty() ? "no directory" : String.join(", ", data.stream().map(Path::toString).toList()));
    if (isRemoving) {
      remove(run);
    }
  }

  private static int cells(AbandonedRun run) throws IOException {
    return run.saved().map(saved -> saved.record().cells().size()).orElse(0) + unfinished(run.path()).size();
  }

  /// The data goes first, which makes room for the rest.
  private void remove(AbandonedRun run) throws IOException {
    List<Path> data = run.data();
    try (PendingRun pending = run.take()) {
      for (Path each : data) {
        Directories.delete(each);
        terminal.println("  removed " + each);
      }
      if (run.saved().isEmpty()) {
        return;
      }
      StoredRun whole = withUnfinished(pending.saved());
      if (!whole.record().cells().isEmpty()) {
        pending.save(whole.record(), whole.timeline());
        Reports.write(pending, terminal);
        terminal.println("  results " + pending.publishSaved().directory());
      }
    }
  }

  /// Adds the cell that was being measured, as far as it had got; a timeline may be a cell ahead of its record.
  private static StoredRun withUnfinished(StoredRun saved) throws IOException {
    RunRecord record = saved.record();
    List<Cell> cells = new ArrayList<>(record.cells());
    List<String> order = new ArrayList<>(record.provenance().cellOrder());
    List<TimelineRow> rows = new ArrayList<>(saved.timeline());
    rows.removeIf(row -> cells.stream().noneMatch(cell -> cell.id().equals(row.cell())));
    for (String id : unfinished(saved.directory())) {
      CellResult result = CellResult.take(saved.directory(), id);
      if (result != null && cells.stream().noneMatch(cell -> cell.id().equals(id))) {
        List<Mark> marks = new ArrayList<>(result.cell().marks());
        if (!result.cell().hasMark(MarkKind.PARTIAL)) {
          marks.add(new Mark(MarkKind.PARTIAL, "the run was killed"));
        }
        cells.add(result.cell().withMarks(marks));
        order.add(result.cell().id());
        rows.addAll(result.timeline());
      }
    }
    return new StoredRun(saved.directory(),
        RunRecord.sealed(record.id(), record.provenance().withCellOrder(order), record.experiment(), record.floor(), cells),
        rows);
  }

  /// Ids of the cells that wrote their result but are not in the record yet; those that measure the floor do not count
  /// as cells.
  private static List<String> unfinished(Path draft) throws IOException {
    List<String> ids = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(draft, ".*" + CELL_SUFFIX)) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        String id = name.substring(1, name.length() - CELL_SUFFIX.length());
        if (!id.startsWith("floor-")) {
          ids.add(id);
        }
      }
    }
    ids.sort(null);
    return ids;
  }
}
