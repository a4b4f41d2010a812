package org.rumbench.cluster.coordinator;

import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.message.RecordState;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.version.VersionHorizon;

/// Read repair: writes the winner of a read to replicas that are behind, under its own version, so that it never
/// replaces anything newer.
final class Repairs {
  private final ClusterConfig config;
  private final Peers peers;
  private final Backlog backlog;
  private final VersionHorizon versions;
  private final ReplicaWrite repair = new ReplicaWrite();
  long repairWrites;

  Repairs(ClusterConfig config, Peers peers, Backlog backlog, VersionHorizon versions) {
    this.config = config;
    this.peers = peers;
    this.backlog = backlog;
    this.versions = versions;
  }

  /// Whether replicas that are behind the winner of an answered read should be sent it. A winner younger than the time
  /// limit of a write may still be on its way to them: that is no disagreement, and a repair would only make the engine
  /// write it twice.
  boolean isDue(ReadRequest request) {
    return config.reads().repair() != ReadRepair.NONE
        && versions.ageMillis(request.answers.version()) > config.limits().requestTimeoutMillis();
  }

  /// Sends the winner to several replicas, the local one last. Nothing waits for their answers, which find no request.
  void sendAll(ReadRequest request, int targets) {
    int local = request.to.indexOf(peers.localId());
    int localBit = local < 0 ? 0 : 1 << local;
    int remote = targets & ~localBit;
    for (int target = 0; remote >>> target != 0; target++) {
      if ((remote & 1 << target) != 0) {
        send(request, target, 0);
      }
    }
    if (remote != targets) {
      send(request, local, 0);
    }
  }

  /// Sends the winner to one replica, whose answer goes to the request with the given id.
  void send(ReadRequest request, int target, long requestId) {
    repairWrites++;
    repair.requestId = requestId;
    repair.epoch = request.to.epoch;
    repair.partition = request.partition;
    repair.keyHash = request.keyHash;
    repair.standsInFor = request.to.standsInFor(target);
    repair.origin = WriteOrigin.REPAIR;
    repair.isDelete = request.answers.state() == RecordState.TOMBSTONE;
    repair.budgetMillis = config.limits().requestTimeoutMillis();
    repair.versionMode = config.versionMode().code();
    repair.version = request.answers.version();
    repair.expiryMillis = request.answers.expiryMillis();
    repair.key.wrap(request.key, 0, request.keyLength);
    repair.value.wrap(request.answers.value(), 0, request.answers.valueLength());
    backlog.send(request.to.nodes[target], repair);
  }
}
