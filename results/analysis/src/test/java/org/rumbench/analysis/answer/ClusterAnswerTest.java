package org.rumbench.analysis.answer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.analysis.ChangedRuns;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// An answer has the cluster's amplifications where the replication varies, and elsewhere says whose it has.
class ClusterAnswerTest {
  private static final String PER_REPLICA = "Amplifications are per replica.";

  @TempDir private Path root;

  private RunRecord run(String key, String... values) throws IOException {
    return RunFixture.write(new RunStore(root),
        new RunFixture.Plan("r", 7, List.of("leveled", "bitcask"), key, List.of(values), 1, 2, 50, "", "")).record();
  }

  private RunAnswer answer(String key, String... values) throws IOException {
    RunRecord run = run(key, values);
    return RunAnswer.of(ChangedRuns.cells(run, cell -> ChangedRuns.meanSpace(cell, 1.5)), List.of());
  }

  @ParameterizedTest
  @CsvSource({"cluster.replicas, 1, 3", "cluster.readQuorum, 1, 2", "cluster.writeQuorum, 1, 2",
      "cluster.level, one, all", "cluster.readPolicy, ask-r, ask-all"})
  void theCostsOfTheClusterLead(String key, String first, String second) throws IOException {
    RunAnswer answer = answer(key, first, second);

    assertThat(answer.table().metrics())
        .startsWith(Metric.CLUSTER_WRITE, Metric.CLUSTER_SPACE_MEAN, Metric.CLUSTER_FILE_READS)
        .doesNotContain(Metric.ENGINE_WRITE, Metric.ENGINE_SPACE_MEAN, Metric.FILE_READS);
    assertThat(answer.metrics()).startsWith(Metric.CLUSTER_WRITE);
    assertThat(answer.table().notes()).doesNotContain(PER_REPLICA);
  }

  @Test
  void anotherAnswerSaysOnceThatItsAmplificationsArePerReplica() throws IOException {
    RunAnswer answer = answer("threads", "1", "2");

    assertThat(answer.table().metrics()).containsExactly(Metric.ENGINE_SPACE);
    assertThat(answer.sentence() + answer.details() + answer.table().caption()).containsOnlyOnce("per replica");
    assertThat(answer.table().notes()).contains(PER_REPLICA);
  }

  @Test
  void simulatedStaleReadsComeWithTheSlowLinksThatCauseThem() throws IOException {
    RunRecord real = ChangedRuns.settings(
        run("cluster.level", "one", "all"), Map.of("link.slowShare", "0.02", "link.slowMillis", "10"), "run");
    RunRecord simulated = ChangedRuns.cells(real, ChangedRuns::simulated);
    String note = "Slow links delay 2 % of the message batches by 10 ms on average, and those behind them, "
        + "which raises both stale reads and latency.";

    assertThat(notes(simulated, Metric.STALE_READS)).contains(note);
    assertThat(notes(simulated, Metric.ENGINE_WRITE)).doesNotContain(note);
    assertThat(notes(real, Metric.STALE_READS)).doesNotContain(note);
    assertThat(notes(ChangedRuns.settings(simulated, Map.of("link.slowShare", "0"), "run"), Metric.STALE_READS))
        .noneMatch(each -> each.startsWith("Slow links"));
  }

  private static List<String> notes(RunRecord run, Metric metric) {
    return DesignTable.of(new Rivals(run, Rivals.Kind.DESIGNS), List.of(metric)).notes();
  }
}
