package org.rumbench.analysis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.result.Direction;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;

/// The designs that are better than every other in a figure, as far as the repeats can tell: by the rank-sum test, with one
/// correction over all pairs, figures and sweep points, and by enough to count ([FigureChange#LEAST]).
///
/// Designs that took turns are judged by their [PairedRatio]s instead.
///
/// Response times at different rates have no leader, nor do modelled times or those of a busy machine.
public final class Leaders {
  private final List<Duel> duels;
  /// By point and metric, where designs took turns: the leader, if there is one.
  private final Map<Contest, Optional<String>> pairedLeaders = new HashMap<>();

  private record Contest(int point, Metric metric) {}

  /// Two designs in one figure at one point.
  record Duel(
      int point, Metric metric, String first, String second, SamplePair values, OptionalDouble correctedPValue) {
    Duel(int point, Metric metric, String first, String second, SamplePair values) {
      this(point, metric, first, second, values, OptionalDouble.empty());
    }

    private boolean isOf(int index, Metric figure, String design) {
      return point == index && metric.equals(figure) && (first.equals(design) || second.equals(design));
    }

    private boolean isWonBy(String design) {
      double ratio = values.medianRatio();
      return correctedPValue.isPresent() && correctedPValue.getAsDouble() < Comparison.SIGNIFICANCE
          && Math.abs(ratio - 1) >= FigureChange.LEAST
          && (ratio > 1 == metric.isMoreBetter() ? second : first).equals(design);
    }
  }

  private Leaders(List<Duel> duels) {
    this.duels = duels;
  }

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

  /// Compares all designs in all these figures; `points` has the summaries of each sweep point.
  public static Leaders of(List<Metric> metrics, List<List<CellSummary>> points) {
    List<Duel> duels = new ArrayList<>();
    Map<Contest, Optional<String>> pairedLeaders = new HashMap<>();
    for (int point = 0; point < points.size(); point++) {
      List<CellSummary> designs = points.get(point);
      for (Metric metric : metrics) {
        List<PairedRatio> pairs = pairs(metric, designs);
        if (!pairs.isEmpty()) {
          pairedLeaders.put(new Contest(point, metric), winnerOfAll(pairs, metric, designs));
        } else if (metric.spec().direction() != Direction.NONE && obstacle(metric, designs).isEmpty()) {
          add(duels, point, metric, designs);
        }
      }
    }
    Leaders leaders = judged(duels);
    leaders.pairedLeaders.putAll(pairedLeaders);
    return leaders;
  }

  private static List<PairedRatio> pairs(Metric metric, List<CellSummary> designs) {
    return IntStream.range(0, designs.size()).boxed()
        .flatMap(i -> designs.subList(0, i).stream().flatMap(other -> PairedRatio.of(metric, designs.get(i), other).stream()))
        .toList();
  }

  private static Optional<String> winnerOfAll(List<PairedRatio> pairs, Metric metric, List<CellSummary> designs) {
    long rivals = designs.stream().filter(each -> each.values(metric).length > 0).count() - 1;
    List<String> winners = pairs.stream().flatMap(pair -> pair.winner().stream()).map(CellSummary::design).toList();
    return winners.stream().filter(winner -> Collections.frequency(winners, winner) == rivals).findFirst();
  }

  /// Whether the designs of a point are compared in a metric by their turns.
  boolean isPaired(int point, Metric metric) {
    return pairedLeaders.containsKey(new Contest(point, metric));
  }

  /// Judges all of them together.
  static Leaders judged(List<Duel> duels) {
    Iterator<OptionalDouble> pValues = Comparison.correctedPValues(duels.stream().map(Duel::values).toList()).iterator();
    return new Leaders(duels.stream()
        .map(each -> new Duel(each.point, each.metric, each.first, each.second, each.values, pValues.next())).toList());
  }

  private static void add(List<Duel> duels, int point, Metric metric, List<CellSummary> designs) {
    for (int i = 0; i < designs.size(); i++) {
      for (int j = i + 1; j < designs.size(); j++) {
        SamplePair values = new SamplePair(designs.get(i).values(metric), designs.get(j).values(metric));
        if (!values.isEmpty()) {
          duels.add(new Duel(point, metric, designs.get(i).design(), designs.get(j).design(), values));
        }
      }
    }
  }

  /// Why no number of such repeats would rank these designs in a metric.
  public static Optional<String> obstacle(Metric metric, List<CellSummary> designs) {
    if (metric.isTimed() && designs.stream().anyMatch(summary -> summary.shown().isSimulated())) {
      return Optional.of("times are modelled");
    }
    String phase = Objects.requireNonNullElse(metric.spec().phase(), Phase.RUN);
    if (metric.isLatency() && OfferedRate.common(designs, phase).isEmpty()) {
      return Optional.of("the offered rates differ");
    }
    if (designs.stream().anyMatch(summary -> summary.warnings(metric).contains(MarkKind.OVER_BUDGET))) {
      return Optional.of("a design exceeded its memory budget");
    }
    if (designs.stream().anyMatch(summary -> summary.warnings(metric).contains(MarkKind.CACHED_READS))) {
      return Optional.of("a design's reads did not reach the device");
    }
    Optional<String> ofTurns = designs.stream()
        .flatMap(each -> PairedRatio.obstacle(metric, each).map(obstacle -> each.design() + " " + obstacle).stream())
        .findFirst();
    if (ofTurns.isPresent()) {
      return ofTurns;
    }
    return designs.stream().anyMatch(summary -> summary.warnings(metric).contains(MarkKind.DISTURBED))
        ? Optional.of("the machine disturbed the run")
        : Optional.empty();
  }

  /// Whether any two designs differ significantly in a metric at any point.
  boolean separates(Metric metric) {
    return duels.stream()
        .anyMatch(duel -> duel.metric.equals(metric) && (duel.isWonBy(duel.first) || duel.isWonBy(duel.second)));
  }

  /// The design that leads in a figure at the point with the given index; empty if none does.
  public Optional<String> at(int point, Metric metric) {
    Optional<String> paired = pairedLeaders.get(new Contest(point, metric));
    if (paired != null) {
      return paired;
    }
    return duels.stream().filter(duel -> duel.point == point && duel.metric.equals(metric))
        .flatMap(duel -> Stream.of(duel.first, duel.second)).distinct()
        .filter(design -> duels.stream().filter(duel -> duel.isOf(point, metric, design)).allMatch(duel -> duel.isWonBy(design)))
        .findFirst();
  }

  /// Repeats of each design that are needed to find a leader in every figure.
  public int neededRepeats() {
    return Comparison.neededRepeats(duels.size());
  }
}
