package org.rumbench.simulation.scenario;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.rumbench.analysis.history.ExpiryCheck;
import org.rumbench.analysis.history.Operation;
import org.rumbench.analysis.history.Promises;
import org.rumbench.analysis.history.Span;
import org.rumbench.analysis.history.Violation;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.simulation.SimCluster;

/// What the clocks of a run excuse: nothing if they are equal, and never a lower version replacing a higher one.
final class ClockSkew {
  private static final long NANOS_PER_MILLI = 1_000_000;
  /// Writes that begin closer together may get their versions in either order. No round trip is this short.
  private static final long RESOLUTION_NANOS = 10_000;
  /// Offsets and drift are computed in whole milliseconds.
  private static final long ROUNDING_MILLIS = 2;

  private final Scenario scenario;
  private final List<Fault> steps;
  /// The nodes whose clock was a year ahead for one write.
  private final Set<Integer> aheadNodeIds;
  private final long originMillis;
  private final List<ExpiryCheck.Execution> executions;

  /// `originMillis` is the true wall time at virtual time 0; `executions` may still grow.
  ClockSkew(Scenario scenario, FaultSchedule faults, long originMillis, List<ExpiryCheck.Execution> executions) {
    this.scenario = scenario;
    this.steps = faults.of(Fault.Kind.WALL_CLOCK);
    this.aheadNodeIds = faults.of(Fault.Kind.FUTURE_VERSION).stream()
        .map(fault -> FaultPlayer.idOf(fault.targets().getFirst())).collect(Collectors.toSet());
    this.originMillis = originMillis;
    this.executions = executions;
  }

  boolean isZero() {
    return scenario.hasEqualClocks() && steps.isEmpty();
  }

  /// Versions that a replica accepted though they were over the bound for every node's clock. A replica judges by the
  /// latest time at which it took a version, so a year ahead counts too, for that node alone.
  List<Violation> violations() {
    long boundMillis = offsets(SimCluster::isNode, _ -> true).getMax() + HybridTime.MAX_AHEAD_MILLIS + ROUNDING_MILLIS;
    return executions.stream()
        .filter(each -> leadMillis(each) > boundMillis + (aheadNodeIds.contains(each.node()) ? ScenarioNodes.YEAR_MILLIS : 0))
        .map(each -> new Violation("clock", "node " + each.node() + " accepted a version of " + each.key() + " that is "
            + leadMillis(each) + " ms ahead", List.of()))
        .toList();
  }

  /// Keys of which one replica accepted a version that a replica with a healthy clock refuses. Until time catches up,
  /// they can be neither overwritten nor repaired.
  Set<String> futureKeys() {
    long boundMillis = offsets(SimCluster::isNode, step -> step == 0).getMin() + HybridTime.MAX_AHEAD_MILLIS;
    return executions.stream().filter(each -> leadMillis(each) > boundMillis).map(ExpiryCheck.Execution::key)
        .collect(Collectors.toSet());
  }

  /// Whether a write's version may have been too far ahead for some node.
  boolean mayBeRefused(Operation write) {
    long leadMillis = HybridTime.millisOf(write.version()) - originMillis - write.beginNanos() / NANOS_PER_MILLI;
    return !steps.isEmpty() && (write.version() == 0
        || leadMillis > offsets(SimCluster::isNode, _ -> true).getMin() + HybridTime.MAX_AHEAD_MILLIS);
  }

  /// The range of wall times that nodes showed during an operation of a load that began at `startNanos`.
  LongSummaryStatistics nodeMillis(Operation operation, long startNanos) {
    long beginMillis = operation.beginNanos() / NANOS_PER_MILLI - ROUNDING_MILLIS;
    long endMillis = operation.endNanos() / NANOS_PER_MILLI + ROUNDING_MILLIS;
    long behind = 0;
    long ahead = 0;
    for (Fault step : steps) {
      if (SimCluster.isNode(step.targets().getFirst())
          && spanOf(step, startNanos).overlaps(operation.beginNanos(), operation.endNanos())) {
        behind += Math.min(0, step.amount());
        ahead += Math.max(0, step.amount());
      }
    }
    LongSummaryStatistics millis = new LongSummaryStatistics();
    for (Scenario.WallClock clock : scenario.clocks().subList(0, scenario.nodes())) {
      long zeroMillis = originMillis + clock.offsetMillis() + endMillis * clock.driftPartsPerMillion() / 1_000_000;
      millis.accept(zeroMillis + beginMillis + behind);
      millis.accept(zeroMillis + endMillis + ahead);
    }
    return millis;
  }

  private static Span spanOf(Fault fault, long startNanos) {
    return new Span(
        startNanos + fault.beginMillis() * NANOS_PER_MILLI, startNanos + fault.endMillis() * NANOS_PER_MILLI);
  }

  /// The order of writes on all but the [#futureKeys], for a load that began at `startNanos`.
  Promises promises(long startNanos) {
    List<Span> slowClocks = steps.stream().filter(fault -> fault.amount() <= -HybridTime.MAX_AHEAD_MILLIS)
        .map(fault -> spanOf(fault, startNanos)).toList();
    return new Promises(scenario.replicas(), isZero() ? RESOLUTION_NANOS : differenceMillis() * NANOS_PER_MILLI,
        slowClocks, scenario.readRepair() == ReadRepair.BLOCKING && !scenario.options().deployment().readsLocally());
  }

  /// A step beyond the bound counts only if its versions got in, as one just over the bound does after a delay.
  private long differenceMillis() {
    Predicate<String> isClient = owner -> !SimCluster.isNode(owner);
    LongSummaryStatistics within = offsets(isClient, step -> Math.abs(step) < HybridTime.MAX_AHEAD_MILLIS);
    Set<String> future = futureKeys();
    boolean gotIn = executions.stream()
        .anyMatch(each -> leadMillis(each) > within.getMax() + ROUNDING_MILLIS && !future.contains(each.key()));
    return (gotIn ? offsets(isClient, _ -> true) : within).getMax() - within.getMin() + ROUNDING_MILLIS;
  }

  private long leadMillis(ExpiryCheck.Execution execution) {
    return HybridTime.millisOf(execution.version()) - originMillis - execution.nanos() / NANOS_PER_MILLI;
  }

  /// How far some owners' clocks were ever off, in milliseconds, counting only some of the steps that faults add.
  private LongSummaryStatistics offsets(Predicate<String> owners, LongPredicate isCounted) {
    long endMillis = executions.isEmpty() ? 0 : executions.getLast().nanos() / NANOS_PER_MILLI;
    return scenario.owners().stream().filter(owners).flatMapToLong(owner -> {
      Scenario.WallClock clock = scenario.clockOf(owner);
      long driftMillis = endMillis * clock.driftPartsPerMillion() / 1_000_000;
      return stepsOf(owner).filter(isCounted).map(step -> step + clock.offsetMillis())
          .flatMap(offset -> LongStream.of(offset, offset + driftMillis));
    }).summaryStatistics();
  }

  private LongStream stepsOf(String owner) {
    List<Fault> own = steps.stream().filter(fault -> fault.targets().contains(owner)).toList();
    return LongStream.concat(LongStream.of(0), own.stream()
        .flatMapToLong(fault -> LongStream.of(fault.beginMillis(), fault.endMillis()))
        .map(millis -> own.stream().filter(fault -> fault.isOnAt(millis)).mapToLong(Fault::amount).sum()));
  }
}
