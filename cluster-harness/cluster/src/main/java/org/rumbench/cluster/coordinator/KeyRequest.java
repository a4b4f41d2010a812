package org.rumbench.cluster.coordinator;

import org.rumbench.cluster.message.ReplicaStatus;

/// A request for one key. It keeps its targets across a change of the view, unless one of them fails or fences it.
abstract sealed class KeyRequest extends ClientRequest permits ReadRequest, WriteRequest {
  Targets to = Targets.NONE;
  Quorum need = Quorum.NONE;
  int partition;
  long keyHash;
  /// Who was asked, and who of them will not answer with success.
  int asked;
  int failed;
  ReplicaStatus failure = ReplicaStatus.FAILED;
  String failureText = "";

  final void aim(Targets targets, int needed, int partitionOfKey, long hash) {
    to = targets;
    need = targets.quorum(needed);
    partition = partitionOfKey;
    keyHash = hash;
    asked = 0;
    failed = 0;
    failure = ReplicaStatus.FAILED;
    failureText = "";
  }

  /// The targets with a place that are worth asking now.
  final int liveTargets(Peers peers) {
    return liveAmong(to, peers);
  }

  /// The live targets whose replies the request may wait for.
  final int liveInScope(Peers peers) {
    return liveTargets(peers) & to.scope(quorum);
  }

  /// Whether the coordinator's own replica has failed, and the targets that it cannot reach would complete the quorum
  /// with the `hopeful` ones. Another coordinator may reach them.
  final boolean isBetterElsewhere(Peers peers, int hopeful) {
    int local = to.indexOf(peers.localId());
    int unreachable = to.places() & ~liveTargets(peers);
    return failure == ReplicaStatus.FAILED && local >= 0 && (failed & 1 << local) != 0 && unreachable != 0
        && need.isMet(hopeful | unreachable);
  }

  static int liveAmong(Targets targets, Peers peers) {
    int live = 0;
    for (int i = 0; i < targets.nodes.length; i++) {
      if (peers.isLive(targets.nodes[i])) {
        live |= 1 << i;
      }
    }
    return live & targets.places();
  }
}
