package org.rumbench.harness.run;

import java.util.List;
import java.util.Optional;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.TailSimulation;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// A run with its answers, which are computed once for both its text and its next step.
///
/// @param stored    the run as it is stored
/// @param completed the same with the results that its studies derive
public record AnsweredRun(
    StoredRun stored, StoredRun completed, List<StudyView> studies, RunAnswer answer,
    Optional<TailSimulation> simulation) {
  /// Computes the answers, and loads the simulation of a quickstart.
  public static AnsweredRun of(StoredRun stored) {
    StoredRun completed = Studies.complete(stored);
    List<StudyView> studies = Studies.views(completed);
    RunAnswer answer = WhatIf.answer(completed.record(), studies);
    return new AnsweredRun(stored, completed, studies, answer, TailSimulation.of(stored));
  }

  /// The answer that the terminal shows without `--details`. That of a quickstart draws on both of its parts.
  public RunAnswer briefAnswer() {
    return simulation.filter(TailSimulation::hasTable).map(each -> QuickstartTable.answer(this, each)).orElse(answer);
  }
}
