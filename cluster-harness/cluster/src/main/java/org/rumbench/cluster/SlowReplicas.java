package org.rumbench.cluster;

/// What coordinators do when a replica falls behind with its writes although the quorum is met without it.
public enum SlowReplicas {
  /// They delay their answers to clients until the replica has caught up, so that every replica does all its work. A
  /// replica that has completed no write for a request timeout is not waited for until it completes one.
  WAIT,
  /// They do not wait. The replica's queue fills up, and then it refuses writes, which are counted.
  REFUSE
}
