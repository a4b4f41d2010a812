package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.Agreement;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;

/// Runs the points of the experiment `datacenter-loss`, shortened.
class DataCentreCellTest {
  private static final String EXPERIMENT = "../../workloads/experiments/datacenter-loss.yaml";
  private static final Map<String, String> SHORT = Map.of("target", "simulated", "run.seconds", "4", "run.rate", "400",
      "workload.records", "100", "datacenter.lossAtSeconds", "1.5", "cluster.virtualNodes", "4");

  @TempDir
  private Path directory;

  /// 200 writes a second are exposed for 40 ms, or for 1,040 ms if the link fails first.
  @Tag("deep")
  @ParameterizedTest
  @CsvSource({"local, 100, 1, 20, 0", "local-cut, 100, 160, 260, 0", "each, 0, 0, 0, 80", "quorum, 0, 0, 0, 80",
      "quorum-3dc, 100, 0, 0, 80"})
  void levelsTradeLatencyForDurability(String point, double available, double minLost, double maxLost, double millis)
      throws IOException {
    Map<String, Double> seen = observations(point, Map.of());
    assertThat(seen.get("datacenter.availability")).isEqualTo(available);
    assertThat(seen.get("datacenter.lost-writes")).isBetween(minLost, maxLost);
    assertThat(seen.get("datacenter.checked-writes")).isGreaterThan(200);
    assertThat(seen.get("datacenter.overwritten-writes")).isZero();
    assertThat(seen.get("datacenter.write-p50-before")).isBetween(millis, millis + 2);
  }

  @Test
  void aLocalClientIsUnaffectedByTheLossOfAnotherDataCentre() throws IOException {
    Map<String, Double> seen = observations("local", Map.of("datacenter.lost", "2", "cluster.nodes", "8",
        "topology.racks", "2", "topology.weights", "1,1,2", "version.mode", "dotted-version-vectors"));
    assertThat(seen).containsEntry("datacenter.availability", 100.0).containsEntry("datacenter.lost-writes", 0.0);
    assertThat(seen.get("datacenter.write-p50-after")).isLessThan(2);
  }

  @Test
  @Tag("deep")
  void anEmbeddedClientFailsOverAcrossTheDelayedLink() throws IOException {
    Map<String, Double> seen = observations("local-cut", Map.of("target", "embedded", "run.seconds", "8",
        "run.rate", "100", "datacenter.lossAtSeconds", "3", "datacenter.partitionSeconds", "3", "points", "local-cut"));
    assertThat(seen.get("datacenter.lost-writes")).isPositive();
    assertThat(seen.get("datacenter.write-p50-after")).isGreaterThanOrEqualTo(80);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"cluster.nodes | 5 | dc-2 has only 2", "topology.racks | 4 | leave one empty",
      "cluster.replicas | 3 | adds up to 6", "topology.replicas | 1,2,3 | one for each", "topology.replicas | 0 | at least 1",
      "topology.replicas | 9 | at most 16", "topology.replicas | - | set topology.replicas",
      "topology.datacenters | 99999999999 | at most 16", "topology.weights | 1,,NaN | must be numbers",
      "topology.latencyMillis | 1s | above the limit of 200", "cluster.timeoutMillis | 80 | round trip",
      "target | processes | needs target=embedded", "datacenter.lost | 3 | above topology.datacenters",
      "datacenter.lossAtSeconds | 4 | within phase run", "faults | kill node=1 at=1 for=1 | cannot be combined"})
  void impossibleSettingsAreRefusedInThePlan(String key, String value, String message) {
    assertThatThrownBy(() -> plan(Map.of(key, value))).isInstanceOf(UserException.class).hasMessageContaining(message);
  }

  private ExperimentPlan plan(Map<String, String> more) {
    Map<String, String> given = new HashMap<>(SHORT);
    given.putAll(more);
    return ExperimentPlan.of(ExperimentFile.find(EXPERIMENT, directory), given, Engines.all());
  }

  private Map<String, Double> observations(String point, Map<String, String> more) throws IOException {
    PlannedCell planned =
        plan(more).cells().stream().filter(each -> each.sweep().containsValue(point)).findFirst().orElseThrow();
    CellRequest request =
        new CellRequest(planned, Files.createTempDirectory(directory, "output").toString(), directory.toString());
    Cell cell = new CellRun(request, _ -> {}).run().cell();
    assertThat(cell.marks()).extracting(Mark::kind).doesNotContain(MarkKind.FAILED, MarkKind.MISSED_WRITES);
    assertThat(Objects.requireNonNull(cell.faults()).agreement()).returns(0L, Agreement::differingKeys);
    return Objects.requireNonNull(cell.studyResults().get("datacenter")).observations();
  }
}
