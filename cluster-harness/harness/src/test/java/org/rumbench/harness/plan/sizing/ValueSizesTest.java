package org.rumbench.harness.plan.sizing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.catalogue.NodeSettings;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.Plans;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.workload.trace.TraceOperation;
import org.rumbench.workload.trace.TraceWriter;

/// WiscKey has the sizes of `leveled` exactly where it separates no value.
class ValueSizesTest {
  private static final String FILE = """
      designs: [leveled, wisckey]
      settings: {target: engine, workload.ycsb: {fieldcount: 1, fieldlength: 100}}
      """;
  private static final List<String> SIZES =
      List.of("memtableBytes", "baseLevelBytes", "tableBytes", "blockCacheBytes", "maxImmutableMemtables");
  private static final String MEMTABLE = "engine.wisckey.memtableBytes";

  private final Path directory;
  private final Plans plans;

  ValueSizesTest(@TempDir Path directory) {
    this.directory = directory;
    plans = new Plans(directory);
  }

  private Configuration planned(String arguments) throws IOException {
    return plans.of(FILE, arguments.split(" ")).cells().getLast().configuration();
  }

  private static List<String> sizes(Configuration settings, String design) {
    return SIZES.stream().map(name -> settings.text("engine." + design + "." + name)).toList();
  }

  private static boolean hasLeveledSizes(Configuration settings) {
    return sizes(settings, "wisckey").equals(sizes(settings, "leveled"));
  }

  @ParameterizedTest
  @ValueSource(strings = {
    "memory.budgetMiB=0", "memory.budgetMiB=4", "memory.budgetMiB=64", "memory.budgetMiB=64 memory.sizesMiB=8",
    "memory.autoRatio=5 workload.dataBytes=100MB", "space.step=1"})
  void smallValuesGetTheSizesOfLeveledUnderAnyBudget(String arguments) throws IOException {
    Configuration settings = planned(arguments);

    assertThat(sizes(settings, "wisckey")).isEqualTo(sizes(settings, "leveled"));
  }

  /// A replica adds a byte, or a clock and siblings. A field of varying length has a header of 6 bytes.
  @ParameterizedTest
  @CsvSource({
    "127,  target=engine,                                           true",
    "128,  target=engine,                                           false",
    "126,  target=simulated,                                        true",
    "127,  target=simulated,                                        false",
    "100,  target=simulated version.mode=vector-clocks,             false",
    "121,  workload.ycsb.fieldlengthdistribution=uniform,           true",
    "122,  workload.ycsb.fieldlengthdistribution=uniform,           false",
    "100,  workload.ycsb.fieldcount=2,                              false",
    "100,  engine.wisckey.separationThresholdBytes=100,             false",
    "1000, engine.wisckey.separationThresholdBytes=1k,              true",
  })
  void theLongestStoredValueDecides(int fieldBytes, String arguments, boolean isInline) throws IOException {
    ExperimentPlan plan = plans.of(FILE, (arguments + " workload.ycsb.fieldlength=" + fieldBytes).split(" "));

    assertThat(hasLeveledSizes(plan.cells().getLast().configuration())).isEqualTo(isInline);
    assertThat(plan.notices().toString().contains("separates no value")).isEqualTo(isInline);
  }

  @ParameterizedTest
  @CsvSource({"127, 127, true", "128, 10, false", "10, 128, false"})
  void aTraceCountsWithItsLongestPutOrPreloadedValue(int putBytes, int preloadedBytes, boolean isInline)
      throws IOException {
    Path trace = directory.resolve("trace");
    try (OutputStream out = Files.newOutputStream(trace)) {
      TraceWriter writer = new TraceWriter(out, "test", 1);
      int preloaded = writer.key(new byte[40], 40);
      writer.preload(preloaded, preloadedBytes);
      writer.append(0, TraceOperation.GET, preloaded, 0, 0);
      int written = writer.key(new byte[4], 4);
      for (int i = 1; i <= 100; i++) {
        writer.append(i, TraceOperation.PUT, written, i == 50 ? putBytes : 10, 0);
      }
      writer.finish(1, Map.of(), Map.of());
    }

    assertThat(hasLeveledSizes(planned("workload.trace=" + trace))).isEqualTo(isInline);
  }

  @Test
  void eachPointOfASweepFollowsItsOwnValues() throws IOException {
    ExperimentPlan plan = plans.of(FILE + "sweep: {workload.ycsb.fieldlength: [100, 1000]}", "engines=wisckey");

    assertThat(Plans.values(plan, MEMTABLE)).containsExactly("2m", "512k");
  }

  @ParameterizedTest
  @ValueSource(strings = {MEMTABLE, "engine.*.memtableBytes"})
  void aSizeThatIsSetStays(String key) throws IOException {
    Configuration settings = planned("memory.budgetMiB=16 " + key + "=512k");

    assertThat(settings.text(MEMTABLE)).isEqualTo("512k");
    assertThat(settings.text("engine.wisckey.baseLevelBytes")).isEqualTo("8192k");
  }

  @Test
  void aNodeKeepsItsOwnSizes() {
    NodeSettings node = NodeSettings.ofNewCluster(Map.of(NodeSettings.FOUNDERS, "127.0.0.1:7000", "engine", "wisckey",
        MemoryBudget.KEY, "16", "engine.wisckey.separationThresholdBytes", "1m"));

    assertThat(node.effective().text(MEMTABLE)).isEqualTo("512k");
  }
}
