package org.rumbench.analysis.recorded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.result.Experiment;
import org.rumbench.result.ImportWarning;
import org.rumbench.result.PlanFacts;
import org.rumbench.result.PlannedTrace;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

class RecordedPlanTest {
  private static final PlanFacts NONE = new PlanFacts(false, List.of(), List.of(), List.of(), null);
  private static final List<String> HISTORY =
      List.of("notice: rerun of first", "notice: resumed at noon with 1 of 2 cells finished");
  /// In the wording of the releases that stored no facts.
  private static final List<String> LINES = List.of(
      "trace: csv format, 2,400 operations on 400 keys, over 6.00 s; SHA-256 00",
      "warning of the import: no sizes: all are assumed",
      "warning of the import at a, b: no times",
      "notice: client threads write one at a time, so RocksDB's write groups and concurrent inserts are not used",
      HISTORY.getFirst(),
      HISTORY.getLast());

  private final RunRecord plain;

  RecordedPlanTest(@TempDir Path root) throws IOException {
    plain = RunFixture.write(new RunStore(root), RunFixture.Plan.small()).record();
  }

  @Test
  void readsTheLinesOfAnOlderRecord() {
    RunRecord run = run(LINES, null);
    PlanFacts facts = RecordedPlan.facts(run);

    assertThat(facts.serialRocksdbWrites()).isTrue();
    assertThat(facts.traces()).containsExactly(new PlannedTrace(run.cells().getFirst().sweep(), 2_400));
    assertThat(facts.importWarnings())
        .containsExactly(new ImportWarning("", "no sizes: all are assumed"), new ImportWarning("a, b", "no times"));
    assertThat(facts.history()).isEqualTo(HISTORY);
  }

  @Test
  void ignoresTheLinesOfARecordWithFacts() {
    assertThat(RecordedPlan.facts(run(LINES, NONE))).isEqualTo(NONE);
  }

  @Test
  void findsNoFactsWithoutAPlan() {
    assertThat(RecordedPlan.facts(run(null, null))).isEqualTo(NONE);
  }

  private RunRecord run(@Nullable List<String> lines, @Nullable PlanFacts facts) {
    Experiment experiment = new Experiment("r", "", "", plain.experiment().designs(), List.of(), 1, null, null, null,
        null, null, null, lines, null, null, facts, "");
    return RunRecord.sealed(plain.id(), plain.provenance(), experiment, plain.floor(), plain.cells());
  }
}
