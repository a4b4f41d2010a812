package org.rumbench.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TurnChecksTest {
  @Test
  void aRatioNeedsBothOfItsCells(@TempDir Path root) throws IOException {
    RunRecord run = TurnFixture.inTurns(RunFixture.write(new RunStore(root), RunFixture.Plan.small()).record(), _ -> 1);

    assertThat(violations(RunJson.read(RunJson.write(run)).cells())).isEmpty();
    assertThat(violations(run.cells().subList(1, 4))).isNotEmpty()
        .allMatch(violation -> violation.relation() == Relation.REFERENCE);
  }

  private static List<Violation> violations(List<Cell> cells) {
    Findings findings = new Findings();
    TurnChecks.check(cells, findings);
    return findings.toList();
  }
}
