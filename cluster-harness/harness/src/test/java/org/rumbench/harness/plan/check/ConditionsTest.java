package org.rumbench.harness.plan.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.AdHocExperiment;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.TestTraces;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.run.PlanText;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.RequestDistribution;
import org.rumbench.workload.WorkloadSpec;

/// A plan has the conditions that were asked for, a notice on each that it lacks, or is refused.
class ConditionsTest {
  private static final Path EXPERIMENTS = Path.of("../../workloads/experiments");
  private static final List<String> FLAGS = List.of("threads=12", "threads=1 durability=synced", "device=cloud",
      "workload.dataBytes=33MB", "workload.ycsb.fieldcount=1 workload.ycsb.fieldlength=333", "workload.zipf=0.7",
      "workload.ycsb.readproportion=0.77 workload.ycsb.updateproportion=0.23", "cluster.nodes=7", "cluster.replicas=2",
      "cluster.writeQuorum=3", "engines=leveled,wisckey", "whatIf=true", "target=engine", "target=simulated",
      "space.step=1", "memory.autoRatio=4", "memory.dataRatio=3 memory.budgetMiB=8", "workload.fillTree=true",
      "run.overwrites=1", "run.rateShare=0.5", "cluster.level=all", "storage=direct", "workload.fitWarmUp=true",
      "skipUndecidedTimings=true whatIf=true", "memory.deepTree=true", "max.inFlight=8", "ladder.target=10ms");

  private final Path file;
  private final Path trace;
  private final Path untimed;

  ConditionsTest(@TempDir Path directory) throws IOException {
    file = Files.writeString(directory.resolve("plain"),
        "recordcount=30000\nreadproportion=0.7\nupdateproportion=0.3\nrequestdistribution=zipfian\n");
    trace = TestTraces.write(directory.resolve("trace"), 1, 0);
    untimed = TestTraces.write(directory.resolve("untimed"), 0, 0);
  }

  private static Map<String, String> given(String arguments) {
    Map<String, String> given = new TreeMap<>();
    Stream.of(arguments.strip().split(" +", -1)).filter(each -> !each.isEmpty()).map(each -> each.split("=", 2))
        .forEach(each -> given.put(each[0], each[1]));
    return given;
  }

  private static ExperimentPlan plan(String experiment, String arguments) {
    return PlannedRun.of(experiment, EXPERIMENTS, given(arguments)).plan();
  }

  @Test
  void aWorkloadFileKeepsYcsbsDefaultsAndItsCountIsNamed() {
    ExperimentPlan plan = plan("tail-latency", "workload.spec=" + file);

    assertThat(WorkloadSettings.workload(plan.base()).shape().meanValueBytes()).isEqualTo(1_000);
    assertThat(plan.notices()).containsExactly("records: asked for 30,000, but the run has 122,190; for that, add "
        + "--set workload.records=30000");
    assertThat(plan("tail-latency", "workload.records=30000 workload.spec=" + file).notices()).isEmpty();
  }

  @Test
  void aWorkloadFileKeepsItsMix() {
    WorkloadSpec spec = WorkloadSettings.workload(plan("table-pick", "workload.spec=" + file).base());

    assertThat(WorkloadWords.mix(spec.mix())).isEqualTo("70 % read, 30 % update");
  }

  @Test
  void aSweptValueSizeStaysThatOfItsLabel() {
    ExperimentPlan plan = plan("value-size-sweep", "workload.spec=" + file);

    assertThat(plan.cells()).allSatisfy(cell -> assertThat(cell.sweep())
        .containsValue(Long.toString(WorkloadSettings.workload(cell.configuration()).shape().meanValueBytes())));
    assertThat(plan.notices()).anyMatch(notice -> notice.startsWith("value size: asked for 1,000 B"));
  }

  @Test
  void aTraceGetsEqualMemoryOrANotice() {
    assertThat(plan(AdHocExperiment.NAME, "workload.trace=" + trace).cells())
        .allMatch(cell -> MemoryBudget.bytes(cell.configuration()) == 4 << 20);
    assertThat(plan("replay", "memory.autoRatio=0 workload.trace=" + trace).notices())
        .anyMatch(notice -> notice.startsWith("memory: a comparison needs equal memory"));
  }

