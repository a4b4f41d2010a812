package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.store.PlannedFault;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.harness.run.PlanText;
import org.rumbench.result.Goal;
import org.rumbench.runtime.Seeds;

/// Goal: an experiment becomes the cells it says, and bad input one line. Method: small files, the real engines.
@Tag("deep")
class ExperimentPlanTest {
  @TempDir private Path directory;

  @Test
  void unfoldsDesignsSweepAndRepeatsInRotatedOrder() throws IOException {
    ExperimentPlan plan = plan("""
        designs: [leveled, bitcask]
        settings: {workload.records: 1000}
        sweep: {cluster.writeQuorum: [1, 2]}
        repeats: 2
        """, Map.of());

    assertThat(plan.cells()).hasSize(8);
    assertThat(plan.cells().stream().map(PlannedCell::design))
        .containsExactly("leveled", "bitcask", "bitcask", "leveled", "bitcask", "leveled", "leveled", "bitcask");
    assertThat(plan.cells().stream().map(cell -> cell.configuration().text("cluster.writeQuorum")))
        .containsExactly("1", "1", "2", "2", "1", "1", "2", "2");
  }

  /// Goal: repeats are samples of the workload, designs are compared on the same one. Method: the seeds of all cells.
  @Test
  void eachRepeatHasASeedThatAllDesignsShare() throws IOException {
    ExperimentPlan plan = plan("designs: [leveled, bitcask]\nrepeats: 40\n", Map.of("workload.seed", "7"));

    List<String> seeds = plan.cells().stream().map(cell -> cell.configuration().text("workload.seed")).toList();
    assertThat(seeds.subList(0, 2)).as("the first repeat keeps the given seed").containsOnly("7");
    assertThat(seeds.stream().distinct()).hasSize(40);
    for (PlannedCell cell : plan.cells()) {
      assertThat(cell.configuration().text("workload.seed")).isEqualTo(seeds.get(2 * cell.repeat() - 1));
    }
    assertThat(plan.base().text("workload.seed")).isEqualTo("7");
  }

  @Test
  void aTargetWhoseModuleIsAbsentIsRefusedWithTheWayToGetIt() {
    refused("designs: [leveled]", Map.of("target", "cassandra"), "target=cassandra needs its module, which is not installed");
    refused("designs: [leveled]", Map.of("target", "nothing"), "one of engine, embedded, processes, simulated, cassandra");
  }

  @Test
  void anAliasSetsEachDesignsOwnOption() throws IOException {
    String yaml = """
        designs: [leveled, unified]
        aliases:
          sizeRatio: {engine: {leveled: {levelMultiplier: "{}"}, unified: {scalingParameters: "T{}, L{}"}}}
        sweep: {sizeRatio: [2, 10]}
        """;
    ExperimentPlan plan = plan(yaml, Map.of());

    assertThat(plan.cells()).hasSize(4);
    assertThat(plan.cells().get(2).sweep()).isEqualTo(Map.of("sizeRatio", "10"));
    assertThat(plan.cells().get(2).configuration().text("engine.leveled.levelMultiplier")).isEqualTo("10");
    assertThat(plan.cells().get(2).configuration().text("engine.unified.scalingParameters")).isEqualTo("T10, L10");
    assertThat(plan.base().text("alias.sizeRatio"))
        .isEqualTo("engine.leveled.levelMultiplier={}; engine.unified.scalingParameters=T{}, L{}");
    refused(yaml, Map.of("sizeRatio", "3"), "the experiment sweeps this key");
    refused(yaml, Map.of("engine.leveled.levelMultiplier", "3"), "the experiment sweeps this key");
    refused("aliases: {t: {engine.leveled.levelMultiplier: 4}}", Map.of(), "an alias needs settings");
    refused("aliases: {t: {engine.leveled.nothing: '{}'}}\nsweep: {t: [1]}", Map.of(),
        "unknown key engine.leveled.nothing");
  }

