package org.rumbench.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.result.Experiment;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// The answer of a sweep names the best design along its axis, and a change only where the verdicts have one.
class SweepSentenceTest {
  @TempDir private Path root;

  private RunRecord run(String key, String... values) throws IOException {
    return RunFixture.write(new RunStore(root.resolve(key)),
        new RunFixture.Plan("r", 7, List.of("leveled", "bitcask"), key, List.of(values), 1, 2, 50, "", "")).record();
  }

  /// Bitcask's space is 1.5 at every point, and that of `leveled` as given.
  private String sentence(double small, double medium, double large) throws IOException {
    Map<String, Double> leveled = Map.of("100", small, "1kB", medium, "10000", large);
    RunRecord run = ChangedRuns.cells(run("value-bytes", "10000", "100", "1kB"), cell -> {
      double space = cell.design().equals("bitcask")
          ? 1.5
          : Objects.requireNonNull(leveled.get(cell.sweep().get("value-bytes")));
      return ChangedRuns.steadySpace(cell, space, space - 0.01, space + 0.01);
    });
    return new SweepSentence(run, SweepAxis.of(run).orElseThrow()).of(List.of(Metric.ENGINE_SPACE_MEAN));
  }

  @Test
  void namesWhereTheBestDesignChanges() throws IOException {
    assertThat(sentence(1.1, 2, 3)).endsWith(
        ": the best design changes between 100 and 1,000 B (leveled at 100 B; bitcask at 1,000 to 10,000 B).");
  }

  @Test
  void anOlderRecordWithAnInterruptedCellClaimsNothingOfEveryPoint() throws IOException {
    RunRecord run = ChangedRuns.cells(run("value-bytes", "100", "1000", "10000"), cell -> {
      double space = cell.design().equals("bitcask") ? 1.5 : 1.1;
      return cell.sweep().containsValue("10000")
          ? cell.withMarks(List.of(new Mark(MarkKind.PARTIAL, "interrupted")))
          : ChangedRuns.steadySpace(cell, space, space - 0.01, space + 0.01);
    });

    assertThat(new SweepSentence(run, SweepAxis.of(run).orElseThrow()).of(List.of(Metric.ENGINE_SPACE_MEAN)))
        .contains("leveled is best at 100 to 1,000 B").doesNotContain("every point");
  }

  @Test
  void aTieLiesWithinTheChange() throws IOException {
    assertThat(sentence(1.1, 1.5, 3))
        .contains("no significant difference at 1,000 B", "changes between 100 and 10,000 B");
  }

  @Test
  void aTieAloneIsNoChange() throws IOException {
    assertThat(sentence(1.1, 1.1, 1.5))
        .endsWith(": leveled is best at 100 to 1,000 B; no significant difference at 10,000 B.");
  }

  @Test
  void namesAreAnsweredByTheDesignsAtEach() throws IOException {
    RunRecord run = run("workload", "a", "b");
    Experiment own = run.experiment();
    RunRecord ofWrites = new RunRecord(1, run.id(), run.provenance(), new Experiment(own.name(), "", "", own.designs(),
        own.sweepKeys(), 1, null, null, List.of("engine-write"), null, ""), run.floor(), run.cells(), "");

    assertThat(RunAnswer.of(ofWrites, List.of()).sentence())
        .contains("is lowest for bitcask with YCSB A and YCSB B", "With YCSB B instead of YCSB A");
  }

  @Test
  void aRemedyReplacesAnOptionThatWouldContradictIt() {
    assertThat(Remedy.set("run.rate", 2500).addedTo("./rumbench run quickstart --rate 5000 --memory 8MiB"))
        .isEqualTo("./rumbench run quickstart --memory 8MiB --set run.rate=2500");
  }

  @Test
  void aRemedySetsNothingThatIsSwept() throws IOException {
    RunRecord run = ChangedRuns.settings(run("seconds", "5", "10"), Map.of(), "./rumbench run --sweep seconds=5,10");

    assertThat(new Remedies(run).seconds("run", 20).text()).isEqualTo("raise run.seconds in --sweep");
  }

  @Test
  void anAxisHasTheNameAndARoundUnit() throws IOException {
    SweepAxis memtable = SweepAxis.of(run("engine.leveled.memtableBytes", "512k", "2m")).orElseThrow();

    assertThat(memtable.title()).isEqualTo("memtableBytes, KiB");
    assertThat(memtable.values()).containsOnlyKeys(512.0, 2048.0);
    assertThat(SweepAxis.of(run("reads", "0.7", "95%")).orElseThrow().values()).containsOnlyKeys(70.0, 95.0);
    assertThat(SweepAxis.of(run("data", "20MB", "1GB")).orElseThrow().title()).isEqualTo("data, MB");
    assertThat(SweepAxis.of(run("durability", "none", "synced"))).isEmpty();
  }
}
