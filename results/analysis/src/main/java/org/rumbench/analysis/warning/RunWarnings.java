package org.rumbench.analysis.warning;

import static org.rumbench.analysis.text.Names.list;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.CompactionCycles;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.metric.PointLabels;
import org.rumbench.analysis.metric.Repeats;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.text.Names;
import org.rumbench.analysis.verdict.Obstacle;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.PairedRatio;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.analysis.warning.Warning.Group;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// The [Warning]s on some metrics of a run: from the marks of its cells, and from the pairs that must not be compared.
public final class RunWarnings {
  /// These keep a value from being compared, so their warning already gives the reason.
  private static final Set<MarkKind> BARRING = Set.of(MarkKind.OVERLOADED, MarkKind.UNCOUNTED_WRITES,
      MarkKind.OVER_BUDGET, MarkKind.CACHED_READS, MarkKind.LOCKSTEP, MarkKind.MISSED_WRITES, MarkKind.COPIES_DIFFER);
  private static final String RAREST_STALLS = "the rarest stalls";

  private final RunRecord run;
  private final List<CellSummary> summaries;
  private final List<Metric> metrics;
  private final Remedies remedies;

  private record Doubt(CellSummary summary, Metric metric, Cell cell, Mark mark) {
    /// Whether it comes from a store that seems to have no compaction, which no longer run would settle.
    boolean isOfUnreclaimedSpace() {
      return mark.cause() == MarkCause.UNRECLAIMED_SPACE;
    }
  }

  /// For those of the metrics that have a value.
  public RunWarnings(RunRecord run, List<Metric> metrics) {
    this.run = run;
    this.summaries = CellSummary.of(run);
    this.remedies = new Remedies(run);
    this.metrics = metrics.stream().distinct()
        .filter(metric -> run.cells().stream().anyMatch(cell -> metric.of(cell).isPresent())).toList();
  }

  /// Those of the marks that cast doubt on the metrics. [MissingValue] words uncounted writes and cached data.
  public List<Warning> ofMarks() {
    Stream<Warning> ofDesigns = Stream.of(MarkKind.values())
        .filter(kind -> Warnings.isDoubt(kind) && kind != MarkKind.CACHED_DATA && kind != MarkKind.UNCOUNTED_WRITES)
        .flatMap(kind -> ofKind(kind, doubts(kind)));
    return Stream.concat(ofDesigns, ofFloor()).distinct().toList();
  }

  private List<Doubt> doubts(MarkKind kind) {
    List<Doubt> doubts = new ArrayList<>();
    for (CellSummary summary : summaries.stream().filter(each -> each.marks().contains(kind)).toList()) {
      // A design that failed early has no metric.
      for (Metric metric : metrics.isEmpty() ? List.of(Metric.DATA_PER_NODE) : metrics) {
        for (Cell cell : Repeats.preferred(summary.cells(), metric)) {
          Warnings.marks(cell, metric).filter(mark -> mark.kind() == kind)
              .forEach(mark -> doubts.add(new Doubt(summary, metric, cell, mark.scoped())));
        }
      }
    }
    return doubts;
  }

  private Stream<Warning> ofKind(MarkKind kind, List<Doubt> doubts) {
    if (doubts.isEmpty()) {
      return Stream.empty();
    }
    String nouns = list(doubts.stream().map(each -> topic(each.metric)).distinct().toList());
    String designs = list(doubts.stream().map(each -> each.summary.design()).distinct().toList());
    boolean isOfModel = kind == MarkKind.HARNESS_LIMIT && doubts.stream().allMatch(each -> each.cell.isSimulated());
    String subject = designs + " "
        + (isOfModel ? "reached the limit of the simulated client, CPU or network" : Warnings.predicate(kind));
    String detail = "%s%s, which affects %s. For %s: %s.".formatted(subject, where(doubts),
        Group.of(doubts.getFirst().mark) == Group.FAILED ? "all metrics" : nouns,
        doubts.getFirst().summary.name(), doubts.getFirst().mark.reason());
    return doubts.stream().map(doubt -> {
      if (doubt.isOfUnreclaimedSpace()) {
        return ofUnreclaimedSpace(doubt, detail);
      }
      Group group = Group.of(doubt.mark);
      String summary = switch (group) {
        case TOO_SHORT -> topic(doubt.metric) + fewDesigns(doubt.metric, doubts);
        case NOISY_MACHINE -> "disturbed " + topic(doubt.metric);
        case NOT_COMPARABLE, FAILED, NO_EVENTS -> subject;
      };
      return new Warning(group, summary, remedies.of(doubt.mark, doubt.cell, doubt.metric), detail);
    });
  }

  private static Warning ofUnreclaimedSpace(Doubt doubt, String detail) {
    String summary = doubt.summary.design() + " reclaimed no space, so its files grow with the length of the run";
    return new Warning(Group.NOT_COMPARABLE, summary, Remedy.NONE, detail);
  }

  /// Names the designs whose throughput is in doubt if they are at most half, since the others are still ranked.
  private String fewDesigns(Metric metric, List<Doubt> doubts) {
    List<String> designs = doubts.stream().filter(each -> each.metric.equals(metric))
        .map(each -> each.summary.design()).distinct().toList();
    boolean areFew = 2L * designs.size() <= summaries.stream().map(CellSummary::design).distinct().count();
    return metric.equals(Metric.MAX_THROUGHPUT) && areFew ? " (for " + list(designs) + ")" : "";
  }

