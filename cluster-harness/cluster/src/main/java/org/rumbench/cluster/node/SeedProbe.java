package org.rumbench.cluster.node;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.Hello;
import org.rumbench.cluster.message.MembershipMessage;
import org.rumbench.cluster.message.MembershipMessage.Kind;
import org.rumbench.cluster.message.Message;
import org.rumbench.cluster.message.MessageReader;
import org.rumbench.cluster.message.MessageWriter;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.net.FrameHandler;
import org.rumbench.cluster.net.Network;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.LayoutCodec;

/// Calls addresses in turn, one at a time and as a client, for a node that has no peer link to them: because it is no
/// member yet, has a new address, or was removed while it was away. Whoever answers sends its view.
final class SeedProbe implements FrameHandler {
  /// Heartbeats of silence before the next address is called.
  private static final int SILENT_TICKS = 6;

  private final Network network;
  private final Consumer<Layout> onView;
  private final Consumer<String> onRefused;
  private final MessageReader reader = new MessageReader();
  private final MessageWriter writer = new MessageWriter();
  private final Hello hello = new Hello();
  private @Nullable Connection current;
  private boolean hasAsked;
  private int silentTicks;
  private int turn;

  SeedProbe(ClusterConfig config, Network network, Consumer<Layout> onView, Consumer<String> onRefused) {
    this.network = network;
    this.onView = onView;
    this.onRefused = onRefused;
    hello.clusterName.wrapText(config.name());
    hello.secret.wrapText(config.secret());
    hello.senderId = Hello.CLIENT_ID;
  }

  /// Called with each heartbeat.
  void tick(Supplier<List<NodeAddress>> addresses) {
    if (++silentTicks % SILENT_TICKS == 0) {
      call(addresses.get());
    }
  }

  /// Heartbeats since anybody answered.
  int silentTicks() {
    return silentTicks;
  }

  /// Whether a call is open or being opened.
  boolean isCalling() {
    return current != null;
  }

  void call(List<NodeAddress> addresses) {
    hangUp();
    if (!addresses.isEmpty()) {
      hasAsked = false;
      current = network.connect(addresses.get(Math.floorMod(turn++, addresses.size())), this, this);
    }
  }

  /// Sends a message, at most one per call.
  void ask(MembershipMessage message) {
    if (current != null && !hasAsked) {
      hasAsked = true;
      send(current, message);
    }
  }

  void hangUp() {
    if (current != null) {
      current.close();
      current = null;
    }
  }

  private void send(Connection connection, Message message) {
    int offset = connection.claim(message.boundBytes());
    connection.commit(writer.write(message, connection.buffer(), offset));
  }

  @Override
  public void onOpened(Connection connection) {
    if (connection.equals(current)) {
      send(connection, hello);
    } else {
      connection.close();
    }
  }

  @Override
  public void onFrame(Connection connection, UnsafeBuffer buffer, int offset, int length) {
    if (!connection.equals(current)) {
      return;
    }
    if (reader.read(buffer, offset, length) instanceof MembershipMessage message) {
      Layout layout = message.kind == Kind.VIEW ? LayoutCodec.decode(message.payload) : null;
      if (layout != null) {
        onView.accept(layout);
      } else if (message.kind == Kind.REFUSED) {
        onRefused.accept(new String(message.payload, StandardCharsets.UTF_8));
      }
    }
    silentTicks = hasAsked ? 0 : silentTicks;
  }

  @Override
  public void onClosed(Connection connection, String cause) {
    if (connection.equals(current)) {
      current = null;
    }
  }
}
