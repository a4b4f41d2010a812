package org.rumbench.cluster.coordinator;

import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.QuorumCode;

/// Whether a request for one key can begin, and if not, why: the same for reads and writes. Reusable; one owner.
final class Admission {
  Outcome outcome = Outcome.OK;
  String text = "";

  /// Looks at a request that needs `needed` of its targets; the mask `live` is worth asking. False when it cannot
  /// begin; [#outcome] and [#text] then say why.
  boolean admits(int needed, Targets targets, int live, boolean isFull) {
    int replicas = targets.replicas();
    if (QuorumCode.exceeds(needed, replicas)) {
      return refuse(Outcome.FAILED, "a quorum of " + needed + " is above " + replicas + " replicas");
    }
    if (!targets.quorum(needed).isMet(live)) {
      return refuse(Outcome.UNAVAILABLE, targets.quorum(needed).shortfall(live));
    }
    return !isFull || refuse(Outcome.OVERLOADED, "too many requests in flight");
  }

  private boolean refuse(Outcome why, String line) {
    outcome = why;
    text = line;
    return false;
  }
}
