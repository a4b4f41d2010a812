package org.rumbench.harness.run;

import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.rumbench.analysis.csv.DetailCsv;
import org.rumbench.analysis.csv.SummaryCsv;
import org.rumbench.report.ReportPage;
import org.rumbench.result.PendingRun;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.result.SummaryDigest;
import org.rumbench.study.Studies;

/// What is made from a stored run and can be made again at any time: its report, and its figures as a table.
public final class Reports {
  private Reports() {}

  /// Writes the files into `directory`, in place of any that are there.
  public static void write(StoredRun stored, Path directory) throws IOException {
    write(stored, directory, true);
  }

  private static void write(StoredRun stored, Path directory, boolean hasPage) throws IOException {
    StoredRun run = Studies.complete(stored);
    Files.writeString(directory.resolve(RunStore.SUMMARY_FILE), SummaryCsv.of(run.record()));
    SummaryDigest.write(directory);
    if (run.hasHistograms()) {
      Files.writeString(directory.resolve(RunStore.PERCENTILES_FILE), DetailCsv.percentiles(run));
    }
    // A summary has neither histograms nor files of events.
    if (run.hasHistograms() || run.record().cells().stream().allMatch(cell -> cell.eventSums() == null)) {
      replace(directory.resolve(RunStore.EVENTS_FILE), out -> DetailCsv.events(run, out));
    }
    // The page comes last, because it links only the files that exist.
    if (hasPage) {
      Files.writeString(directory.resolve(RunStore.REPORT_FILE), ReportPage.render(run, Studies.views(run)));
    }
  }

  /// Writes or replaces the percentiles and the report of a published run, once its simulation has ended.
  static void writePage(StoredRun stored, PrintStream terminal) {
    try {
      StoredRun run = Studies.complete(stored);
      replace(stored.directory().resolve(RunStore.PERCENTILES_FILE), out -> out.write(DetailCsv.percentiles(run)));
      replace(stored.directory().resolve(RunStore.REPORT_FILE),
          out -> out.write(ReportPage.render(run, Studies.views(run))));
    } catch (IOException | RuntimeException | Error e) {
      tellFailure(e, stored.directory(), terminal);
    }
  }

  private static void tellFailure(Throwable failure, Path directory, PrintStream terminal) {
    String reason = IoFailures.line(failure, directory.toString()).orElse(failure.toString());
    terminal.println("FAILED to write the report: " + reason + "; ./rumbench report regenerates it from the results");
  }

  private interface Content {
    void writeTo(Writer out) throws IOException;
  }

  /// Writes a file atomically.
  private static void replace(Path file, Content content) throws IOException {
    Path draft = file.resolveSibling("." + file.getFileName() + ".draft");
    try {
      try (Writer out = Files.newBufferedWriter(draft)) {
        content.writeTo(out);
      }
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /// Writes them for a run that is about to be published; nothing that befalls them may cost the results.
  static void write(PendingRun pending, PrintStream terminal) throws IOException {
    write(pending, terminal, true);
  }

  /// Without `hasPage`, the report is left to [#writePage].
  static void write(PendingRun pending, PrintStream terminal, boolean hasPage) throws IOException {
    try {
      write(pending.saved(), pending.path(), hasPage);
    } catch (IOException | RuntimeException | Error e) {
      tellFailure(e, pending.target(), terminal);
      // Any of them may have been cut off.
      for (String name :
          List.of(RunStore.REPORT_FILE, RunStore.SUMMARY_FILE, SummaryDigest.FILE, RunStore.PERCENTILES_FILE)) {
        Files.deleteIfExists(pending.path().resolve(name));
      }
    }
  }
}
