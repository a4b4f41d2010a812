package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.result.Goal;

/// The prepared stores that the suite has with goals and sweeps.
@Tag("deep")
class SweptStoresTest {
  private static final String ONE_WORKLOAD = """
      designs: [leveled]
      settings: {target: simulated, workload: {records: 3000, update: whole-record, prepared: on}}
      phases: [{name: run, rate: 100}]
      """;

  @TempDir private Path directory;

  /// `more` is appended to its file.
  private ExperimentPlan suite(String more, String arguments) throws IOException {
    String yaml = Files.readString(Path.of("../../workloads/experiments/ycsb-suite.yaml")) + more;
    return new Plans(directory)
        .of(yaml, ("workload.records=3000 engines=leveled points=load,a,d " + arguments).strip().split(" ", -1));
  }

  private static String goal(String fields) {
    return "goals: [{name: limit, of: value, atMost: 9, " + fields + "}]";
  }

  /// The labels of the ageings, each with its values joined by spaces.
  private static String ageings(ExperimentPlan plan) {
    List<PlannedCell> ageings = plan.cells().stream().filter(cell -> cell.script().agesForOthers()).toList();
    assertThat(plan.cells().stream().flatMap(cell -> cell.ageingId().stream()).distinct())
        .containsExactlyInAnyOrderElementsOf(ageings.stream().map(PlannedCell::id).toList());
    return ageings.stream().map(cell -> String.join(" ", cell.sweep().values())).collect(Collectors.joining(", "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"metric: engine-write", "metric: engine-write, point: a", "metric: max-throughput, point: d",
      "metric: engine-write-load, point: load"})
  void theSuiteWithAGoalHasThePlanOfThePlainSuite(String fields) throws IOException {
    assertThat(suite(goal(fields), "").cells()).isEqualTo(suite("", "").cells());
  }

  @Test
  void aGoalOnTheLoadIsJudgedAtTheAgeingThatLoads() throws IOException {
    assertThat(suite(goal("metric: engine-write-load, point: load"), "").goals()).map(Goal::point)
        .containsExactly("ageing");
    assertThat(suite(goal("metric: engine-space, point: load"), "").goals()).map(Goal::point).containsExactly("load");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      metric: cluster-write, point: a | d
      metric: engine-write, point: d  | a
      metric: cluster-space           | ''
      """)
  void onlyThePointsOfAGoalThatNoCloneCanAnswerLoadTheirOwnRecords(String fields, String cloned) throws IOException {
    ExperimentPlan plan = suite(goal(fields), "");

    assertThat(plan.cells().stream().filter(cell -> cell.script().startsPrepared())
        .map(cell -> cell.sweep().get(Goal.POINT)).collect(Collectors.joining())).isEqualTo(cloned);
    assertThat(plan.notices()).anyMatch(notice ->
        notice.matches("no prepared store.*a clone (at [ad] has no .*|has no cluster-space) for the goal limit"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      workload.seed                  | 1,2     | ageing 1, ageing 2
      engine.leveled.bloomBitsPerKey | 5,10    | 5 ageing, 10 ageing
      cluster.backgroundThreads      | 1,2     | 1 ageing, 2 ageing
      run.rate                       | 100,200 | ageing
      cluster.readQuorum             | 2,3     | ageing
      cluster.replicas               | 2,3     | ''
      durability                     | buffered,synced | ''
      cluster.nodes                  | 3,5     | ''
      """)
  void aSweepAgesOneStoreForEachValueThatChangesIt(String key, String values, String labels) throws IOException {
    assertThat(ageings(suite("", "sweep." + key + "=" + values))).as("on the command line").isEqualTo(labels);
    assertThat(ageings(suite("sweep: {" + key + ": [" + values + "]}", ""))).as("in the file").isEqualTo(labels);
  }

  @Test
  void aSweptSeedHasTheCellsOfAPlainSuiteThatSetsIt() throws IOException {
    List<PlannedCell> swept = suite("", "sweep.workload.seed=1,2").cells().stream()
        .filter(cell -> cell.sweep().containsValue("2"))
        .map(cell -> cell.relabelled(label -> label.headMap("workload.seed")))
        .toList();

    assertThat(swept).isEqualTo(suite("", "workload.seed=2").cells());
  }

  @Test
  void ofTwoSweepsOnlyTheOneThatChangesTheStoreLabelsIt() throws IOException {
    assertThat(ageings(suite("", "sweep.run.rate=100,200 sweep.workload.seed=1,2"))).isEqualTo("ageing 1, ageing 2");
  }

  @Test
  void theClonesOfOneWorkloadAreLabelledByTheSweepAlone() throws IOException {
    ExperimentPlan plan = new Plans(directory).of(ONE_WORKLOAD + "sweep: {workload.spec: [a, f]}");

    assertThat(ageings(plan)).isEqualTo("ageing");
    assertThat(plan.withoutAgeing().cells()).map(cell -> cell.sweep().toString())
        .containsExactly("{workload.spec=a}", "{workload.spec=f}");
  }

  @Test
  void aSweepOfTheMethodItselfHasClonesAtOneValue() throws IOException {
    assertThat(ageings(new Plans(directory).of(ONE_WORKLOAD, "sweep.workload.prepared=on,off"))).isEqualTo("ageing on");
  }

  @Test
  void aSweepThatShowsTheWritesOfTheClusterHasNoClones() throws IOException {
    ExperimentPlan plan = new Plans(directory).of(ONE_WORKLOAD + "figures: [cluster-write]", "sweep.workload.seed=1,2");

    assertThat(ageings(plan)).isEmpty();
    assertThat(plan.notices()).anyMatch(notice -> notice.endsWith("the writes or the space of the whole cluster"));
  }
}
