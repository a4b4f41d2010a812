package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.result.RunStore;

/// The shipped gossip experiment at a small size, from the command line to its report.
class GossipRunTest {
  @TempDir
  private Path directory;

  private static String command(int status, String... arguments) {
    StringWriter text = new StringWriter();
    assertThat(RumbenchCommand.execute(new PrintWriter(text, true), arguments)).as("%s", text).isEqualTo(status);
    return text.toString();
  }

  private String run(int status, String... settings) {
    return command(status, Stream.concat(
        Stream.of("run", "../../workloads/experiments/gossip.yaml", "--out", directory.resolve("run").toString()),
        Stream.of(settings).map(setting -> "--set=" + setting)).toArray(String[]::new));
  }

  private static double metric(Path run, String point, String name) throws IOException {
    return RunStore.load(run).record().cells().stream().filter(cell -> cell.id().contains(point))
        .flatMap(cell -> cell.studyResults().values().stream()).flatMap(study -> study.metrics().stream())
        .filter(value -> value.metric().key().equals("gossip." + name + "@20-members"))
        .findFirst().orElseThrow().value();
  }

  @Test
  @Tag("deep")
  void gossipSendsLessAndDetectsLater() throws IOException {
    run(0, "gossip.maxMembers=20", "workload.records=100", "run.seconds=1", "run.rate=100", "jvm.heapMiB=256");
    Path run = directory.resolve("run");
    command(0, "verify", run.toString());

    assertThat(metric(run, "gossip", "messages")).isBetween(4.0 * 20 * 3, 4.0 * 20 * 4);
    assertThat(metric(run, "all-to-all", "traffic") * 1024 / (4 * 20 * 19)).as("bytes per message, with headers")
        .isBetween(60.0, 100.0);
    assertThat(metric(run, "gossip", "detection-time")).isGreaterThan(metric(run, "all-to-all", "detection-time"));
    assertThat(run.resolve("report.html")).content(StandardCharsets.UTF_8)
        .contains("all-to-all: 20 idle members send 1,520 messages")
        .as("two colours for the lines of one design").contains("s20 d0", "s19 d0");
  }

  @Test
  void thePlanRefusesWhatTheModelCannotDo() {
    assertThat(run(2, "gossip.lossPercent=11")).contains("above the limit of 10");
    assertThat(run(2, "target=embedded")).contains("needs target=simulated");
  }
}
