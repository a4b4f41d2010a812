package org.rumbench.study.reclaim;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.rumbench.cluster.node.Node;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.runtime.Completion;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.LatencyHistogram;
import org.rumbench.workload.LatencyPart;
import org.rumbench.workload.LatencySeries;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationObserver;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.PhaseResult;
import org.rumbench.workload.WorkloadSpec;

/// Takes a cluster through the stages of [DeleteStudy]. Outside the stage `deleting` the clients only read.
final class DeleteProbe implements Probe, OperationObserver {
  private final StudyContext context;
  private final SpaceTimeline timeline;
  private long deletesLeft;
  private long lastDeleteNanos;

  DeleteProbe(StudyContext context) {
    this.context = context;
    this.timeline = new SpaceTimeline(context);
    WorkloadSpec workload = WorkloadSettings.workload(context.settings());
    double share = DeleteStudy.SHARE.in(context.settings());
    // Uniformly drawn deletes also hit deleted records.
    double deletesPerRecord = workload.mix().isDeleteOldest() ? share : -Math.log1p(-share);
    this.deletesLeft = (long) Math.ceil(deletesPerRecord * workload.insertCount());
    context.driver().observe(this);
  }

  @Override
  public void beforePhase(String phase) {
    context.driver().setReadOnly(!phase.equals(DeleteStudy.DELETING));
    if (phase.equals(DeleteStudy.PURGED)) {
      purge();
    } else if (phase.equals(DeleteStudy.COMPACTED)) {
      IntStream.range(0, context.settings().intOf("cluster.nodes"))
          .forEach(id -> await(id, node -> node.replica().compactAll().completion()));
    }
    if (!context.isStopped().getAsBoolean()) {
      context.target().settle();
    }
  }

  private void purge() {
    long graceEndNanos = lastDeleteNanos + TimeUnit.SECONDS.toNanos(StoreKeys.PURGE_GRACE.in(context.settings()) + 1);
    context.time().runUntil(() -> {
      context.onIdle().run();
      return context.time().loop().nanos() > graceEndNanos || context.isStopped().getAsBoolean();
    });
    double readBefore = timeline.repairRead();
    await(0, node -> node.purges().request());
    timeline.observations().put(SpaceTimeline.REPAIR_READ, timeline.repairRead() - readBefore);
  }

  private void await(int nodeId, Function<Node, Completion> action) {
    AtomicReference<Completion> started = new AtomicReference<>();
    context.target().onNode(nodeId, node -> started.set(action.apply(node)));
    context.time().runUntil(() -> started.get() != null);
    context.time().await(Objects.requireNonNull(started.get()));
  }

  @Override
  public void onPhaseStart(String phase) {
    if (DeleteStudy.STAGES.contains(phase)) {
      timeline.resume();
    }
  }

  @Override
  public void afterPhase(PhaseResult result) {
    String phase = result.phase().name();
    if (!DeleteStudy.STAGES.contains(phase)) {
      return;
    }
    timeline.pause(phase);
    LatencyHistogram scans = result.latency(LatencySeries.SCAN, LatencyPart.RESPONSE);
    if (scans != null && scans.count() > 0) {
      timeline.observations().put(SpaceTimeline.key(SpaceTimeline.SCAN, phase), scans.percentileNanos(50) / 1e6);
    }
  }

  @Override
  public void onStarted(Operation operation) {
    if (operation.type() == OperationType.DELETE && --deletesLeft == 0) {
      context.driver().setReadOnly(true); // Operations that are already due still start.
      context.driver().stop();
    }
  }

  @Override
  public void onEnded(Operation operation, OperationOutcome outcome) {
    if (operation.type() == OperationType.DELETE) {
      lastDeleteNanos = operation.endedNanos();
    }
  }

  @Override
  public Map<String, Double> observations() {
    return timeline.observations();
  }
}
