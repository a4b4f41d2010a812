package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.workload.TestTraces;
import org.rumbench.runtime.Seeds;

/// What `inputs.yaml` keeps, what it leaves out, and what is not taken from it.
class RunInputsTest {
  private static final String SMALL = "designs: [bitcask]\nphases: [max]\n";

  @TempDir private Path directory;

  @Test
  @Tag("deep")
  void everyBuiltInExperimentPlansTheSameCellsAgain() throws IOException {
    Path experiments = Path.of("../../workloads/experiments");
    int checked = 0;
    for (String name : ExperimentFile.known(experiments)) {
      PlannedRun run;
      try {
        run = PlannedRun.of(name, experiments, Map.of());
      } catch (UserException e) {
        continue; // It needs an optional module or an argument.
      }
      ExperimentPlan again = stored(run).plan(run.plan().base().texts(), Map.of(), null).plan();
      assertThat(again.cells().equals(run.plan().cells())).as(name).isTrue();
      assertThat(again.experiment().goals()).as(name).isEqualTo(run.plan().experiment().goals());
      checked++;
    }
    assertThat(checked).isGreaterThan(20);
  }

  @Test
  void aHistogramOutsideAWorkloadFileIsRefused() throws IOException {
    Path histogram = Files.writeString(directory.resolve("sizes.txt"), "BlockSize\t8\n0\t1\n1\t3\n");
    Path large = Files.writeString(directory.resolve("large.txt"), "BlockSize\t800\n0\t1\n1\t3\n");
    String workload = Files.writeString(directory.resolve("mine"),
        "recordcount=77\nfieldlengthdistribution=histogram\nfieldlengthhistogram=" + histogram).toString();
    String key = "workload.ycsb.fieldlengthhistogram";

    assertThatThrownBy(() -> planned(SMALL, Map.of("workload.spec", workload, key, large.toString())))
        .isInstanceOf(UserException.class).hasMessageContainingAll(key, "put it into a workload file");
    assertThatThrownBy(() -> planned(SMALL + "sweep: {workload.ycsb.fieldLengthHistogram: [sizes.txt, large.txt]}",
        Map.of("workload.spec", workload))).hasMessageContaining("put it into a workload file");
  }

  @Test
  void aWorkloadAndItsHistogramAreStoredWithoutTheirPaths() throws IOException {
    Path histogram = Files.writeString(directory.resolve("sizes.txt"), "BlockSize\t8\n0\t1\n1\t3\n");
    Path workload = Files.writeString(directory.resolve("mine"),
        "recordcount=77\nfieldlengthdistribution=histogram\nfieldlengthhistogram=" + histogram);
    PlannedRun run = planned(SMALL + "settings: {workload.records: 5}", Map.of("workload.spec", workload.toString()));
    Files.delete(workload);
    Files.delete(histogram);

    ExperimentPlan again = stored(run).plan(run.plan().base().texts(), Map.of(), null).plan();

    assertThat(again.cells()).isEqualTo(run.plan().cells());
    assertThat(again.experiment().name()).isEqualTo("small");
  }

  @Test
  void redactedSweepsAndAliasesStillPlan() throws IOException {
    PlannedRun run = planned(SMALL + """
        # hunter2
        aliases: {login: {workload.ycsb.db.login: "{}:hunter2"}}
        settings: {login: hunter2}
        sweep: {workload: {ycsb: {db.Passwd: [hunter2a, hunter2b]}}}
        """, Map.of("workload.ycsb.Token", "hunter2"));

    assertThat(stored(run).plan(Map.of(), Map.of(), null).plan().cells()).map(PlannedCell::id)
        .isEqualTo(run.plan().cells().stream().map(PlannedCell::id).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"device.directReads: false", "device.directReads: true, device.writeBackDepth: 2"})
  void onlyTheDefaultWriteBackOfDirectReadsIsBoundedPerDevice(String settings) throws IOException {
    PlannedRun run = planned(SMALL + "settings: {device: cloud, " + settings + "}", Map.of("target", "simulated"));

    assertThat(Plans.values(run.plan(), DeviceSettings.TOTAL_DEPTH.name())).containsOnly("0");
  }

  @Test
  void variedPathsComeFromTheUsersOwnFile() throws IOException {
    PlannedRun run = planned(SMALL + "sweep: {data.nodeDirs: [%1$s/a, %1$s/b]}".formatted(directory), Map.of());
    RunInputs inputs = stored(run);

    assertThatThrownBy(() -> inputs.plan(Map.of(), Map.of(), null)).hasMessageContaining("name the experiment too");
    PlannedRun again = inputs.plan(run.plan().base().texts(), Map.of(), run.plan().experiment());
    assertThat(again.plan().cells()).isEqualTo(run.plan().cells());
    assertThat(inputs.hasFilesOf(again)).isTrue();
  }

  @Test
  void aTraceIsRecognizedByItsDigest() throws IOException {
    Path trace = TestTraces.write(directory.resolve("a.trace"), 1, 0);
    RunInputs inputs = stored(planned(SMALL, Map.of("workload.trace", trace.toString())));
    Path moved = Files.move(trace, directory.resolve("b.trace"));
    Path other = TestTraces.write(trace, 0, 0);

    assertThat(inputs.hasFilesOf(inputs.plan(Map.of(), Map.of("workload.trace", moved.toString()), null))).isTrue();
    assertThat(inputs.hasFilesOf(inputs.plan(Map.of(), Map.of("workload.trace", other.toString()), null))).isFalse();
  }