  private static final String POINTS = """
      designs: [leveled, bitcask, wisckey]
      against: {leveled: bitcask}
      settings: {workload.records: 1000, max.seconds: 3}
      phases: [{name: warm, arrival: closed}, max, {name: run, rateShare: 0.5}]
      points:
        small: {designs: [leveled, bitcask], phases: [max], settings: {workload.records: 10, workload.ycsb.fieldcount: 1}}
        paced: {phases: [warm, max, run], settings: {run.rateOf: reference}}
      goals:
        - {name: fast, point: small, figure: rate, phase: max, atLeast: 1.5}
        - {name: slim, figure: engine-space, designs: [wisckey], of: value, atMost: 2}
      """;

  @Test
  void pointsHaveDesignsPhasesAndSettingsOfTheirOwn() throws IOException {
    ExperimentPlan plan = plan(POINTS, Map.of("max.seconds", "5", "run.repeats", "2"));

    assertThat(plan.cells().stream().map(cell -> cell.sweep().get("point") + " " + cell.design()))
        .containsExactly("small leveled", "small bitcask", "paced bitcask", "paced wisckey", "paced leveled",
            "small bitcask", "small leveled", "paced wisckey", "paced bitcask", "paced leveled");
    PlannedCell small = plan.cells().getFirst();
    assertThat(small.phases().stream().map(PhasePlan::name)).containsExactly("max");
    assertThat(small.configuration().text("workload.records")).isEqualTo("10");
    assertThat(small.configuration().text("max.seconds")).isEqualTo("5");
    PlannedCell paced = plan.cells().get(2);
    assertThat(paced.phases().stream().map(PhasePlan::name)).containsExactly("warm", "max", "run");
    assertThat(paced.configuration().text("workload.records")).isEqualTo("1000");
    assertThat(plan.base().text("point.small"))
        .isEqualTo("designs=leveled,bitcask; phases=max; workload.records=10; workload.ycsb.fieldcount=1");
    assertThat(plan.experiment().goals().getFirst().isMetBy(1.5)).isTrue();
    assertThat(plan.experiment().goals().getLast().isRatio()).isFalse();
  }

  @Test
  void aPointMayHaveFewerRepeatsAndNoDesignIsAlwaysFirst() throws IOException {
    ExperimentPlan plan = plan("designs: [leveled, bitcask]\nrepeats: 3\npoints: {timed: {}, counted: {maxRepeats: 2}}", Map.of());

    assertThat(plan.cells()).filteredOn(cell -> cell.sweep().containsValue("timed")).extracting(PlannedCell::design)
        .containsExactly("leveled", "bitcask", "bitcask", "leveled", "leveled", "bitcask");
    assertThat(plan.cells()).filteredOn(cell -> cell.sweep().containsValue("counted")).extracting(PlannedCell::repeat)
        .containsExactly(1, 1, 2, 2);
    refused("points: {counted: {maxRepeats: -1}}", Map.of(), "'-1' is not a number of repeats");
    refused("points: {counted: {maxRepeats: 0}}", Map.of(), "every point has maxRepeats 0");
  }

  @Test
  void aPointWithoutRepeatsRunsWithItsGoalsOnlyWhenNamed() throws IOException {
    String text = """
        designs: [leveled]
        repeats: 3
        points: {usual: {}, rare: {maxRepeats: 0}}
        goals: [{name: slim, point: rare, metric: engine-write, of: value, atMost: 9}]
        """;
    ExperimentPlan usual = plan(text, Map.of());
    ExperimentPlan named = plan(text, Map.of("points", "rare"));

    assertThat(usual.cells()).extracting(cell -> cell.sweep().get("point")).containsExactly("usual", "usual", "usual");
    assertThat(usual.goals()).isEmpty();
    assertThat(named.cells()).extracting(cell -> cell.sweep().get("point")).containsExactly("rare", "rare", "rare");
    assertThat(named.goals()).hasSize(1);
  }

  @Test
  void figuresHaveTheNamesOfTheSummaryInGoalsToo() throws IOException {
    ExperimentPlan plan = plan("""
        designs: [leveled, bitcask]
        figures: [engine-write, engine-space-peak]
        goals:
          - {name: fast, figure: max-throughput, of: value, designs: [leveled], atLeast: 1}
          - {name: prompt, figure: write-p999, phase: max, of: value, designs: [leveled], atMost: 1ms}
          - {name: slim, figure: engine-space, of: value, designs: [leveled], atMost: 1}
        """, Map.of());

    assertThat(plan.experiment().figures()).containsExactly("engine-write", "engine-space-peak");
    assertThat(plan.experiment().goals())
        .extracting(goal -> MetricCatalogue.ofGoal(goal).key(), Goal::phase, Goal::figure)
        .containsExactly(
            tuple("max-throughput", "max", null), tuple("max.write-p999", "max", null),
            tuple("engine-space", null, null));
  }

