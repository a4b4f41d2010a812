package org.rumbench.analysis.answer;

import static org.rumbench.analysis.text.Names.list;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.Finding.AgainstBaseline;
import org.rumbench.analysis.answer.Finding.Alone;
import org.rumbench.analysis.answer.Finding.Best;
import org.rumbench.analysis.answer.Finding.CostOfFreshReads;
import org.rumbench.analysis.answer.Finding.Lead;
import org.rumbench.analysis.answer.Finding.Overload;
import org.rumbench.analysis.answer.Finding.Stale;
import org.rumbench.analysis.answer.Finding.Trend;
import org.rumbench.analysis.answer.Finding.Undecided;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.metric.PointLabels;
import org.rumbench.analysis.metric.Topic;
import org.rumbench.analysis.text.Groups;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.PairVerdict.Outcome;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.analysis.verdict.SweepCurves;
import org.rumbench.result.Cell;
import org.rumbench.result.RunRecord;

/// Words [Finding]s, a sentence each. A metric is never the subject, so no verb depends on its title.
final class FindingText {
  private static final MathContext RATIO_DIGITS = new MathContext(2);
  private static final String WHERE_COMPARED = " where compared";

  private final RunRecord run;
  private final Rivals rivals;

  FindingText(RunRecord run) {
    this.run = run;
    this.rivals = new Rivals(run, Rivals.Kind.DESIGNS);
  }

  List<String> sentences(List<Finding> findings) {
    TrendText trends = new TrendText(this);
    return findings.stream().map(finding -> switch (finding) {
      case Best best -> best(best.metric(), best.leads());
      case AgainstBaseline against -> againstBaseline(against.metric(), against.pairs());
      case Alone alone -> alone(alone.metric(), alone.values());
      case Undecided undecided -> undecided(undecided);
      case Trend trend -> trends.next(trend);
      case Stale stale -> capitalized(StaleReads.sentence(stale, this));
      case CostOfFreshReads cost -> capitalized(StaleReads.sentence(cost, this));
      case Overload overload -> overload.overloads().sentence();
    } + "." + PeakSpace.caveat(finding, rivals)).toList();
  }

  /// "wisckey writes the least; leveled writes 2.0 times as much", or "Fewest writes: bitcask and wisckey".
  private String best(Metric metric, List<Lead> leads) {
    Lead first = leads.getFirst();
    List<String> uncompared = leads.stream().flatMap(lead -> lead.uncompared().stream()).distinct().toList();
    boolean isPartial = rivals.measured(metric).stream().filter(each -> uncompared.contains(each.design()))
        .anyMatch(each -> rivals.verdicts(metric, each).stream().anyMatch(PairVerdict::isCompared));
    String remarks = remarks(leads.stream().anyMatch(Lead::hasTie), uncompared, isPartial);
    if (leads.size() == 1 && first.designs().size() == 1 && remarks.isEmpty()) {
      return winner(metric, first);
    }
    return leads.stream().map(lead -> names(metric, lead) + place(lead.values()))
        .collect(Collectors.joining("; ", label(metric) + ": ", remarks));
  }

  private String winner(Metric metric, Lead lead) {
    Topic topic = metric.words().topic();
    String best = names(metric, lead);
    String start = topic.isWorded() ? best + " " + topic.superlative
        : topic == Topic.THROUGHPUT ? best + " has the highest " + noun(metric) : label(metric) + ": " + best;
    String multiple = topic.isWorded() ? "; %s " + topic.multiple
        : metric.isMoreBetter() ? ", %2$s times that of %1$s" : "; that of %s is %s times as high";
    return start + place(lead.values()) + Optional.ofNullable(lead.widest()).flatMap(widest -> ratio(widest)
        .map(ratio -> multiple.formatted(name(metric, widest.subject().design(), lead.values()), ratio))).orElse("");
  }

  private static String remarks(boolean hasTie, List<String> uncompared, boolean isPartial) {
    List<String> remarks = new ArrayList<>(hasTie ? List.of("with ties") : List.of());
    if (!uncompared.isEmpty()) {
      remarks.add(list(uncompared) + (isPartial ? " not always compared" : " not compared"));
    }
    return remarks.isEmpty() ? "" : " (" + String.join("; ", remarks) + ")";
  }

