package org.rumbench.simulation.scenario;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.rumbench.analysis.history.ConvergenceCheck;
import org.rumbench.analysis.history.Copy;
import org.rumbench.analysis.history.ExpiryCheck;
import org.rumbench.analysis.history.History;
import org.rumbench.analysis.history.LivenessCheck;
import org.rumbench.analysis.history.LossCheck;
import org.rumbench.analysis.history.MonotonicCheck;
import org.rumbench.analysis.history.Operation;
import org.rumbench.analysis.history.Promises;
import org.rumbench.analysis.history.QuorumCheck;
import org.rumbench.analysis.history.RegisterCheck;
import org.rumbench.analysis.history.SourceCheck;
import org.rumbench.analysis.history.Span;
import org.rumbench.analysis.history.VersionCheck;
import org.rumbench.analysis.history.Violation;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.SlowReplicas;
import org.rumbench.cluster.detector.FailureDetector;
import org.rumbench.cluster.version.Fence;
import org.rumbench.simulation.scenario.Coverage.Event;

/// What a scenario lets its clients expect, and the checks of that. Whatever is exempt from a check is counted.
final class Verdicts {
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long SECOND = 1_000_000_000L;
  private static final long GRACE_NANOS = 4 * SECOND;
  private static final long SLOWEST_NANOS = SECOND;
  private static final long TRANSIT_NANOS = SECOND / 10;
  /// A replica can deduct neither a request's transit from its timeout, nor the part of its own pause before its
  /// heartbeat was due.
  private static final long EXPIRY_ALLOWANCE_NANOS = TRANSIT_NANOS + FailureDetector.HEARTBEAT_NANOS;
  /// Hints are on the device after so long.
  private static final long HINT_SYNC_MILLIS = 1_000;

  private final Scenario scenario;
  private final FaultSchedule faults;
  private final Coverage coverage;
  private final List<Violation> violations = new ArrayList<>();
  private final Map<String, Map<String, List<Copy>>> repaired = new LinkedHashMap<>();
  private List<Span> calm = List.of();
  private List<Span> calmWithSpareNode = List.of();
  private List<Span> joinHandshakes = List.of();
  private long startNanos;
  private List<Fault> badBlocks = List.of();
  private List<Span> diskLosses = List.of();
  private long faultsOverNanos = Long.MAX_VALUE;
  private long handedBackNanos = Long.MAX_VALUE;
  private Map<String, List<Copy>> handedBack = Map.of();
  private Map<String, List<Copy>> restarted = Map.of();

  Verdicts(Scenario scenario, FaultSchedule faults, Coverage coverage) {
    this.scenario = scenario;
    this.faults = faults;
    this.coverage = coverage;
  }

  /// The load under faults lasted from `beganNanos` to `endNanos`; what follows is calm.
  void onLoadEnded(FaultSchedule impairments, List<Span> handshakes, long beganNanos, long endNanos) {
    startNanos = beganNanos;
    List<Span> spans = new ArrayList<>(CalmTimes.of(scenario, impairments, beganNanos, endNanos, GRACE_NANOS, 0));
    spans.addAll(List.of(new Span(0, beganNanos), new Span(endNanos, Long.MAX_VALUE)));
    calm = spans;
    calmWithSpareNode = CalmTimes.of(scenario, impairments, beganNanos, endNanos, GRACE_NANOS, 1);
    joinHandshakes = handshakes;
    badBlocks = impairments.of(Fault.Kind.BAD_BLOCK);
    diskLosses = impairments.faults().stream().filter(fault -> fault.kind().isLoss()).map(fault -> new Span(
        beganNanos + fault.beginMillis() * NANOS_PER_MILLI, beganNanos + fault.endMillis() * NANOS_PER_MILLI)).toList();
    long lastNanos = Math.max(beganNanos + Math.max(faults.endMillis(), impairments.endMillis()) * NANOS_PER_MILLI,
        handshakes.stream().mapToLong(Span::toNanos).max().orElse(0));
    faultsOverNanos = Math.min(lastNanos + GRACE_NANOS, endNanos);
  }

  /// By `nanos` all hints were handed back, and nothing was read since: the owners hold `copies`.
  void onHandedBack(Map<String, List<Copy>> copies, long nanos) {
    handedBackNanos = nanos;
    handedBack = copies;
  }

