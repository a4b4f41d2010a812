package org.rumbench.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.RunStore;

  /// Nightly, because it loads Cassandra for over a minute. `RunningNodeTest` runs an experiment with forced flushes on
  /// it.
/// Runs the `cassandra` experiment on one node, to check that its memtables are effectively the same size.
@Tag("server")
@Tag("deep")
final class EqualFlushesTest {
  @Test
  @Tag("nightly")
  void flushCountsDifferByLessThanAFifth(@TempDir Path directory) throws Exception {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    int status = new ExperimentRun(Home.present(), "test", new PrintStream(text, true, StandardCharsets.UTF_8)).run(
        "cassandra",
        Map.of("engines", "size-tiered", "floor", "false", "cluster.nodes", "1", "cluster.replicas", "1",
            "cluster.readQuorum", "1", "cluster.writeQuorum", "1", "max.seconds", "2", "run.seconds", "2"),
        directory.resolve("run"));

    assertThat(status).as(text.toString(StandardCharsets.UTF_8)).isIn(ExperimentRun.FINE, ExperimentRun.OVERLOADED);
    assertThat(directory.resolve("run").resolve(RunStore.REPORT_FILE)).content(StandardCharsets.UTF_8)
        .containsPattern("Flush counts differ by up to 1?\\d\\D");
  }
}
