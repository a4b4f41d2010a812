package org.rumbench.harness.plan.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.cell.FloorCell;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.Plans;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.harness.run.PlanText;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.Layer;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.workload.system.TraceFiles;

class TraceSettingsTest {
  private static final Path REPLAY = Path.of("../../workloads/experiments/replay.yaml");
  private static final String TRACE = "workload.trace=timed";

  private final Plans plans;
  private final Path directory;
  private final String replay;

  TraceSettingsTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    plans = new Plans(directory);
    replay = Files.readString(REPLAY);
    TestTraces.write(directory.resolve("timed"), 1, 1_000);
    TestTraces.write(directory.resolve("untimed"), 0, 0);
  }

  @Test
  void planNamesTheRecordLimitAndTheAssumptions() throws IOException {
    ExperimentPlan plan = plans.of(replay, TRACE, "workload.traceSpeed=4", "faults=kill node=1 at=2 for=2");
    assertThat(plan.notices()).isEmpty();
    assertThat(String.join("\n", PlanText.lines(plan))).contains("cluster.maxRecordBytes=20004 (this run: 20004)",
        "100 preloaded", "PING (7)", "on 50 of 151 puts", "4× speed, 11 s or 401 operations",
        TraceFiles.open(directory.resolve("timed")).digest());
  }

  @Test
  void phasesDivideTheTrace() throws IOException {
    ExperimentPlan plan = plans.of(Plans.leveled("settings: {workload.spec: b}, phases: [max, {name: a, seconds: 3}, b]"),
        TRACE, "max.operations=100", "workload.records=5", "workload.traceSpeed=2", "a.seconds=3");
    assertThat(plan.base().texts()).containsEntry("a.operations", "150").containsEntry("b.operations", "151")
        .containsEntry("a.seconds", "3").containsEntry("b.seconds", Long.toString(TraceSettings.UNLIMITED_SECONDS));
    assertThat(plan.notices()).containsExactly("workload.records has no effect: a trace is replayed",
        "workload.traceSpeed has no effect: no phase has arrival=recorded",
        "each phase replays another part of the trace, so their results come from different requests; "
            + "the experiment replay has one phase",
        "a.seconds may end the trace early");
  }

  @Test
  void onlyADurationThatWasChosenForATraceCutsIt() throws IOException {
    String phases = "phases: [{name: max, seconds: 3}]";
    ExperimentPlan other = plans.of(Plans.leveled(phases), TRACE);
    ExperimentPlan own = plans.of(Plans.leveled(phases + ", settings: {workload.trace: timed}"));

    assertThat(other.base().longOf("max.seconds")).isEqualTo(TraceSettings.UNLIMITED_SECONDS);
    assertThat(other.notices()).containsExactly("max.seconds has no effect: the phases replay the whole trace");
    assertThat(own.notices()).containsExactly("max.seconds may end the trace early");
  }

  @Test
  void tracesCanBeSweptAndNeedNoTimestamps() throws IOException {
    ExperimentPlan plan = plans.of(replay + "sweep: {workload.trace: [timed, untimed]}", "engines=leveled");
    assertThat(Plans.values(plan, "run.arrival")).containsExactly("recorded", "closed");
    assertThat(Plans.values(plan, TraceSettings.DIGEST)).doesNotHaveDuplicates();
  }

  @Test
  void onlyAWorkloadWithoutScansHasAFloor() throws IOException {
    assertThat(FloorCell.of(plans.of(Plans.leveled("name: x"), TRACE))).isPresent();
    assertThat(FloorCell.of(plans.of(Plans.leveled("name: x"), "workload.spec=e"))).isEmpty();
  }

  @Test
  void whatCannotBeReplayedIsRefused() throws IOException {
    plans.assertRefused(replay, "--set workload.trace=OUT");
    plans.assertRefused(replay, "no such file", "workload.trace=missing");
    plans.assertRefused(replay, "trace import", "workload.trace=x.yaml");
    plans.assertRefused(replay, "no timestamps", "workload.trace=untimed", "run.arrival=recorded");
    plans.assertRefused(replay, "20,003; leave that out, or set it to 20004", TRACE, "cluster.maxRecordBytes=20003");
    plans.assertRefused(replay, "workload.traceTtl=false", TRACE, "version.mode=vector-clocks");
    plans.assertRefused(replay, "above 0", TRACE, "workload.traceSpeed=0");
    plans.assertRefused(replay, "raise workload.traceSpeed", TRACE, "workload.traceSpeed=1e-30");
    plans.assertRefused(replay, "generated workload", TRACE, "deletes.share=0.5");
    plans.assertRefused(replay, "run.arrival=recorded", TRACE, "run.arrival=closed", "faults=kill node=1 at=2 for=2");
    plans.assertRefused(replay + "sweep: {workload.spec: [a, b]}", "no effect on a trace", TRACE);
    plans.assertRefused(Plans.leveled("name: x"), "none for phase run", TRACE, "max.operations=401");
    Configuration changed = plans.of(replay, TRACE).base().with(Map.of(TraceSettings.DIGEST, "00"));
    assertThatThrownBy(() -> WorkloadSettings.workload(changed)).hasMessageContaining("has changed");
  }

  @Tag("deep")
  @ParameterizedTest
  @CsvSource({"simulated, true, 3", "engine, false, 1"})
  void runAccountsForEveryByte(String target, boolean keepsTtls, int copies) throws IOException, InterruptedException {
    Path out = directory.resolve("run");
    Path trace = directory.resolve("timed");
    new ExperimentRun(new Home(directory), "test", System.out).run(REPLAY.toString(), Map.of("target", target,
        "engines", "leveled", TraceSettings.KEY, trace.toString(), TraceSettings.SPEED, "100",
        TraceSettings.TTL, Boolean.toString(keepsTtls)), out);

    assertThat(RunChecks.verify(out)).isEmpty();
    RunRecord record = RunStore.load(out).record();
    Cell cell = record.cells().getFirst();
    assertThat(cell.phases().getLast().okOperations()).isEqualTo(401);
    assertThat(cell.phases().getLast().operations().getFirst().absent()).isEqualTo(keepsTtls ? 50 : 0);
    Amplification engine = cell.comparable(Layer.ENGINE).orElseThrow();
    long permanentBytes = 100 * 4 + 99 * 50 + 20_000;
    assertThat(engine.space().liveBytes()).isEqualTo(copies * (100 * 54 + permanentBytes + (keepsTtls ? 0 : 50 * 204)));
    assertThat(cell.workload().userValueBytesAccepted()).isEqualTo(100 * 50 + 99 * 50 + 50 * 200 + 20_000);
    String digest = TraceFiles.open(trace).digest();
    assertThat(record.provenance().configuration()).containsEntry(TraceSettings.DIGEST, digest);
    assertThat(Files.readString(out.resolve("report.html"))).contains(digest, "dropped &lt;b&gt;PING");
  }
}
