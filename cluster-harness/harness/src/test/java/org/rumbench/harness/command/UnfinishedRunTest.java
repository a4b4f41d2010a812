package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.runtime.Texts.inOrder;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.RunStore;

/// Goal: a run that lacks cells says so first, and its next step finishes it. Method: a simulated sweep of six cells,
/// whose record goes to a device that is always full from one cell on.
@Tag("deep")
class UnfinishedRunTest {
  private static final Path FULL_DEVICE = Path.of("/dev/full");
  private static final String EXPERIMENT = """
      designs: [leveled, bitcask]
      settings:
        target: simulated
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        workload: {spec: a, records: 300, overwrites: 1}
        max.operations: 100
      sweep: {workload.ycsb.fieldlength: [10, 100, 400]}
      phases: [max]
      figures: [engine-write]
      """;

  @TempDir
  private Path directory;

  static boolean hasFullDevice() {
    return Files.exists(FULL_DEVICE);
  }

  @Test
  @EnabledIf("hasFullDevice")
  void aDiskThatFillsInTheFirstCellLeavesARunToResume() throws Exception {
    String told = runUntilFullIn(1);

    checkSaysSoFirst(told, "Unfinished: 0 of 6 cells finished.");
    checkResumeFinishes(told);
  }

  @Test
  @EnabledIf("hasFullDevice")
  void aDiskThatFillsInALaterCellLeavesNoClaimAboutEveryPoint() throws Exception {
    String told = runUntilFullIn(5);

    assertThat(List.of(told, output(0, "results show " + run()), report()))
        .noneMatch(text -> text.contains("at every point"));
    checkSaysSoFirst(told, "Unfinished: 4 of 6 cells finished.");
    Path page = directory.resolve("comparison.html");
    assertThat(output(0, "compare " + run() + " " + run() + " -o " + page))
        .startsWith("The base is unfinished: 4 of 6 cells finished.\nThe candidate is unfinished: 4 of 6");
    assertThat(page).content(UTF_8).containsPattern(inOrder("The base is unfinished: 4 of 6", "Verdict: "));
    Files.createFile(directory.resolve("pom.xml")); // Only a checkout unpacks archives below itself.
    Path archive = directory.resolve("run.zip");
    output(0, "results pack " + run() + " " + archive);
    assertThat(output(0, "results show " + archive)).startsWith("Unfinished").doesNotContain("--resume");
    checkResumeFinishes(told);
    assertThat(report()).contains("at every point");
  }

  @Test
  @Tag(JvmGuard.FORKS)
  void aCellThatRunsOutOfMemoryLeadsToALargerHeap() throws IOException {
    Path file = Files.writeString(directory.resolve("large.yaml"), """
        designs: [leveled]
        settings:
          target: simulated
          cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
          workload: {spec: a, records: 62000, overwrites: 0, zeroValues: false}
          jvm.heapMiB: 64
          max.operations: 100
        phases: [max]
        """);

    String told = output(1, "run " + file + " --out " + run());

    assertThat(List.of(told, output(0, "results show " + run()), report())).allSatisfy(text -> assertThat(text)
        .contains("Unfinished: 0 of 1 cell finished, and 1 failed.", file + " --set jvm.heapMiB=128")
        .doesNotContain("--resume"));
  }

  private void checkSaysSoFirst(String told, String line) throws IOException {
    assertThat(told).contains("\n\n" + line + "\n").containsOnlyOnce("Next, ").doesNotContain("Exception");
    assertThat(told.lines().filter(each -> each.contains("FAILED")))
        .singleElement().asString().startsWith("FAILED before the end: " + run().getParent() + ": ");
    assertThat(output(0, "results show " + run())).startsWith(line).contains("  ./rumbench run --resume " + run());
    assertThat(output(0, "results show --all " + run())).startsWith(line);
    assertThat(output(0, "verify " + run())).isEqualTo(line + "\nsound: " + run() + "\n");
    assertThat(report().substring(report().indexOf("<p class=\"answer\">")))
        .startsWith("<p class=\"answer\">" + line).contains("./rumbench run --resume sweep");
  }

  private void checkResumeFinishes(String told) throws IOException {
    String command = told.lines().filter(line -> line.startsWith("  ./rumbench ")).findFirst().orElseThrow();

    assertThat(List.of(output(0, command.substring("  ./rumbench ".length())), output(0, "results show " + run()),
        output(0, "verify " + run()), output(0, "compare " + run() + " " + run()), report()))
        .noneMatch(text -> text.contains("nfinished") || text.contains("--resume"));
    assertThat(RunStore.load(run()).record().cells()).hasSize(6);
  }

  private String runUntilFullIn(int cell) throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("sweep.yaml"), EXPERIMENT);
    ByteArrayOutputStream told = new ByteArrayOutputStream() {
      private boolean isFull;

      @Override
      public void flush() {
        if (!isFull && toString(UTF_8).contains("[" + cell + "/6]")) {
          isFull = true;
          fillTheDisk();
        }
      }
    };
    PrintStream terminal = new PrintStream(told, true, UTF_8);
    int status = new ExperimentRun(new Home(directory), "./rumbench run " + file, terminal)
        .run(file.toString(), Map.of(), run());
    assertThat(status).isEqualTo(ExperimentRun.FAILED);
    return told.toString(UTF_8);
  }

  private void fillTheDisk() {
    try (Stream<Path> drafts = Files.list(run().getParent())) {
      Files.createSymbolicLink(drafts.findFirst().orElseThrow().resolve(".run.json.draft"), FULL_DEVICE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path run() {
    return directory.resolve("runs/sweep");
  }

  private String report() throws IOException {
    return Files.readString(run().resolve(RunStore.REPORT_FILE));
  }

  private String output(int status, String line) {
    ByteArrayOutputStream told = new ByteArrayOutputStream();
    PrintStream before = System.out;
    String home = System.setProperty("rumbench.home", directory.toString());
    System.setOut(new PrintStream(told, true, UTF_8));
    try {
      int actual = RumbenchCommand.execute(new PrintWriter(told, true, UTF_8), line.split(" ", -1));
      assertThat(actual).as("%s: %s", line, told).isEqualTo(status);
    } finally {
      System.setOut(before);
      System.getProperties().compute("rumbench.home", (_, _) -> home);
    }
    return told.toString(UTF_8);
  }
}
