package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.harness.run.Reports;
import org.rumbench.result.Cell;
import org.rumbench.result.EventFile;
import org.rumbench.result.Phase;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;

final class CellEventsTest {
  @TempDir private Path directory;

  private Path run(String maxEvents) throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("x.yaml"), """
        designs: [leveled]
        settings:
          {target: simulated, floor: false, engine.leveled.memtableBytes: 16k, run: {rate: 200, seconds: 1},
           workload: {records: 100, overwrites: 2, update: whole-record}}
        phases: [run]
        """);
    Path out = directory.resolve("run-" + maxEvents);
    PrintStream terminal = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
    new ExperimentRun(new Home(directory), "test", terminal).run(file.toString(), Map.of("run.maxEvents", maxEvents), out);
    assertThat(RunChecks.verify(out)).isEmpty();
    return out;
  }

  @Test
  @Tag("deep")
  void tooManyEventsLeaveTheRecordAndStayInTheCsv() throws IOException, InterruptedException {
    Path listing = run("40000");
    Path summing = run("10");
    Cell listed = RunStore.load(listing).record().cells().getFirst();
    Cell summed = RunStore.load(summing).record().cells().getFirst();

    assertThat(listed.events()).hasSizeGreaterThan(100);
    assertThat(summed.events()).isEmpty();
    assertThat(summed.phases()).map(Phase::background).isEqualTo(listed.phases().stream().map(Phase::background).toList());
    assertThat(summed.marks()).isEqualTo(listed.marks());
    assertThat(summing.resolve(RunStore.REPORT_FILE)).content().contains("too many to draw", "Compactions of");

    RunArchive.pack(summing, directory.resolve("run.zip"));
    Path unpacked = RunArchive.unpack(directory.resolve("run.zip"), directory.resolve("cache"));
    Reports.write(RunStore.load(unpacked), unpacked);
    assertThat(Files.readAllLines(unpacked.resolve(RunStore.EVENTS_FILE)))
        .containsExactlyInAnyOrderElementsOf(Files.readAllLines(listing.resolve(RunStore.EVENTS_FILE)));

    RunArchive.packSummary(summing, directory.resolve("summary.zip"), Map.of());
    Path summary = RunArchive.unpack(directory.resolve("summary.zip"), directory.resolve("cache"));
    Reports.write(RunStore.load(summary), summary);
    assertThat(summary.resolve(summed.id() + EventFile.SUFFIX)).doesNotExist();
    assertThat(summary.resolve(RunStore.REPORT_FILE)).content().contains("a summary of").doesNotContain(".hlog\"");
    assertThat(RunChecks.verify(summary)).isEmpty();

    EventFile.write(unpacked, summed.id(), sink -> sink.accept(listed.events().getFirst()));
    assertThat(RunChecks.verify(unpacked)).singleElement().asString().contains("eventSums");
  }
}
