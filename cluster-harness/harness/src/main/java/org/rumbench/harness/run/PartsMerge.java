package org.rumbench.harness.run;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.result.PendingRun;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.result.merge.RunMerge;

/// Makes one published run, with its report, of the parts that several drivers have stored.
public final class PartsMerge {
  private final Home home;
  private final PrintStream terminal;

  /// `terminal` is told the figures and the place.
  public PartsMerge(Home home, PrintStream terminal) {
    this.home = home;
    this.terminal = terminal;
  }

  /// Merges the parts into `out` or, if there is none, among the other runs. What cannot be merged is a [UserException]
  /// with one line, and leaves nothing behind.
  public StoredRun merge(List<StoredRun> parts, @Nullable Path out, String commandLine) throws IOException {
    RunMerge merge = checked(parts);
    Path target = (out != null ? out : home.runs().resolve(RunStore.nameOf(merge.experiment()) + "-merged")).toAbsolutePath();
    Path parent = target.getParent();
    if (parent == null) {
      throw new UserException("--out " + target + ": the root of the file system cannot be a run directory");
    }
    try (PendingRun pending = create(target, parent)) {
      merge.write(pending, commandLine);
      Reports.write(pending, terminal);
      StoredRun stored = pending.publishSaved();
      terminal.print(DetailText.render(stored.record()));
      terminal.println();
      terminal.print(DriverTable.render(stored.record()));
      terminal.println();
      terminal.println("results " + stored.directory());
      terminal.println("report  " + stored.directory().resolve(RunStore.REPORT_FILE));
      return stored;
    }
  }

  private static PendingRun create(Path target, Path parent) throws IOException {
    try {
      return new RunStore(parent).create(target.getFileName().toString());
    } catch (FileAlreadyExistsException e) {
      throw new UserException(target + " exists; a run directory is never overwritten, give another --out");
    } catch (IllegalArgumentException e) {
      throw new UserException("--out " + target + ": " + e.getMessage());
    } catch (FileSystemException e) {
      throw new UserException("--out " + target + ": cannot be written (" + e.getReason() + "); give another --out");
    }
  }

  private static RunMerge checked(List<StoredRun> parts) {
    try {
      return RunMerge.of(parts);
    } catch (IllegalArgumentException e) {
      throw new UserException(String.valueOf(e.getMessage()));
    }
  }
}