  private String label(Metric metric) {
    Topic topic = metric.words().topic();
    return topic.isWorded() ? topic.label : (metric.isMoreBetter() ? "Highest " : "Lowest ") + noun(metric);
  }

  private String names(Metric metric, Lead lead) {
    return lead.designs().isEmpty()
        ? Placing.wordsOf(lead.values().stream().flatMap(own -> rivals.verdicts(metric, own).stream()).toList())
        : list(lead.designs().stream().map(design -> name(metric, design, lead.values())).toList());
  }

  /// With an asterisk if a warning affects its value at one of these points.
  private static String name(Metric metric, String design, List<CellSummary> values) {
    return Headlines.design(metric, design)
        + star(metric, values.stream().filter(each -> each.design().equals(design)).toList());
  }

  static String star(Metric metric, List<CellSummary> values) {
    return values.stream().allMatch(each -> each.doubts(metric).isEmpty()) ? "" : "*";
  }

  /// The larger value over the smaller, with two significant digits; empty if those show no difference.
  static Optional<String> ratio(PairVerdict pair) {
    double factor = Math.max(pair.ratio(), 1 / pair.ratio());
    return Optional.of(factor).filter(Double::isFinite).map(each -> new BigDecimal(each, RATIO_DIGITS).doubleValue())
        .filter(each -> each > 1).map(each -> String.format(Locale.ROOT, each < 10 ? "%.1f" : "%,.0f", each));
  }

  /// "wisckey writes less than rocksdb-blobdb, by a factor of 1.6", or for several pairs "Writes against the baseline:
  /// lower for wisckey; higher for leveled".
  private String againstBaseline(Metric metric, List<PairVerdict> pairs) {
    Collection<List<PairVerdict>> outcomes =
        Groups.grouped(pairs, pair -> pair.subject().design() + " " + pair.outcome()).values();
    PairVerdict widest = Collections.max(pairs, Comparator.comparingDouble(pair -> Math.abs(Math.log(pair.ratio()))));
    List<CellSummary> values = sides(pairs);
    String factor = ratio(widest).filter(_ -> outcomes.size() == 1)
        .map(each -> ", by a factor of " + (pairs.size() > 1 ? "up to " : "") + each).orElse("");
    Topic topic = metric.words().topic();
    if (outcomes.size() == 1 && (topic.isWorded() || topic == Topic.THROUGHPUT)) {
      String winner = (widest.isBetter() ? widest.subject() : widest.reference()).design();
      String loser = (widest.isBetter() ? widest.reference() : widest.subject()).design();
      String verb = topic.isWorded() ? topic.comparative : "has a higher " + noun(metric);
      return name(metric, winner, values) + " " + verb + " than "
          + name(metric, loser, values) + place(values) + factor;
    }
    List<String> baselines =
        pairs.stream().map(pair -> name(metric, pair.reference().design(), values)).distinct().toList();
    Map<String, List<String>> byDirection = new LinkedHashMap<>();
    outcomes.forEach(own -> byDirection
        .computeIfAbsent(own.getFirst().outcome() == Outcome.HIGHER ? "higher" : "lower", _ -> new ArrayList<>())
        .add(name(metric, own.getFirst().subject().design(), values)
            + place(own.stream().map(PairVerdict::subject).toList())));
    return byDirection.entrySet().stream().map(each -> each.getKey() + " for " + list(each.getValue()))
        .collect(Collectors.joining("; ", capitalized(noun(metric)) + " against "
            + (baselines.size() == 1 ? baselines.getFirst() : "the baselines") + ": ", factor));
  }

  /// It names its designs if others have no value.
  private String alone(Metric metric, List<CellSummary> values) {
    String designs = " for " + list(values.stream().map(CellSummary::design).distinct().toList());
    return capitalized(fullNoun(metric)) + ": " + range(metric, values) + (rivals.isOfOneDesign() ? "" : designs);
  }

