package org.rumbench.cluster.node;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.antientropy.RepairPeers;
import org.rumbench.cluster.message.Message;

/// A node's links as anti-entropy uses them.
record LinkedRepairPeers(PeerLinks links) implements RepairPeers {
  @Override
  public boolean isLive(int nodeId) {
    return links.isLive(nodeId);
  }

  @Override
  public @Nullable Consumer<Message> connection(int nodeId) {
    Link link = links.peer(nodeId);
    return link == null ? null : link::send;
  }
}
