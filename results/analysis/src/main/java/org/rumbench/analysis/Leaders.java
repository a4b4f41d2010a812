package org.rumbench.analysis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The best of several designs in a metric, by the [PairVerdict] on each two of them.
public final class Leaders {
  private Leaders() {}

  /// The design that is decidedly better than each other one that has a value; empty if there is none, or no other.
  public static Optional<CellSummary> best(Metric metric, List<CellSummary> designs) {
    List<CellSummary> rivals = withValue(metric, designs);
    return rivals.stream()
        .filter(own -> rivals.size() > 1 && against(metric, own, rivals).allMatch(PairVerdict::isBetter))
        .findFirst();
  }

  /// The designs with a value that no other one decidedly beats.
  public static List<CellSummary> unbeaten(Metric metric, List<CellSummary> designs) {
    List<CellSummary> rivals = withValue(metric, designs);
    return rivals.stream().filter(own -> against(metric, own, rivals).noneMatch(PairVerdict::isWorse)).toList();
  }

  private static List<CellSummary> withValue(Metric metric, List<CellSummary> designs) {
    return designs.stream().filter(each -> each.values(metric).length > 0).toList();
  }

  private static Stream<PairVerdict> against(Metric metric, CellSummary own, List<CellSummary> rivals) {
    return rivals.stream().filter(each -> !each.name().equals(own.name()))
        .map(each -> PairVerdict.of(metric, own, each));
  }
}
