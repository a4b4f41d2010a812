package org.rumbench.cluster.coordinator;

import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.message.ReplicaRead;
import org.rumbench.cluster.message.ReplicaScan;
import org.rumbench.cluster.message.ReplicaWrite;

/// The replicas as a coordinator reaches them: over a connection, or directly on its own node.
///
/// A message is encoded or executed before the call returns. The own replica may answer inside the call.
public interface Peers {
  /// The node the coordinator is on.
  int localId();

  /// Whether that node's engine can store a value with a TTL.
  boolean supportsExpiry();

  /// Whether a node is connected, serves, gives signs of life and is not congested: it is worth asking.
  boolean isLive(int nodeId);

  /// Whether only congestion keeps a node from being live.
  default boolean isCongested(int nodeId) {
    return false;
  }

  /// What the coordinator's node makes of another, with what others say of it.
  Health health(int nodeId);

  /// Grows whenever any [#isLive] or [#health] may have changed, congestion apart.
  long livenessEpoch();

  /// Asks a replica for one key. Like the other two, returns whether it was sent, and so will be answered unless the
  /// connection is lost.
  boolean send(int nodeId, ReplicaRead message);

  /// Sends a replica one version of one key.
  boolean send(int nodeId, ReplicaWrite message);

  /// Asks a replica for a page.
  boolean send(int nodeId, ReplicaScan message);
}