  @Test
  void aGoalMayNameTheValuesOfASweepOverOneKey() throws IOException {
    String swept = """
        sweep: {cluster.writeQuorum: [1, 3]}
        goals: [{name: g, point: 3, againstPoint: 1, metric: cluster-write, atMost: 1}]
        """;

    assertThat(plan(swept, Map.of()).cells()).anyMatch(cell -> cell.sweep().containsValue("3"));
    refused(swept.replace("point: 3", "point: 2"), Map.of(), "no point 2; known: 1, 3");
    refused(swept.replace("[1, 3]", "[1, 3], cluster.readQuorum: [3]"), Map.of(), "no point 3; known: none");
  }

  @Test
  void pointsGoalsAndReferencesThatMeanNothingAreRefused() {
    refused(POINTS.replace("[max], settings", "[rest], settings"), Map.of(), "no phase rest; known: warm, max, run");
    refused(POINTS.replace("workload.records: 10,", "workload.recrods: 10,"), Map.of(),
        "line 6: unknown key workload.recrods; did you mean workload.records?");
    refused(POINTS.replace("settings: {run.rateOf", "setings: {run.rateOf"), Map.of(), "unknown field points.paced.setings");
    refused(POINTS.replace("{leveled: bitcask}", "{leveled: bitcsk}"), Map.of(), "line 2: against.leveled: no design bitcsk");
    refused(POINTS.replace("point: small, figure", "point: tiny, figure"), Map.of(), "goal fast: no point tiny");
    refused(POINTS.replace("figure: rate", "figure: speed"), Map.of(), "unknown metric 'speed'");
    refused(POINTS.replace(", atLeast: 1.5", ""), Map.of(), "neither atLeast nor atMost");
    refused(POINTS.replace("figure: rate, phase: max", "figure: rate"), Map.of(), "the metric rate needs a phase");
    refused(POINTS.replace("of: value", "of: ratio"), Map.of(), "wisckey has no baseline");
    refused(POINTS.replace("atLeast: 1.5", "againstPoint: tiny, atLeast: 1.5"), Map.of(), "goal fast: no point tiny");
    refused(POINTS.replace("atLeast: 1.5", "againstDesign: leveld, atLeast: 1.5"), Map.of(),
        "goal fast: no design leveld");
    refused(POINTS.replace("of: value", "of: value, againstDesign: leveled"), Map.of(), "so it needs 'of: ratio'");
    refused(POINTS.replace("against: {leveled: bitcask}", ""), Map.of(),
        "goal fast bounds a ratio, but no design has a baseline");
    refused(POINTS.replace("{leveled: bitcask}", "{wisckey: bitcask}"), Map.of(),
        "goal fast bounds a ratio, but no design has a baseline");
    refused(POINTS + "sweep: {cluster.writeQuorum: [1, 2]}\n", Map.of(), "either points or a sweep");
    refused(POINTS, Map.of("engines", "leveled,wisckey"), "the rate of leveled comes from bitcask");
    refused(POINTS.replace("wisckey]\n", "leveld]\n"), Map.of(), "unknown engine 'leveld'");
  }

