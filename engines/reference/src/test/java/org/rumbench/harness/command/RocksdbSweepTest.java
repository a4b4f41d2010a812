package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.RunStore;

/// Sweeps of RocksDB's options under `your-rocksdb`.
class RocksdbSweepTest {
  private static final Home CHECKOUT = new Home(Path.of("../.."));

  @TempDir private Path directory;

  @Test
  void aSweepOfTheCacheKeepsTheDataEqual() {
    ExperimentPlan plan = PlannedRun.of("your-rocksdb", CHECKOUT.experiments(),
        Map.of("engines", "rocksdb-leveled", "sweep.engine.*.blockCacheBytes", "256m,512m,1g")).plan();

    assertThat(plan.cells()).hasSize(3)
        .extracting(cell -> WorkloadSettings.workload(cell.configuration()).loadedBytes())
        .allSatisfy(bytes -> assertThat(bytes).isBetween(4L << 30, (4L << 30) + 2_000));
  }

  /// Nightly, because it fills a RocksDB tree for each value. `SweepCommandTest` runs sweeps of our designs.
  @Test
  @Tag(JvmGuard.FORKS)
  @Tag("nightly")
  void theSweptValuesAreComparedBesideTheBaseline() throws IOException, InterruptedException {
    Path options = Files.writeString(directory.resolve("OPTIONS"), """
        [CFOptions "default"]
          write_buffer_size=524288
          target_file_size_base=524288
          max_bytes_for_level_base=2097152
          compression=kNoCompression
        """);
    Map<String, String> given = new TreeMap<>(Map.of("file", options.toString(), "workload.dataBytes", "4MB",
        "engines", "rocksdb-leveled,rocksdb-universal", "engine.*.blockCacheBytes", "1m",
        "sweep.engine.*.extra", "compression=kNoCompression,compression=kLZ4Compression"));
    given.putAll(Map.of("max.seconds", "1", "run.seconds", "1", "run.rate", "500", "workload.overwrites", "1",
        "workload.preconditioning", "0", "jvm.jitWarmUpSeconds", "0", "workload.valueCompressibility", "0.75"));
    PrintStream told = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
    Path out = directory.resolve("run");

    new ExperimentRun(CHECKOUT, "test", told).run("your-rocksdb", given, out);

    RunAnswer answer = RunAnswer.of(RunStore.load(out).record(), List.of());
    assertThat(answer.sentence()).startsWith("Going from compression=kNoCompression to compression=kLZ4Compression ")
        .containsPattern("lowers? [^;]*(disk use|space amplification)");
    assertThat(answer.table().isOfBaselines()).isTrue();
  }
}
