package org.rumbench.study.profile;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.rumbench.harness.cell.CellProcess;
import org.rumbench.harness.cell.Profiler;
import org.rumbench.result.MetricSpec;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.PhaseResult;

/// Records the measured phases of a cell for its flame graph. It has no metrics.
public final class ProfileStudy implements Study {
  @Override
  public String name() {
    return "profile";
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of();
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    if (!context.settings().booleanOf("jvm.recording")) {
      return Optional.empty();
    }
    Profiler profiler = Profiler.load();
    return Optional.of(new Probe() {
      @Override
      public void beforePhase(String phase) {
        profiler.start();
      }

      @Override
      public void afterPhase(PhaseResult result) throws IOException {
        profiler.stopAndAppend(CellProcess.recording(context.output(), context.cellId()));
      }
    });
  }
}