  /// A repair mechanism has visited every key, and the owners now hold `copies`.
  void onRepaired(String mechanism, Map<String, List<Copy>> copies) {
    repaired.put(mechanism, copies);
  }

  /// All nodes have restarted, and the owners now hold `copies`.
  void onRestarted(Map<String, List<Copy>> copies) {
    restarted = copies;
  }

  List<Violation> judge(
      History history, List<ExpiryCheck.Execution> executions, SiblingCheck siblings, ClockSkew skew, Fence fence) {
    Set<String> future = skew.futureKeys();
    coverage.add(Event.FUTURE_KEYS, future.size());
    count(history);
    violations.addAll(SourceCheck.check(history));
    violations.addAll(skew.violations());
    if (skew.isZero()) {
      coverage.add(Event.EQUAL_CLOCK_WRITES, coverage.count(Event.ACKNOWLEDGED_WRITES));
      violations.addAll(VersionCheck.order(history));
    }
    if (scenario.versionMode().hasSiblings()) {
      siblings.lostDisks(diskLosses);
      violations.addAll(siblings.violations(scenario.isSloppy() ? handedBackNanos : 0));
      coverage.add(Event.RETURNED_RETRIES, siblings.excusedReturns());
    } else {
      violations.addAll(TtlCheck.check(history.filter(each -> TtlCheck.covers(each) && !isSloppyRead(each)),
          scenario.replicas(), read -> skew.nodeMillis(read, startNanos)));
      checkReads(history.filter(each -> !TtlCheck.covers(each)), skew.promises(startNanos), future);
      checkExecutions(history, executions);
    }
    checkCopies(history, skew, future, fence);
    checkLiveness(history, future);
    return violations;
  }

  private void checkReads(History history, Promises promises, Set<String> future) {
    History binding = history.filter(operation -> !isSloppyRead(operation));
    violations.addAll(VersionCheck.survival(binding, scenario.replicas()));
    if (scenario.isStrong()) {
      // Implies the other two, except that they order a client's overlapping writes by their beginning.
      violations.addAll(RegisterCheck.check(history));
      return;
    }
    History ordered = binding.filter(operation -> !future.contains(operation.key()));
    LossCheck.Result losses = LossCheck.check(ordered, promises);
    coverage.add(Event.LOST_TO_SKEW, losses.overwrittenByClocks());
    violations.addAll(losses.violations());
    violations.addAll(MonotonicCheck.check(ordered, promises));
  }

  /// A read of a sloppy quorum need not meet the writes before it, not until all are handed back.
  private boolean isSloppyRead(Operation operation) {
    return scenario.isSloppy() && !operation.isWrite() && operation.beginNanos() < handedBackNanos;
  }

  private void checkExecutions(History history, List<ExpiryCheck.Execution> executions) {
    violations.addAll(VersionCheck.origin(history, executions));
    if (!scenario.isSloppy()) {
      violations.addAll(QuorumCheck.check(history, executions));
    }
    if (scenario.lanes() > 0 && !scenario.keepsHints() && !scenario.isLossy() && !faults.holdsMessagesBack()) {
      boolean isRepairing = scenario.readRepair() != ReadRepair.NONE || scenario.isStrong()
          || scenario.options().repair() != null || coverage.count(Event.TRANSFERRED_RECORDS) > 0
          || scenario.options().purge() != null;
      violations.addAll(ExpiryCheck.check(history, executions, "timed out", EXPIRY_ALLOWANCE_NANOS, isRepairing));
    }
  }

