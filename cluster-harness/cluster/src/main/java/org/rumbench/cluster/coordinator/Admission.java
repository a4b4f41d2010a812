package org.rumbench.cluster.coordinator;

import org.rumbench.cluster.message.ClientAnswer;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.QuorumCode;

/// Whether a request for one key can begin, and if not, why: the same for reads and writes. Reusable; one owner.
final class Admission {
  private final Peers peers;
  Outcome outcome = Outcome.OK;
  String text = "";

  Admission(Peers peers) {
    this.peers = peers;
  }

  /// Looks at a request that needs `needed` of its targets; the mask `live` is worth asking. False when it cannot
  /// begin; [#outcome] and [#text] then say why.
  boolean admits(int needed, Targets targets, int live, boolean isFull) {
    int replicas = targets.replicas();
    if (QuorumCode.exceeds(needed, replicas)) {
      return refuse(Outcome.FAILED, "a quorum of " + needed + " is above " + replicas + " replicas");
    }
    if (!targets.quorum(needed).isMet(live)) {
      boolean isCongested = targets.quorum(needed).isMet(live | congestedAmong(targets));
      return refuse(Outcome.UNAVAILABLE, isCongested ? ClientAnswer.CONGESTED : targets.quorum(needed).shortfall(live));
    }
    return !isFull || refuse(Outcome.OVERLOADED, "too many requests in flight");
  }

  private int congestedAmong(Targets targets) {
    int congested = 0;
    for (int i = 0; i < targets.nodes.length; i++) {
      congested |= peers.isCongested(targets.nodes[i]) ? 1 << i : 0;
    }
    return congested & targets.places();
  }

  private boolean refuse(Outcome why, String line) {
    outcome = why;
    text = line;
    return false;
  }
}
