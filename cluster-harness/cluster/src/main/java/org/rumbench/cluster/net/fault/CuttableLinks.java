package org.rumbench.cluster.net.fault;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongBiFunction;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.net.FrameHandler;
import org.rumbench.cluster.net.Listening;
import org.rumbench.cluster.net.Network;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.RandomStream;

/// The links between the owners of one process, each direction of which can be cut. It puts a [Network] in front of each
/// owner's own.
///
/// A cut link keeps what is sent, closings too, as TCP sends it again until it is acknowledged. A connection over one
/// that stays cut for some seconds breaks, each end finding out by itself; dialling over it times out. An owner learns
/// who dialled from a frame of its own, the first of each connection. [#cut] and [#heal] from any thread.
public final class CuttableLinks {
  private static final long DIAL_TIMEOUT_NANOS = 1_000_000_000;
  private static final long SOONEST_BREAK_NANOS = 2_000_000_000;
  private static final long BREAK_SPREAD_NANOS = 3_000_000_000L;

  /// One direction between two owners.
  static final class Link {
    private volatile boolean isCut;

    boolean isCut() {
      return isCut;
    }
  }

  private final Map<String, Link> links = new ConcurrentHashMap<>();
  private final Map<NodeAddress, String> listeners = new ConcurrentHashMap<>();
  private final Set<CuttableConnection> connections = ConcurrentHashMap.newKeySet();
  private volatile ToLongBiFunction<String, String> latency = (_, _) -> 0;

  /// Adds a one-way latency in nanoseconds, by sender and receiver, to the connections opened from now on. Frames wait
  /// at the sender, so a cut also stops those in transit.
  public void setLatency(ToLongBiFunction<String, String> nanos) {
    latency = nanos;
  }

  /// The network of one life of an owner.
  public Network over(String owner, Environment environment, Network network) {
    return new End(owner, environment, network);
  }

  /// Has nothing get from one owner to another.
  public void cut(String from, String to) {
    link(from, to).isCut = true;
    connections.stream().filter(each -> each.isBetween(from, to)).forEach(CuttableConnection::breakLater);
  }

  /// Ends a cut: what was kept is sent now.
  public void heal(String from, String to) {
    link(from, to).isCut = false;
    connections.stream().filter(each -> each.isBetween(from, to)).forEach(CuttableConnection::release);
  }

  private Link link(String from, String to) {
    return links.computeIfAbsent(from + ">" + to, name -> new Link());
  }

  private final class End implements Network {
    private final String owner;
    private final Environment environment;
    private final Network network;
    private final RandomStream breaks;

    End(String owner, Environment environment, Network network) {
      this.owner = owner;
      this.environment = environment;
      this.network = network;
      this.breaks = environment.entropy().stream("broken connections");
    }

    private CuttableConnection connection(FrameHandler handler, String other) {
      long breakNanos = SOONEST_BREAK_NANOS + breaks.nextLong(BREAK_SPREAD_NANOS);
      return new CuttableConnection(
          owner, other, link(owner, other), link(other, owner), handler, environment.scheduler(), breakNanos,
          latency.applyAsLong(owner, other));
    }

    @Override
    public Listening listen(NodeAddress address, FrameHandler handler) {
      listeners.put(address, owner);
      return network.listen(address, new Accepting(handler));
    }

    @Override
    public Connection connect(NodeAddress address, FrameHandler handler, Object attachment) {
      String other = listeners.getOrDefault(address, "");
      CuttableConnection connection = connection(handler, other);
      connection.attach(attachment);
      if (other.isEmpty()) {
        // A reserved port would accept the dial, and no cut or latency would apply to a link without a known end.
        environment.scheduler().execute(() -> connection.end("nobody listens at " + address));
      } else if (connection.isCut()) {
        environment.scheduler().schedule(DIAL_TIMEOUT_NANOS, () -> connection.end("no answer from " + address));
      } else {
        connection.over(network.connect(address, new Dialled(connection), connection));
      }
      return connection;
    }

    /// What happens on a connection that this owner dialled.
    private final class Dialled implements FrameHandler {
      private final CuttableConnection connection;

      Dialled(CuttableConnection connection) {
        this.connection = connection;
      }

      @Override
      public void onOpened(Connection below) {
        byte[] name = owner.getBytes(StandardCharsets.UTF_8);
        int index = below.claim(name.length);
        below.buffer().putBytes(index, name);
        below.commit(name.length);
        connections.add(connection);
        connection.open();
      }

      @Override
      public void onFrame(Connection below, UnsafeBuffer buffer, int offset, int length) {
        connection.receive(buffer, offset, length);
      }

      @Override
      public void onClosed(Connection below, String cause) {
        connections.remove(connection);
        connection.end(cause);
      }
    }

    /// What happens on connections that others dialled: the first frame says who.
    private final class Accepting implements FrameHandler {
      private final FrameHandler handler;

      Accepting(FrameHandler handler) {
        this.handler = handler;
      }

      @Override
      public void onOpened(Connection below) {
        // It is nobody's until its first frame.
      }

      @Override
      public void onFrame(Connection below, UnsafeBuffer buffer, int offset, int length) {
        CuttableConnection known = known(below);
        if (known != null) {
          known.receive(buffer, offset, length);
          return;
        }
        byte[] name = new byte[length];
        buffer.getBytes(offset, name);
        CuttableConnection connection = connection(handler, new String(name, StandardCharsets.UTF_8));
        connection.over(below);
        below.attach(connection);
        connections.add(connection);
        connection.open();
      }

      @Override
      public void onClosed(Connection below, String cause) {
        CuttableConnection known = known(below);
        if (known != null) {
          connections.remove(known);
          known.end(cause);
        }
      }

      private static @Nullable CuttableConnection known(Connection below) {
        return below.attachment() instanceof CuttableConnection connection ? connection : null;
      }
    }
  }
}
