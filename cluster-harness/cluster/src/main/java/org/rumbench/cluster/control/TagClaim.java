package org.rumbench.cluster.control;

import java.util.HashSet;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.net.FrameHandler;
import org.rumbench.cluster.net.Listening;
import org.rumbench.cluster.net.Network;
import org.rumbench.cluster.topology.LayoutCodec;

/// A client's network, which claims the client's version tag on every connection. A [ControlPort] admits one client for
/// each tag, and a restarted node learns the claims again as clients reconnect. Belongs to the client's loop.
public final class TagClaim implements Network {
  private final Network network;
  private final ControlFrame claim;
  private final Set<NodeAddress> decided = new HashSet<>();
  private boolean isRefused;

  /// Wraps `network`. `clientId` is random, so that a node tells a reconnect from a rival.
  public TagClaim(Network network, int tag, long clientId) {
    this.network = network;
    this.claim = new ControlFrame(ControlFrame.Kind.CLAIM_TAG, LayoutCodec.bytesOf(out -> {
      out.writeInt(tag);
      out.writeLong(clientId);
    }));
  }

  /// Whether some node had another client with the tag.
  public boolean isRefused() {
    return isRefused;
  }

  /// Whether a node has answered the claim, or could not be reached.
  public boolean isDecided(NodeAddress address) {
    return decided.contains(address);
  }

  @Override
  public Listening listen(NodeAddress address, FrameHandler handler) {
    return network.listen(address, handler);
  }

  @Override
  public Connection connect(NodeAddress address, FrameHandler client, Object attachment) {
    return network.connect(address, new FrameHandler() {
      private boolean isAnswered;

      @Override
      public void onOpened(Connection connection) {
        claim.sendTo(connection);
        client.onOpened(connection);
      }

      @Override
      public void onFrame(Connection connection, UnsafeBuffer buffer, int offset, int length) {
        if (!isAnswered) {
          isAnswered = true;
          decided.add(address);
          if (ControlFrame.decode(buffer, offset, length) != null) {
            isRefused = true;
            connection.close();
            return;
          }
        }
        client.onFrame(connection, buffer, offset, length);
      }

      @Override
      public void onClosed(Connection connection, String cause) {
        decided.add(address);
        client.onClosed(connection, cause);
      }
    }, attachment);
  }
}
