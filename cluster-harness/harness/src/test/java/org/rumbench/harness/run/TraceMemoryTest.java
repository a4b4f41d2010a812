package org.rumbench.harness.run;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.machine.LargeMachine;
import org.rumbench.harness.plan.TargetKind;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.sizing.JvmMemory;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.trace.source.ImportOptions;
import org.rumbench.workload.trace.source.TraceImport;

/// The memory that the plan of a trace asks for; none of the plans runs.
@ExtendWith(LargeMachine.class)
final class TraceMemoryTest {
  private static final MachineLimits LAPTOP = new MachineLimits(8_192, Long.MAX_VALUE);

  private final Path directory;

  TraceMemoryTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void aTraceThatWritesItsOwnRecordsFitsASimulation() throws IOException {
    Path trace = imported(rows(5_000, i -> "put,user" + i + ",1000") + rows(100, i -> "get,user" + i + ",1000"));

    assertFits("replay", trace, "simulated");
    assertFits("frontier", trace, "simulated");
  }

  @Test
  void aTraceThatScansItsOwnRecordsFitsACluster() throws IOException {
    Path trace = imported(rows(20_000, i -> "put,k" + i + ",1000") + rows(500, i -> "scan,k" + i + ",100"));

    assertFits("replay", trace, "embedded");
  }

  @Test
  void neitherAHotLargeRecordNorMissesInflateTheData() throws IOException {
    Path trace = imported(rows(1_000, _ -> "put,hot,100000") + rows(20_000, i -> "get,absent" + i + ",0"));

    assertThat(JvmMemory.fileBytes(plan("replay", trace, "engine").base())).isEqualTo(5 * 100_003);
  }

  @Test
  void aQueueThatEndsEmptyHasRoomForItsRecords() throws IOException {
    Path trace = imported(rows(1_000, i -> "put," + (1_000 + i) + ",96")
        + rows(1_000, i -> "delete," + (1_000 + i) + ","));

    assertThat(JvmMemory.fileBytes(plan("replay", trace, "engine").base())).isEqualTo(5 * 100_000);
  }

  @Test
  void theRemedyForATraceThatDoesNotFitIsASample() throws IOException {
    ExperimentPlan plan = plan("replay", imported("put,a,1"), "simulated");

    assertThatThrownBy(() -> new MachineLimits(100, Long.MAX_VALUE).check(plan))
        .hasMessageContaining("--sample")
        .hasMessageNotContaining("--data");
  }

  @Tag("deep")
  @Test
  void noSmallTraceIsRefusedForMemory() throws IOException {
    for (long seed : Seeds.of(20).toArray()) {
      var random = new SplittableRandom(seed);
      for (int preloaded : new int[] {0, 1, random.nextInt(2, 3_000)}) {
        for (int scans : new int[] {0, random.nextInt(1, 200)}) {
          Path trace = imported(randomRows(random, preloaded, scans));
          for (String target : TargetKind.OWN) {
            assertThatCode(() -> LAPTOP.check(plan("replay", trace, target)))
                .as("seed %d, %d preloaded, %d scans, %s", seed, preloaded, scans, target)
                .doesNotThrowAnyException();
          }
        }
      }
    }
  }

  /// At most 16 MB of records, with misses, overwrites of a larger record, and deletes of none, some or all.
  private static String randomRows(SplittableRandom random, int preloaded, int scans) {
    int inserts = random.nextInt(1, 5_000);
    int maxBytes = 2 << random.nextInt(11);
    int maxScanLength = 2 << random.nextInt(19);
    int hotBytes = 1 << random.nextInt(18);
    return rows(preloaded, i -> "get,old" + i + "," + random.nextInt(1, maxBytes))
        + rows(inserts, i -> "put,new" + i + "," + random.nextInt(maxBytes))
        + rows(random.nextInt(2) * random.nextInt(5_000), i -> "get,absent" + i + ",0")
        + rows(random.nextInt(2) * random.nextInt(5_000), _ -> "put,hot," + hotBytes)
        + rows(scans, _ -> "scan,new" + random.nextInt(inserts) + "," + random.nextInt(1, maxScanLength))
        + rows(inserts * random.nextInt(3) / 2, i -> "delete,new" + i + ",");
  }

  private static String rows(int count, IntFunction<String> row) {
    return IntStream.range(0, count).mapToObj(i -> row.apply(i) + "\n").collect(Collectors.joining());
  }

  private Path imported(String rows) throws IOException {
    Path file = Files.createTempFile(directory, "", ".trace");
    try (OutputStream out = Files.newOutputStream(file)) {
      var in = new ByteArrayInputStream(("op,key,size\n" + rows).getBytes(US_ASCII));
      new TraceImport(out, ImportOptions.defaults()).read("rows", in, true);
    }
    return file;
  }

  private static void assertFits(String experiment, Path trace, String target) {
    assertThatCode(() -> LAPTOP.check(plan(experiment, trace, target))).as(experiment).doesNotThrowAnyException();
  }

  private static ExperimentPlan plan(String experiment, Path trace, String target) {
    ExperimentFile file = ExperimentFile.find(experiment, Path.of("../../workloads/experiments"));
    return ExperimentPlan.of(file, Map.of("workload.trace", trace.toString(), "target", target), Engines.all());
  }
}
