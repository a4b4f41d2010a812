package org.rumbench.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.Main;
import org.rumbench.harness.cell.CellProcess;
import org.rumbench.harness.machine.Home;
import org.rumbench.result.Cell;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.OperationCount;
import org.rumbench.result.Phase;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.Entropy;
import org.rumbench.workload.Driver;
import org.rumbench.workload.StreamHash;
import org.rumbench.workload.WorkloadSpec;
import org.rumbench.workload.system.WorkloadFiles;

/// Goal: two drivers do together what one would. Method: two processes of the command line on one real node, merged by a
/// third; the sums are held against the parts, and the operations against those of one driver.
@Tag("server")
final class SeveralDriversTest {
  private static final Map<String, String> ONE_NODE = Map.of("cluster.nodes", "1", "cluster.replicas", "1",
      "cluster.readQuorum", "1", "cluster.writeQuorum", "1", "cluster.timeoutMillis", "30000");
  private static final long PATIENCE_MINUTES = 15;

  private final List<Process> started = new ArrayList<>();

  @TempDir
  private Path directory;

  /// Those that a failure left behind; the processes that they started end with them.
  @AfterEach
  void endAll() {
    started.forEach(Process::destroyForcibly);
  }

  @Test
  void theirPartsMergeToTheRunOfOne() throws IOException, InterruptedException {
    Map<String, String> node = new TreeMap<>(ONE_NODE);
    node.put(CassandraSettings.PATIENCE, "900");
    try (LocalNodes nodes =
        LocalNodes.start(SettingsMappingTest.settings(node), directory.resolve("data"), () -> false)) {
      Map<String, String> given = new TreeMap<>(ONE_NODE);
      given.putAll(Map.of("target", "cassandra", "engines", "size-tiered", "workload.records", "1000", "max.seconds", "2",
          "run.seconds", "2", "run.rate", "100", "jvm.heapMiB", "256"));
      given.putAll(Map.of("workload.overwrites", "0.5", "drivers.waitSeconds", "600"));
      given.put(CassandraSettings.CONTACT_POINTS, "127.0.0.1:" + nodes.contactPoints().getFirst().getPort());
      given.put(CassandraSettings.JMX, "127.0.0.1:" + nodes.jmx().getFirst().getPort());

      // The first driver comes last: the other one waits for it.
      Process second = start("second", drive("2/2", given, "second"));
      Process first = start("first", drive("1/2", given, "first"));
      ends("first", first);
      ends("second", second);
      ends("merge", start("merge", List.of("merge", directory.resolve("second").toString(),
          directory.resolve("first").toString(), "--out", directory.resolve("merged").toString())));

      try (CqlSession session = CqlSession.builder().addContactPoint(nodes.contactPoints().getFirst())
          .withLocalDatacenter("0").build()) {
        assertThat(session.getMetadata().getKeyspace("rumbench")).as("dropped").isEmpty();
      }
    }
    checkSums(cell("merged"), List.of(cell("first"), cell("second")));
  }

  private static void checkSums(Cell merged, List<Cell> parts) {
    WorkloadSpec spec = WorkloadFiles.load("a", Map.of("workload.records", "1000"));
    assertThat(merged.workload().operationStreamHash()).as("that of one driver")
        .isEqualTo(Driver.streamHash(spec, Entropy.of(1), StreamHash.coveredOperations(spec)).hex());
    assertThat(merged.phase(Phase.LOAD).orElseThrow().okOperations()).isEqualTo(1_000);
    for (Phase phase : merged.phases()) {
      List<Phase> shares = parts.stream().map(part -> part.phase(phase.name()).orElseThrow()).toList();
      for (OperationCount count : phase.operations()) {
        assertThat(count.ok()).as(phase.name() + " " + count.operation()).isPositive().isEqualTo(shares.stream()
            .flatMap(each -> each.operations().stream()).filter(each -> each.operation().equals(count.operation()))
            .mapToLong(OperationCount::ok).sum());
      }
      for (LatencySummary latency : phase.latencies()) {
        assertThat(latency.count()).as(latency.file()).isEqualTo(shares.stream()
            .flatMap(each -> each.latency(latency.operation(), latency.kind()).stream()).mapToLong(LatencySummary::count).sum());
      }
    }
  }

  private Cell cell(String run) throws IOException {
    assertThat(RunChecks.verify(directory.resolve(run))).as(run).isEmpty();
    return RunStore.load(directory.resolve(run)).record().cells().getFirst();
  }

  private List<String> drive(String shard, Map<String, String> given, String out) {
    List<String> arguments = new ArrayList<>(List.of("drive", "in-memory", "--shard", shard, "--out", directory.resolve(out).toString()));
    given.forEach((key, text) -> arguments.addAll(List.of("--set", key + "=" + text)));
    return arguments;
  }

  private Process start(String name, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m"));
    command.addAll(CellProcess.REQUIRED_FLAGS);
    // A test runner may hide the class path in the manifest of a jar of its own.
    String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    command.addAll(List.of("-Drumbench.home=" + Home.present().directory(), "-cp", classPath, Main.class.getName()));
    command.addAll(arguments);
    Process process = new ProcessBuilder(command).redirectErrorStream(true)
        .redirectOutput(directory.resolve(name + ".txt").toFile()).start();
    started.add(process);
    return process;
  }

  /// That a rate is missed on a busy machine (status 3) is none of this test's business.
  private void ends(String name, Process process) throws IOException, InterruptedException {
    assertThat(process.waitFor(PATIENCE_MINUTES, TimeUnit.MINUTES)).as(name + " ends").isTrue();
    assertThat(process.exitValue()).as(Files.readString(directory.resolve(name + ".txt"), StandardCharsets.UTF_8)).isIn(0, 3);
  }
}
