package org.rumbench.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.datastax.oss.driver.api.core.CqlSession;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Cell;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;
import org.rumbench.result.TimelineRow;

/// Goal: a real node is driven, its counters are read, and it is left as it was found. Method: a node is started here, and
/// an experiment is given it as a cluster that runs already. Its time limits are those of a machine that does much else.
@Tag("server")
final class RunningNodeTest {
  private static final Map<String, String> ONE_NODE = Map.of("cluster.nodes", "1", "cluster.replicas", "1",
      "cluster.readQuorum", "1", "cluster.writeQuorum", "1", "cluster.timeoutMillis", "30000",
      CassandraSettings.PATIENCE, "900");
  private static final int SIGINT = 2;

  @TempDir
  private static Path data;

  private static @Nullable LocalNodes started;

  @TempDir
  private Path directory;

  @BeforeAll
  static void startANode() {
    started = LocalNodes.start(SettingsMappingTest.settings(ONE_NODE), data, () -> false);
  }

  @AfterAll
  static void endTheNode() {
    node().close();
  }

  private static LocalNodes node() {
    return Objects.requireNonNull(started);
  }

  @Test
  void anExperimentLeavesASoundRunAndNoKeyspace() throws IOException, InterruptedException {
    Path run = run(Map.of("engines", "size-tiered", "workload.records", "1000", "run.seconds", "3", "run.arrival", "closed"));
    Cell cell = RunStore.load(run).record().cells().getFirst();
    assertThat(cell.isComplete()).isTrue();
    assertThat(Metric.TABLE_WRITE.of(cell).orElseThrow()).isGreaterThan(0.5);
    assertThat(Metric.STALE_READS.of(cell)).as("one replica").hasValue(0);
    assertThat(Metric.TABLE_READ.of(cell).orElseThrow()).isBetween(0.01, 10.0);
    assertThat(Metric.ENGINE_WRITE.of(cell)).as("never beside ours").isEmpty();

    try (CqlSession session = CqlSession.builder().addContactPoint(node().contactPoints().getFirst())
        .withLocalDatacenter("0").build()) {
      assertThat(session.getMetadata().getKeyspace("rumbench")).as("dropped").isEmpty();
    }
  }

  /// Method: only writes, since the kernel counts answers to reads as well. The log is mapped into memory, where it counts
  /// nothing.
  ///
  /// Nightly, because it writes for half a minute. The first test reads the same counters.
  @Test
  @Tag("nightly")
  void theKernelCountsTheSameBytes() throws IOException, InterruptedException {
    long before = writtenByNode();
    Path run = run(Map.of("engines", "leveled", "workload.records", "4000", "workload.ycsb.fieldcount", "1",
        "workload.ycsb.fieldlength", "10000", "workload.ycsb.readproportion", "0", "workload.ycsb.updateproportion", "1",
        "run.operations", "1000"));
    long byKernel = writtenByNode() - before;
    long byCassandra = RunStore.load(run).timeline().stream().mapToLong(TimelineRow::writtenIssuedBytes).sum();
    assertThat(byCassandra).isGreaterThan(50_000_000).isCloseTo(byKernel, withinPercentage(5));
  }

  /// Ctrl-C reaches every process of a terminal, and the cell still asks for the counters of its nodes.
  @Test
  void theNodeIgnoresCtrlC() throws IOException {
    long ignored = Long.parseUnsignedLong(ofNode("status", "SigIgn:"), 16);
    assertThat(ignored & (1L << (SIGINT - 1))).isNotZero();
  }

  private static long writtenByNode() throws IOException {
    return Long.parseLong(ofNode("io", "wchar:"));
  }

  /// What the kernel says of the node's process.
  private static String ofNode(String file, String name) throws IOException {
    long pid = ProcessHandle.current().children().mapToLong(ProcessHandle::pid).max().orElseThrow();
    return Files.readAllLines(Path.of("/proc", Long.toString(pid), file)).stream()
        .filter(line -> line.startsWith(name)).findFirst().orElseThrow().substring(name.length()).strip();
  }

  /// Runs an experiment on the node as on any cluster, and returns where the results are. That a busy machine misses the
  /// rate is none of this test's business.
  private Path run(Map<String, String> asked) throws IOException, InterruptedException {
    Map<String, String> given = new TreeMap<>(ONE_NODE);
    given.putAll(Map.of("target", "cassandra", "max.seconds", "3", "max.extraSeconds", "0"));
    given.putAll(asked);
    given.put(CassandraSettings.CONTACT_POINTS, "127.0.0.1:" + node().contactPoints().getFirst().getPort());
    given.put(CassandraSettings.JMX, "127.0.0.1:" + node().jmx().getFirst().getPort());
    given.put("jvm.jitWarmUpSeconds", "1");
    Path out = directory.resolve("run");
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrintStream terminal = new PrintStream(text, true, StandardCharsets.UTF_8);
    int status = new ExperimentRun(Home.present(), "test", terminal).run("quickstart", given, out);
    assertThat(status).as(text.toString(StandardCharsets.UTF_8)).isIn(ExperimentRun.FINE, ExperimentRun.OVERLOADED);
    assertThat(RunChecks.verify(out)).isEmpty();
    return out;
  }
}