  @Test
  void aCacheBeyondTheBudgetIsNamed() {
    assertThat(plan("replay", "engine.leveled.blockCacheBytes=64m workload.trace=" + trace).notices()).contains(
        "memory: asked for engine.leveled.blockCacheBytes=64m, but the run has a budget of 4 MiB; "
            + "raise memory.budgetMiB");
  }

  @Test
  void theRemedyForRecordsRestoresAPartialLoad() throws IOException {
    Files.writeString(file, "recordcount=100000\ninsertcount=5000\n");
    String notice = plan("tail-latency", "workload.spec=" + file).notices().getFirst();
    String remedy = notice.substring(notice.indexOf("--set")).replace("--set", "");

    assertThat(notice).startsWith("records: asked for 5,000 of 100,000");
    assertThat(WorkloadSettings.workload(plan("tail-latency", "workload.spec=" + file + remedy).base()).insertCount())
        .isEqualTo(5_000);
  }

  @Test
  void theCommandLineReplacesAThreadCountWithoutANotice() throws IOException {
    Files.writeString(file, "recordcount=20000\nthreadcount=12\n");

    assertThat(plan("quickstart", "max.inFlight=4 workload.spec=" + file).notices()).isEmpty();
  }

  @Test
  void aLadderSeesThatATraceWithoutTimestampsIsAClosedLoop() {
    assertThatThrownBy(() -> plan("replay", "threads=4 ladder.target=10ms workload.trace=" + untimed))
        .isInstanceOf(UserException.class).hasMessageContaining("no open-loop phase");
  }

  @Test
  void anImpossibleQuorumIsRefusedBeforeALadderIsFitted() {
    assertThatThrownBy(() -> plan("tail-latency", "cluster.replicas=2 cluster.writeQuorum=3"))
        .isInstanceOf(UserException.class).hasMessageContaining("above cluster.replicas");
  }

  @Test
  void syncedWritesAreCountedAtTheGivenConcurrencyAndLoadedAtTheUsualOne() {
    CellScript script = plan("quickstart", "threads=1 durability=synced").cells().getFirst().script();

    assertThat(List.of(script.inFlight(), script.warmUpInFlight())).containsExactly(64, 1);
    assertThat(plan("quickstart", "threads=1").cells().getFirst().script().warmUpInFlight()).isEqualTo(64);
    assertThat(plan("quickstart", "threads=1 durability=synced load.inFlight=8").notices())
        .containsExactly("concurrency: asked for one request at a time, but the run has 8 requests at once while "
            + "amplification is counted");
  }

  @Test
  void threadsWithoutAnEffectChangeNothingElse() {
    Map<String, String> texts = new TreeMap<>(plan("node-loss", "threads=12").base().texts());
    texts.put("threads", "0");

    assertThat(texts).isEqualTo(plan("node-loss", "").base().texts());
  }

  @Test
  void theProbeOfALadderHasTheThreadsAskedFor() throws IOException {
    Files.writeString(file, "recordcount=30000\nthreadcount=7\n");

    assertThat(plan("tail-latency", "threads=12").base().longOf("probe.inFlight")).isEqualTo(12);
    assertThat(plan("tail-latency", "workload.spec=" + file).base().longOf("probe.inFlight")).isEqualTo(7);
  }

  @Test
  void theAdviceOnYcsbsTargetNamesTheCommonStep() throws IOException {
    Files.writeString(file, "recordcount=30000\ntarget=800\n");

    assertThat(PlanText.lines(plan("tail-latency", "workload.spec=" + file)))
        .anyMatch(line -> line.contains("use run.rate for target"));
  }

  @Test
  void eachDerivedValueHasItsReason() {
    assertThat(PlanText.derived(plan("quickstart", "workload.dataBytes=100MB engines=leveled")))
        .contains("derived memory.budgetMiB: 19; " + Rule.AUTO_MEMORY.reason)
        .anyMatch(line -> line.startsWith("derived engine.leveled.memtableBytes"))
        .noneMatch(line -> line.contains("bitcask"));
  }

