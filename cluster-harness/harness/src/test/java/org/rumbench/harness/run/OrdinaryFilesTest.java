package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.ProcessMeter;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.RunStore;

/// Goal: what people bring is what would be measured, or is refused in a line that names the cause. Method: small files as
/// people save them, and the lines of their plans.
class OrdinaryFilesTest {
  private static final String WORKLOAD = """
      readproportion=0.7
      updateproportion=0.3
      recordcount=2000
      writeallfields=true
      fieldcount=4
      fieldlength=50
      requestdistribution=uniform
      """;

  private static final String EXPERIMENT = """
      name: small
      question: Was kostet es, für zwei Kopien zu warten?
      designs: [leveled]
      settings:
        target: engine
        floor: false
        workload.records: 2000
        max.seconds: 1
      phases: [max]
      """;

  @TempDir
  private Path directory;

  @Test
  void theWorkloadThatAFileAsksForIsPlanned() throws IOException {
    assertThat(planOf(WORKLOAD)).contains(
        "workload: mine.properties: 70 % read, 30 % update; uniform keys; blind updates",
        "records: 2,000 records of 200 B; 446 kB with keys", "values: 4 fields of 50 bytes")
        .noneMatch(line -> line.startsWith("notice") && !line.contains("fills too seldom"));
    assertThat(planOf("recordcount=100\nworkload=core\n")).anyMatch(line -> line.contains("95 % read, 5 % update"));
  }

  @ParameterizedTest
  @CsvSource({
    "writeallfields=false, ,                                    false",
    "WriteAllFields=False, ,                                    false",
    "writeallfields=true,  ,                                    true",
    "fieldcount=10,        ,                                    true",
    "writeallfields=false, workload.update=whole-record,        true",
    "writeallfields=false, workload.ycsb.writeallfields=true,   true",
    "writeallfields=true,  workload.ycsb.writeallfields=false,  false",
    "fieldcount=10,        workload.ycsb.writeallfields=false,  false"})
  void writeAllFieldsOutranksTheBlindUpdatesOfAnExperiment(String property, @Nullable String set, boolean isBlind)
      throws IOException {
    Map<String, String> given = new TreeMap<>(Map.of("workload.spec", write("recordcount=2000\n" + property)));
    if (set != null) {
      given.put(set.split("=", -1)[0], set.split("=", -1)[1]);
    }
    List<String> plan = planWith("workload.update: whole-record, floor: false", given);

    assertThat(PlanText.outline(plan, false)).filteredOn(line -> line.startsWith("workload: ")).singleElement()
        .matches(line -> line.endsWith("; blind updates") == isBlind);
    assertThat(plan).anyMatch(line -> line.startsWith(isBlind ? "updates: blind" : "updates: each reads its record"));
  }

