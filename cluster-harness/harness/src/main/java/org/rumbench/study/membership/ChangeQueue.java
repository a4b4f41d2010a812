package org.rumbench.study.membership;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Queue;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.harness.plan.store.PlannedChange;
import org.rumbench.harness.targets.MembershipControl;
import org.rumbench.runtime.Completion;
import org.rumbench.simulation.scenario.FaultTarget;
import org.rumbench.storage.IoPurpose;
import org.rumbench.study.StudyContext;

/// Runs membership events one at a time, in tasks of the fault target. Any thread may submit and ask; there is no lock,
/// because starting a node must not delay the load generator.
final class ChangeQueue {
  private static final long POLL_NANOS = 100_000_000;
  /// Longer than a former owner waits before its cleanup.
  private static final long CLEANUP_WATCH_NANOS = 4_000_000_000L;
  private static final long STALL_SECONDS = 120;

  /// An event that has finished.
  ///
  /// @param nodeId  the new node, if there is one; else the node that went
  /// @param running the nodes that serve afterwards
  record Finished(PlannedChange change, int nodeId, long beginNanos, long endNanos, int running) {}

  private record Life(int nodeId, long incarnation) {}

  private final StudyContext context;
  private final FaultTarget tasks;
  private final MembershipControl cluster;
  private final AtomicInteger unfinished = new AtomicInteger();
  private final List<Finished> finished = new CopyOnWriteArrayList<>();
  private final SortedMap<Long, Long> streamedByNanos = new ConcurrentSkipListMap<>();
  private final Map<Life, Long> cleanupBytes = new ConcurrentHashMap<>();
  private final Map<Life, Long> passes = new ConcurrentHashMap<>();
  private final NavigableSet<Long> cleanupNanos = new ConcurrentSkipListSet<>();
  private volatile @Nullable RuntimeException failure;
  private volatile long progressNanos;
  private volatile boolean isSettled;
  // Used by the tasks only.
  private final Queue<PlannedChange> waiting = new ArrayDeque<>();
  private final Map<Life, Long> receivedBytes = new HashMap<>();
  private long readBytes;

  ChangeQueue(StudyContext context) {
    this.context = context;
    this.tasks = context.target().faults();
    this.cluster = context.target().membership();
  }

  /// Starts an event after its `atSeconds`, or when those before it have finished.
  void submit(PlannedChange change) {
    unfinished.incrementAndGet();
    schedule(Math.round(change.atSeconds() * 1e9), () -> {
      waiting.add(change);
      if (waiting.size() == 1) {
        start();
      }
    });
  }

  private void start() {
    PlannedChange change = waiting.element();
    long beginNanos = nanos();
    progressNanos = beginNanos;
    MembershipChange started = switch (change.kind()) {
      case JOIN -> cluster.join(change.site(context.settings(), cluster.view()));
      case LEAVE -> cluster.leave(change.node());
      case REPLACE -> cluster.replace(change.node());
      case LOSE_DISK -> {
        cluster.loseDisk(change.node());
        yield new MembershipChange(change.node(), Completion.done());
      }
    };
    poll(started.done());
    started.done().onDone(_ -> schedule(0, () -> {
      started.done().throwIfFailed();
      countBytes();
      int running = cluster.view().size() - (change.kind() == PlannedChange.Kind.LOSE_DISK ? 1 : 0);
      finished.add(new Finished(waiting.remove(), started.nodeId(), beginNanos, nanos(), running));
      unfinished.decrementAndGet();
      if (waiting.isEmpty()) {
        watchCleanups(nanos());
      } else {
        start();
      }
    }));
  }

  private void poll(Completion done) {
    if (!done.isDone()) {
      countBytes();
      schedule(POLL_NANOS, () -> poll(done));
    }
  }

  private void watchCleanups(long sinceNanos) {
    schedule(POLL_NANOS, () -> {
      if (!isSettled && waiting.isEmpty()
          && (countCleanups(cluster.metrics()) || nanos() - sinceNanos < CLEANUP_WATCH_NANOS)) {
        watchCleanups(sinceNanos);
      }
    });
  }

  /// Returns whether a cleanup is running.
  private boolean countCleanups(List<NodeMetrics> nodes) {
    nodes.forEach(node ->
        cleanupBytes.merge(new Life(node.nodeId(), node.incarnation()), node.purge().cleanupBytes(), Math::max));
    boolean isRunning = nodes.stream().anyMatch(node -> node.purge().isCleaningUp());
    if (isRunning) {
      cleanupNanos.add(nanos());
    }
    return isRunning;
  }

  boolean wasCleaningUp(long fromNanos, long toNanos) {
    return !cleanupNanos.subSet(fromNanos, toNanos).isEmpty();
  }

  /// Stops watching the settled cluster, and returns the bytes that its cleanups wrote.
  long finishCleanups() {
    isSettled = true;
    countCleanups(cluster.metrics());
    return cleanupBytes.values().stream().mapToLong(Long::longValue).sum();
  }

  /// The passes that all transfers have made.
  long passes() {
    return passes.values().stream().mapToLong(Long::longValue).sum();
  }

  private void countBytes() {
    long read = 0;
    List<NodeMetrics> nodes = cluster.metrics();
    countCleanups(nodes);
    for (NodeMetrics node : nodes) {
      passes.put(new Life(node.nodeId(), node.incarnation()), node.transfer().passes());
      long total = node.transfer().bytesReceived();
      long added = total - Objects.requireNonNullElse(
          receivedBytes.put(new Life(node.nodeId(), node.incarnation()), total), 0L);
      if (added > 0) {
        progressNanos = nanos();
        streamedByNanos.merge(progressNanos, added, Long::sum);
      }
      read += node.ledger().row(IoPurpose.TRANSFER).transferredBytes();
    }
    if (read != readBytes) {
      readBytes = read;
      progressNanos = nanos();
    }
  }

  private void schedule(long delayNanos, Runnable task) {
    tasks.schedule(delayNanos, "membership", () -> {
      try {
        task.run();
      } catch (RuntimeException e) {
        PlannedChange change = waiting.peek();
        failure = new IllegalStateException(
            (change == null ? "a change" : change.kind().text()) + " failed: " + e.getMessage(), e);
      }
    });
  }

  /// Waits for all events, unless the cell is interrupted; throws if one fails or makes no progress.
  void await() {
    long sinceNanos = nanos();
    context.time().runUntil(() -> isIdle() || failure != null || context.isStopped().getAsBoolean()
        || nanos() - Math.max(sinceNanos, progressNanos) > STALL_SECONDS * 1_000_000_000);
    if (!isIdle() && !context.isStopped().getAsBoolean()) {
      throw Objects.requireNonNullElseGet(failure,
          () -> new IllegalStateException("a membership change made no progress for " + STALL_SECONDS + " s"));
    }
  }

  boolean isIdle() {
    return unfinished.get() == 0;
  }

  List<Finished> finished() {
    return List.copyOf(finished);
  }

  /// The bytes that new owners received, by the time at which they were counted.
  SortedMap<Long, Long> streamedByNanos() {
    return streamedByNanos;
  }

  private long nanos() {
    return context.time().loop().nanos();
  }
}