  private String where(List<Doubt> doubts) {
    List<String> points = doubts.stream().map(each -> each.summary.pointName()).distinct().toList();
    long all = summaries.stream().map(CellSummary::sweep).distinct().count();
    if (points.size() == all) {
      return "";
    }
    return points.size() > Names.MAX_NAMED
        ? " in " + points.size() + " of " + all + " cases"
        : " " + PointLabels.phrase(list(points));
  }

  private Stream<Warning> ofFloor() {
    return metrics.stream().filter(Metric::isLatency)
        .flatMap(metric -> run.floor().warnings(OfferedRate.phaseOf(metric)).stream())
        .filter(mark -> Warnings.isDoubt(mark.kind()))
        .filter(mark -> doubts(mark.kind()).stream().noneMatch(doubt -> doubt.metric.isLatency()))
        .map(mark -> new Warning(Group.of(mark), "the no-op engine's latency", Remedy.NONE,
            "The no-op engine " + Warnings.predicate(mark.kind()) + ": " + mark.reason() + "."));
  }

  /// For the designs whose latency phase was too short for the cycle of their largest compaction, or may have been.
  public Stream<Warning> ofShortPhases() {
    boolean hasTail =
        metrics.stream().anyMatch(metric -> metric.isLatency() && metric.family() != MetricFamily.MEDIAN_LATENCY);
    List<CellSummary> open = summaries.stream()
        .filter(each -> hasTail && each.shown().phase(Phase.RUN).filter(phase -> !phase.isClosedLoop()).isPresent())
        .toList();
    List<CellSummary> uncounted = open.stream().filter(each -> each.shown().eventSums() != null).toList();
    List<CellSummary> tooShort = open.stream()
        .filter(each -> each.shown().eventSums() == null)
        .filter(each -> each.median(Metric.COMPACTION_CYCLES) < CompactionCycles.ENOUGH)
        .toList();
    return Stream.concat(
        tooShort.stream().map(each -> new Warning(Group.TOO_SHORT, Warning.LATENCY,
            remedies.longer(each.shown(), Phase.RUN), fewCycles("spanned", tooShort))),
        uncounted.stream().map(_ -> new Warning(
            Group.NO_EVENTS, RAREST_STALLS, Remedy.NONE, fewCycles("may have spanned", uncounted))));
  }

  private static String fewCycles(String verb, List<CellSummary> doubtful) {
    return "The latency phase " + verb + " fewer than " + CompactionCycles.ENOUGH + " of the largest compactions of "
        + list(doubtful.stream().map(CellSummary::design).distinct().toList())
        + ", so a longer phase may show another tail.";
  }

  /// Why these pairs must not be compared. A pair that more data may decide has no warning.
  public Stream<Warning> ofVerdicts(Stream<PairVerdict> undecided) {
    return undecided.filter(pair -> !needsMoreData(pair)).flatMap(pair -> ofPair(pair).stream());
  }

  /// Why a pair is undecided, with the remedy if it needs a longer run.
  public static String reason(RunRecord run, PairVerdict pair) {
    return obstacle(pair)
        + (needsMoreData(pair) ? " (" + new Remedies(run).narrower(pair).text() + ")" : "");
  }

  private static String obstacle(PairVerdict pair) {
    return pair.obstacle() == Obstacle.NONE ? Obstacle.TOO_WIDE.reason() : pair.reason();
  }

  public static boolean needsMoreData(PairVerdict pair) {
    return pair.isCompared() || pair.obstacle() == Obstacle.NEEDS_REPEATS;
  }

  private Optional<Warning> ofPair(PairVerdict pair) {
    String noun = pair.metric().isLatency() ? Warning.LATENCY : Headlines.noun(pair.metric());
    String obstacle = obstacle(pair);
    String detail = Headlines.title(pair.metric()) + ", " + Placing.wordsOf(pair) + ": " + obstacle + ".";
    String phase = OfferedRate.phaseOf(pair.metric());
    if (Stream.of(pair.subject(), pair.reference()).anyMatch(each -> PairedRatio.hasTooFew(pair.metric(), each))) {
      return Optional.of(new Warning(Group.TOO_SHORT, noun, remedies.longer(pair.subject().shown(), phase), detail));
    }
    if (Stream.of(pair.subject(), pair.reference()).anyMatch(each -> PairedRatio.lacksEvents(pair.metric(), each))) {
      return Optional.of(new Warning(Group.NO_EVENTS, RAREST_STALLS, Remedy.NONE, detail));
    }
    if (pair.obstacle() == Obstacle.DISTURBED || pair.warnings().stream().anyMatch(BARRING::contains)
        || pair.lacksMetric() || pair.obstacle() == Obstacle.UNEQUAL_PARTS
        || (pair.obstacle() == Obstacle.UNEQUAL_TERMS && pair.warnings().contains(MarkKind.HARNESS_LIMIT))) {
      return Optional.empty();
    }
    Remedy remedy = switch (pair.obstacle()) {
      case UNEQUAL_RATES -> remedies.lowerRate(phase);
      case FAST_DISK -> remedies.measured();
      default -> Remedy.NONE;
    };
    String subject = pair.obstacle() == Obstacle.FEW_COMPACTIONS ? "some tails" : noun;
    return Optional.of(new Warning(Group.NOT_COMPARABLE, subject + ", since " + obstacle, remedy, detail));
  }

  private static String topic(Metric metric) {
    if (metric.family().has(MetricFamily.Trait.NEEDS_OVERWRITES) && Headlines.title(metric).contains(" amp")) {
      return Warning.AMPLIFICATION;
    }
    return metric.isLatency() ? Warning.LATENCY : Headlines.noun(metric);
  }
}
