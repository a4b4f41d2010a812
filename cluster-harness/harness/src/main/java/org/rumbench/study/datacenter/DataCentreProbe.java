package org.rumbench.study.datacenter;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.harness.plan.TopologySettings;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.harness.targets.Replicas;
import org.rumbench.harness.targets.WriteReceipt;
import org.rumbench.result.Cell;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.TimelineRow;
import org.rumbench.simulation.SimCluster;
import org.rumbench.simulation.scenario.FaultTarget;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.study.outage.OutageProbe;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationObserver;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.PhaseResult;
import org.rumbench.workload.Request;

/// Disconnects a data centre during the last phase, and inspects the other replicas before reconnecting it.
final class DataCentreProbe implements Probe, OperationObserver {
  private static final long NEVER = Long.MAX_VALUE;

  private final StudyContext context;
  private final FaultTarget faults;
  private final OutageProbe outage;
  private final String phase;
  private final String lost;
  private final List<String> lostNodes = new ArrayList<>();
  private final List<Integer> survivors = new ArrayList<>();
  private final AcknowledgedWrites writes = new AcknowledgedWrites();
  private final Latencies before = new Latencies(new Histogram(3), new Histogram(3));
  private final Latencies after = new Latencies(new Histogram(3), new Histogram(3));
  private final Map<String, Double> observations = new TreeMap<>();
  private volatile long partitionNanos = NEVER;
  private volatile long lossNanos = NEVER;
  private volatile boolean isReconnected;
  private long resumedNanos = NEVER;
  private long endedAfter;
  private long succeededAfter;
  private long failedBefore;

  private record Latencies(Histogram reads, Histogram writes) {}

  DataCentreProbe(StudyContext context) {
    this.context = context;
    this.faults = context.target().faults();
    this.phase = context.cell().phases().getLast().name();
    this.outage = new OutageProbe(context);
    this.lost = TopologySettings.dataCentre(DataCentreStudy.WHICH.in(context.settings()));
    for (int id = 0; id < context.settings().intOf("cluster.nodes"); id++) {
      if (TopologySettings.siteOf(context.settings(), id).dataCentre().equals(lost)) {
        lostNodes.add(SimCluster.owner(id));
      } else {
        survivors.add(id);
      }
    }
  }

  @Override
  public boolean needsFixedDuration(String name) {
    return name.equals(phase);
  }

  @Override
  public void beforePhase(String name) {
    if (name.equals(phase)) {
      context.driver().observe(this);
      outage.beforePhase(name);
    }
  }

  @Override
  public void onPhaseStart(String name) {
    if (!name.equals(phase)) {
      return;
    }
    long atNanos = Math.round(DataCentreStudy.AT.in(context.settings()) * 1e9);
    long earlierNanos = Math.round(DataCentreStudy.PARTITION.in(context.settings()) * 1e9);
    faults.schedule(atNanos - earlierNanos, "data centre partitioned", () -> {
      partitionNanos = context.time().loop().nanos();
      forEachLink(SimCluster::isNode, faults::cut);
    });
    faults.schedule(atNanos, "data centre lost", () -> {
      forEachLink(owner -> !SimCluster.isNode(owner), faults::cut);
      lossNanos = context.time().loop().nanos();
    });
  }

  /// Both directions between the lost data centre and the chosen owners outside it.
  private void forEachLink(Predicate<String> isChosen, BiConsumer<String, String> action) {
    for (String other : faults.owners()) {
      if (isChosen.test(other) && !lostNodes.contains(other)) {
        for (String node : lostNodes) {
          action.accept(node, other);
          action.accept(other, node);
        }
      }
    }
  }

  @Override
  public void onStarted(Operation operation) {}

  @Override
  public void onEnded(Operation operation, OperationOutcome outcome) {
    // A read of a lost insert finds nothing. That is loss, not unavailability.
    boolean isAnswered = outcome == OperationOutcome.OK || outcome == OperationOutcome.NOT_FOUND;
    boolean isWrite = operation.request() == Request.PUT || operation.request() == Request.DELETE;
    boolean isBefore = operation.endedNanos() < partitionNanos;
    boolean isAfter = operation.intendedNanos() >= lossNanos;
    endedAfter += isAfter ? 1 : 0;
    if (!isAnswered) {
      failedBefore += isBefore ? 1 : 0;
      return;
    }
    if (isAfter) {
      succeededAfter++;
      resumedNanos = Math.min(resumedNanos, operation.endedNanos());
    } else if (isWrite && operation.attachment() instanceof WriteReceipt receipt) {
      writes.add(operation.key(), operation.keyLength(), receipt.version());
    }
    if (isBefore || operation.intendedNanos() >= resumedNanos) {
      Latencies period = isBefore ? before : after;
      (isWrite ? period.writes : period.reads).recordValue(operation.endedNanos() - operation.intendedNanos());
    }
  }

  @Override
  public void afterPhase(PhaseResult result) throws IOException {
    if (!result.phase().name().equals(phase) || context.isStopped().getAsBoolean()) {
      return;
    }
    context.time().runUntil(() -> lossNanos != NEVER);
    outage.recordCut(result, "loss of " + lost, lost, partitionNanos);
    Replicas replicas = context.target().replicas();
    survivors.forEach(id -> replicas.source().visit(id, KeyPredicate.ALL, writes::addSurvivor));
    put(DataCentreStudy.ACKNOWLEDGED, writes.size());
    put(DataCentreStudy.LOST, (double) writes.lost());
    put(DataCentreStudy.OVERWRITTEN, (double) writes.overwritten());
    long offered = endedAfter + result.totals().unfinished() + result.totals().notStarted();
    if (offered > 0) {
      put(DataCentreStudy.AVAILABILITY, 100.0 * succeededAfter / offered);
    }
    if (resumedNanos != NEVER) {
      put(DataCentreStudy.FAILOVER, (resumedNanos - lossNanos) / 1e9);
    }
    put("read", "before", before.reads);
    put("write", "before", before.writes);
    put("read", "after", after.reads);
    put("write", "after", after.writes);
    faults.schedule(0, "data centre reconnected", () -> {
      forEachLink(_ -> true, faults::heal);
      awaitLinks();
    });
    context.time().runUntil(() -> isReconnected || context.isStopped().getAsBoolean());
  }

  private void awaitLinks() {
    isReconnected = IntStream.range(0, survivors.size() + lostNodes.size()).allMatch(faults::isBack);
    if (!isReconnected) {
      faults.schedule(10_000_000, "look at links", this::awaitLinks);
    }
  }

  private void put(MetricSpec metric, double value) {
    observations.put(metric.key(), value);
  }

  /// Omits a percentile with fewer than ten samples beyond it.
  private void put(String operation, String period, Histogram nanos) {
    for (int percentile : DataCentreStudy.PERCENTILES) {
      if (nanos.getTotalCount() * (100 - percentile) >= 1_000) {
        put(DataCentreStudy.latency(operation, percentile, period), nanos.getValueAtPercentile(percentile) / 1e6);
      }
    }
  }

  @Override
  public OptionalLong unexplainedFailures(PhaseResult result) {
    return partitionNanos == NEVER ? OptionalLong.empty() : OptionalLong.of(failedBefore);
  }

  @Override
  public boolean canSettleAfterInterrupt() {
    return false;
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }

  @Override
  public void afterSettle(List<NodeSample> nodes) {
    outage.afterSettle(nodes);
  }

  @Override
  public Cell amend(Cell cell, List<TimelineRow> timeline) {
    return outage.amend(cell, timeline);
  }
}
