package org.rumbench.result;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the first sentence and chart of a report are about.
///
/// @param metrics keys of one to eight metrics.
/// @param compare one of [#COMPARISONS]; absent when the experiment's shape decides.
/// @param distinct true if a table of workloads has one row for each distinct quantity; otherwise absent.
public record AnswerSpec(List<String> metrics, @Nullable String compare, @Nullable Boolean distinct) {
  /// The designs with each other, each design with its baseline, or the points of the sweep.
  public static final List<String> COMPARISONS = List.of("designs", "baseline", "sweep");

  /// Copies the list.
  public AnswerSpec {
    metrics = List.copyOf(metrics);
  }
}
