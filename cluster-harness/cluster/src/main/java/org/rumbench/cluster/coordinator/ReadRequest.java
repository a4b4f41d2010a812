package org.rumbench.cluster.coordinator;

import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.repair.Reconciliation;
import org.rumbench.cluster.repair.SiblingReconciliation;
import org.rumbench.cluster.version.VersionMode;

/// A read in flight.
final class ReadRequest extends KeyRequest {
  final UnsafeBuffer key = new UnsafeBuffer(new byte[256]);
  final Reconciliation answers;
  int keyLength;
  /// How many replicas must hold the winner before the client is answered; 0 when it does not matter.
  int holdersNeeded;
  /// Whether only the newest version is wanted: nothing is repaired then.
  boolean isVersionOnly;
  /// Whether what is answered must be as durable as an acknowledged write.
  boolean isDurable;
  /// The client has seen this version, and nothing older will do while a replica may have it; 0 for any.
  long leastVersion;
  /// Who was sent the winner by a blocking repair.
  int repairing;
  /// Whether more replicas were asked than usual: how long it took then says little about those that answer.
  boolean isHedged;
  /// Who was asked at the start and has not responded, if the policy keeps the latencies of replicas.
  int timed;
  /// How many of the replicas that were asked do not count as extra reads.
  int neededAsks;

  ReadRequest(VersionMode mode) {
    answers = mode.hasSiblings() ? new SiblingReconciliation(mode) : new Reconciliation();
  }

  void fill(ByteRegion source, int holders) {
    keyLength = source.length();
    if (keyLength > key.capacity()) {
      key.wrap(new byte[keyLength]);
    }
    key.putBytes(0, source.buffer(), source.offset(), keyLength);
    holdersNeeded = holders;
    forgetAnswers();
  }

  void forgetAnswers() {
    repairing = 0;
    isHedged = false;
    timed = 0;
    neededAsks = 0;
    answers.clear();
  }

  /// Whether the client may be given the winner: it is as new as the client asks, or no replica has a newer one.
  boolean isNewEnough() {
    return answers.version() >= leastVersion || (to.oldOwners() & ~answers.answered()) == 0;
  }

  /// How many replicas must answer before the client is.
  int needed() {
    return Math.max(quorum, holdersNeeded);
  }

  boolean isWaitingFor(int target) {
    return (asked & ~failed & 1 << target) != 0 && !answers.hasAnswered(target);
  }

  boolean isWaiting() {
    for (int i = 0; asked >>> i != 0; i++) {
      if (isWaitingFor(i)) {
        return true;
      }
    }
    return false;
  }
}
