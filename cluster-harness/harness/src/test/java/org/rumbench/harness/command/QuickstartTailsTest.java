package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.answer.TailSimulation;
import org.rumbench.harness.cell.FaultyFactory;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.planner.RunInputs;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Cell;
import org.rumbench.result.Directories;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunStore;

/// The two parts of the quickstart, in a home whose built-in experiments are tiny.
@Tag("deep")
class QuickstartTailsTest {
  private static final String QUICKSTART = """
      name: quickstart
      designs: [leveled, bitcask]
      settings:
        target: engine
        floor: false
        workload: {records: 300, overwrites: 1}
        max.operations: 100
        run: {rate: 200, operations: 20}
      phases: [max, run]
      """;
  private static final String TAILS = """
      name: quickstart-tails
      designs: [leveled, bitcask]
      settings:
        target: simulated
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        workload: {records: 100, overwrites: 0, ycsb: {fieldcount: 1, fieldlength: 1000}}
      phases: [{name: run, rate: 1300, seconds: 2}]
      answer: {metrics: [read-p99, read-p999]}
      """;
  private static final String SIMULATED = "Simulated on busy cloud disks: ";

  private final String classPath = System.getProperty("java.class.path");
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  @TempDir private Path home;

  @BeforeEach
  void install() throws IOException {
    Files.createFile(home.resolve("pom.xml")); // Only a checkout keeps runs and unpacked archives below itself.
    Path experiments = Files.createDirectories(new Home(home).experiments());
    Files.writeString(experiments.resolve("quickstart.yaml"), QUICKSTART);
    Files.writeString(experiments.resolve("quickstart-tails.yaml"), TAILS);
  }

  @AfterEach
  void uninstallPlugins() {
    System.setProperty("java.class.path", classPath);
    Thread.currentThread().setContextClassLoader(loader);
  }

  @Test
  void bothPartsAnswerAndEveryCommandKnowsWhichRunItReads() throws IOException {
    String told = output(0, "run quickstart --set workload.seed=7 --out " + run());

    assertHasBothAnswers(told);
    assertThat(told).contains("1 kB records").containsIgnoringWhitespaces("at 1,300 op/s")
        .containsOnlyOnce("\nresults ");
    assertThat(RunStore.load(run()).record().cells()).hasSize(2).noneMatch(Cell::isSimulated);
    assertThat(RunStore.load(simulation()).record().provenance().configuration()).containsEntry("workload.seed", "7");
    assertThat(output(0, "verify " + run())).containsSubsequence("sound: ", "sound: ", "its simulation");
    assertThat(output(0, "compare " + run() + " " + run()))
        .contains("Write amplification", "simulated").doesNotContain("missing");
    assertThat(run().resolve("percentiles.csv")).content()
        .contains("\nsimulated-tails/bitcask_r1,bitcask,,1,run,READ,");
    assertThat(told).containsPattern("\n\\[2/2] bitcask: modelled read p99 [0-9.*]+ ms\n")
        .contains("\n  ./rumbench run quickstart --set workload.seed=7 --no-simulation\n");
    assertThat(output(0, "run --resume " + run())).contains("is complete");
    for (String option : new String[] {"", " --summary"}) {
      Path archive = home.resolve("run.zip");
      output(0, "results pack " + run() + " " + archive + option);
      assertThat(output(0, "verify " + archive)).contains("sound: " + archive + ", its simulation");
      assertThat(output(0, "results show " + archive + " --details"))
          .containsSubsequence(TailSimulation.MEASURED, SIMULATED);
    }
    RunArchive.packTopLevel(run(), home.resolve("public.zip"));
    assertThat(output(0, "verify " + home.resolve("public.zip"))).contains("its simulation");

    Path again = home.resolve("again");
    assertThat(execute("rerun " + run() + " --out " + again).text)
        .contains("[simulation]", "quickstart --engines leveled,bitcask --set workload.seed=7 --no-simulation");
    Directories.delete(again.resolve(RunStore.SIMULATION_DIRECTORY));
    assertThat(execute("compare " + run() + " " + again).text)
        .containsIgnoringWhitespaces("missing in the candidate: simulated tails");

    Path record = simulation().resolve(RunStore.RECORD_FILE);
    Files.writeString(record, Files.readString(record).replace("\"1300\"", "\"1301\""));
    assertThat(output(1, "verify " + run())).contains("broken relations in " + run() + ", its simulation");
  }

