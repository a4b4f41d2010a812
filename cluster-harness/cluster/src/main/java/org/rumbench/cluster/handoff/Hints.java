package org.rumbench.cluster.handoff;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Environment;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageException;
import org.rumbench.storage.StorageFile;

/// The writes that a coordinator keeps for replicas that missed them, and hands to them when they are live: the hints of
/// Dynamo. They do not count for a quorum. Owned by the node's loop.
///
/// Bounded for each node in bytes and in age, which counts from the write; what is over a bound is dropped and counted.
/// With sloppy quorums a stored hint is never dropped: it may be the only copy of an acknowledged write ([StandIn]).
public final class Hints {
  /// Sends a replica a write; returns whether it was sent. The own replica may answer inside the call.
  public interface Sender {
    /// Sends one.
    boolean send(int nodeId, ReplicaWrite message);
  }

  private final ClusterConfig config;
  private final Topology topology;
  private final Environment environment;
  private final Storage storage;
  private final Sender sender;
  private final int localId;
  private final VersionHorizon versions;
  private final SiblingHints siblings;
  private final @Nullable HintLog[] logs;
  private final @Nullable Handback[] handbacks;
  /// One more than the highest id that has a log.
  private int usedIds;
  private long life;
  private long logCount;
  /// So many of them have durable names.
  private long namedLogCount;
  private boolean isStoring = true;
  private long kept;
  long handedBack;
  long dropped;

  /// The storage stays its owner's.
  public Hints(
      ClusterConfig config, Topology topology, Environment environment, Storage storage, Sender sender, int localId,
      VersionHorizon versions) {
    this.config = config;
    this.topology = topology;
    this.environment = environment;
    this.storage = storage;
    this.sender = sender;
    this.localId = localId;
    this.versions = versions;
    this.siblings = new SiblingHints(config.versionMode(), config.quorums().isSloppy());
    this.logs = new @Nullable HintLog[Topology.ID_BOUND];
    this.handbacks = new @Nullable Handback[Topology.ID_BOUND];
  }

  /// Whether missed writes are kept at all.
  public boolean isOn() {
    return config.hints().mostBytes() > 0;
  }

  /// Finds what earlier lives have kept; `incarnation` is this life's number. Called once, before the node serves.
  public void open(long incarnation) {
    life = incarnation;
    for (String name : storage.list()) {
      if (HintDescriptor.isName(name) && HintDescriptor.nodeId(name) < logs.length) {
        log(HintDescriptor.nodeId(name)).found(name);
      }
    }
  }

  HintLog log(int nodeId) {
    HintLog log = logs[nodeId];
    if (log == null) {
      // The names of logs grow from life to life, so that a listing has them in the order in which they were written.
      log = new HintLog(storage, nodeId, config.quorums().isSloppy(), () -> life << Integer.SIZE | ++logCount);
      logs[nodeId] = log;
      usedIds = Math.max(usedIds, nodeId + 1);
      handbacks[nodeId] = new Handback(this, nodeId, log, storage);
    }
    return log;
  }

  /// Counts writes that replicas missed and that nobody keeps for them.
  public void gaveUp(int writes) {
    dropped += writes;
  }

  /// Sets whether [#keep] stores or drops. Fallback writes and stored hints are not affected.
  public void setStoring(boolean stores) {
    isStoring = stores;
  }

  /// Keeps a write for a replica that missed it.
  public void keep(int nodeId, ReplicaWrite write) {
    if (!isStoring || isClosed(write.version) || append(nodeId, write) == null) {
      dropped++; // The write has its quorum without this.
    }
  }

  /// Whether a version is at or below the closed fence. It gets no new hint: the repair of the purge delivers it.
  boolean isClosed(long version) {
    return version <= topology.layout().fence().closedVersion();
  }

  /// Marks the present hints; those of earlier lives are marked from the start.
  public void mark() {
    Arrays.stream(logs).filter(Objects::nonNull).forEach(HintLog::mark);
  }

  /// Whether a marked hint is still to be delivered.
  public boolean hasMarked() {
    return Arrays.stream(logs).anyMatch(log -> log != null && log.hasMarked());
  }

  /// Keeps a write and returns the file that it is in, null when it cannot be kept.
  @Nullable StorageFile append(int nodeId, ReplicaWrite write) {
    HintLog log = log(nodeId);
    if (log.bytes() + write.key.length() + write.value.length() > config.hints().mostBytes()) {
      return null;
    }
    try {
      StorageFile file = log.append(siblings.isOn() ? siblings.merged(log, write) : write);
      kept++;
      return file;
    } catch (StorageException e) {
      return null;
    }
  }

  /// Makes the names of all logs durable.
  void syncNames(Completion completion) {
    long count = logCount;
    if (namedLogCount >= count) {
      completion.complete();
      return;
    }
    Completion named = new Completion();
    named.onDone(failure -> {
      if (failure == null) {
        namedLogCount = Math.max(namedLogCount, count);
        completion.complete();
      } else {
        completion.fail(failure);
      }
    });
    storage.syncNames(named);
  }

