package org.rumbench.study.commit;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.sizing.ClientThreadSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.targets.EngineTarget;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.Phase;
import org.rumbench.storage.system.CommitLoop;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.WorkloadSpec;

/// Times commits of all puts in flight beside the engine's files, while the engine is idle: after the load and after
/// the drain, so that a drift of the device weighs on both sides.
final class CommitProbe implements Probe {
  private static final int MAX_COMMIT_BYTES = 64 << 20;

  private final StudyContext context;
  private final long putsPerCommit;
  private double commitsPerSecondSum;
  private int measurements;

  CommitProbe(StudyContext context) {
    this.context = context;
    Configuration settings = context.settings();
    this.putsPerCommit = settings.longOf(Phase.MAX + ".inFlight") * ClientThreadSettings.COUNT.in(settings);
  }

  @Override
  public void afterSlice(String phase) {
    if (phase.equals(Phase.LOAD)) {
      measure();
    }
  }

  @Override
  public void afterSettle(List<NodeSample> nodes) {
    measure();
  }

  private void measure() {
    WorkloadSpec spec = WorkloadSettings.workload(context.settings());
    long recordBytes = spec.meanRecordBytes();
    byte[] commit = new byte[Math.clamp(putsPerCommit * recordBytes, 1, MAX_COMMIT_BYTES)];
    new SplittableRandom(1).nextBytes(commit);
    long nanos = Math.round(CommitStudy.SECONDS.in(context.settings()) * 1e9);
    String directory = ((EngineTarget) context.target()).directory();
    commitsPerSecondSum += CommitLoop.perSecond(Path.of(directory), commit, nanos, context.onIdle());
    measurements++;
  }

  @Override
  public Map<String, Double> observations() {
    return measurements == 0
        ? Map.of()
        : Map.of(CommitStudy.LIMIT.key(), putsPerCommit * commitsPerSecondSum / measurements);
  }
}
