package org.rumbench.harness.targets;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.replica.Preload;
import org.rumbench.engine.OwnAccount;
import org.rumbench.result.ProcessUse;
import org.rumbench.simulation.scenario.FaultTarget;
import org.rumbench.storage.sim.SimPageCache;
import org.rumbench.workload.KeyValueTarget;
import org.rumbench.workload.OperationOutcome;

/// What a cell measures: a bare engine or a cluster, with its port for the workload and its counters.
public interface MeasuredTarget extends AutoCloseable {
  /// Where the driver sends its requests.
  KeyValueTarget port();

  /// The paths of its requests; null unless it was opened with tracing, which an external store does not support.
  default @Nullable OperationPaths paths() {
    return null;
  }

  /// The counters of each running node now, and the final ones of former members. Any thread.
  List<NodeSample> sample();

  /// As [#sample], for one of a series in which the next covers a gap: empty if a server does not answer. Any other
  /// failure is thrown.
  default Optional<List<NodeSample>> trySample() {
    try {
      return Optional.of(sample());
    } catch (IllegalStateException e) {
      if (loss().isEmpty()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /// The GC pauses of nodes in other JVMs that [#sample] has learned of since the last call.
  default List<EventLog.Piece> takeGcPauses() {
    return List.of();
  }

  /// The local latencies of all replicas since the last call, as [ReplicaLatencies#take]; none without nodes of ours.
  default List<Histogram> takeReplicaLatencies() {
    return List.of();
  }

  /// The JIT compilation time so far of nodes that have JVMs of their own.
  default long nodeCompilerMillis() {
    return 0;
  }

  /// Time from one look at the counters to the next.
  default long lookNanos() {
    return 100_000_000L;
  }

  /// How often the cluster's client has resent a write by itself, under its version. Do not call it on that client's
  /// loop.
  default long resentWrites() {
    return 0;
  }

  /// What an engine said about the latest request that it failed; empty if there was none. Any thread.
  String lastFailure();

  /// What the cluster's client said about the latest request with this outcome; empty if nothing. Any thread.
  default String clientReason(OperationOutcome outcome) {
    return port() instanceof ClientPort client ? client.reason(outcome) : "";
  }

  /// Why it cannot be measured any further, such as a host that does not answer; empty if it can. It does not block.
  default Optional<String> loss() {
    return Optional.empty();
  }

  /// What was used since the last call, given the `local` part of this process and its descendants.
  default @Nullable ProcessUse withNodes(@Nullable ProcessUse local) {
    return local;
  }

  /// What an external engine reports about its files; null if the storage layer counts everything.
  default @Nullable OwnAccount account() {
    return null;
  }

  /// The events of all engines so far.
  EventLog events();

  /// Waits until all drivers that share the load have come to the same place, such as the begin of a phase, or until
  /// `isStopped`. A driver that is alone goes on at once.
  default void meet(String place, BooleanSupplier isStopped) {}

  /// The name that they have in common while they measure this cell; empty for a driver that is alone.
  default String meeting() {
    return "";
  }

  /// Waits until every replica has answered what it was sent, flushes memtables, and waits until no background work is
  /// owed. The workload has stopped.
  void settle();

  /// The same without the flush, which an external cluster cannot leave out.
  default void awaitCompaction() {
    settle();
  }

  /// Makes reads directly on every engine, and waits for them. The workload has stopped.
  default void preload(Preload reads) {
    throw new UnsupportedOperationException("the engines of this target cannot be reached");
  }

  /// Lifts or restores the engines' rate limit for deleting obsolete files. A simulation keeps it: its waits cost
  /// nothing, and are the same on every machine.
  default void setDeletionsLimited(boolean isLimited) {}

  /// Lets the page cache serve direct reads while nothing is timed, or ends that. A target may ignore it.
  default void setReadsCached(boolean areCached) {}

  /// Closes the engine without a flush and opens it again, from a cold page cache if `isCold`, to measure what a
  /// restart costs. The workload has stopped. Returns the time from the start of the opening until requests were
  /// answered, in nanoseconds. Throws [UnsupportedOperationException] for anything but a bare engine of our own.
  default long reopen(boolean isCold) {
    throw new UnsupportedOperationException("reopening needs target=engine");
  }

  /// Where faults can be caused; throws [UnsupportedOperationException] if there are no nodes, or if no faults were
  /// declared.
  default FaultTarget faults() {
    throw new UnsupportedOperationException("this target does not support faults");
  }

  /// The page cache and device of each node; empty unless they are modelled.
  default List<SimPageCache> pageCaches() {
    return List.of();
  }

  /// Where the members can be changed; throws [UnsupportedOperationException] if they are fixed.
  default MembershipControl membership() {
    throw new UnsupportedOperationException("this target cannot change its nodes");
  }

  /// Runs `action` on the loop of a running node, at once or soon.
  default void onNode(int id, Consumer<Node> action) {
    throw new UnsupportedOperationException("the nodes are not in this JVM");
  }

  /// The replicas of all keys, once everything is settled.
  default Replicas replicas() {
    throw new UnsupportedOperationException("there are no replicas");
  }

  /// Has the operating system drop the pages of the data files from its cache, and returns the share of their bytes
  /// that stayed cached; NaN if this cannot be determined. Throws [IllegalStateException] if so much stayed that the
  /// cache is not cold.
  double dropCache();

  @Override
  void close();
}