  @Test
  void noJarDirectoryOrHostIsTakenFromARecord() throws IOException {
    String places = "{plugins.path: absent.jar, data.dir: theirs}";
    assertThat(edited("{settings: " + places + "}", places).plan(Map.of("data.dir", "theirs"), Map.of(), null)
        .plan().base().texts()).containsEntry("plugins.path", "-").containsEntry("data.dir", "-");
    for (String key : List.of("data.nodeDirs", "workload.trace", "cassandra.contactPoints", "cassandra.driverConfig")) {
      String setting = "{" + key + ": theirs}";
      for (RunInputs inputs : List.of(edited("{}", setting), edited("{settings: " + setting + "}", "{}"),
          edited("{points: {p: {settings: " + setting + "}}}", "{}"), edited("{sweep: {" + key + ": [theirs]}}", "{}"),
          edited("{aliases: {x: {" + key + ": '{}'}}}", "{x: theirs}"))) {
        assertThatThrownBy(() -> inputs.plan(Map.of(key, "theirs"), Map.of(), null))
            .hasMessageContainingAll(key, "never taken from a record");
      }
    }
    assertThat(edited("{}", "{data.nodeDirs: LOCAL}").plan(Map.of(), Map.of("data.nodeDirs", "mine"), null)
        .plan().base().text("data.nodeDirs")).isEqualTo("mine");
    Path workload = Files.writeString(directory.resolve("unasked"), "recordcount=1");
    assertThatThrownBy(() -> edited("{}", "{workload.spec: " + workload + "}").plan(Map.of(), Map.of(), null))
        .hasMessageContaining("is missing; give the file");
  }

  @Test
  void versionOneStaysReadable() throws IOException {
    RunInputs inputs = read(golden());

    assertThat(inputs.plan(Map.of(), Map.of(), null).plan().cells()).hasSize(1)
        .allMatch(cell -> cell.configuration().longOf("workload.records") == 200);
    assertThat(inputs.rates()).containsKeys("rate.base", "own.rate_leveled_r1");
    assertThatThrownBy(() -> read("version: 2")).hasMessageContaining("use a newer one");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      sweep: {memory: {fitKeys: [true, false]}}                                          | {}
      sweep: {memory.fitKeys: [true, false]}, labels: {memory.fitKeys=true: fitted}      | {}
      aliases: {fit: {memory.fitKeys: "{}"}}, sweep: {fit: [true, false]}                | {fit: true}
      points: {only: {settings: {memory: {fitValues: false}}}}                           | {}
      question: Why?                                                                     | {sweep.memory.fitKeys: a}
      """)
  void whatOnlyARetiredSettingNeededIsDroppedWithIt(String fields, String set) throws IOException {
    RunInputs inputs = edited("{name: small, designs: [leveled], " + fields + "}", set);

    assertThat(inputs.plan(Map.of(), Map.of(), null).plan().cells()).hasSize(1);
  }

  @Test
  void aStoredBoundWithoutAUnitKeepsItsMeaning() throws IOException {
    RunInputs inputs = edited("""
        {name: small, designs: [leveled], goals: [
          {name: memory, figure: memory-peak, of: value, atMost: 268435456},
          {name: tail, metric: read-p999, of: value, atMost: 2000000},
          {name: ratio, designs: [leveled], metric: memory-peak, of: value, atLeast: 1MiB}]}""".replace("\n", ""), "{}");

    assertThat(inputs.plan(Map.of(), Map.of(), null).plan().experiment().goals())
        .matches(goals -> goals.get(0).isMetBy(256) && !goals.get(0).isMetBy(257), "256 MiB")
        .matches(goals -> goals.get(1).isMetBy(2) && !goals.get(1).isMetBy(2.1), "2 ms")
        .matches(goals -> goals.get(2).isMetBy(1), "1 MiB");
  }

  @Test
  void aCorruptFilePlansOrIsRefused() throws IOException {
    String golden = golden();
    for (long seed : Seeds.of(60).toArray()) {
      SplittableRandom random = new SplittableRandom(seed);
      int at = random.nextInt(golden.length());
      String text = new StringBuilder(golden)
          .replace(at, at + random.nextInt(20), List.of("", "\n", ": ", "[]", "-", "/").get(random.nextInt(6))).toString();
      try {
        RunInputs inputs = read(text);
        assertThat(inputs.rates().values()).as("seed %d", seed).allMatch(rate -> Double.parseDouble(rate) >= 0);
        assertThat(inputs.plan(Map.of(), Map.of(), null).plan().cells()).as("seed %d", seed).isNotEmpty();
      } catch (RuntimeException e) {
        assertThat(e).as("seed %d", seed).isInstanceOf(UserException.class);
      }
    }
  }

  private static String golden() throws IOException {
    return Files.readString(Path.of("src/test/resources/golden/inputs-v1.yaml"));
  }

  private PlannedRun planned(String yaml, Map<String, String> given) throws IOException {
    return PlannedRun.of(Files.writeString(directory.resolve("small.yaml"), yaml).toString(), directory, given);
  }

  private RunInputs stored(PlannedRun run) throws IOException {
    String text = RunInputs.text(run, "build", Map.of());
    assertThat(text).doesNotContain(directory.toString(), "hunter2");
    return read(text);
  }

  private RunInputs edited(String experiment, String set) throws IOException {
    return read("{version: 1, build: b, workloads: {}, traces: [], rates: {}, experiment: " + experiment
        + ", set: " + set + "}");
  }

  private RunInputs read(String text) throws IOException {
    Files.writeString(directory.resolve(RunInputs.FILE), text);
    return RunInputs.read(directory);
  }
}