  /// Those with outside engines need a module that need not be there.
  /// Nightly, because [PinnedPlansTest] also plans the built-in experiments.
  @Test
  @Tag("nightly")
  void everyExperimentOfOursHasAPlan() throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.list(Path.of("../../workloads/experiments"))) {
      files = all.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
    }
    assertThat(files).hasSizeGreaterThan(10);
    for (Path file : files) {
      assertThat(ExperimentFile.find(file.toString(), directory).description())
          .as("%s must state what it expects as goals", file).doesNotContainPattern("(?i)\\b(expect|should\\b)");
      // External engines and targets are no dependency of this module. TraceSettingsTest plans the replay.
      if (!Files.readString(file).matches("(?s).*(rocksdb-|cassandra:|arrival: recorded).*")) {
        ExperimentPlan plan =
            ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), Map.of(), List.copyOf(Engines.all()));
        assertThat(plan.cells()).as("%s", file).isNotEmpty();
        assertThat(PlanText.lines(plan)).as("%s", file).noneMatch(line -> line.contains("no effect"));
        assertThat(plan.experiment().question()).as("%s", file).endsWith("?");
      }
    }
  }

  @Test
  void whatIsSetExplicitlyWinsOverTheExperiment() throws IOException {
    ExperimentPlan plan =
        plan("settings: {workload.records: 1000}", Map.of("workload.records", "77", "engines", "wisckey"));

    assertThat(plan.base().longOf("workload.records")).isEqualTo(77);
    assertThat(plan.designs()).containsExactly("wisckey");
  }

  @Test
  void aStockFileBringsItsRecordCountUnlessOneIsSet() throws IOException {
    Path stock = directory.resolve("workloadx");
    Files.writeString(stock, """
        recordcount=1234
        operationcount=1000
        workload=site.ycsb.workloads.CoreWorkload
        readproportion=1
        updateproportion=0
        """);

    assertThat(plan("settings: {workload.records: 9}", Map.of("workload.spec", stock.toString()))
        .base().longOf("workload.records")).isEqualTo(1234);
    assertThat(plan("settings: {workload.records: 9}",
        Map.of("workload.spec", stock.toString(), "workload.records", "55")).base().longOf("workload.records"))
        .isEqualTo(55);
  }

  @Test
  void aLevelIsRefusedWhereItCannotHold() {
    refused("settings: {cluster.level: strong}", Map.of(), "cluster.level=strong needs durability=synced");
    refused("settings: {durability: synced, cluster.level: strong}", Map.of("cluster.quorum", "sloppy"),
        "cluster.level=strong needs cluster.quorum=strict");
    refused("settings: {}", Map.of("cluster.level", "one", "cluster.readQuorum", "2"),
        "cluster.readQuorum is 2, but cluster.level=one makes it 1; remove one");
    refused("settings: {cluster.session: true}", Map.of("version.mode", "vector-clocks"),
        "cluster.session=true needs version.mode=last-write-wins");
    refused("settings: {cluster.session: true}", Map.of("cluster.quorum", "sloppy"),
        "cluster.session=true needs cluster.quorum=strict");
    refused("settings: {cluster.level: one}", Map.of("target", "engine"),
        "cluster.level=one needs a cluster, but target is engine; remove one");
    refused("settings: {target: engine, version.mode: vector-clocks}", Map.of(), "version.mode=vector-clocks needs a cluster");
  }

  /// Else points of an experiment would have the name of a quorum that none of them had.
  @Test
  void aLevelAndNumbersThatDifferAreRefusedWhereverTheyAreWritten() {
    String level = "settings: {cluster.level: quorum}\n";
    refused("settings: {cluster.level: all, cluster.writeQuorum: 1}", Map.of(),
        "cluster.writeQuorum is 1, but cluster.level=all makes it 3");
    refused(level + "sweep: {cluster.readQuorum: [2, 3]}", Map.of(),
        "cluster.readQuorum is 3, but cluster.level=quorum makes it 2");
    refused("sweep: {cluster.readQuorum: [1, 2]}", Map.of("cluster.level", "one"), "cluster.readQuorum is 2");
    refused("settings: {cluster.readQuorum: 1}\nsweep: {cluster.level: [one, all]}", Map.of(), "cluster.readQuorum is 1");
    refused("sweep: {cluster.level: [one, all]}", Map.of("cluster.readQuorum", "1"), "cluster.readQuorum is 1");
    refused("sweep: {cluster.level: [one], cluster.readQuorum: [1, 2]}", Map.of(), "cluster.readQuorum is 2");
    refused(level + "points: {few: {settings: {cluster.readQuorum: 1}}}", Map.of(), "cluster.readQuorum is 1");
    refused("points: {few: {settings: {cluster.readQuorum: 1}}}", Map.of("cluster.level", "all"), "cluster.readQuorum is 1");
    refused("points: {few: {settings: {cluster.level: one}}}", Map.of("cluster.readQuorum", "3"), "cluster.readQuorum is 3");
  }

  @Test
  void whatTheUserSetsReplacesTheLevelOrTheNumbersOfTheFile() throws IOException {
    assertQuorums(plan("settings: {cluster.level: all}", Map.of("cluster.readQuorum", "1")), "numbers", 1, 2);
    assertQuorums(plan("settings: {cluster.readQuorum: 1, cluster.writeQuorum: 1}", Map.of("cluster.level", "all")), "all", 3, 3);
    assertQuorums(plan("settings: {cluster.level: quorum, cluster.readQuorum: 2}", Map.of()), "quorum", 2, 2);
    assertQuorums(plan("sweep: {cluster.writeQuorum: [3]}", Map.of("cluster.readQuorum", "1")), "numbers", 1, 3);
  }

  private static void assertQuorums(ExperimentPlan plan, String level, long reads, long writes) {
    Configuration used = plan.cells().getFirst().configuration();
    assertThat(used.text("cluster.level")).isEqualTo(level);
    assertThat(used.longOf("cluster.readQuorum")).isEqualTo(reads);
    assertThat(used.longOf("cluster.writeQuorum")).isEqualTo(writes);
  }

  @Test
  void badInputIsOneLineThatNamesPlaceAndRemedy() {
    refused("settings: {cluster.readQuorum: 4}", Map.of(), "cluster.readQuorum is 4, above cluster.replicas (N) = 3");
    refused("settings: {cluster.writeQuorum: 4}", Map.of(), "cluster.writeQuorum is 4");
    refused("settings: {cluster.quorum: sloppy, cluster.hintMiB: 0}", Map.of(),
        "cluster.quorum is sloppy, but cluster.hintMiB is 0");
    refused("settings: {cluster.replicas: 5}", Map.of(), "cluster.replicas is 5, above cluster.nodes = 3");
    refused("settings: {cassandra.heapMiB: 4}", Map.of(), "cassandra.heapMiB needs its module, which is not installed");
    refused("settings: {workload.record: 4}", Map.of(), "unknown key workload.record; did you mean workload.records?");
    refused("settings: {}", Map.of("workload.records", "0"), "workload.records is '0', but must be a whole number");
    refused("settings: {}", Map.of("engines", "leveled,rocket"), "unknown engine 'rocket'; nearest: ");
    refused("settings: {}", Map.of("workload.spec", "no/such/file"), "no/such/file");
    refused("settings: {}", Map.of("storage", "tape"), "must be one of channel, direct, direct-reads, mapped, memory");
    refused("designs: leveled", Map.of(), "designs must be a list");
    refused("colour: red", Map.of(), "unknown field colour");
    refused("sweep: {cluster.writeQuorum: [1]}", Map.of("cluster.writeQuorum", "2"), "the experiment sweeps this key");
    refused("phases: [drain]", Map.of(), "phase name 'drain' is invalid");
  }

  @Test
  void faultsAreRefusedWithOneLineEach() {
    refused("faults: [kill]", Map.of(), "node is '', but must be a whole number");
    refused("faults: [{kind: fire, node: 1, at: 1, for: 1}]", Map.of(), "kind is 'fire', but must be one of kill, power");
    refused("faults: [{kind: kill, node: 1, at: 1, for: 1, times: 3}]", Map.of(), "kill has no times");
    refused("faults: {kind: kill}", Map.of(), "faults must be a list");
    refused("faults: [{kind: kill, node: 3, at: 1, for: 1}]", Map.of(), "there is no node 3; nodes are 0 to 2");
    refused("faults: [{kind: cut, node: 1, to: 9, at: 1, for: 1}]", Map.of(), "there is no node 9");
    refused("faults: [{kind: cut, node: 1, to: 1, at: 1, for: 1}]", Map.of(), "partitioned from itself");
    refused("settings: {cluster.coordinator: home}",
        Map.of("faults", "cut node=1 to=nodes at=1 for=1; cut node=0 to=nodes at=3 for=1"),
        "there are two partitions");
    refused("faults: [{kind: kill, node: 1, at: 12, for: 1}]", Map.of(), "phase run ends after 10 s");
    refused("faults: [{kind: kill, node: 1, at: 1, for: 1, phase: walk}]", Map.of(), "there is no phase walk; known: max, run");
    refused("faults: [{kind: power, node: 1, at: 1, for: 1}]", Map.of(), "set durability=synced, or use kill");
    refused("settings: {durability: none}", Map.of("faults", "kill node=1 at=1 for=1"), "unlogged writes");
    refused("settings: {storage: memory}", Map.of("faults", "kill node=1 at=1 for=1"), "set storage=channel");
    refused("settings: {target: engine}", Map.of("faults", "kill node=1 at=1 for=1"), "needs target=embedded or");
    refused("settings: {}", Map.of("faults", "kill node=1 at=1 for=3; pause node=1 at=2 for=1"),
        "both happen to node 1 at the same time");
    refused("settings: {}", Map.of("faults", "kill node=1 at=soon for=3"), "at is 'soon', but must be seconds");
    refused("settings: {}", Map.of("faults", "kill 1"), "'1' is not a field");
    refused("settings: {}", Map.of("faults", "kill node=1 at=1 for=1", "cluster.eventLoops", "1"),
        "each node needs separate threads");
  }

  @Test
  void faultsReadTheSameFromAListAndFromASetting() throws IOException {
    ExperimentPlan listed = plan(
        "faults: [{Kind: Kill, node: 1, at: 1.5, for: 2}, {kind: cut, node: 0, to: 2, way: OUT, at: 1, for: 3}]", Map.of());
    String text = "kill node=1 at=1.5 for=2; cut node=0 at=1 for=3 to=2 way=out";
    assertThat(listed.base().text("faults")).isEqualTo(text);
    PlannedFaults faults = PlannedFaults.of(listed.base(), listed.phases());
    assertThat(faults).isEqualTo(PlannedFaults.of(plan("{}", Map.of("faults", text)).base(), listed.phases()));
    assertThat(faults.of("run")).hasSize(2);
    assertThat(faults.of("max")).isEmpty();
    refused("settings: {}", Map.of("faults", text, "cluster.ownBackgroundThreads", "false"),
        "each node needs separate threads");
  }

  /// What is written is read as the same fault, and anything else is refused with a line.
  @Test
  void anyTextIsAFaultOrRefused() {
    long seed = Seeds.one(1);
    Random random = new Random(seed);
    List<String> words = List.of("kill", "cut", "clock", "slow-disk", "node=", "at=", "for=", "times=", "millis=", "to=", "way=",
        "nodes", "in", "1", "-3", "2.5", "1e99", "NaN", "phase=run", "=", " ", " ", " ", "\t", "é", "");
    for (int i = 0; i < 5_000; i++) {
      StringBuilder text = new StringBuilder();
      for (int left = random.nextInt(14); left > 0; left--) {
        text.append(words.get(random.nextInt(words.size())));
      }
      try {
        PlannedFault fault = PlannedFault.of(PlannedFault.fields(text.toString()));
        assertThat(PlannedFault.of(PlannedFault.fields(fault.toString()))).as("seed %d", seed).isEqualTo(fault);
      } catch (IllegalArgumentException refused) {
        assertThat(refused.getMessage()).as("seed %d", seed).isNotBlank().doesNotContain("\n");
      }
    }
  }

  @Test
  void malformedYamlIsToldWithItsLine() {
    refused("designs: [leveled\nsettings: {}\n", Map.of(), "line ");
  }

  @Test
  void anUnknownExperimentIsToldWithTheKnownOnes() throws IOException {
    Files.writeString(directory.resolve("known.yaml"), "designs: [leveled]");

    assertThatThrownBy(() -> ExperimentFile.find("unknown", directory))
        .isInstanceOf(UserException.class)
        .hasMessageStartingWith("no experiment unknown; nearest: known, or the path of a .yaml file");
  }

  private void refused(String yaml, Map<String, String> given, String message) {
    assertThatThrownBy(() -> plan(yaml, given))
        .as(yaml)
        .isInstanceOf(UserException.class)
        .hasMessageContaining(message)
        .satisfies(failure -> assertThat(String.valueOf(failure.getMessage())).doesNotContain("\n"));
  }

  private ExperimentPlan plan(String yaml, Map<String, String> given) throws IOException {
    Path file = directory.resolve("experiment.yaml");
    Files.writeString(file, yaml);
    return ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), given, List.copyOf(Engines.all()));
  }
}