  /// Reads what is kept for a node, oldest first, until the node has written all of a file of it. A write is valid during
  /// the call.
  public void read(int nodeId, Consumer<ReplicaWrite> reader) {
    HintLog log = logs[nodeId];
    if (log != null) {
      log.read(reader);
    }
  }

  /// Whether there can be a node with this id.
  boolean isNode(int nodeId) {
    return nodeId < logs.length;
  }

  /// Makes new hints durable and hands back what can be; called with each heartbeat.
  public void tick(IntPredicate isLive) {
    for (int nodeId = 0; nodeId < usedIds; nodeId++) {
      HintLog log = logs[nodeId];
      Handback handback = handbacks[nodeId];
      if (log != null && handback != null && !log.isEmpty()) {
        log.sync();
        if (isLive.test(nodeId) || topology.layout().isGone(nodeId)) {
          handback.tick();
        }
      }
    }
  }

  /// Whether nothing is kept for any live node.
  public boolean isEmptyFor(IntPredicate isLive) {
    for (int nodeId = 0; nodeId < usedIds; nodeId++) {
      HintLog log = logs[nodeId];
      if (log != null && !log.isEmpty() && isLive.test(nodeId)) {
        return false;
      }
    }
    return true;
  }

  /// A replica's answer to a write; only those to hints are for here.
  public void onAck(int from, ReplicaAck message) {
    Handback handback = message.requestId < 0 ? handbacks[Handback.addressee(message.requestId)] : null;
    if (handback != null) {
      handback.onAck(from, message.requestId, message.status);
    }
  }

  /// The connection to a node is gone.
  public void onLost(int nodeId) {
    for (int addressee = 0; addressee < usedIds; addressee++) {
      Handback handback = handbacks[addressee];
      if (handback != null) {
        handback.onLost(nodeId);
      }
    }
  }

  /// Sets the nodes that must write a hint for `addressee`: that node, both ends of a move that it is part of, or the
  /// present owners once it is none. In a sloppy quorum the hint may be the only copy.
  void findRecipients(int addressee, long keyHash, BitSet recipients) {
    Layout layout = topology.layout();
    int partition = layout.ring().partitionOf(keyHash);
    int rank = Math.max(layout.ring().rankOf(partition, addressee), layout.next().rankOf(partition, addressee));
    recipients.clear();
    if (rank >= 0) {
      recipients.set(layout.ring().preference(partition, rank));
      recipients.set(layout.next().preference(partition, rank));
    }
    // A new owner alone is not enough for the only copy: its move may be aborted.
    boolean mayBeOnlyCopy = config.quorums().isSloppy();
    if (rank < 0 || layout.isGone((mayBeOnlyCopy ? layout.ring() : layout.next()).preference(partition, rank))) {
      Arrays.stream(layout.owners(partition)).forEach(recipients::set);
    }
    // If all present owners are lost they stay awaited, which keeps the hint until the partition has others.
    for (int owner : layout.ring().preferences(partition)) {
      if (!layout.isGone(owner)) {
        layout.lost().forEach(recipients::clear);
        break;
      }
    }
  }

  boolean send(int nodeId, ReplicaWrite message) {
    message.epoch = topology.epoch();
    message.partition = topology.ring().partitionOf(message.keyHash);
    message.budgetMillis = config.limits().requestTimeoutMillis();
    message.versionMode = config.versionMode().code();
    return !topology.layout().isGone(nodeId) && sender.send(nodeId, message);
  }

  /// Whether a hint that its replica rejected as too far ahead is dropped, because this node's clock agrees. For the
  /// local replica that is the same clock, which may have stepped back, so the newest known version must agree as well,
  /// unless the hint would block later ones for longer than they are kept.
  boolean isBeyond(int replicaId, long version) {
    long wallMillis = environment.clock().wallMillis();
    if (replicaId == localId && HybridTime.millisOf(version) - wallMillis <= config.hints().mostAgeMillis()
        && !HybridTime.isTooFarAhead(version, HybridTime.millisOf(versions.newest()))) {
      return false;
    }
    return !config.quorums().isSloppy() && HybridTime.isTooFarAhead(version, wallMillis);
  }

  /// Whether a hint has expired.
  boolean isTooOld(long version) {
    long ageMillis = environment.clock().wallMillis() - HybridTime.millisOf(version);
    return !config.quorums().isSloppy() && ageMillis > config.hints().mostAgeMillis();
  }

  /// Figures as of now.
  public HintMetrics metrics() {
    long waitingBytes = 0;
    for (HintLog log : logs) {
      waitingBytes += log == null ? 0 : log.bytes();
    }
    return new HintMetrics(kept, handedBack, dropped, waitingBytes);
  }
}
