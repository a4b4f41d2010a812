package org.rumbench.analysis.verdict;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;

/// What the [PairVerdict]s between the points of a curve say of one metric.
///
/// @param points those of the curve that have a value which may be ranked
/// @param pairs  each of them against the one before it, and against the lowest and the highest before it
public record CurveTrend(Metric metric, List<CellSummary> points, List<PairVerdict> pairs, boolean isOrdered) {
  /// How a curve changes.
  public enum Course {
    RISES,
    FALLS,
    RISES_THEN_FALLS,
    FALLS_THEN_RISES,
    /// It turns more than once, or its points have no order.
    DIFFERS
  }

  public static CurveTrend of(Metric metric, List<CellSummary> curve, boolean isOrdered) {
    List<CellSummary> points = curve.stream().filter(each -> Placing.isRanked(metric, each)).toList();
    List<PairVerdict> pairs = new ArrayList<>();
    IntToDoubleFunction value = index -> points.get(index).median(metric);
    int lowest = 0;
    int highest = 0;
    for (int later = 1; later < points.size(); later++) {
      for (int earlier : new TreeSet<>(List.of(lowest, highest, later - 1))) {
        pairs.add(PairVerdict.of(metric, points.get(later), points.get(earlier)));
      }
      lowest = value.applyAsDouble(later) < value.applyAsDouble(lowest) ? later : lowest;
      highest = value.applyAsDouble(later) > value.applyAsDouble(highest) ? later : highest;
    }
    return new CurveTrend(metric, points, pairs, isOrdered);
  }

  /// The decided pairs, and those that lie far apart and lack only repeats. Beside a decided pair, noisy ones that lie
  /// far apart count too, since they may go the other way.
  public List<PairVerdict> changes() {
    boolean hasDecided = pairs.stream().anyMatch(PairVerdict::isDecided);
    return pairs.stream().filter(pair -> pair.isDecided() || (factor(pair) > PairVerdict.MAX_CLOSE_RATIO
        && (lacksRepeats(pair) || (hasDecided && pair.isCompared())))).toList();
  }

  private static boolean lacksRepeats(PairVerdict pair) {
    return !pair.isCompared() && pair.obstacle() == Obstacle.NEEDS_REPEATS;
  }

  /// Whether it changes in a direction in which no pair is decided.
  public boolean isTentative() {
    return changes().stream().collect(Collectors.groupingBy(CurveTrend::isRise)).values().stream()
        .anyMatch(alike -> alike.stream().noneMatch(PairVerdict::isDecided));
  }

  private static double factor(PairVerdict pair) {
    return Math.max(pair.ratio(), 1 / pair.ratio());
  }

  private static boolean isRise(PairVerdict pair) {
    return pair.ratio() > 1;
  }

  /// The course of a curve with [#changes].
  public Course course() {
    List<Boolean> rises = new ArrayList<>();
    CellSummary turn = points.getFirst();
    for (PairVerdict pair : changes()) {
      boolean continues = !rises.isEmpty() && rises.getLast() == isRise(pair);
      if (points.indexOf(pair.reference()) >= points.indexOf(turn) && !continues) {
        rises.add(isRise(pair));
        turn = pair.reference();
      }
    }
    if (!isOrdered || rises.size() > 2) {
      return Course.DIFFERS;
    }
    if (rises.size() == 2) {
      return rises.getFirst() ? Course.RISES_THEN_FALLS : Course.FALLS_THEN_RISES;
    }
    return rises.getFirst() ? Course.RISES : Course.FALLS;
  }

  public CellSummary lowest() {
    return Collections.min(points, Comparator.comparingDouble(each -> each.median(metric)));
  }

  public CellSummary highest() {
    return Collections.max(points, Comparator.comparingDouble(each -> each.median(metric)));
  }
}
