package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.planner.AdHocExperiment;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.result.AgedStore;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.Seeds;

/// The shortcut of a prepared store against the plain path, by what the first screen shows.
@Tag("deep")
class PreparedAmplificationTest {
  private static final String EXPERIMENT = """
      designs: [leveled, bitcask]
      settings:
        target: embedded
        floor: false
        mappedLog: false
        workload: {records: 1000, update: whole-record, overwrites: 4}
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1, timeoutMillis: 20000}
        engine.leveled: {memtableBytes: 64k, logReserveBytes: 64k, tableBytes: 128k, baseLevelBytes: 256k}
        engine.bitcask: {segmentBytes: 128k, mergeMinimumDeadBytes: 128k}
      phases: [{name: run, seconds: 1, rate: 50}]
      """;
  private static final String FEED = "readproportion=0.9 updateproportion=0 insertproportion=0.1 insertorder=ordered "
      + "zeropadding=12 requestdistribution=latest";
  private static final double MAX_GAP = 0.07;

  @TempDir private Path directory;

  /// Nightly, because each workload runs both ways. The generated workloads below do the same.
  @ParameterizedTest
  @ValueSource(strings = {
    "workload.spec=a engines=leveled", "workload.spec=b engines=bitcask", "workload.spec=f engines=bitcask",
    "requestdistribution=hotspot engines=leveled"})
  @Tag("nightly")
  void overwritesTakeTheShortcutAndAgree(String workload) throws Exception {
    assertThat(isPrepared(workload)).isTrue();
    assertAgreement(workload);
  }

  @Test
  void aGeneratedWorkloadAgreesOrIsDeclined() throws Exception {
    for (long seed : Seeds.of(20).toArray()) {
      String workload = generated(new SplittableRandom(seed)) + " workload.seed=" + seed;
      if (isPrepared(workload)) {
        assertAgreement(workload);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    FEED + " workload.overwrites=1,leveled,2.05,1.02",
    "workload.spec=d,bitcask,1.07,1.44",
    "requestdistribution=sequential,bitcask,2.19,1.24"})
  void otherWritesHaveTheirOwnAmplification(String workload, String design, double writes, double space)
      throws Exception {
    RunRecord run = run(AdHocExperiment.NAME, workload + " engines=" + design + " workload.dataBytes=10MB"
        + " workload.prepared=on cluster.nodes=1 storage=channel floor=false jvm.jitWarmUpSeconds=0 max.seconds=1"
        + " run.seconds=1 run.rate=50 cluster.timeoutMillis=20000");

    assertThat(shown(run, design, Metric.ENGINE_WRITE).median()).isCloseTo(writes, within(MAX_GAP * writes));
    assertThat(shown(run, design, Metric.ENGINE_SPACE_MEAN).median()).isCloseTo(space, within(MAX_GAP * space));
  }

  @Test
  void aReadOnlyWorkloadHasNoWriteAmplification() throws Exception {
    RunRecord run = run("workload.spec=c workload.ageing=3 workload.records=300 workload.prepared=on");
    RunAnswer answer = RunAnswer.of(run, List.of());

    assertThat(run.cells()).anyMatch(AgedStore::isPrepared);
    assertThat(answer.sentence()).doesNotContainIgnoringCase("write");
    assertThat(answer.table().metrics())
        .isNotEmpty().doesNotContain(Metric.ENGINE_WRITE);
    assertThat(answer.table().rows()).map(ValueTable.Row::fullName).containsExactly("leveled", "bitcask");
  }

  private static String generated(SplittableRandom random) {
    int reads = List.of(0, 50, 90, 95).get(random.nextInt(4));
    int inserts = List.of(0, 0, 2, 5).get(random.nextInt(4));
    int deletes = random.nextInt(5) == 0 ? Math.min(2, 100 - reads - inserts) : 0;
    List<String> keys = List.of("uniform", "zipfian", "hotspot", "latest", "sequential");
    return String.join(" ",
        "engines=" + (random.nextBoolean() ? "leveled" : "bitcask"),
        "readproportion=" + reads / 100.0,
        "insertproportion=" + inserts / 100.0,
        "deleteproportion=" + deletes / 100.0,
        "updateproportion=" + (100 - reads - inserts - deletes) / 100.0,
        "requestdistribution=" + keys.get(random.nextInt(keys.size())),
        "insertorder=" + (random.nextBoolean() ? "ordered" : "hashed"),
        "fieldlengthdistribution=" + (random.nextBoolean() ? "uniform" : "constant"));
  }

  private void assertAgreement(String workload) throws Exception {
    RunRecord prepared = run(workload + " workload.prepared=on");
    RunRecord plain = run(workload + " workload.prepared=off");
    for (String design : plain.experiment().designs()) {
      for (Metric metric : List.of(Metric.ENGINE_WRITE, Metric.ENGINE_SPACE_MEAN)) {
        Estimate first = shown(prepared, design, metric);
        Estimate second = shown(plain, design, metric);
        boolean isClose = Math.abs(first.median() / second.median() - 1) <= MAX_GAP;
        boolean overlaps = reaches(first, second) && reaches(second, first);
        assertThat(isClose || overlaps).as("%s of %s, %s: %s against %s", metric, design, workload, first, second)
            .isTrue();
      }
    }
  }

  private static boolean reaches(Estimate own, Estimate other) {
    Double high = own.high();
    Double low = other.low();
    return high != null && low != null && high >= low;
  }

  private static Estimate shown(RunRecord run, String design, Metric metric) {
    ValueTable table = RunAnswer.of(run, List.of()).table();
    int column = table.metrics().indexOf(metric);
    return table.rows().stream().filter(row -> row.design().equals(design))
        .findFirst().orElseThrow().fields().get(column).first().estimate();
  }

  private boolean isPrepared(String workload) throws IOException {
    ExperimentPlan plan = PlannedRun.of(file(), directory, settings(workload + " workload.prepared=on")).plan();
    return plan.notices().stream().noneMatch(notice -> notice.startsWith("no prepared store"));
  }

  private RunRecord run(String workload) throws Exception {
    return run(file(), workload);
  }

  private RunRecord run(String experiment, String workload) throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream terminal = new PrintStream(output, true, StandardCharsets.UTF_8);
    Path out = Files.createTempDirectory(directory, "runs").resolve("run");
    int status = new ExperimentRun(new Home(Path.of("../..")), "test", terminal)
        .run(experiment, settings(workload), out);
    assertThat(status).as("%s: %s", workload, output).isIn(0, ExperimentRun.OVERLOADED);
    return RunStore.load(out).record();
  }

  private String file() throws IOException {
    return Files.writeString(directory.resolve("small.yaml"), EXPERIMENT).toString();
  }

  /// A name that is no setting is a property of the workload.
  private static Map<String, String> settings(String words) {
    Map<String, String> settings = new TreeMap<>(Map.of("jvm.warmUpSeconds", "0"));
    for (String word : words.split(" ", -1)) {
      String[] parts = word.split("=", 2);
      boolean isSetting = parts[0].contains(".") || parts[0].matches("engines|storage|floor");
      settings.put(isSetting ? parts[0] : "workload.ycsb." + parts[0], parts[1]);
    }
    return settings;
  }
}
