package org.rumbench.harness.plan.sizing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;

/// The memory that turns charge an external engine, in `ycsb-suite` at 3 GB.
@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
class ExternalTurnsTest {
  private static final long THREE_COPIES_MIB = 9_000_000_000L >> 20;

  private static long neededMib(Map<String, String> settings) {
    Map<String, String> given =
        new HashMap<>(Map.of("target", "embedded", "workload.dataBytes", "3GB", "points", "d"));
    given.putAll(settings);
    ExperimentFile suite = ExperimentFile.find("ycsb-suite", Path.of("../../workloads/experiments"));
    return Turns.neededMib(ExperimentPlan.of(suite, given, Engines.all()).withoutAgeing().cells());
  }

  @Test
  void aBudgetedEngineIsChargedItsBudgetSoThatTheSuiteFits24Gigabytes() {
    long moreMib = neededMib(Map.of("engines", "rocksdb-leveled", "memory.budgetMiB", "400", "jvm.heapMiB", "2048"))
        - neededMib(Map.of("engines", "rocksdb-leveled", "memory.budgetMiB", "300", "jvm.heapMiB", "2048"));

    assertThat(moreMib).as("100 MiB for each of three nodes").isEqualTo(300);
    assertThat(neededMib(Map.of())).isLessThan(Math.round(0.8 * 24e9) >> 20);
  }

  @ParameterizedTest
  @CsvSource({
      "rocksdb-leveled,engine.rocksdb-leveled.directReads,false",
      "rocksdb-leveled,engine.rocksdb-leveled.blockCacheBytes,8g",
      "sqlite,storage,direct-reads"})
  void oneThatCachesBeyondItsBudgetIsChargedTheData(String design, String key, String value) {
    assertThat(neededMib(Map.of("engines", design, key, value))).isGreaterThan(THREE_COPIES_MIB);
  }
}
