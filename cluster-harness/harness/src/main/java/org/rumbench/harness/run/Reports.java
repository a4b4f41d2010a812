package org.rumbench.harness.run;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rumbench.analysis.DetailCsv;
import org.rumbench.analysis.SummaryCsv;
import org.rumbench.report.ReportPage;
import org.rumbench.result.PendingRun;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// What is made from a stored run and can be made again at any time: its report, and its figures as a table.
public final class Reports {
  private Reports() {}

  /// The text of each file by its name in the run directory.
  public static SortedMap<String, String> of(StoredRun stored) throws IOException {
    StoredRun run = Studies.complete(stored);
    return new TreeMap<>(Map.of(RunStore.REPORT_FILE, ReportPage.render(run, Studies.views(run)),
        RunStore.SUMMARY_FILE, SummaryCsv.of(run.record()), RunStore.PERCENTILES_FILE, DetailCsv.percentiles(run),
        RunStore.EVENTS_FILE, DetailCsv.events(run.record())));
  }

  /// Writes them for a run that is about to be published; nothing that befalls them may cost the results.
  static void write(PendingRun pending, PrintStream terminal) throws IOException {
    try {
      for (Map.Entry<String, String> file : of(pending.saved()).entrySet()) {
        pending.write(file.getKey(), file.getValue());
      }
    } catch (IOException | RuntimeException | Error e) {
      terminal.println("FAILED to write the report: " + e + "; ./rumbench report regenerates it from the results");
      Files.deleteIfExists(pending.path().resolve(RunStore.REPORT_FILE));
    }
  }
}
