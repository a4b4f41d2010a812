package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogProcessor;
import org.rumbench.result.Cell;
import org.rumbench.result.HistogramLog;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Phase;
import org.rumbench.result.StoredRun;

/// What other tools need of the histogram logs of a run.
final class HistogramLogChecks {
  private HistogramLogChecks() {}

  /// HdrHistogram's own tool finds every value of every log, without options.
  static void assertReadable(StoredRun run) throws IOException {
    List<Path> logs;
    try (Stream<Path> files = Files.list(run.directory())) {
      logs = files.filter(file -> file.toString().endsWith(".hlog")).toList();
    }
    assertThat(logs).anyMatch(log -> log.toString().endsWith(".replica_read.probe.hlog"));
    for (Path log : logs) {
      Path output = run.directory().resolveSibling("processed");
      Runnable tool = new HistogramLogProcessor(new String[] {"-i", log.toString(), "-o", output.toString()});
      tool.run();
      assertThat(output.resolveSibling("processed.hgrm")).as("%s", log).content()
          .containsPattern("Total count += +" + HistogramLog.read(log).getTotalCount() + "]");
    }
  }

  /// Each log of a phase spans the time of its service times, except that response times have a part for each second.
  static void assertOneTimeBase(StoredRun run) throws IOException {
    for (Cell cell : run.record().cells()) {
      for (Phase phase : cell.phases()) {
        Histogram whole = run.histogram(
            phase.latencies().stream().filter(each -> each.kind() == LatencyKind.SERVICE).findFirst().orElseThrow());
        for (LatencySummary latency : phase.latencies()) {
          Histogram log = run.histogram(latency);
          if (latency.kind() == LatencyKind.RESPONSE) {
            assertThat(log.getStartTimeStamp()).as(latency.file())
                .isBetween(whole.getStartTimeStamp() - 1, whole.getEndTimeStamp());
          } else {
            assertThat(log.getStartTimeStamp()).as(latency.file()).isEqualTo(whole.getStartTimeStamp());
            assertThat(log.getEndTimeStamp()).as(latency.file()).isEqualTo(whole.getEndTimeStamp());
          }
        }
      }
    }
  }
}
