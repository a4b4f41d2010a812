package org.rumbench.study.frontier;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.plan.engines.SpaceLadders;
import org.rumbench.harness.plan.method.MethodChoice;
import org.rumbench.harness.plan.store.PlannedChanges;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.OperationMix;

/// Write amplification against space, in the last phase. The phases before it age the store, because a freshly loaded
/// one has no garbage, which flatters the loose settings in both. On the real clock, the amplification phase can count
/// instead: its pauses leave no design a backlog, however fast the machine is.
public final class FrontierStudy implements Study {
  static final String NAME = "frontier";
  static final MetricSpec WRITE = metric("write", "Write amplification, aged store");
  static final MetricSpec SPACE = metric("space", "Mean space amplification, aged store");

  private static final Key<Boolean> ON = Key.bool(NAME, false,
      "report write over space amplification in the last phase, for the presets of " + SpaceLadders.KEY);
  private static final Key<String> BOUNDS = Key.text(NAME + ".spaceBounds", "1.25,1.5,2",
      "bounds on space amplification, separated by commas, within which the least write amplification is named")
      .onlyIf(ON::in, NAME + " is off");
  private static final Key<String> BOUND_ON = Key.choice(NAME + ".boundOn", "mean", List.of("mean", "peak"),
      "the space amplification that these bounds apply to").onlyIf(ON::in, NAME + " is off");
  private static final Key<Boolean> MAP = Key.bool(NAME + ".map", false,
      "name the design that writes the least for each named point, swept value and bound, as a grid")
      .onlyIf(ON::in, NAME + " is off");
  private static final String AMPLIFICATION = "amplification";
  private static final Key<String> PHASE = Key.choice(NAME + ".phase", "last", List.of("last", AMPLIFICATION),
      "the phase that counts; the amplification phase waits for compaction, so it needs no fixed rate")
      .onlyIf(ON::in, NAME + " is off");

  private static MetricSpec metric(String key, String title) {
    return MetricSpec.of(NAME + "." + key, title, "×", Direction.LOWER, MetricKind.COUNT);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(WRITE, SPACE);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(ON, BOUNDS, BOUND_ON, MAP, PHASE);
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    if (ON.in(settings)) {
      ON.needs(!settings.target().isExternal() && !Share.of(settings).isPart(), "one driver and one of Rumbench's own targets");
      ON.needs(!PlannedFaults.needsInjection(settings) && !PlannedChanges.mayChange(settings),
          "a cluster without faults or membership changes");
      OperationMix mix = phases.reversed().stream().findFirst().flatMap(last -> PhaseWork.ownMix(settings, last))
          .orElse(WorkloadSettings.workload(settings).mix());
      ON.needs(mix.update() + mix.insert() + mix.readModifyWrite() > 0, "a workload with writes");
      if (PHASE.in(settings).equals(AMPLIFICATION)) {
        UserException.require(!new MethodChoice(settings, phases).script().warmUp().isEmpty(),
            PHASE.name() + " is " + AMPLIFICATION + ", but this run has no such phase; set it to last");
      } else {
        PhasePlan.requireAny(phases, PHASE.name() + "=last");
      }
      var _ = bounds(BOUNDS.in(settings));
    }
  }

  private static List<Double> bounds(String text) {
    UserException.require(text.matches("\\s*[0-9]+(\\.[0-9]+)?\\s*(,\\s*[0-9]+(\\.[0-9]+)?\\s*){0,7}"),
        BOUNDS.name() + " is '" + text + "'; write up to eight ratios, such as 1.25,1.5");
    return Arrays.stream(text.split(",", -1)).map(Double::valueOf).distinct().sorted().toList();
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    if (!ON.in(context.settings())) {
      return Optional.empty();
    }
    boolean isLast = !PHASE.in(context.settings()).equals(AMPLIFICATION);
    return Optional.of(isLast ? new FrontierProbe(context) : new AmplificationProbe());
  }

  /// Whether a stored run counted the amplification phase.
  static boolean countsAmplificationPhase(Map<String, String> settings) {
    return AMPLIFICATION.equals(settings.get(PHASE.name()));
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    Map<String, String> settings = run.record().provenance().configuration();
    List<Double> bounds = bounds(settings.getOrDefault(BOUNDS.name(), BOUNDS.defaultText()));
    SpaceBound space = "peak".equals(settings.get(BOUND_ON.name())) ? SpaceBound.PEAK : SpaceBound.MEAN;
    return Boolean.parseBoolean(settings.get(MAP.name()))
        ? new FrontierMap(run.record(), CellSummary.of(run.record()), bounds).view(space)
        : new FrontierView(settings, run.record().experiment().designs(), summaries, space).view(bounds);
  }
}
