package org.rumbench.cluster.coordinator;

import java.util.Arrays;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.topology.Topology;

/// The writes that this coordinator has sent to replicas and that they have not answered yet: shows which replicas are
/// behind, and when the last write has arrived. One owner.
///
/// A replica is behind if it has more unanswered writes than it completes in half a second. So a replica of any speed
/// can complete them within their time limit. One that completes none for as long as a write may take is not waited
/// for.
final class Backlog {
  /// Every replica may have this many unanswered writes, whatever its speed.
  private static final int LEAST_WINDOW = 16;

  private final Peers peers;
  private final Outstanding writes;
  private final Topology topology;
  private final int sharedWindow;
  private final int[] windows;
  /// Replicas that got stuck and have completed no write since, even if all their writes have expired.
  private final boolean[] isStalled = new boolean[Topology.ID_BOUND];
  long lostWrites;

  /// A replica is behind at any speed once this coordinator has used up its share of `sharedWindow` unanswered writes.
  Backlog(Peers peers, Topology topology, int mostQuietTicks, int sharedWindow) {
    this.peers = peers;
    this.topology = topology;
    this.sharedWindow = sharedWindow;
    this.writes = new Outstanding(Topology.ID_BOUND, mostQuietTicks);
    this.windows = new int[Topology.ID_BOUND];
    Arrays.fill(windows, Math.min(widestWindow(), LEAST_WINDOW));
  }

  private int widestWindow() {
    return Math.max(1, sharedWindow / topology.view().size());
  }

  /// Sends a write to a replica and returns whether it was sent; the local replica may answer inside the call.
  boolean send(int nodeId, ReplicaWrite message) {
    writes.sent(nodeId);
    boolean isSent = peers.send(nodeId, message);
    if (!isSent) {
      writes.unsent(nodeId);
      lostWrites++;
    }
    return isSent;
  }

  /// A replica has answered a write; only a completed write shows that the replica makes progress.
  void answered(int nodeId, boolean isDone) {
    writes.answered(nodeId, isDone);
    isStalled[nodeId] &= !isDone;
  }

  /// The connection to a node is gone, and its answers will not come.
  void lost(int nodeId) {
    lostWrites += writes.lost(nodeId);
    isStalled[nodeId] = false;
  }

  /// Checks how many writes each replica has completed since the last call; called with each heartbeat.
  void tick() {
    for (int nodeId = 0; nodeId < topology.view().idBound(); nodeId++) {
      int done = writes.done(nodeId);
      if (done > 0 || writes.count(nodeId) > 0) {
        windows[nodeId] = Math.min(widestWindow(), Math.max(LEAST_WINDOW, 2 * done));
      }
    }
    writes.tick(nodeId -> isStalled[nodeId] = true);
  }

  /// Whether a replica has fallen behind but still makes progress, so that it is worth waiting for.
  boolean isWorthWaitingFor(int nodeId) {
    return writes.count(nodeId) > windows[nodeId] && !writes.isStuck(nodeId) && !isStalled[nodeId]
        && peers.isLive(nodeId);
  }

  /// Whether a replica has lately completed none of its writes.
  boolean isQuiet(int nodeId) {
    return writes.isQuiet(nodeId);
  }

  /// Unanswered writes of all replicas together.
  long total() {
    return writes.total();
  }
}
