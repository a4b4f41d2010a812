package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.Finding.AgainstBaseline;
import org.rumbench.analysis.answer.Finding.Alone;
import org.rumbench.analysis.answer.Finding.Best;
import org.rumbench.analysis.answer.Finding.Lead;
import org.rumbench.analysis.answer.Finding.Undecided;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.metric.Topic;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.analysis.warning.CpuContention;
import org.rumbench.result.Direction;
import org.rumbench.result.RunRecord;

/// Chooses the findings on designs that are compared with each other or with their baselines.
final class Findings {
  private Findings() {}

  /// The metrics that may be a finding, in the order of the findings: the `asked` ones, and then by [Topic].
  static List<Metric> inOrder(RunRecord run, List<Metric> asked, List<Metric> columns) {
    Stream<Metric> others = columns.stream().filter(metric -> metric.spec().direction() != Direction.NONE)
        .sorted(Comparator.comparing(metric -> metric.words().topic()));
    return Stream.concat(asked.stream(), others).distinct()
        .filter(metric -> metric.family() == MetricFamily.MEDIAN_LATENCY
            || CpuContention.sentences(run, List.of(metric)).isEmpty())
        .toList();
  }

  /// The columns that may follow the metrics which an experiment names. It was not set up for them, so they must have
  /// a topic and no warning.
  static List<Metric> others(List<Metric> named, ValueTable table, Rivals rivals) {
    return table.metrics().stream().filter(metric -> named.isEmpty() || (metric.words().topic() != Topic.OTHER
        && rivals.measured(metric).stream().allMatch(each -> each.doubts(metric).isEmpty()))).toList();
  }

  /// The metrics without a decided pair share one finding. It stands last, unless one of them was asked for.
  static List<Finding> of(RunRecord run, Rivals rivals, List<Metric> asked, ValueTable table) {
    List<Metric> metrics = inOrder(run, asked, others(asked, table, rivals));
    List<Finding> findings = new ArrayList<>();
    boolean explainsTails = UndecidedTails.sentence(run, table).isPresent();
    List<PairVerdict> undecided = new ArrayList<>();
    int place = Finding.MAX;
    for (Metric metric : metrics.stream().filter(each -> !(explainsTails && each.isLatency())).toList()) {
      List<CellSummary> values = rivals.measured(metric);
      List<PairVerdict> pairs = values.stream().flatMap(own -> rivals.verdicts(metric, own).stream()).toList();
      List<PairVerdict> decided = pairs.stream().filter(PairVerdict::isDecided).toList();
      if (pairs.isEmpty() && !values.isEmpty()) {
        findings.add(new Alone(metric, values));
      } else if (decided.isEmpty()) {
        undecided.addAll(pairs);
        place = asked.contains(metric) && !pairs.isEmpty() ? Math.min(place, findings.size()) : place;
      } else if (rivals.hasBaselines()) {
        findings.add(new AgainstBaseline(metric, decided));
      } else {
        best(metric, new Leads(metric, rivals).over(values, false)).ifPresent(findings::add);
      }
    }
    if (!undecided.isEmpty() || (findings.isEmpty() && !table.isEmpty())) {
      findings.add(Math.min(place, findings.size()), new Undecided(null, rivals.hasBaselines(), undecided));
    }
    return findings.stream().limit(Finding.MAX).toList();
  }

  static Optional<Finding> best(Metric metric, List<Lead> leads) {
    return Optional.<Finding>of(new Best(metric, leads))
        .filter(_ -> leads.stream().anyMatch(lead -> !lead.designs().isEmpty()));
  }
}
