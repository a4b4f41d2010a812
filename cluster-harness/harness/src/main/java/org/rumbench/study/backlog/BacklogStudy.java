package org.rumbench.study.backlog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.TimeCurves;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.Share;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.Layer;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.Phase;
import org.rumbench.result.Ratio;
import org.rumbench.result.SpaceUse;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;
import org.rumbench.study.ladder.LadderStudy;

/// The compaction backlog in the last phase. A rate limit below the sustained need makes latency look good by deferring
/// work, so every cell with such a limit is watched, and marked if its backlog does not clear.
public final class BacklogStudy implements Study {
  static final String NAME = "backlog";
  static final MetricSpec START = metric("start", "Backlog per node at the start", "MiB");
  static final MetricSpec END = metric("end", "Backlog per node at the end", "MiB");
  static final MetricSpec BUSY = metric("busy", "Time with a backlog, second half", "%");

  /// From this share of the time on, a backlog counts as never cleared.
  static final double MAX_BUSY_PERCENT = 95;

  /// The core metric leaves out the measured phases, in which a rate limit defers its work.
  private static final Metric PEAK_UNDER_LOAD = new Metric(metric("peak-space", "Peak space of all phases", "×"),
      MetricFamily.OTHER, BacklogStudy::peakUnderLoad);

  private static final List<String> LIMITS = List.of("compactionBytesPerSecond", "mergeBytesPerSecond");
  private static final Key<Boolean> ON = Key.bool(NAME + ".report", false,
      "set tail latency against compaction backlog and stalls in the last phase; always on with a compaction rate limit");

  private static MetricSpec metric(String key, String title, String unit) {
    return MetricSpec.of(NAME + "." + key, title, unit, Direction.LOWER, MetricKind.TIMED);
  }

  private static OptionalDouble peakUnderLoad(Cell cell) {
    SpaceUse space = cell.space();
    return cell.amplification(Layer.ENGINE, Amplification.SETTLED).stream()
        .flatMap(end -> Stream.ofNullable(space == null ? null : Ratio.of(space.peakBytes(), end.space().liveBytes())))
        .mapToDouble(Double::doubleValue).findFirst();
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(START, END, BUSY);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(ON);
  }

  @Override
  public boolean needsMachineAlone(Configuration settings) {
    return ON.in(settings);
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    Configuration settings = context.settings();
    Map<String, String> options = settings.under(KeyNames.ENGINE_PREFIX + context.cell().design() + ".");
    // A ladder judges the backlog of each step, and overloads its last one on purpose.
    boolean isLimited = !LadderStudy.isOn(settings) && !context.cell().phases().isEmpty()
        && LIMITS.stream().anyMatch(name -> !options.getOrDefault(name, "0").equals("0"));
    return (isLimited || ON.in(settings)) && !settings.target().isExternal() && !Share.of(settings).isPart()
        ? Optional.of(new BacklogProbe(context))
        : Optional.empty();
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    List<String> designs = summaries.stream().map(CellSummary::design).distinct().toList();
    List<StudyView.Block> blocks = new ArrayList<>();
    List<String> sentences = new ArrayList<>();
    String phase = lastPhase(summaries.getFirst().shown());
    Metric tail = Metric.READ_P99.in(phase);
    for (String design : designs) {
      List<CellSummary> own = summaries.stream().filter(each -> each.design().equals(design)).toList();
      blocks.add(chart(run, design, own));
      sentences.add(sentence(design, own, tail));
    }
    blocks.add(new StudyView.MetricTable("Tail, backlog and stalls", summaries, List.of(tail, Metric.WRITE_P99.in(phase),
        Metric.stored(START), Metric.stored(END), Metric.stored(BUSY), Metric.STALL_TIME, PEAK_UNDER_LOAD)));
    blocks.add(new StudyView.Note("The backlog is each design's own estimate of the bytes that it still has to compact, so "
        + "compare it only within a design. The limit of a built-in tree is lifted while writes are slowed down."));
    boolean isLead = "true".equals(run.record().provenance().configuration().get(ON.name()))
        || summaries.stream().anyMatch(BacklogStudy::isBehind);
    return new StudyView(NAME, "Tail latency against backlog", String.join(" ", sentences).strip(), isLead, blocks);
  }

  private static boolean isBehind(CellSummary summary) {
    return summary.median(BUSY) >= MAX_BUSY_PERCENT;
  }

  /// Quotes the tail only of points that kept up.
  private static String sentence(String design, List<CellSummary> own, Metric tail) {
    String keptUp = own.stream().filter(each -> !isBehind(each)).flatMap(each -> each.estimate(tail).stream()
        .map(p99 -> Units.number(p99.median()) + " ms" + at(each))).collect(Collectors.joining(", "));
    String behind = own.stream().filter(BacklogStudy::isBehind)
        .map(each -> "from " + Units.number(each.median(START)) + " to " + Units.number(each.median(END)) + " MiB" + at(each))
        .collect(Collectors.joining(", "));
    return (keptUp.isEmpty() ? "" : design + " kept up with a read p99 of " + keptUp + ".")
        + (behind.isEmpty() ? "" : (keptUp.isEmpty() ? "" : " ") + "The backlog of " + design + " never cleared and went "
            + behind + ", so that tail is not sustainable.");
  }

  private static String at(CellSummary summary) {
    return summary.sweep().isEmpty() ? "" : " (" + summary.pointName() + ")";
  }

  private static String lastPhase(Cell cell) {
    return cell.phases().stream().filter(Phase::isMeasured).map(Phase::name).reduce(Phase.RUN, (_, later) -> later);
  }

  private static StudyView.Block chart(StoredRun run, String design, List<CellSummary> own) {
    TimeCurves curves = new TimeCurves(own);
    for (CellSummary summary : own) {
      Cell cell = summary.shown();
      curves.add(summary.sweep().isEmpty() ? design : summary.pointName(), design, TimeCurves.of(run.timeline(), cell,
          cell.phase(lastPhase(cell)).stream().toList(), row -> TimeCurves.mebibytes(row.debtBytes())));
    }
    return curves.chart("Backlog of " + design + ", all nodes", "seconds under load", "MiB", false);
  }
}
