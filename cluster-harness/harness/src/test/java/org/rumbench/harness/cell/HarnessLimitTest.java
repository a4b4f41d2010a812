package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.result.Mark;

final class HarnessLimitTest {
  private static final Configuration CLUSTER =
      PlannedRun.of("quickstart", Path.of("../../workloads/experiments"), Map.of()).plan().base();

  /// The columns are the shares of driver, loop and machine, the reads per node, and a setting.
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      0.9 | 0.5 | 0.3 | 1  | cluster.nodes          | 3 | driver's thread was 90 % busy; .*target=engine and --threads
      0.5 | 0.9 | 0.3 | 1  | cluster.eventLoops     | 1 | event loop was 90 % busy; set cluster.eventLoops=0 .*
      0.5 | 0.9 | 0.3 | 1  | cluster.storageThreads | 0 | runs the engine, so set cluster.storageThreads=4
      0.1 | 0.1 | 0.3 | 30 | cluster.storageThreads | 4 | runs only 3 at a time; set cluster.storageThreads=65
      0.1 | 0.1 | 0.3 | 1  | cluster.storageThreads | 0 | runs only 1 at a time; set cluster.storageThreads=65
      0.1 | 0.1 | 0.3 | 2  | cluster.storageThreads | 4 | none
      0.4 | 0.4 | 1.0 | 30 | cluster.storageThreads | 4 | none
      0.1 | 0.1 | 0.3 | 60 | cluster.nodes          | 3 | none
      """)
  void namesThePartThatIsSaturatedAndItsSetting(
      double driver, double loop, double machine, double reads, String key, String value, String reason) {
    HarnessLimit.Load load = new HarnessLimit.Load(driver, loop, machine, reads);

    Optional<Mark> warning = HarnessLimit.warning(load, 64, CLUSTER.with(Map.of(key, value)));

    assertThat(warning.map(Mark::reason).orElse("none")).containsPattern(reason);
    assertThat(warning.map(Mark::remedy).orElse("")).isEqualTo(reason.replaceFirst(".*?(cluster\\S+|$).*", "$1"));
  }
}
