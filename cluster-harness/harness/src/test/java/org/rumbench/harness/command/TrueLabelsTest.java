package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.catalogue.WorkloadOptions;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.run.PlanText;
import org.rumbench.result.Goal;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// The options that describe a load take effect, and leave no cell with a false label.
class TrueLabelsTest {
  private static final Path EXPERIMENTS = Path.of("../../workloads/experiments");
  private static final List<EngineFactory> ENGINES = Engines.all();
  private static final String RECORDS = "workload.records";
  private static final String DATA = "workload.dataBytes";

  static ExperimentPlan plan(String experiment, Map<String, String> given) {
    return ExperimentPlan.of(ExperimentFile.find(experiment, EXPERIMENTS), given, ENGINES);
  }

  private static Optional<ExperimentPlan> unlessRefused(String experiment, Map<String, String> given) {
    try {
      return Optional.of(plan(experiment, given));
    } catch (UserException e) {
      assertThat(e.exitStatus()).isEqualTo(UserException.BAD_INPUT);
      assertThat(e.getMessage()).doesNotContain("\n");
      return Optional.empty();
    }
  }

  static List<String> experiments() throws IOException {
    try (Stream<Path> files = Files.list(EXPERIMENTS)) {
      return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".yaml"))
          .map(name -> name.replace(".yaml", "")).sorted().toList();
    }
  }

  /// In the built-in experiments, a point that has its own value size or mix is named after it.
  @ParameterizedTest
  @MethodSource("experiments")
  @Tag("deep")
  void aBuiltInExperimentIsRefusedOrItsLabelsAreTrue(String name) {
    unlessRefused(name, WorkloadOptions.ofValueBytes(333)).ifPresent(plan -> plan.cells().forEach(cell -> {
      assertThat(workload(cell).shape().greatestBytes()).isEqualTo(333);
      assertThat(variedBy(plan, cell)).noneMatch(key -> key.endsWith("fieldlength"));
      assertThat(label(plan, cell)).doesNotContainPattern("\\d ?(B|KB|KiB)\\b");
    }));
    unlessRefused(name, WorkloadOptions.ofReads("77%")).ifPresent(plan -> plan.withoutAgeing().cells().forEach(cell -> {
      assertThat(workload(cell).mix().shareOf(OperationType.READ)).isCloseTo(0.77, withinPercentage(1));
      assertThat(variedBy(plan, cell)).noneMatch(key -> key.endsWith("proportion") || key.equals("workload.spec"));
      assertThat(label(plan, cell)).doesNotContain("YCSB", "% updates");
    }));
    unlessRefused(name, Map.of(DATA, "33MB")).ifPresent(plan -> plan.cells().forEach(cell -> {
      assertThat(cell.configuration().longOf(DATA)).isEqualTo(33_000_000);
      assertThat(workload(cell).loadedBytes()).isGreaterThan(32_000_000L);
      assertThat(cell.sweep()).doesNotContainKeys(RECORDS, "memory.dataRatio");
      assertThat(label(plan, cell)).doesNotContainPattern("\\d ?[MG]B\\b");
    }));
  }

  private static WorkloadSpec workload(PlannedCell cell) {
    return WorkloadSettings.workload(cell.configuration());
  }

  private static String label(ExperimentPlan plan, PlannedCell cell) {
    String point = cell.sweep().getOrDefault(Goal.POINT, "");
    return plan.experiment().labels().getOrDefault(point, point);
  }

  private static Stream<String> variedBy(ExperimentPlan plan, PlannedCell cell) {
    return Stream.concat(cell.sweep().keySet().stream(), plan.experiment().points().stream()
        .filter(point -> point.name().equals(cell.sweep().get(Goal.POINT)))
        .flatMap(point -> point.assignments().stream())
        .filter(each -> each.layer() == Assignment.Layer.POINT).map(Assignment::key));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      value-size-sweep | workload.ycsb.fieldlength=200                      | '64 B values' stands for
      value-size-sweep | workload.ycsb.fieldlength=200 points=4096          | '4 KiB values' stands for
      design-map       | workload.ycsb.fieldlength=200 points=1kb           | '1 KB values' stands for
      range-crossover  | workload.ycsb.fieldlength=200 points=random-256    | 'random-256' stands for
      ycsb-suite       | workload.ycsb.readproportion=0.8 points=e          | are its own workloads
      ycsb-suite       | workload.spec=b points=a                           | a is not among the workloads
      read-cost        | memory.budgetMiB=4 points=gets-in-1-mib            | 'gets in 1 MiB of memory' stands for
      quorum-tail      | cluster.readQuorum=2 points=r1                     | 'R=1' stands for
      quorum-tail      | cluster.jitterPercent=10 points=r2,jitter          | r2 and jitter would then run the same
      datacenter-loss  | topology.datacenters=2                             | in three data centres' stands for
      data-size        | workload.dataBytes=3MB                             | would have no effect
      """)
  void aFalseLabelIsRefused(String experiment, String arguments, String message) {
    Map<String, String> given = new TreeMap<>();
    Stream.of(arguments.split(" ", -1)).map(each -> each.split("=", 2)).forEach(each -> given.put(each[0], each[1]));

    assertThatThrownBy(() -> plan(experiment, given)).isInstanceOf(UserException.class).hasMessageContaining(message);
  }

  @Test
  void aValueThatNoLabelNamesIsReplacedWithANotice() {
    assertThat(plan("value-size-sweep", Map.of(RECORDS, "500")).notices())
        .contains("workload.records applies, but not each of its values: a point's value is overridden by --set");
    assertThat(plan("value-size-sweep", Map.of("points", "256", "workload.ycsb.fieldlength", "256")).cells())
        .isNotEmpty();
  }

  @Test
  void dataThatGrowOrDifferUnaskedAreNamed() {
    assertThat(PlanText.lines(plan("tour", Map.of("workload.spec", "d"))))
        .anyMatch(line -> line.contains("inserts grow the data by 51 %"));
    assertThat(plan("ycsb-suite", Map.of()).notices()).noneMatch(line -> line.contains("grow the data"));
    assertThat(plan("block-alignment", Map.of(RECORDS, "5000")).notices())
        .anyMatch(line -> line.contains("also changes the size of the data"));
  }

  @Test
  void aSizeThatYieldsToANumberOfRecordsIsNamed() {
    assertThat(plan("tour", Map.of(DATA, "20MB", RECORDS, "500")).notices())
        .contains("workload.dataBytes has no effect: overridden by workload.records");
    assertThat(plan("tour", Map.of(DATA, "20MB")).notices()).noneMatch(line -> line.contains("no effect"));
  }
}
