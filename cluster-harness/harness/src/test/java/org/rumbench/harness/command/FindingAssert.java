package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.Finding;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.CurveTrend;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Placing;

/// Holds the fields of an answer's findings against the entries of its table.
final class FindingAssert {
  private final ValueTable table;

  private FindingAssert(ValueTable table) {
    this.table = table;
  }

  static void agreeWithTable(RunAnswer answer) {
    assertThat(answer.sentences()).hasSizeBetween(Math.max(1, answer.findings().size()), Finding.MAX);
    answer.findings().forEach(new FindingAssert(answer.table())::check);
  }

  private void check(Finding finding) {
    switch (finding) {
      case Finding.Best best -> best.leads().forEach(lead -> check(best.metric(), lead));
      case Finding.AgainstBaseline against -> assertThat(against.pairs()).containsExactlyInAnyOrderElementsOf(
          verdicts(against.metric()).filter(PairVerdict::isDecided).toList());
      case Finding.Alone alone -> assertThat(entries(alone.metric())).allMatch(entry -> entry.verdicts().isEmpty())
          .map(Value::median).containsAll(alone.values().stream().map(each -> each.median(alone.metric())).toList());
      case Finding.Undecided undecided -> check(undecided);
      case Finding.Trend trend -> trend.changes().forEach(this::check);
      case Finding.Stale stale -> assertThat(entries(Metric.STALE_READS)).map(Value::median).containsAll(
          stale.points().stream().flatMap(List::stream).map(each -> each.median(Metric.STALE_READS)).toList());
      case Finding.CostOfFreshReads cost -> cost.points().forEach(pairs -> assertThat(pairs).allMatch(pair ->
          pair.isWorse() && pair.subject().median(Metric.STALE_READS) == 0));
      case Finding.Overload overload -> assertThat(overload.overloads().exist()).isTrue();
    }
  }

  private void check(Metric metric, Finding.Lead lead) {
    List<Value> entries = entries(metric).filter(entry -> entry.verdicts().stream()
        .anyMatch(pair -> lead.values().contains(pair.subject()))).toList();
    if (lead.designs().isEmpty()) {
      assertThat(entries).noneMatch(entry -> entry.placing().kind() == Placing.Kind.WORSE);
      return;
    }
    for (Value entry : entries) {
      String design = entry.verdicts().getFirst().subject().design();
      Placing.Kind kind = entry.placing().kind();
      assertThat(kind != Placing.Kind.NOT_COMPARED || lead.uncompared().contains(design)).as(design).isTrue();
      if (lead.designs().contains(design)) {
        assertThat(entry.verdicts()).as(design).noneMatch(PairVerdict::isWorse);
      } else if (!lead.hasTie() && !lead.uncompared().contains(design)) {
        assertThat(entry.verdicts()).as(design).anyMatch(PairVerdict::isWorse);
      }
    }
    assertThat(entries).isNotEmpty();
    if (lead.widest() != null) {
      assertThat(Math.max(lead.widest().ratio(), 1 / lead.widest().ratio())).isEqualTo(entries.stream()
          .map(Value::placing).filter(each -> each.kind() == Placing.Kind.WORSE && each.hasRatio())
          .mapToDouble(Placing::factor).max().orElseThrow());
    }
  }

  private void check(Finding.Undecided finding) {
    if (finding.sweep() == null) {
      finding.compared().forEach(metric ->
          assertThat(verdicts(metric)).anyMatch(PairVerdict::isCompared).noneMatch(PairVerdict::isDecided));
      finding.uncompared().forEach(metric -> assertThat(verdicts(metric)).noneMatch(PairVerdict::isCompared));
    }
    for (PairVerdict pair : finding.pairs()) {
      Metric metric = pair.metric();
      assertThat(entries(metric)).map(Value::median)
          .contains(pair.subject().median(metric), pair.reference().median(metric));
      assertThat(pair.isDecided()).as(pair.name()).isFalse();
    }
  }

  private void check(Finding.Change change) {
    Metric metric = change.metric();
    for (CurveTrend curve : change.curves()) {
      List<Double> values = curve.points().stream().map((CellSummary each) -> each.median(metric)).toList();
      assertThat(entries(metric)).map(Value::median).containsAll(values);
      int lowest = curve.points().indexOf(curve.lowest());
      int highest = curve.points().indexOf(curve.highest());
      assertThat(switch (change.course()) {
        case RISES -> lowest < highest;
        case FALLS -> highest < lowest;
        case RISES_THEN_FALLS -> highest > 0 && highest < values.size() - 1;
        case FALLS_THEN_RISES -> lowest > 0 && lowest < values.size() - 1;
        case DIFFERS -> lowest != highest;
      }).as("%s %s", change.course(), values).isTrue();
    }
  }

  private Stream<PairVerdict> verdicts(Metric metric) {
    return entries(metric).flatMap(entry -> entry.verdicts().stream());
  }

  private Stream<Value> entries(Metric metric) {
    assertThat(table.metrics()).contains(metric);
    return table.ranked().filter(value -> value.metric().equals(metric));
  }
}