  @ParameterizedTest
  @ValueSource(strings = {"quickstart --workload b", "quickstart --set workload.records=200", "quickstart --repeats 2",
      "quickstart --no-simulation", "--workload a", "COPY"})
  void onlyTheUnchangedBuiltInExperimentHasASimulation(String arguments) throws IOException {
    Path copy = Files.writeString(home.resolve("quickstart.yaml"), QUICKSTART);

    assertThat(output(0, "run " + arguments.replace("COPY", copy.toString()) + " --plan"))
        .doesNotContain("simulation: ");
    assertThat(output(0, "run quickstart --engines bitcask --plan")).contains("\nsimulation: ");
  }

  @Test
  void aChangedWorkloadHasOneAnswer() {
    assertThat(output(0, "run quickstart --engines bitcask --workload b --out " + run()))
        .doesNotContain("simulation", TailSimulation.MEASURED);
    assertThat(run().resolve(RunStore.SIMULATION_MARKER)).doesNotExist();
  }

  @Test
  void thePlannedTimeIncludesTheSimulation() throws IOException {
    Files.writeString(new Home(home).experiments().resolve("quickstart-tails.yaml"),
        TAILS.replace("seconds: 2", "seconds: 2000000"));

    assertThat(output(0, "run quickstart --plan")).containsPattern("time: about \\d+ h");
    assertThat(output(0, "run quickstart --plan --no-simulation")).containsPattern("time: about \\d+ s");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[2/2]", "[simulation]"})
  void aResumeFinishesWhatAnInterruptLeft(String line) throws Exception {
    ByteArrayOutputStream told = new ByteArrayOutputStream();
    AtomicReference<ExperimentRun> running = new AtomicReference<>();
    running.set(new ExperimentRun(new Home(home), "./rumbench run quickstart", new PrintStream(told, true, UTF_8) {
      @Override
      public void flush() {
        if (told.toString(UTF_8).contains(line)) {
          running.get().interrupt();
        }
      }

      @Override
      public void write(byte[] bytes, int offset, int length) {
        super.write(bytes, offset, length);
        flush();
      }
    }));

    assertThat(running.get().run("quickstart", Map.of(), run())).isEqualTo(ExperimentRun.INTERRUPTED);

    boolean isMeasured = line.equals("[simulation]");
    assertThat(told.toString(UTF_8)).contains("  ./rumbench run --resume " + run() + "\n")
        .contains(isMeasured ? "The simulation of the tails is unfinished: 0 of 2" : TailSimulation.NO_RESULT);
    assertThat(told.toString(UTF_8).contains("Unfinished: ")).isEqualTo(!isMeasured);
    assertThat(output(0, "verify " + run())).containsIgnoringCase("simulation");
    assertThat(run().resolve(RunStore.REPORT_FILE)).content().contains("simulation of the tails", "--resume");
    String record = Files.readString(run().resolve(RunStore.RECORD_FILE));
    assertHasBothAnswers(output(0, "run quickstart --resume " + run()));
    assertThat(Files.readString(run().resolve(RunStore.RECORD_FILE)).equals(record)).isEqualTo(isMeasured);
    assertThat(output(0, "verify " + run())).doesNotContain("nfinished");
  }

  @Test
  void aSimulationThatCannotStartSaysWhyAfterTheMeasuredAnswer() throws IOException {
    Path tails = new Home(home).experiments().resolve("quickstart-tails.yaml");
    Files.writeString(tails, TAILS.replace("settings:\n", "settings:\n  jvm.heapMiB: 2000000000\n"));

    assertThat(output(1, "run quickstart --engines bitcask --out " + run())).containsSubsequence(
        "amplification", TailSimulation.NO_RESULT, "FAILED to simulate the tails: bitcask_r1 needs", "\nreport ");

    Path killed = Files.createDirectory(run().resolve(".simulated-tails-1"));
    Files.createFile(killed.resolve("draft"));
    output(0, "results pack " + run() + " " + home.resolve("run.zip"));
    assertThat(RunArchive.unpack(home.resolve("run.zip"), home).resolve(killed.getFileName())).doesNotExist();
    Files.writeString(tails, TAILS);
    Path inputs = run().resolve(RunInputs.FILE);
    String ofThisBuild = Files.readString(inputs);
    Files.writeString(inputs, ofThisBuild.replaceFirst("build: .*", "build: another"));
    assertThat(output(2, "run --resume " + run())).contains("cannot resume", "build another");
    Files.writeString(inputs, ofThisBuild);
    assertHasBothAnswers(output(0, "run --resume " + run()));
  }

  @Test
  void aPluginIsSimulatedAndItsFailureThereFailsTheRunButLeavesTheMeasuredResult() throws IOException {
    String command = "run quickstart --engines leveled,faulty --plugins " + FaultyFactory.writeJar(home) + " --out ";
    Path experiments = new Home(home).experiments();
    Files.writeString(experiments.resolve("quickstart.yaml"), withFault(QUICKSTART, "CALLBACK_AFTER_KILL"));
    Files.writeString(experiments.resolve("quickstart-tails.yaml"), withFault(TAILS, "CALLBACK_AFTER_KILL"));

    assertThat(output(0, command + home.resolve("sound"))).containsPattern("(?s) modelled\n.*\nfaulty +[0-9]")
        .doesNotContain("failed", "not simulated");

    Files.writeString(experiments.resolve("quickstart-tails.yaml"), withFault(TAILS, "STOPS"));
    assertThat(output(1, command + run()))
        .containsSubsequence("1 of 2 cells finished, and 1 failed", " modelled\n", "\nfaulty ", " failed\n")
        .contains("The first failed cell is faulty_r1").doesNotContain("Unfinished: ", "--resume");
  }

  private static String withFault(String experiment, String fault) {
    return experiment.replace("settings:\n", "settings:\n  engine.faulty.fault: " + fault + "\n");
  }

  private void assertHasBothAnswers(String told) throws IOException {
    assertThat(told).containsSubsequence("amplification", "read p99", "\nbitcask  ").containsOnlyOnce("\nbitcask  ")
        .containsIgnoringWhitespaces("The tails assume").doesNotContain("nfinished", TailSimulation.NO_RESULT);
    assertThat(run().resolve(RunStore.REPORT_FILE)).content()
        .containsSubsequence(TailSimulation.MEASURED, "amplification", SIMULATED, "read p99", "bitcask")
        .contains("Compaction has no rate limit here", "These times are modelled.", "Over time")
        .doesNotContain("nfinished", TailSimulation.NO_RESULT);
  }

  private Path run() {
    return home.resolve("runs/first");
  }

  private Path simulation() {
    return run().resolve(RunStore.SIMULATION_DIRECTORY);
  }

  private record Told(int status, String text) {}

  /// A busy machine may overload the measured part, which is no concern here.
  private String output(int status, String line) {
    Told told = execute(line);
    assertThat(told.status == ExperimentRun.OVERLOADED ? 0 : told.status).as("%s: %s", line, told.text)
        .isEqualTo(status);
    return told.text;
  }

  private Told execute(String line) {
    ByteArrayOutputStream told = new ByteArrayOutputStream();
    PrintStream before = System.out;
    String earlierHome = System.setProperty("rumbench.home", home.toString());
    System.setOut(new PrintStream(told, true, UTF_8));
    try {
      int status = RumbenchCommand.execute(new PrintWriter(told, true, UTF_8), line.split(" ", -1));
      return new Told(status, told.toString(UTF_8));
    } finally {
      System.setOut(before);
      System.getProperties().compute("rumbench.home", (_, _) -> earlierHome);
    }
  }
}