  /// The same properties in other bytes, line ends and letter case read the same.
  @Test
  void howAWorkloadFileWasSavedDoesNotMatter() throws IOException {
    List<String> plain = planOf(WORKLOAD);
    String mark = "\ufeff";
    for (byte[] saved : List.of(
        (mark + WORKLOAD).getBytes(StandardCharsets.UTF_8),
        (mark + WORKLOAD).getBytes(StandardCharsets.UTF_16LE),
        (mark + WORKLOAD).getBytes(StandardCharsets.UTF_16BE),
        WORKLOAD.replaceAll("(?m)^(.+)$", "\"$1\"").getBytes(StandardCharsets.UTF_8),
        WORKLOAD.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8),
        WORKLOAD.replace("\n", "\r").getBytes(StandardCharsets.UTF_8),
        WORKLOAD.replace("=true", "=True").replace("=uniform", "= Uniform ").getBytes(StandardCharsets.UTF_8),
        WORKLOAD.replace("readproportion", "ReadProportion").getBytes(StandardCharsets.UTF_8),
        WORKLOAD.replace("=uniform", "=\"uniform\"").getBytes(StandardCharsets.UTF_8),
        WORKLOAD.replace("=", "\u00a0=\u00a0").getBytes(StandardCharsets.UTF_8))) {
      assertThat(planOf(saved, Map.of())).isEqualTo(plain);
    }
  }

  @Test
  void windows1252IsReadInACommentAndRefusedInAValue() throws IOException {
    Charset windows = Charset.forName("windows-1252");
    assertThat(planOf(("# für zwei\n" + WORKLOAD).getBytes(windows), Map.of())).isEqualTo(planOf(WORKLOAD));
    assertThatThrownBy(() -> planOf(("! für zwei\r\ntable=a #für\r\n" + WORKLOAD).getBytes(windows), Map.of()))
        .isInstanceOf(UserException.class).hasMessageContainingAll("line 2 ", "save the file as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {
    "cluster.maxReadLanes", "memory.fitKeys", "memory.fitValues", "sweep.separately", "workload.skipLongOpenLoops",
    "workload.zipfLoadedFirst"})
  void aRetiredSettingIsRefusedWithAPointerToTheChangelog(String key) {
    assertThatThrownBy(() -> planOf(WORKLOAD.getBytes(StandardCharsets.UTF_8), Map.of(key, "1")))
        .isInstanceOf(UserException.class)
        .hasMessageEndingWith("the setting " + key + " no longer exists; leave it out, and see CHANGELOG.md");
    refusedExperiment(EXPERIMENT.replace("  floor: false\n", "  " + key + ": 1\n"), "CHANGELOG.md");
  }

  /// What is asked for on the command line outranks the experiment, in any letter case.
  @Test
  void theWorkloadAskedForIsTheOnePlanned() throws IOException {
    String own = "workload: {ycsb: {updateproportion: 1, fieldLength: 4096}}, floor: false";
    assertThat(planWith(own, Map.of("workload.spec", write(WORKLOAD))))
        .contains("workload: mine.properties: 70 % read, 30 % update; uniform keys; blind updates")
        .anyMatch(line -> line.startsWith("records: 2,000 records ")).contains("values: 4 fields of 50 bytes");
    assertThat(planWith(own, Map.of("workload.ycsb.FieldLength", "10")))
        .anyMatch(line -> line.startsWith("records: 100,000 records ")).contains("values: 10 fields of 10 bytes");
    assertThat(planWith("workload.records: 50", Map.of("workload.spec", "D")))
        .isEqualTo(planWith("workload.records: 50", Map.of("workload.spec", "d")))
        .anyMatch(line -> line.startsWith("records: 50 records "));
  }

  /// Else points that differ in their names only would be measured.
  @Test
  void whatPointsVaryStaysTheirs() throws IOException {
    String yaml = """
        designs: [leveled]
        points:
          small: {settings: {workload.ycsb.fieldlength: 10}}
          large: {settings: {workload.ycsb.fieldlength: 900}}
        """;
    assertThat(experimentPlan("any.yaml", yaml.getBytes(StandardCharsets.UTF_8), Map.of("workload.spec", write(WORKLOAD))))
        .anyMatch(line -> line.startsWith("records at small: 2,000 records "))
        .anyMatch(line -> line.startsWith("records at large: 2,000 records "))
        .contains("values at small: 4 fields of 10 bytes", "values at large: 4 fields of 900 bytes");
  }

  /// Once planned, the workload is the plan's: the file may change while designs are measured.
  @Test
  void aWorkloadFileIsReadOnce() throws IOException {
    Path file = Path.of(write(WORKLOAD));
    Path experiment = Files.writeString(directory.resolve("any.yaml"), "designs: [leveled]\n");
    ExperimentPlan plan = ExperimentPlan.of(
        ExperimentFile.find(experiment.toString(), directory), Map.of("workload.spec", file.toString()), Engines.all());
    List<String> before = PlanText.lines(plan);
    Files.delete(file);
    assertThat(PlanText.lines(plan)).isEqualTo(before);
    assertThat(WorkloadSettings.workload(plan.cells().getFirst().configuration()).mix().read()).isEqualTo(0.7);
  }

  @Test
  void aShareGivenBesideAVariedOneIsRefused() {
    assertThatThrownBy(() -> experimentPlan("small.yaml",
        (EXPERIMENT + "sweep: {workload.ycsb.readproportion: [0.5, 0.9]}\n").getBytes(StandardCharsets.UTF_8),
        Map.of("workload.ycsb.updateproportion", "0.2")))
        .isInstanceOf(UserException.class).hasMessageContaining("the experiment varies workload.ycsb.readproportion");
  }

  @Test
  void whatAFileMeansAndThereIsNotIsRefused() {
    refused("multigetproportion=1", "multigetproportion names an unknown operation");
    refused("insertorder=hashed # scattered", "insertorder is hashed # scattered, not one of [hashed, ordered]; properties "
        + "files do not allow a comment after a value");
    refused("readpropotion=0.7", "readpropotion is unknown; did you mean readproportion?");
    refused("thredcount=7", "thredcount is unknown; did you mean threadcount?");
    refused("writeallfields=yes", "writeallfields is yes, not one of [false, true]");
    refused("fieldlength=", "fieldlength is empty; give it a value or remove it");
    refused("recordcount=200", "recordcount is set twice, as 100 and as 200; keep one");
    refused("insertstart=300", "insertstart is 300, but there are 100 records");
    refused("fieldcount=1\nfieldlength=1048576", "1,048,599 bytes, with its key, is over the 1 MiB that a cluster");
  }

  @Test
  void whatHasNoEffectIsNamedWithTheSettingThatDoesIt() throws IOException {
    assertThat(planOf(WORKLOAD + "threadcount=10\ntarget=500\nmaxexecutiontime=60\noperationcount=9\ntable=t\n"))
        .anyMatch(line -> line.startsWith("concurrency: 10 requests at once"))
        .endsWith("notice: maxexecutiontime, operationcount, target have no effect here; use run.seconds for "
            + "maxexecutiontime, run.operations for operationcount, run.rate for target");
    assertThat(planOf(WORKLOAD + "exportfile=C:\\users\\anna\\ycsb.txt\n")).endsWith("notice: exportfile has no effect here");
    assertThat(planOf("exportfile=C:\\temp\\\n" + WORKLOAD)).as("the next line is a property of its own")
        .contains("workload: mine.properties: 70 % read, 30 % update; uniform keys; blind updates");
    assertThat(planOf(WORKLOAD + "keylength=16\nfield_len_dist=uniform\ncompressibility=0.5\n"))
        .endsWith("notice: compressibility, field_len_dist, keylength have no effect here; use --compression for "
            + "compressibility, fieldlengthdistribution for field_len_dist, --key-bytes for keylength");
    assertThat(planOf(WORKLOAD + "readallfields=false\n"))
        .endsWith("notice: readallfields has no effect here; records are always read whole");
  }

  @Test
  void theLevelOfAnotherBindingPointsToOurs() throws IOException {
    assertThat(planOf(WORKLOAD + "cassandra.readconsistencylevel=ONE\nmongodb.writeConcern=majority\n"))
        .endsWith("notice: cassandra.readconsistencylevel, mongodb.writeconcern have no effect here; use cluster.level "
            + "for cassandra.readconsistencylevel and mongodb.writeconcern");
  }

  @Test
  void theThreadCountMayBeInQuotes() throws IOException {
    assertThat(planOf(WORKLOAD + "threadcount=\"16\"\n"))
        .anyMatch(line -> line.startsWith("concurrency: 16 requests at once"));
  }

  @Test
  void theRecordsThatAFileLoadsAreLoaded() throws IOException {
    String part = "recordcount=100\ninsertcount=10\n";
    assertThat(planOf(part)).anyMatch(line -> line.startsWith("records: 10 of 100 records "));
    assertThat(planOf(part.getBytes(StandardCharsets.UTF_8), Map.of("workload.records", "100")))
        .anyMatch(line -> line.startsWith("records: 100 records "));
    assertThat(plan("a", Map.of("workload.ycsb.recordcount", "70")))
        .anyMatch(line -> line.startsWith("records: 70 records "));
  }

  /// Shares given by `--set` stand where they can, else all are weights.
  @Test
  void sharesGivenStandAndTheOthersFillTheRest() throws IOException {
    assertThat(mixOf(Map.of("read", "0.9"))).isEqualTo("90 % read, 10 % update");
    assertThat(mixOf(Map.of("read", "0"))).isEqualTo("100 % update");
    assertThat(mixOf(Map.of("scan", "0.2"))).isEqualTo("40 % read, 40 % update, 20 % scan");
    assertThat(mixOf(Map.of("insert", "0.1", "delete", "0.1"))).isEqualTo("40 % read, 40 % update, 10 % insert, 10 % delete");
    assertThat(mixOf(Map.of("read", "1"))).isEqualTo("100 % read");
    assertThat(mixOf(Map.of("read", "3"))).as("above one: weights").isEqualTo("85.71 % read, 14.29 % update");
    assertThat(mixOf(Map.of("read", "0.6", "update", "0.2"))).as("nothing fills the rest").isEqualTo("75 % read, 25 % update");
  }

  private String mixOf(Map<String, String> shares) throws IOException {
    Map<String, String> given = new TreeMap<>();
    shares.forEach((type, share) -> given.put("workload.ycsb." + type + "proportion", share));
    String line = plan("a", given).stream().filter(each -> each.startsWith("workload: ")).findFirst().orElseThrow();
    return line.substring(line.indexOf('(') + 1, line.indexOf(')'));
  }

  @Test
  void howAnExperimentFileWasSavedDoesNotMatter() throws IOException {
    List<String> plain = experimentPlan("small.yaml", EXPERIMENT.getBytes(StandardCharsets.UTF_8));
    assertThat(plain).contains("experiment: small. Was kostet es, für zwei Kopien zu warten?");
    assertThat(experimentPlan("small.YAML", ("\ufeff" + EXPERIMENT).getBytes(StandardCharsets.UTF_16LE))).isEqualTo(plain);
    assertThat(experimentPlan("small.yml", EXPERIMENT.replace("false", "False").replace("\n", "\r\n")
        .getBytes(StandardCharsets.UTF_8))).isEqualTo(plain);
    assertThat(experimentPlan("small.yaml", EXPERIMENT.replace("name: small", "name:").getBytes(StandardCharsets.UTF_8)))
        .as("named after its file").isEqualTo(plain);
  }

  @Test
  void anExperimentMayHaveWindows1252OnlyInComments() throws IOException {
    Charset windows = Charset.forName("windows-1252");
    String ascii = EXPERIMENT.replace("für", "fuer");
    assertThat(experimentPlan("small.yaml", ascii.replace("false", "false # für").getBytes(windows)))
        .isEqualTo(experimentPlan("small.yaml", ascii.getBytes(windows)));
    assertThatThrownBy(() -> experimentPlan("small.yaml", EXPERIMENT.getBytes(windows)))
        .isInstanceOf(UserException.class).hasMessageContainingAll("line 2: question", "save the file as UTF-8");
  }

  @Test
  void whatStandsTwiceInAnExperimentIsRefused() {
    refusedExperiment(EXPERIMENT + "settings:\n  max.seconds: 2\n", "line 10: settings is set twice; keep one");
    refusedExperiment(EXPERIMENT.replace("  floor: false\n", "  floor: false\n  target: engine\n"),
        "line 7: settings.target is set twice; keep one");
    refusedExperiment(EXPERIMENT.replace("  floor: false\n", "  floor: false\n  max: {seconds: 3}\n"),
        "max.seconds is set twice, in different spellings");
    refusedExperiment(EXPERIMENT + "sweep:\n  cluster.nodes: [4, 04]\n", "sweep cluster.nodes has the value 04 twice");
  }

  @Test
  void anyNameOfAnExperimentGivesARunDirectory() {
    assertThat(RunStore.nameOf("read/write ratio")).isEqualTo("read-write-ratio");
    assertThat(RunStore.nameOf("21 file with spaces")).isEqualTo("21-file-with-spaces");
    assertThat(RunStore.nameOf("../für")).isEqualTo("f-r");
    assertThat(RunStore.nameOf("…")).isEqualTo("run");
  }

  private void refused(String line, String expected) {
    assertThatThrownBy(() -> planOf("recordcount=100\n" + line + "\n"))
        .isInstanceOf(UserException.class).hasMessageContaining(expected).hasMessageContaining("mine.properties");
  }

  private void refusedExperiment(String yaml, String expected) {
    assertThatThrownBy(() -> experimentPlan("small.yaml", yaml.getBytes(StandardCharsets.UTF_8)))
        .isInstanceOf(UserException.class).hasMessageContaining(expected).hasMessageContaining("small.yaml");
  }

  @Test
  void aLoadThatGoesOnAfterASplitIsNoticed() throws IOException {
    String homes = "cluster.coordinator: home, run.seconds: 10";
    assertThat(planWith(homes, Map.of("faults", "cut node=2 to=nodes at=2 for=5")))
        .anyMatch(line -> line.startsWith("notice: the workload continues after cut node=2 at=2 for=5 to=nodes"));
    for (String faults : List.of("cut node=2 to=nodes at=2 for=8", "cut node=2 at=2 for=5")) {
      assertThat(planWith(homes, Map.of("faults", faults))).noneMatch(line -> line.contains("the workload continues"));
    }
    assertThat(planWith("run.seconds: 10", Map.of("faults", "cut node=2 to=nodes at=2 for=5")))
        .noneMatch(line -> line.contains("the workload continues"));
  }

  private List<String> planOf(String properties) throws IOException {
    return planOf(properties.getBytes(StandardCharsets.UTF_8), Map.of());
  }

  private List<String> planOf(byte[] properties, Map<String, String> given) throws IOException {
    return plan(Files.write(directory.resolve("mine.properties"), properties).toString(), given);
  }

  private List<String> plan(String workload, Map<String, String> given) throws IOException {
    Path file = Files.writeString(directory.resolve("any.yaml"), "designs: [leveled]\n");
    Map<String, String> all = new TreeMap<>(given);
    all.put("workload.spec", workload);
    return lines(ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), all, Engines.all()));
  }

  private String write(String properties) throws IOException {
    return Files.writeString(directory.resolve("mine.properties"), properties).toString();
  }

  private List<String> planWith(String settings, Map<String, String> given) throws IOException {
    String yaml = "designs: [leveled]\nsettings: {" + settings + "}\n";
    return experimentPlan("any.yaml", yaml.getBytes(StandardCharsets.UTF_8), given);
  }

  private List<String> experimentPlan(String name, byte[] yaml) throws IOException {
    return experimentPlan(name, yaml, Map.of());
  }

  private List<String> experimentPlan(String name, byte[] yaml, Map<String, String> given) throws IOException {
    Path file = Files.write(directory.resolve(name), yaml);
    return lines(ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), given, Engines.all()));
  }

  /// The plan without the notices about the host's CPUs.
  private static List<String> lines(ExperimentPlan plan) {
    List<String> ofHost = ProcessMeter.notices().stream().map(notice -> "notice: " + notice).toList();
    return PlanText.lines(plan).stream().filter(line -> !ofHost.contains(line)).toList();
  }
}