  private String undecided(Undecided finding) {
    SweepCurves sweep = finding.sweep();
    List<String> clauses = new ArrayList<>();
    List<Metric> compared = finding.compared();
    List<CellSummary> span = finding.pairs().isEmpty() ? rivals.workloads() : sides(finding.pairs());
    if (!compared.isEmpty()) {
      String what = sweep != null ? "change" : finding.isOfBaselines() ? "difference from the baseline" : "difference";
      boolean isPartial = compared.stream().anyMatch(metric -> isPartial(finding, metric, span));
      clauses.add("no significant " + what + " in " + nouns(compared) + (isPartial ? WHERE_COMPARED : ""));
    }
    if (!finding.uncompared().isEmpty()) {
      clauses.add(Placing.Kind.NOT_COMPARED.words() + ": " + nouns(finding.uncompared()));
    }
    if (clauses.isEmpty()) {
      clauses.add(sweep == null ? "no metric ranks the designs" : "no metric can be compared");
    }
    return capitalized((sweep == null ? "" : sweep.span(span) + ", ") + String.join("; ", clauses));
  }

  private boolean isPartial(Undecided finding, Metric metric, List<CellSummary> span) {
    List<PairVerdict> pairs = finding.pairs().stream().filter(pair -> pair.metric().equals(metric)).toList();
    return !pairs.stream().allMatch(PairVerdict::isCompared)
        || (finding.sweep() != null && !whereCompared(finding.sweep(), span, sides(pairs)).isEmpty());
  }

  /// Limits a claim on a span if a design has a point there that was not compared; else empty.
  String whereCompared(SweepCurves sweep, List<CellSummary> span, List<CellSummary> compared) {
    boolean isWhole = rivals.workloads().stream()
        .filter(each -> !InapplicableDesigns.includes(each) && sweep.isWithin(each, span))
        .allMatch(own -> compared.stream().anyMatch(each -> each.name().equals(own.name())));
    return isWhole ? "" : WHERE_COMPARED;
  }

  static List<CellSummary> sides(List<PairVerdict> pairs) {
    return pairs.stream().flatMap(pair -> Stream.of(pair.subject(), pair.reference())).toList();
  }

  private String nouns(List<Metric> metrics) {
    return list(metrics.stream().map(metric -> noun(metric) + star(metric, rivals.measured(metric))).toList());
  }

  /// Where these values lie, after a space; empty if the run is finished and has one point.
  private String place(List<CellSummary> values) {
    boolean isFinished = Unfinished.of(run).isEmpty() && run.cells().stream().allMatch(Cell::isFinished);
    if (rivals.points().size() > 1) {
      return " " + SweepCurves.place(run, values, rivals.workloads(), isFinished);
    }
    String point = values.getFirst().pointName();
    return isFinished || point.isEmpty() ? "" : " " + PointLabels.phrase(point);
  }

  String noun(Metric metric) {
    Topic topic = metric.words().topic();
    return topic.isWorded() ? topic.noun : fullNoun(metric);
  }

  /// The name that goes with a value. A timing that was not simply measured says so.
  String fullNoun(Metric metric) {
    List<CellSummary> values = metric.isTimed() ? rivals.measured(metric) : List.of();
    return (values.stream().anyMatch(each -> each.shown().isSimulated()) ? "modelled " : "")
        + (values.stream().anyMatch(each -> each.shown().hasEmulatedDisk()) ? "emulated " : "")
        + Headlines.noun(metric).replace(" latency p", " p");
  }

  /// The lowest and the highest value, and the unit.
  static String range(Metric metric, List<CellSummary> values) {
    DoubleSummaryStatistics all = values.stream().mapToDouble(each -> each.median(metric)).summaryStatistics();
    return Stream.of(all.getMin(), all.getMax()).map(Units::number).distinct().collect(Collectors.joining(" to "))
        + star(metric, values) + unit(metric);
  }

  static String unit(Metric metric) {
    boolean isOfFileReads = metric.family() == MetricFamily.GET_READS || metric.family() == MetricFamily.SCAN_READS;
    String unit = isOfFileReads ? ValueTable.Column.of(metric).unit() : metric.unit();
    return unit.matches("×?") ? "" : " " + unit;
  }

  private static String capitalized(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }
}
