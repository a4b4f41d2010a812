package org.rumbench.study.commit;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.Phase;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.OperationType;

/// The throughput of synced puts against that of a loop which only appends the same bytes and calls fdatasync.
public final class CommitStudy implements Study {
  static final Key<Double> SECONDS = Key.decimal("commit.probeSeconds", "0",
      "time for which the device's commit rate is measured before and after the throughput phase; 0: not at all");
  static final MetricSpec LIMIT = MetricSpec.of("commit.limit", "Puts that the device alone commits", "op/s",
      Direction.NONE, MetricKind.TIMED).inPhase(Phase.MAX);
  static final MetricSpec SHARE = MetricSpec.of("commit.share", "Synced puts / the device's commit rate", "",
      Direction.HIGHER, MetricKind.TIMED).inPhase(Phase.MAX);

  @Override
  public String name() {
    return "commit";
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(LIMIT, SHARE);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(SECONDS);
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    if (SECONDS.in(settings) > 0) {
      SECONDS.needs(settings.target().isBare(), "target=engine");
      SECONDS.needs(settings.text("durability").equals("synced"), "durability=synced");
      SECONDS.needs(!settings.text("storage").equals("memory"), "files; set storage=channel");
      SECONDS.needs(WorkloadSettings.workload(settings).mix().shareOf(OperationType.UPDATE) == 1, "only updates");
      SECONDS.needs(phases.stream().anyMatch(phase -> phase.name().equals(Phase.MAX)), "a phase max");
    }
  }

  @Override
  public boolean needsMachineAlone(Configuration settings) {
    return SECONDS.isOn(settings);
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    return SECONDS.in(context.settings()) > 0 ? Optional.of(new CommitProbe(context)) : Optional.empty();
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    double limit = observations.getOrDefault(LIMIT.key(), Double.NaN);
    double puts = cell.phase(Phase.MAX).map(Phase::sustainedOperationsPerSecond).orElse(Double.NaN);
    return List.of(new MetricValue(LIMIT, limit), new MetricValue(SHARE, puts / limit));
  }
}