  /// With siblings, a record's version identifies a write only if the key has no other.
  private void checkCopies(History history, ClockSkew skew, Set<String> future, Fence fence) {
    Set<String> written = new HashSet<>();
    Set<String> rewritten = new HashSet<>();
    for (Operation operation : history.operations()) {
      if (operation.isWrite() && !written.add(operation.key())) {
        rewritten.add(operation.key());
      }
    }
    coverage.add(Event.KEYS, written.size());
    coverage.add(Event.WRITE_ONCE_KEYS, written.size() - rewritten.size());
    boolean hasSiblings = scenario.versionMode().hasSiblings();
    // A lost fallback node takes its hints along, and nobody knows to copy them.
    long lostCopies = scenario.isSloppy() ? faults.faults().stream().filter(each -> each.kind().isLoss()).count() : 0;
    History unpurged = withoutPurged(history, fence);
    for (Map<String, List<Copy>> copies : List.of(handedBack, restarted)) {
      violations.addAll(
          ConvergenceCheck.durability(unpurged, hasSiblings ? without(copies, rewritten) : copies, lostCopies));
    }
    if (scenario.keepsHints() && !hasSiblings) {
      Set<String> excused = keysWithoutHints(history, skew);
      coverage.add(Event.HINTS_UNCHECKED, excused.size());
      violations.addAll(ConvergenceCheck.check(without(without(handedBack, excused), future), "hinted handoff"));
    }
    repaired.forEach((by, copies) -> violations.addAll(ConvergenceCheck.check(without(copies, future), by)));
  }

  /// Leaves out the writes up to each key's last purged delete or expired put, of which nothing need remain.
  private static History withoutPurged(History history, Fence fence) {
    Map<String, Long> purged = history.operations().stream()
        .filter(each -> each.isWrite() && each.fate() != Operation.Fate.FAILED
            && each.version() <= fence.purgedVersion() && TtlCheck.absentFromMillis(each) <= fence.expiredMillis())
        .collect(Collectors.toMap(
            Operation::key, each -> each.version() == 0 ? fence.purgedVersion() : each.version(), Math::max));
    return history.filter(each -> each.version() > purged.getOrDefault(each.key(), -1L));
  }

  private static Map<String, List<Copy>> without(Map<String, List<Copy>> copies, Set<String> keys) {
    Map<String, List<Copy>> rest = new LinkedHashMap<>(copies);
    rest.keySet().removeAll(keys);
    return rest;
  }

  /// Keys whose newest stored write may have lost its hint: the coordinator died first, its disk was full or lost, or the
  /// hint expired. A failed write whose version is too far ahead gets no hint.
  private Set<String> keysWithoutHints(History history, ClockSkew skew) {
    List<Span> losses = new ArrayList<>();
    for (Fault fault : faults.faults()) {
      long beginNanos = startNanos + fault.beginMillis() * NANOS_PER_MILLI;
      long unsyncedMillis = fault.kind() == Fault.Kind.POWER_CUT ? HINT_SYNC_MILLIS : 0;
      long fromNanos = beginNanos - (scenario.timeoutMillis() + unsyncedMillis) * NANOS_PER_MILLI;
      if (fault.kind().isEndOfLife()) {
        losses.add(new Span(fromNanos, beginNanos + 1));
      } else if (fault.kind().isLoss()) {
        losses.add(new Span(0, beginNanos + 1));
      } else if (fault.kind() == Fault.Kind.FULL_DISK || fault.kind() == Fault.Kind.DISK_QUOTA) {
        losses.add(new Span(fromNanos, startNanos + fault.endMillis() * NANOS_PER_MILLI));
      }
    }
    badBlocks.forEach(fault -> losses.add(new Span(0, startNanos + fault.endMillis() * NANOS_PER_MILLI)));
    if (coverage.count(Event.HINTS_DROPPED) > 0) {
      losses.add(new Span(0, handedBackNanos - scenario.options().hintAgeMillis() * NANOS_PER_MILLI));
    }
    return history.operations().stream()
        .filter(write -> write.isWrite() && mayBeNewest(write))
        .filter(write -> (!write.isDone() && skew.mayBeRefused(write))
            || losses.stream().anyMatch(span -> span.overlaps(write.beginNanos(), write.endNanos())))
        .map(Operation::key).collect(Collectors.toSet());
  }

  private boolean mayBeNewest(Operation write) {
    return write.fate() != Operation.Fate.FAILED && (write.version() == 0
        || handedBack.getOrDefault(write.key(), List.of()).stream().allMatch(copy -> copy.version() <= write.version()));
  }

