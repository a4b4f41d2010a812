package org.rumbench.cluster;

/// Which peers a node sends its heartbeat to.
public enum Heartbeats {
  /// Every peer.
  ALL_TO_ALL,
  /// A few random peers, which pass it on.
  GOSSIP
}
