package org.rumbench.result;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an answer and a resume need from the plan of a run, so that neither reads its lines.
///
/// @param serialRocksdbWrites whether RocksDB ran, and several client threads wrote one at a time.
/// @param traces the trace of each point that replays one.
/// @param importWarnings what the imports of those traces could not follow.
/// @param history the lines of the plan on the run that this one repeats and on its resumes, in order.
/// @param setups the conditions of each point; absent in older records.
public record PlanFacts(
    boolean serialRocksdbWrites, List<PlannedTrace> traces, List<ImportWarning> importWarnings, List<String> history,
    @Nullable List<PlannedSetup> setups) {
  /// Copies the collections.
  public PlanFacts {
    traces = List.copyOf(traces);
    importWarnings = List.copyOf(importWarnings);
    history = List.copyOf(history);
    setups = setups == null ? null : List.copyOf(setups);
  }
}
