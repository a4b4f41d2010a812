package org.rumbench.cluster.antientropy;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.RepairConfig;
import org.rumbench.cluster.antientropy.Calls.Request;
import org.rumbench.cluster.detector.FailureDetector;
import org.rumbench.cluster.message.RepairMessage;
import org.rumbench.cluster.message.RepairMessage.Kind;
import org.rumbench.cluster.message.RepairMessage.RoundId;
import org.rumbench.cluster.replica.PassThrottle;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.LayoutCodec;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.Fence;
import org.rumbench.runtime.Clock;
import org.rumbench.runtime.Environment;
import org.rumbench.storage.Storage;

/// A node's anti-entropy: leads repairs and transfers, and takes part in those of other nodes.
///
/// Calls and callbacks are on the node's loop. A callback runs once, and never inside the call.
public final class AntiEntropy {
  private static final int MAX_REFILL_ROUNDS = 3;
  /// A peer that is connected but has not been live for 10 s counts as lost.
  private static final long LOST_AFTER_TICKS = 10_000_000_000L / FailureDetector.HEARTBEAT_NANOS;

  private final int localId;
  private final ClusterConfig config;
  private final Clock clock;
  private final Topology topology;
  private final RepairPeers peers;
  private final Calls calls;
  private final Session.Context context;
  /// At most one repair and one transfer for each leader.
  private final List<Session> sessions = new ArrayList<>();
  private final Map<Integer, Integer> silentTicks = new TreeMap<>();
  private final List<Consumer<RepairReport>> requested = new ArrayList<>();
  private Consumer<RepairReport> listener = _ -> {};
  private @Nullable Round repair;
  private @Nullable Round transfer;
  private boolean isRepairing;
  private int lastRound;
  private long idleSinceNanos;

  /// The anti-entropy of a node that may keep temporary files in `directory`.
  public AntiEntropy(
      int localId, ClusterConfig config, Environment environment, Replica replica, Storage directory,
      Topology topology, RepairPeers peers) {
    this.localId = localId;
    this.config = config;
    this.clock = environment.clock();
    this.topology = topology;
    this.peers = peers;
    this.calls = new Calls(localId, peers, environment.scheduler(), this::serve);
    this.context = new Session.Context(
        config, environment, replica, new PassThrottle(clock, directory.ledger(), config.repair().bytesPerSecond()), calls,
        topology, directory);
    // A round from before the end of a move must not refill the partitions that former owners discard.
    topology.onChange(() -> sessions.stream().filter(session -> session.endedMoves < topology.layout().endedMoves())
        .toList().forEach(session -> closeSessions(session.id::equals)));
    this.idleSinceNanos = clock.nanos();
  }

  /// Repairs the whole cluster. If this node is leading a repair, the new one starts after it.
  public void repair(Consumer<RepairReport> done) {
    requested.add(done);
    if (calls.isStopped()) {
      stop();
    } else {
      startRequestedRepair();
    }
  }

  private void startRequestedRepair() {
    if (isRepairing || requested.isEmpty()) {
      return;
    }
    isRepairing = true;
    int waiting = requested.size();
    lead(false, Round.betweenOwners(topology.ring()), List.of(), clock.nanos(), report -> {
      List<Consumer<RepairReport>> served = List.copyOf(requested.subList(0, waiting));
      requested.subList(0, waiting).clear();
      isRepairing = false;
      idleSinceNanos = clock.nanos();
      listener.accept(report);
      served.forEach(done -> done.accept(report));
      startRequestedRepair();
    });
  }

  /// Pulls partitions from each of their sources, whoever owns them, and fsyncs. Cancels the previous transfer. After
  /// an incomplete transfer, the next one fetches only what is still missing.
  public void transfer(Map<Integer, BitSet> partitionsBySource, Consumer<RepairReport> done) {
    cancelTransfer();
    lead(true, Map.of(localId, new TreeMap<>(partitionsBySource)), List.of(), clock.nanos(), done);
  }

  /// Ends the running transfer, if any, as incomplete.
  public void cancelTransfer() {
    if (transfer != null) {
      transfer.cancel();
      transfer = null;
    }
  }

  private void lead(
      boolean isTransfer, Map<Integer, Map<Integer, BitSet>> plan, List<Round> earlier, long startNanos, Consumer<RepairReport> done) {
    Layout layout = topology.layout();
    Round round = new Round(new RoundId(localId, isTransfer, ++lastRound), layout.epoch(), config, calls, plan, ended -> {
      if (!isTransfer && (layout.isChanging() || layout.epoch() != topology.epoch())) {
        ended.addFailure(Round.CHANGING);
      } else if (ended.needsAnother() && earlier.size() + 1 < MAX_REFILL_ROUNDS && !calls.isStopped()) {
        lead(false, plan, Stream.concat(earlier.stream(), Stream.of(ended)).toList(), startNanos, done);
        return;
      } else if (ended.needsAnother()) {
        ended.addFailure("more corrupt blocks were found; repair again");
      }
      RepairReport report = ended.report(clock.nanos() - startNanos);
      if (report.isComplete()) {
        calls.counters(isTransfer).completeRounds++;
      } else {
        calls.counters(isTransfer).incompleteRounds++;
      }
      done.accept(report);
    });
    if (!earlier.isEmpty()) {
      round.follow(earlier.getLast());
    }
    if (isTransfer) {
      transfer = round;
    } else {
      repair = round;
    }
    round.start(layout, MerkleForest.leavesPerTree(layout.ring(), config.repair().leaves()));
  }

