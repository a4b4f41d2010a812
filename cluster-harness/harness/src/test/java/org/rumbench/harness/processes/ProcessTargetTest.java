package org.rumbench.harness.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Agreement;
import org.rumbench.result.Cell;
import org.rumbench.result.Event;
import org.rumbench.result.EventKind;
import org.rumbench.result.Layer;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.system.JvmFlags;

/// Runs on real node processes. Times are the machine's and decide nothing.
@EnabledOnOs(OS.LINUX)
class ProcessTargetTest {
  private static final String EXPERIMENT = """
      name: small
      question: Do processes measure what one JVM does?
      designs: [leveled]
      settings:
        target: processes
        workload: {records: 1000, overwrites: 1}
        cluster.timeoutMillis: 20000
        run: {seconds: 3, rate: 100}
        jvm: {heapMiB: 128, gc: serial}
        floor: false
      phases: [run]
      """;

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "faults | power node=1 at=1 for=1 | only kill and pause",
      "faults | cut node=1 at=1 for=1 | only kill and pause",
      "faults | slow-disk node=1 at=1 for=1 times=2 | only kill and pause",
      "faults | clock node=1 at=1 for=1 millis=5 | only kill and pause",
      "cluster.eventLoops | 1 | separate threads",
      "jvm.heapMiB | 1000000000 | needs 4 heaps",
      "jvm.recording | true | only the driver"})
  void thePlanRefusesWhatProcessesCannotDo(String key, String value, String reason) throws IOException {
    ExperimentFile file = ExperimentFile.find(file(), directory);
    assertThatThrownBy(() -> ExperimentPlan.of(file, Map.of(key, value), Engines.all()))
        .isInstanceOf(UserException.class).hasMessageContaining(reason);
  }

  @Test
  @Tag("deep")
  void aRunWithSignalsVerifiesAndWritesWhatAnEmbeddedOneDoes() throws Exception {
    Cell cell = run("processes", Map.of("faults", "pause node=1 at=0.2 for=0.5; kill node=2 at=2 for=0.5"));
    Cell embedded = run("embedded", Map.of("target", "embedded", "run.seconds", "1"));

    assertThat(writeAmplification(cell) / writeAmplification(embedded)).isBetween(0.9, 1.1);
    Agreement agreement = Objects.requireNonNull(Objects.requireNonNull(cell.faults()).agreement());
    assertThat(agreement.keys()).isEqualTo(1000);
    assertThat(cell.events()).filteredOn(event -> event.kind() == EventKind.FLUSH).extracting(Event::node)
        .contains("node-0", "node-1", "node-2");
    Map<String, Double> usage =
        Objects.requireNonNull(Objects.requireNonNull(cell.studies()).get("node")).observations();
    assertThat(usage).doesNotContainKey("node.ledger-gap@node1")
        .extractingByKeys("node.cpu@node0", "node.cpu@node2", "node.resident@node1", "node.ledger-gap@node2")
        .allMatch(value -> value > 0);
  }

  /// A parent with one running and one stopped node process.
  static final class Parent {
    static void main() throws IOException {
      List<NodeProcess> children = Stream.of("running", "stopped")
          .map(name -> new NodeProcess(name, List.of(), JvmFlags.REQUIRED, System.out::println)).toList();
      children.forEach(child -> child.ping().join());
      children.getLast().pause();
      System.out.println(children.getLast().pid());
      System.in.readAllBytes();
    }

    private Parent() {}
  }

  @Test
  @Tag("deep")
  void noChildOutlivesAKilledParentEvenIfItIsStopped() throws Exception {
    Process parent = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
        System.getProperty("java.class.path"), Parent.class.getName()).start();
    List<ProcessHandle> children = List.of();
    try {
      long stopped = Long.parseLong(parent.inputReader(UTF_8).readLine());
      children = parent.descendants().toList();
      assertThat(children).as("two nodes and a shell").hasSize(3);
      Waiting.until(() -> state(stopped) == 'T', "SIGSTOP");
      parent.toHandle().destroyForcibly();
      for (ProcessHandle child : children) {
        Waiting.until(() -> state(child.pid()) == 'Z', "the end of process " + child);
      }
    } finally {
      parent.destroyForcibly();
      children.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /// As `ps` prints it; `Z` also for a process that is gone.
  private static char state(long pid) {
    try {
      String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
      return stat.charAt(stat.lastIndexOf(')') + 2);
    } catch (IOException e) {
      return 'Z';
    }
  }

  private static double writeAmplification(Cell cell) {
    return Objects.requireNonNull(cell.comparable(Layer.ENGINE).orElseThrow().writtenPerClientByte());
  }

  private Cell run(String name, Map<String, String> given) throws Exception {
    Path run = directory.resolve(name);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    int status = new ExperimentRun(new Home(directory), "./rumbench run small", new PrintStream(output, true, UTF_8))
        .run(file(), given, run);
    assertThat(status).as(output.toString(UTF_8)).isIn(ExperimentRun.FINE, ExperimentRun.OVERLOADED);
    assertThat(RunChecks.verify(run)).isEmpty();
    return RunStore.load(run).record().cells().getFirst();
  }

  private String file() throws IOException {
    return Files.writeString(directory.resolve("small.yaml"), EXPERIMENT).toString();
  }
}