  /// A second rule on one key would throw.
  @Test
  @Tag("deep")
  void anyExperimentWithAnyFlagsHasTheConditionsOrSaysSo() throws IOException {
    long seed = Seeds.one(1);
    SplittableRandom random = new SplittableRandom(seed);
    List<String> experiments = new ArrayList<>(List.of(AdHocExperiment.NAME, "quickstart", "tail-latency"));
    try (Stream<Path> files = Files.list(EXPERIMENTS)) {
      files.map(Path::toString).filter(name -> name.endsWith(".yaml")).sorted().forEach(experiments::add);
    }
    int plans = Integer.getInteger("plans", 150);
    int planned = 0;
    for (int attempt = 0; planned < plans; attempt++) {
      assertThat(attempt).as("refusals, -Dseed=" + seed).isLessThan(10 * plans);
      String experiment = experiments.get(random.nextInt(random.nextBoolean() ? 3 : experiments.size()));
      String arguments = List.of("", "workload.spec=" + file, "workload.trace=" + trace, "workload.trace=" + untimed)
          .get(random.nextInt(4));
      for (int flags = random.nextInt(4); flags > 0; flags--) {
        arguments += " " + FLAGS.get(random.nextInt(FLAGS.size()));
      }
      try {
        check(plan(experiment, arguments), given(arguments));
        planned++;
      } catch (UserException refusal) {
        assertThat(refusal).hasMessageNotContaining("\n");
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("-Dseed=" + seed + ": " + experiment + " " + arguments, e);
      }
    }
  }

  private static void check(ExperimentPlan plan, Map<String, String> given) {
    String notices = String.join("\n", plan.notices());
    for (PlannedCell cell : plan.withoutAgeing().cells().stream().filter(each -> each.repeat() == 1).toList()) {
      Configuration settings = cell.configuration();
      WorkloadSpec spec = WorkloadSettings.workload(settings);
      if (spec.replay() == null) {
        checkWorkload(settings, spec, given, notices);
      } else {
        long replayed = cell.phases().stream().mapToLong(phase -> settings.longOf(phase.name() + ".operations")).sum();
        assertThat(replayed == spec.operationCount() || notices.contains("ends the trace early")).isTrue();
        boolean isAlone = plan.cells().stream().filter(other -> other.sweep().equals(cell.sweep()))
            .allMatch(other -> other.design().equals(cell.design()));
        assertThat(MemoryBudget.bytes(settings) > 0 || isAlone || notices.contains("memory: ")).isTrue();
      }
      long threads = Long.parseLong(given.getOrDefault("threads", "0"));
      if (threads > 0 && !notices.contains("concurrency: ")) {
        checkThreads(cell, threads);
      }
    }
  }

  private static void checkWorkload(
      Configuration settings, WorkloadSpec spec, Map<String, String> given, String notices) {
    boolean hasFile = given.containsKey("workload.spec");
    boolean hasSize = given.containsKey("workload.ycsb.fieldlength");
    if ((hasFile || hasSize) && !notices.contains("value size: ")) {
      assertThat(spec.shape().meanValueBytes()).isEqualTo(hasSize ? 333 : 1_000);
    }
    boolean hasReads = given.containsKey("workload.ycsb.readproportion");
    if ((hasFile || hasReads) && !notices.contains("operation mix: ")) {
      assertThat(spec.mix().shareOf(OperationType.READ)).isCloseTo(hasReads ? 0.77 : 0.7, within(1e-9));
    }
    if (given.containsKey("workload.zipf")) {
      assertThat(spec.requests().zipfExponent()).isEqualTo(0.7);
    } else if (hasFile && !notices.contains("key distribution: ")) {
      assertThat(spec.requests().distribution()).isEqualTo(RequestDistribution.YCSB_COMPAT);
    }
    if (given.containsKey("workload.dataBytes")) {
      assertThat(spec.loadedBytes() / MemoryBudget.nodesPerCopy(settings)).isCloseTo(33e6, within(0.3e6));
    } else if (hasFile && !notices.contains("records: ")) {
      assertThat(spec.records()).isEqualTo(30_000);
    }
  }

  private static void checkThreads(PlannedCell cell, long threads) {
    Configuration settings = cell.configuration();
    boolean isBare = settings.target().isBare();
    for (PhasePlan phase : cell.phases().stream().filter(each -> each.isClosed(settings)).toList()) {
      assertThat(settings.longOf(phase.name() + ".inFlight") * (isBare ? settings.longOf("clientThreads") : 1))
          .isEqualTo(threads);
    }
    assertThat(isBare ? settings.longOf("readThreads") : 0).isZero();
    if (StoreKeys.isSynced(settings) && !cell.script().steps(CellScript.Kind.COUNTED).isEmpty()) {
      assertThat(cell.script().warmUpInFlight()).isEqualTo(threads);
    }
  }
}
