package org.rumbench.study.saturation;

import java.util.List;
import java.util.Optional;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.LoadInterval;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// Replaces the closed loops of a simulation by the load that would keep its busiest disk fully busy. A closed loop
/// builds up a compaction backlog, and so measures a store that writes less and takes more space.
public final class SaturationStudy implements Study {
  @Override
  public String name() {
    return Saturation.STUDY;
  }

  @Override
  public List<MetricSpec> metrics() {
    String key = Saturation.OF_RUN.key();
    return List.of(Saturation.OF_RUN, LoadInterval.lowOf(key), LoadInterval.highOf(key), Saturation.OF_LOAD);
  }

  @Override
  public boolean omits(Configuration settings, PhasePlan phase) {
    return CommonRate.SATURATION.in(settings) && phase.isClosed(settings);
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    return CommonRate.SATURATION.in(context.settings()) ? Optional.of(new SaturationProbe(context)) : Optional.empty();
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    return new StudyView(name(), "Saturation throughput", "", false, List.of(new StudyView.Note(Saturation.METHOD)));
  }
}
