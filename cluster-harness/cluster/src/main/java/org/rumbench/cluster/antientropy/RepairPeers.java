package org.rumbench.cluster.antientropy;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.Message;

/// How anti-entropy reaches the other nodes.
public interface RepairPeers {
  /// Whether a node is connected, serves and sends heartbeats.
  boolean isLive(int nodeId);

  /// Sends over the present connection to a node, and drops messages once that has closed; null if there is none.
  @Nullable Consumer<Message> connection(int nodeId);
}
