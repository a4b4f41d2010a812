package org.rumbench.study.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.text.Units;
import org.rumbench.cluster.Heartbeats;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.StoredRun;
import org.rumbench.runtime.Entropy;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// Messages, detection time and false suspicions of the cell's `cluster.heartbeats`, by the number of members.
public final class GossipStudy implements Study {
  private static final String NAME = "gossip";
  private static final List<Integer> SIZES = List.of(5, 10, 20, 50, 100, 200);
  private static final Key<String> MAX_MEMBERS = Key.choice("gossip.maxMembers", "0",
      Stream.concat(Stream.of(0), SIZES.stream()).map(String::valueOf).toList(),
      "Models failure detection from 5 members up to this many; 0 turns the study off");
  private static final Key<Double> LOSS_PERCENT =
      Key.decimal("gossip.lossPercent", "1", "Packet loss in that model, from 0 to 10 percent").atMost(10)
          .onlyIf(MAX_MEMBERS);
  private static final int TRIALS = 6;
  private static final int SECONDS = TRIALS * DetectorTrial.HEALTHY_SECONDS;
  private static final String NOTE = "Modelled: the nodes' failure detectors on an idle cluster, " + TRIALS
      + " trials per size. Traffic is that of the whole cluster, with TCP/IP headers but without ACKs. Detection "
      + "time is the mean time until every other member reports a hung one as down. A false suspicion is one member "
      + "suspecting one healthy peer, counted over " + SECONDS + " s; a shorter timeout would trade detection time "
      + "for more of them. A lost packet is retransmitted after 200 ms, doubling. Gossip "
      + "tests an idle link only when a heartbeat counter stops; under load it also probes links that do not reply, "
      + "so it detects sooner, sends more and can suspect more.";

  private static final MetricSpec MESSAGES = metric("messages", "Messages", "1/s");
  private static final MetricSpec TRAFFIC = metric("traffic", "Traffic", "KiB/s");
  private static final MetricSpec DETECTION = metric("detection-time", "Detection time", "s");
  private static final MetricSpec FALSE_SUSPICIONS = metric("false-suspicions", "False suspicions", "");

  private static MetricSpec metric(String key, String title, String unit) {
    return MetricSpec.of(NAME + "." + key, title, unit, Direction.LOWER, MetricKind.COUNT);
  }

  private static MetricSpec at(MetricSpec metric, int members) {
    return metric.labelled(members + "-members");
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(MESSAGES, TRAFFIC, DETECTION, FALSE_SUSPICIONS);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(MAX_MEMBERS, LOSS_PERCENT);
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    settings.target().require(kind -> !MAX_MEMBERS.isOn(settings) || kind.hasVirtualTime(), MAX_MEMBERS.name());
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    if (!MAX_MEMBERS.isOn(context.settings())) {
      return Optional.empty();
    }
    Map<String, Double> observations = new TreeMap<>();
    return Optional.of(new Probe() {
      @Override
      public void afterSettle(List<NodeSample> nodes) {
        for (int members : SIZES) {
          if (members <= context.settings().longOf(MAX_MEMBERS.name()) && !context.isStopped().getAsBoolean()) {
            observations.putAll(model(context.settings(), members));
          }
        }
      }

      @Override
      public Map<String, Double> observations() {
        return observations;
      }
    });
  }

  private static Map<String, Double> model(Configuration settings, int members) {
    Heartbeats mode = StoreKeys.heartbeats(settings);
    List<DetectorTrial.Result> trials = Entropy.of(settings.longOf("workload.seed"))
        .stream(members + " members").longs(TRIALS)
        .mapToObj(seed -> new DetectorTrial(mode, members, LOSS_PERCENT.in(settings) / 100, seed).run()).toList();
    return Map.of(
        at(MESSAGES, members).key(), sum(trials, DetectorTrial.Result::messages) / SECONDS,
        at(TRAFFIC, members).key(), sum(trials, DetectorTrial.Result::bytes) / 1024 / SECONDS,
        at(DETECTION, members).key(), sum(trials, DetectorTrial.Result::detectionNanos) / 1e9 / TRIALS,
        at(FALSE_SUSPICIONS, members).key(), sum(trials, DetectorTrial.Result::falseSuspicions));
  }

  private static double sum(List<DetectorTrial.Result> trials, ToDoubleFunction<DetectorTrial.Result> field) {
    return trials.stream().mapToDouble(field).sum();
  }

  private List<MetricSpec> rows() {
    return metrics().stream().flatMap(metric -> SIZES.stream().map(members -> at(metric, members))).toList();
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    return Study.observed(rows(), observations);
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    List<StudyView.Block> blocks = new ArrayList<>();
    metrics().forEach(metric -> blocks.add(curves(metric, summaries)));
    blocks.add(StudyView.MetricTable.of("By cluster size", summaries, rows()));
    blocks.add(new StudyView.Note(NOTE));
    String finding = summaries.stream().filter(summary -> !series(summary, MESSAGES).isEmpty())
        .map(summary -> finding(name(summary, summaries), summary)).collect(Collectors.joining(" "));
    return new StudyView(NAME, "Failure detection (modelled)", finding, true, blocks);
  }

  private static String name(CellSummary summary, List<CellSummary> all) {
    boolean isOneDesign = all.stream().allMatch(each -> each.design().equals(summary.design()));
    return isOneDesign && !summary.sweep().isEmpty() ? summary.pointName() : summary.name();
  }

  private static String finding(String name, CellSummary summary) {
    Function<MetricSpec, String> largest = metric -> Units.number(series(summary, metric).lastEntry().getValue().median());
    return String.format(Locale.ROOT,
        "%s: %.0f idle members send %s messages a second (%s KiB/s), detect a hung member in %s s, and raise %s false "
            + "suspicions in %d s.",
        name, series(summary, MESSAGES).lastKey(), largest.apply(MESSAGES), largest.apply(TRAFFIC),
        largest.apply(DETECTION), largest.apply(FALSE_SUSPICIONS), SECONDS);
  }

  private static SortedMap<Double, Estimate> series(CellSummary summary, MetricSpec metric) {
    SortedMap<Double, Estimate> points = new TreeMap<>();
    SIZES.forEach(size -> summary.estimate(at(metric, size)).ifPresent(value -> points.put((double) size, value)));
    return points;
  }

  private static StudyView.Curves curves(MetricSpec metric, List<CellSummary> summaries) {
    return new StudyView.Curves(
        metric.title(), "members", new TreeMap<>(), metric.unit(), metric.equals(MESSAGES) || metric.equals(TRAFFIC),
        summaries.stream().map(each -> new StudyView.Line(name(each, summaries), each.design(), series(each, metric)))
            .toList(),
        summaries);
  }
}