  /// A put that adds a sibling to a key with too many is refused, which is no fault. One to all replicas can spare none.
  /// Once the faults are over, every operation is judged; only the right refusal counts as done.
  private void checkLiveness(History history, Set<String> future) {
    History after = history.filter(operation -> operation.beginNanos() >= faultsOverNanos);
    coverage.add(Event.OPERATIONS_AFTER_FAULTS, after.operations().size());
    violations.addAll(LivenessCheck.check(after.filter(operation -> !isRightRefusal(operation, future)),
        List.of(new Span(0, Long.MAX_VALUE)), SLOWEST_NANOS));
    History during = history.filter(operation -> operation.beginNanos() < faultsOverNanos);
    History judged = during.filter(operation -> LivenessCheck.isJudged(operation, calm)
        && !future.contains(operation.key()) && !operation.outcome().equals(ScenarioClient.KILLED)
        && !operation.outcome().equals(ScenarioClient.PROBED)
        && !(operation.isWrite() && operation.quorum() > scenario.writeQuorum() && operation.beginNanos() >= startNanos)
        && !isDelayedByStall(operation) && !needsJoiningNode(operation)
        && !(scenario.versionMode().hasSiblings() && operation.outcome().startsWith("too large")));
    violations.addAll(LivenessCheck.check(judged, calm, SLOWEST_NANOS));
    coverage.add(Event.LIVENESS_UNCHECKED, during.operations().size() - judged.operations().size());
    coverage.add(Event.FAILURES_EXCUSED, count(during, each -> !each.isDone()) - count(judged, each -> !each.isDone()));
  }

  private boolean isRightRefusal(Operation operation, Set<String> future) {
    return operation.endNanos() - operation.beginNanos() <= SLOWEST_NANOS
        && ((future.contains(operation.key()) && operation.outcome().startsWith("clock ahead"))
            || (scenario.versionMode().hasSiblings() && operation.outcome().startsWith("too large")));
  }

  /// A coordinator learns of a stall only from its own writes, however late it sends the first. It must stop waiting
  /// before they time out.
  private boolean isDelayedByStall(Operation operation) {
    long nanos = operation.endNanos() - operation.beginNanos();
    return scenario.slowReplicas() == SlowReplicas.WAIT && operation.isWrite() && operation.isDone()
        && nanos > SLOWEST_NANOS && nanos < scenario.timeoutMillis() * NANOS_PER_MILLI
        && faults.of(Fault.Kind.STALL).stream()
            .anyMatch(stall -> stall.isOnAt((operation.beginNanos() - startNanos) / NANOS_PER_MILLI));
  }

  /// Whether it found too few live replicas while a joining node was connecting and quorums had no node to spare.
  private boolean needsJoiningNode(Operation operation) {
    return !operation.isDone() && operation.outcome().contains(" live")
        && !LivenessCheck.isJudged(operation, calmWithSpareNode)
        && joinHandshakes.stream().anyMatch(span -> span.overlaps(operation.beginNanos(), operation.endNanos()));
  }

  private void count(History history) {
    Predicate<Operation> isRead = each -> each.isDone() && !each.isWrite();
    Predicate<Operation> isRefused = each -> each.isWrite() && each.outcome().startsWith("clock ahead");
    Set<String> read = history.operations().stream().filter(isRead).map(Operation::value).collect(Collectors.toSet());
    coverage.add(Event.OPERATIONS, history.operations().size());
    coverage.add(Event.ACKNOWLEDGED_WRITES, count(history, each -> each.isDone() && each.isWrite()));
    coverage.add(Event.STRONG_OPERATIONS, scenario.isStrong() ? history.operations().size() : 0);
    coverage.add(Event.LOCAL_OPERATIONS, scenario.options().deployment().readsLocally() ? history.operations().size() : 0);
    coverage.add(Event.TTL_PUTS, count(history, each -> each.isWrite() && each.value().contains(TtlCheck.TTL_MARK)));
    coverage.add(Event.READS, count(history, isRead));
    coverage.add(Event.WEAK_READS, count(history,
        isRead.and(each -> isSloppyRead(each) || each.quorum() + scenario.writeQuorum() <= scenario.replicas())));
    coverage.add(Event.CLOCK_REFUSALS, count(history, isRefused));
    coverage.add(Event.REFUSED_PUTS_READ,
        count(history, isRefused.and(each -> each.kind() == Operation.Kind.PUT && read.contains(each.value()))));
  }

  private static long count(History history, Predicate<Operation> isCounted) {
    return history.operations().stream().filter(isCounted).count();
  }
}
