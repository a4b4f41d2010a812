package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.harness.cell.FaultyFactory;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.store.Store;

/// An uncaught exception ends a node's own process, but not a program that embeds a cluster.
@Tag("deep")
class NodeAbortTest {
  /// More than the faulty engine serves before it throws.
  private static final int GETS = 30;

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      OWN_THREAD_THROWS | compactor: java.lang.ArithmeticException: planted
      GET_THROWS        | java.lang.OutOfMemoryError: Cannot reserve direct buffer memory
      """)
  void aNodeExitsWithTheCauseAndARestartRecoversIt(String fault, String cause) throws IOException {
    String port = TestNodes.freePorts(1).getFirst();
    String start = "node n --plugins " + FaultyFactory.writeJar(directory).getFileName();
    try (TestNodes nodes = new TestNodes(directory)) {
      TestNodes.Started node = nodes.process(start + " --listen " + port + " --new " + port
          + " --engine faulty --set engine.faulty.fault=" + fault).awaitServing();
      nodes.thread("client -c " + port + " put portugal Lisbon").expect(0);

      for (int i = 0; i < GETS && !node.output().toString().contains("\tat "); i++) {
        nodes.thread("client -c " + port + " get portugal").exit().join();
      }

      Waiting.until(node.exit()::isDone, "the end of the node");
      assertThat(node.expect(1).lines().toList().getLast())
          .startsWith("rumbench: uncaught exception in thread ").endsWith(cause);
      nodes.process(start).awaitServing();
      assertThat(nodes.thread("client -c " + port + " get portugal").expect(0)).isEqualTo("Lisbon");
    }
  }

  @Test
  void aProgramOutlivesAnUncaughtExceptionInItsCluster() throws IOException {
    List<String> command = TestNodes.java(getClass().getName());
    command.add(FaultyFactory.writeJar(directory).toString());

    try (TestNodes nodes = new TestNodes(directory)) {
      assertThat(nodes.process(command).expect(0)).contains("ArithmeticException: planted").endsWith("Lisbon");
    }
  }

  /// Takes the jar of the faulty engine, and reads from a cluster of it before and after its threads have thrown.
  static void main(String[] arguments) throws InterruptedException {
    Plugins.add(arguments[0]);
    Map<String, String> settings = Map.of("engine.faulty.fault", "OWN_THREAD_THROWS", "cluster.timeoutMillis", "60000");
    try (Store store = Store.startCluster("faulty", Path.of("cluster"), settings)) {
      store.put("portugal", "Lisbon");
      IntStream.range(0, 3 * GETS).forEach(_ -> store.get("portugal"));
      for (Thread thread : Thread.getAllStackTraces().keySet()) {
        if (thread.getName().equals("compactor")) {
          thread.join();
        }
      }
      IO.println(store.get("portugal").orElseThrow());
    }
  }
}
