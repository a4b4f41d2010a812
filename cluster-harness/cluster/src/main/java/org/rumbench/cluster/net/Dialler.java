package org.rumbench.cluster.net;

import java.util.BitSet;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.RandomStream;

/// Dials members, with the [Member] as the connection's attachment, and again after a pause when that fails or the
/// connection breaks. Pauses double up to a second and are random, so that a member is not dialled by all nodes at
/// once. Used only on the owner's loop.
public final class Dialler {
  private static final long FIRST_PAUSE_NANOS = 20_000_000;
  private static final long LONGEST_PAUSE_NANOS = 1_000_000_000;

  private final Environment environment;
  private final Topology topology;
  private final BitSet dialled = new BitSet();
  private final Network network;
  private final FrameHandler handler;
  private final RandomStream jitter;
  private final long[] pauseNanos;
  private boolean isStopped;

  /// A dialler for the members of `topology`; `handler` receives the events of the connections.
  public Dialler(Topology topology, Environment environment, Network network, FrameHandler handler) {
    this.environment = environment;
    this.topology = topology;
    this.network = network;
    this.handler = handler;
    this.jitter = environment.entropy().stream("reconnect");
    this.pauseNanos = new long[Topology.ID_BOUND];
    java.util.Arrays.fill(pauseNanos, FIRST_PAUSE_NANOS);
  }

  /// Dials the members with ids below `idBound` that it has never dialled.
  public void dialNew(int idBound) {
    for (int nodeId : topology.layout().activeIds()) {
      if (nodeId < idBound && !dialled.get(nodeId)) {
        dialled.set(nodeId);
        dial(nodeId);
      }
    }
  }

  private void dial(int nodeId) {
    dialled.set(nodeId, topology.layout().isActive(nodeId));
    if (!isStopped && dialled.get(nodeId)) {
      Member member = topology.view().member(nodeId);
      network.connect(member.address(), handler, member);
    }
  }

  /// Dials a member after its pause, at the address that it has by then.
  public void dialLater(int nodeId) {
    if (!isStopped) {
      long pause = pauseNanos[nodeId];
      pauseNanos[nodeId] = Math.min(2 * pause, LONGEST_PAUSE_NANOS);
      environment.scheduler().schedule(pause / 2 + jitter.nextLong(pause), () -> dial(nodeId));
    }
  }

  /// A member was reached: its next pause is the shortest one again.
  public void reached(int nodeId) {
    pauseNanos[nodeId] = FIRST_PAUSE_NANOS;
  }

  /// Stops dialling.
  public void stop() {
    isStopped = true;
  }
}
