package org.rumbench.harness.plan.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.run.PlanText;

/// A plan's notices concern what the user set and what runs, and end when their advice is followed.
class TrueNoticesTest {
  private static final Map<String, String> THREADS =
      Map.of("workload.spec", "a", "engines", "leveled,bitcask", "target", "engine", "threads", "16");

  @TempDir private Path directory;

  @Test
  void threadsOnASingleEngineNameNeitherTheExperimentsClusterNorRocksdb() {
    assertThat(notices(THREADS, Map.of()))
        .noneMatch(line -> line.contains("cluster.") || line.contains("RocksDB"))
        .contains("notice: client threads write one at a time, so only reads scale with the cores");
  }

  @Test
  void aClusterSettingOfTheUserIsStillNamedOnASingleEngine() {
    assertThat(notices(THREADS, Map.of("cluster.nodes", "5")))
        .contains("notice: cluster.nodes has no effect: target is engine");
  }

  @Test
  void builtInDesignsDeclareHowTheirSizesFollowTheBudget() {
    assertThat(notices(Map.of(), Map.of())).noneMatch(line -> line.contains("does not scale"));
  }

  @Test
  void theNoticeOnTheOperationCountEndsWhenItsSettingIsGiven() throws IOException {
    Path file = Files.writeString(directory.resolve("reads.properties"), """
        recordcount=50000
        operationcount=1000000
        readproportion=0.9
        updateproportion=0.1
        """);
    Map<String, String> workload = Map.of("workload.spec", file.toString(), "engines", "leveled");

    assertThat(notices(workload, Map.of()))
        .contains("notice: operationcount has no effect here; use run.operations for operationcount");
    assertThat(notices(workload, Map.of("run.operations", "1000000")))
        .noneMatch(line -> line.contains("operationcount"));
  }

  private static List<String> notices(Map<String, String> settings, Map<String, String> more) {
    Map<String, String> given = new TreeMap<>(settings);
    given.putAll(more);
    ExperimentFile quickstart = ExperimentFile.find("quickstart", Path.of("../../workloads/experiments"));
    return PlanText.lines(ExperimentPlan.of(quickstart, given, Engines.all())).stream()
        .filter(line -> line.startsWith("notice: "))
        .toList();
  }
}
