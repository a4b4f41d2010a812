package org.rumbench.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("deep")
class RunArchiveTest {
  @TempDir
  private Path directory;

  private Path packed() throws IOException {
    Path run = RunFixture.write(new RunStore(directory),
        new RunFixture.Plan("run", 7, List.of("leveled"), "", List.of(), 1, 3, 60, "", "")).directory();
    Files.writeString(run.resolve(RunStore.REPORT_FILE), "report");
    Path archive = directory.resolve("run.zip");
    RunArchive.pack(run, archive);
    return archive;
  }

  @Test
  void roundTripKeepsAllButTheReport() throws IOException {
    Path archive = packed();
    Path run = RunArchive.unpack(archive, directory.resolve("cache"));
    assertThat(RunChecks.verify(run)).isEmpty();
    assertThat(run.resolve(RunStore.RECORD_FILE)).hasSameBinaryContentAs(directory.resolve("run/run.json"));
    assertThat(run.resolve(RunStore.REPORT_FILE)).doesNotExist();
    assertThat(RunArchive.unpack(archive, directory.resolve("cache"))).isEqualTo(run);
  }

  @Test
  void mergedIntervalsKeepEveryHistogram() throws IOException {
    Path archive = packed();
    Path original = directory.resolve("run");
    Path split = original.resolve("leveled_r1.run.read.response.hlog");
    Histogram second = HistogramLog.read(split);
    Histogram first = new Histogram(HistogramLog.SIGNIFICANT_DIGITS);
    first.recordValue(second.getMaxValue());
    second.subtract(first);
    HistogramLog.write(split, List.of(first, second));
    RunArchive.pack(original, archive, true);
    Path run = RunArchive.unpack(archive, directory.resolve("cache"));

    assertThat(RunChecks.verify(run)).isEmpty();
    try (Stream<Path> files = Files.list(original)) {
      assertThat(files.filter(file -> file.toString().endsWith(".hlog")))
          .contains(split)
          .allSatisfy(file -> {
            assertThat(HistogramLog.intervals(run.resolve(file.getFileName()))).hasSizeLessThan(2);
            assertThat(HistogramLog.read(run.resolve(file.getFileName()))).isEqualTo(HistogramLog.read(file));
          });
    }
  }

  private Path summaryOf(Path run) throws IOException {
    Path archive = directory.resolve("summary.zip");
    RunArchive.packSummary(run, archive, Map.of());
    return RunArchive.unpack(archive, directory.resolve("cache"));
  }

  @Test
  void aSummaryKeepsTheRecordAndVerifiesWithoutHistograms() throws IOException {
    Path whole = RunArchive.unpack(packed(), directory.resolve("cache"));
    Path summary = summaryOf(summaryOf(whole));

    assertThat(RunChecks.verify(summary)).isEmpty();
    assertThat(RunStore.load(summary).hasHistograms()).isFalse();
    assertThat(summary.resolve(RunStore.RECORD_FILE)).hasSameBinaryContentAs(whole.resolve(RunStore.RECORD_FILE));

    Files.delete(summary.resolve(RunArchive.SUMMARY_MARKER));
    assertThat(RunChecks.verify(summary)).extracting(Violation::relation).containsOnly(Relation.FILE);
  }

  @Test
  void anAlteredPercentileOfASummaryIsFound() throws IOException {
    Path summary = summaryOf(RunArchive.unpack(packed(), directory.resolve("cache")));
    Path record = summary.resolve(RunStore.RECORD_FILE);
    Files.writeString(record, Files.readString(record).replace("\"p99Nanos\" : ", "\"p99Nanos\" : 1"));

    assertThat(RunChecks.verify(summary)).extracting(Violation::relation).contains(Relation.DIGEST);
  }

  @Test
  void aChangedArchiveIsNotServedFromTheCache() throws IOException {
    Path archive = packed();
    Path run = RunArchive.unpack(archive, directory.resolve("cache"));
    byte[] bytes = Files.readAllBytes(archive);
    Arrays.fill(bytes, 200, 400, (byte) 0);
    Files.write(archive, bytes);
    assertThatThrownBy(() -> RunArchive.unpack(archive, directory.resolve("cache"))).hasMessageContaining("run.zip");
    try (Stream<Path> cached = Files.list(directory.resolve("cache"))) {
      assertThat(cached).containsExactly(run);
    }
  }

  @Test
  void anEntryOutsideTheRunIsRefused() throws IOException {
    Path archive = directory.resolve("bad.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      zip.putNextEntry(new ZipEntry(RunStore.RECORD_FILE));
      zip.putNextEntry(new ZipEntry("../outside"));
    }
    assertThatThrownBy(() -> RunArchive.unpack(archive, directory.resolve("cache")))
        .hasMessageContaining("../outside lies outside");
    assertThat(directory.resolve("cache")).isEmptyDirectory();
  }
}