  /// One line on the repair or transfer that this node leads; empty if there is none.
  public String progress() {
    return repair != null && !repair.isOver() ? "repair: " + repair.progress()
        : transfer != null && !transfer.isOver() ? "transfer to node " + localId + ": " + transfer.progress() : "";
  }

  /// Sets the listener for every repair that this node leads, periodic ones included.
  public void listen(Consumer<RepairReport> onRepaired) {
    listener = onRepaired;
  }

  /// Takes a message from a peer.
  public void onMessage(int senderId, RepairMessage message) {
    calls.onMessage(senderId, message);
  }

  private void serve(Request request) {
    RoundId round = request.message.round;
    if (request.message.kind == Kind.END) {
      closeSessions(round::equals);
    } else if (!context.replica().isOpen()) {
      request.refuse("is not serving");
    } else if (request.message.kind == Kind.BUILD) {
      closeSessions(other -> other.leaderId() == round.leaderId() && other.isTransfer() == round.isTransfer());
      openSession(request);
    } else {
      sessions.stream().filter(session -> session.id.equals(round)).findFirst()
          .ifPresentOrElse(session -> session.serve(request), () -> request.refuse("has left the round"));
    }
  }

  private void openSession(Request build) {
    Ring present = topology.ring();
    long[] shape = build.message.values;
    Fence fence = LayoutCodec.parse(build.message.bytes, LayoutCodec::readFence);
    boolean isValid = shape.length == 4 && shape[0] == present.partitionCount() && shape[1] > 0
        && Long.bitCount(shape[1]) == 1 && shape[1] <= MerkleForest.leavesPerTree(present, RepairConfig.MAX_LEAVES)
        && IntStream.of(build.message.indexes).allMatch(partition -> partition < present.partitionCount());
    if (!isValid || fence == null || shape[2] < topology.layout().endedMoves()) {
      build.refuse("has other partitions than node " + build.senderId);
      return;
    }
    BitSet partitions = Session.setOf(build.message.indexes);
    MerkleForest forest = new MerkleForest(present, fence, config.versionMode(), partitions, (int) shape[1]);
    sessions.add(new Session(context, forest, build, topology.epoch()));
    sessions.getLast().build();
  }

  private void closeSessions(Predicate<RoundId> which) {
    for (Session session : sessions.stream().filter(each -> which.test(each.id)).toList()) {
      sessions.remove(session);
      session.close();
      idleSinceNanos = clock.nanos();
    }
  }

  /// The connection to a peer is gone: fails the calls to it, and leaves the rounds that it leads.
  public void onPeerLost(int nodeId) {
    silentTicks.remove(nodeId);
    calls.onPeerLost(nodeId);
    closeSessions(round -> round.leaderId() == nodeId);
  }

  /// Gives up on silent peers and starts a periodic repair; called with each heartbeat.
  public void tick() {
    if (!sessions.isEmpty() || !calls.isIdle()) {
      watchPeers();
      return;
    }
    silentTicks.clear();
    long intervalMillis = config.repair().intervalMillis();
    if (intervalMillis > 0 && (clock.nanos() - idleSinceNanos) / 1_000_000 >= intervalMillis && !isRepairing
        && context.replica().isOpen() && isLowestLiveOwner()) {
      repair(_ -> {});
    }
  }

  private void watchPeers() {
    calls.probe();
    List<Integer> silent = Stream.concat(calls.awaitedPeers(), sessions.stream().map(each -> each.id.leaderId()))
        .filter(nodeId -> nodeId != localId && (!peers.isLive(nodeId) || calls.hasUnansweredProbe(nodeId)))
        .distinct().toList();
    silentTicks.keySet().retainAll(silent);
    for (int nodeId : silent) {
      if (silentTicks.merge(nodeId, 1, Integer::sum) >= LOST_AFTER_TICKS) {
        onPeerLost(nodeId);
      }
    }
  }

  private boolean isLowestLiveOwner() {
    Ring present = topology.ring();
    return IntStream.range(0, present.partitionCount()).flatMap(each -> IntStream.of(present.preferences(each)))
        .filter(nodeId -> nodeId == localId || peers.isLive(nodeId)).min().orElse(-1) == localId;
  }

  /// What repairs have cost this node.
  public RepairMetrics repairMetrics() {
    return calls.counters(false).snapshot();
  }

  /// What transfers have cost this node.
  public RepairMetrics transferMetrics() {
    return calls.counters(true).snapshot();
  }

  /// Leaves all rounds. Requested repairs end as incomplete; a transfer gets no callback. Idempotent.
  public void stop() {
    calls.stop();
    closeSessions(_ -> true);
    RepairReport report = new RepairReport(0, List.of(), List.of("node " + localId + " has stopped"));
    requested.forEach(done -> context.environment().scheduler().execute(() -> done.accept(report)));
    requested.clear();
  }
}
