package org.rumbench.cluster.control;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.net.FrameHandler;
import org.rumbench.cluster.net.Listening;
import org.rumbench.cluster.net.Network;
import org.rumbench.cluster.topology.LayoutCodec;

/// A node's network, which keeps control requests and tag claims away from the node. Belongs to the node's loop.
///
/// An accepted connection either carries one control request and its reply, or is handed to the node with its first
/// other frame. A tag stays claimed while a connection that claimed it is open.
public final class ControlPort implements Network {
  /// Executes control requests.
  public interface Service {
    /// Calls `reply` once, on the loop, or refuses with [IllegalArgumentException] or [IllegalStateException].
    void serve(ControlFrame request, Consumer<ControlFrame> reply);
  }

  /// The attachment of a connection that the node has not seen.
  private enum Stage {
    NEW,
    REQUESTED
  }

  private record Claim(int tag, long clientId) {}

  private final Network network;
  private final Service service;
  private final Map<Connection, Claim> claims = new HashMap<>();

  /// Wraps `network`.
  public ControlPort(Network network, Service service) {
    this.network = network;
    this.service = service;
  }

  @Override
  public Connection connect(NodeAddress address, FrameHandler handler, Object attachment) {
    return network.connect(address, handler, attachment);
  }

  @Override
  public Listening listen(NodeAddress address, FrameHandler node) {
    return network.listen(address, new FrameHandler() {
      @Override
      public void onOpened(Connection connection) {
        connection.attach(Stage.NEW);
      }

      @Override
      public void onFrame(Connection connection, UnsafeBuffer buffer, int offset, int length) {
        if (connection.attachment() instanceof Stage stage) {
          if (stage == Stage.REQUESTED) {
            connection.close();
            return;
          }
          ControlFrame frame = ControlFrame.decode(buffer, offset, length);
          if (frame != null) {
            onControl(connection, frame);
            return;
          }
          connection.attach(null);
          node.onOpened(connection);
        }
        node.onFrame(connection, buffer, offset, length);
      }

      @Override
      public void onClosed(Connection connection, String cause) {
        claims.remove(connection);
        if (!(connection.attachment() instanceof Stage)) {
          node.onClosed(connection, cause);
        }
      }
    });
  }

  private void onControl(Connection connection, ControlFrame frame) {
    Consumer<ControlFrame> reply = answer -> {
      answer.sendTo(connection);
      connection.close();
    };
    try {
      if (frame.kind() == ControlFrame.Kind.CLAIM_TAG) {
        claim(connection, frame);
      } else {
        connection.attach(Stage.REQUESTED);
        service.serve(frame, reply);
      }
    } catch (IllegalArgumentException | IllegalStateException e) {
      reply.accept(ControlFrame.of(ControlFrame.Kind.REFUSED, String.valueOf(e.getMessage())));
    }
  }

  private void claim(Connection connection, ControlFrame frame) {
    Claim claim = LayoutCodec.parse(frame.body(), in -> new Claim(in.readInt(), in.readLong()));
    if (claim == null) {
      throw new IllegalArgumentException("the claim is malformed");
    }
    if (claims.values().stream().anyMatch(held -> held.tag == claim.tag && held.clientId != claim.clientId)) {
      throw new IllegalStateException("another client has version tag " + claim.tag);
    }
    claims.put(connection, claim);
  }
}
