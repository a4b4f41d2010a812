package org.rumbench.cluster.node;

import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.net.Connection;

/// Sees a frame that a [Node] refuses before a handshake, and may reply before the node closes the connection.
@FunctionalInterface
public interface StrangerListener {
  /// Called on the node's loop. The buffer is valid only during the call.
  void onRefused(Connection connection, UnsafeBuffer buffer, int offset, int length);
}
