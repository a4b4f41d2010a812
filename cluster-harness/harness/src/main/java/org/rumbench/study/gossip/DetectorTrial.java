package org.rumbench.study.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.Heartbeats;
import org.rumbench.cluster.detector.FailureDetector;
import org.rumbench.cluster.detector.Gossip;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.detector.Suspicions;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.MessageWriter;
import org.rumbench.cluster.message.NodeStatus;
import org.rumbench.cluster.message.WireReader;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.sim.SimRuntime;

/// An idle cluster of failure detectors without nodes around them. After a healthy period one member hangs.
///
/// Links model TCP: a lost packet is retransmitted after a timeout that doubles, and delays the messages behind it.
final class DetectorTrial {
  static final int HEALTHY_SECONDS = 10;

  private static final long SECOND_NANOS = 1_000_000_000;
  private static final long WARM_UP_NANOS = 3 * SECOND_NANOS;
  private static final long LATENCY_NANOS = 250_000;
  private static final long RETRANSMISSION_NANOS = 200_000_000;
  private static final long POLL_NANOS = 5_000_000;
  private static final int PACKET_BYTES = 1_448;
  /// IPv4, and TCP with timestamps: more than an all-to-all heartbeat itself.
  private static final int HEADER_BYTES = 52;

  /// The counts are of the healthy period. A false suspicion is one observer suspecting one healthy member.
  ///
  /// @param detectionNanos from the hang until every other member reports it as down
  record Result(long messages, long bytes, long falseSuspicions, long detectionNanos) {}

  private final SimRuntime runtime;
  private final RandomStream random;
  private final ClusterView view;
  private final double lossShare;
  private final List<Observer> observers = new ArrayList<>();
  private final MessageWriter writer = new MessageWriter();
  private final WireReader reader = new WireReader();
  private final NodeStatus received = new NodeStatus();
  private int hungId = -1;
  private long messages;
  private long bytes;
  private long suspicionCount;

  DetectorTrial(Heartbeats mode, int members, double lossShare, long seed) {
    this.runtime = new SimRuntime(seed);
    this.random = runtime.entropy().stream("links");
    this.lossShare = lossShare;
    this.view = new ClusterView(
        1, IntStream.range(0, members).mapToObj(id -> Member.of(id, new NodeAddress("node-" + id, 1))).toList());
    for (int id = 0; id < members; id++) {
      observers.add(new Observer(id, mode));
      runtime.schedule(random.nextLong(FailureDetector.HEARTBEAT_NANOS), "tick", observers.getLast()::tick);
    }
  }

  Result run() {
    runtime.runFor(WARM_UP_NANOS);
    messages = 0;
    bytes = 0;
    suspicionCount = 0;
    runtime.runFor(HEALTHY_SECONDS * SECOND_NANOS);
    return new Result(messages, bytes, suspicionCount, hangOneMember());
  }

  private long hangOneMember() {
    hungId = random.nextInt(observers.size());
    long startNanos = runtime.nanos();
    while (!observers.stream().allMatch(each -> each.id == hungId || each.suspicions.health(hungId) == Health.DOWN)) {
      runtime.runFor(POLL_NANOS);
      if (runtime.nanos() - startNanos > 600 * SECOND_NANOS) {
        throw new IllegalStateException("a hung member went undetected for ten minutes; lower gossip.lossPercent");
      }
    }
    return runtime.nanos() - startNanos;
  }

  private long delayNanos(int lengthBytes) {
    long slowestNanos = 0;
    for (int packet = 0; packet < Math.ceilDiv(lengthBytes, PACKET_BYTES); packet++) {
      long nanos = 0;
      for (long timeoutNanos = RETRANSMISSION_NANOS; random.nextDouble() < lossShare; timeoutNanos *= 2) {
        nanos += timeoutNanos;
      }
      slowestNanos = Math.max(slowestNanos, nanos);
    }
    return LATENCY_NANOS + slowestNanos;
  }

  private final class Observer {
    private final int id;
    private final FailureDetector detector = new FailureDetector(view.idBound(), 0);
    private final Suspicions suspicions;
    private final @Nullable Gossip gossip;
    private final NodeStatus status = new NodeStatus();
    private final UnsafeBuffer unreached = new UnsafeBuffer(new byte[view.idBound() / Byte.SIZE + 1]);
    private final long[] lastArrivalNanos = new long[view.idBound()];

    Observer(int id, Heartbeats mode) {
      this.id = id;
      this.suspicions = new Suspicions(id, view);
      this.gossip = mode == Heartbeats.GOSSIP ? new Gossip(id, 1, detector, suspicions, random) : null;
      peers().forEach(detector::watch);
    }

    private IntStream peers() {
      return IntStream.range(0, view.idBound()).filter(peer -> peer != id);
    }

    private void tick() {
      if (id == hungId) {
        return;
      }
      runtime.schedule(FailureDetector.HEARTBEAT_NANOS, "tick", this::tick);
      if (gossip != null) {
        gossip.startRound(view.members(), _ -> false);
      }
      detector.tick(runtime.nanos(), peer -> {
        suspicionCount++;
        suspicions.observe(peer, false);
      });
      status.unreached.wrap(unreached, 0, suspicions.write(unreached));
      if (gossip != null) {
        gossip.send(view.members(), status, this::send);
      } else {
        peers().forEach(this::send);
      }
    }

    private void send(int peer) {
      UnsafeBuffer frame = new UnsafeBuffer(new byte[status.boundBytes()]);
      int lengthBytes = writer.write(status, frame, 0);
      messages++;
      int framedBytes = Integer.BYTES + lengthBytes;
      bytes += framedBytes + (long) HEADER_BYTES * Math.ceilDiv(framedBytes, PACKET_BYTES);
      lastArrivalNanos[peer] = Math.max(lastArrivalNanos[peer], runtime.nanos() + delayNanos(lengthBytes));
      runtime.schedule(
          lastArrivalNanos[peer] - runtime.nanos(), "frame", () -> observers.get(peer).receive(id, frame, lengthBytes));
    }

    private void receive(int peer, UnsafeBuffer frame, int lengthBytes) {
      if (id == hungId) {
        return;
      }
      received.decode(reader.wrap(frame, 1, lengthBytes));
      if (detector.heard(peer)) {
        suspicions.observe(peer, true);
      }
      if (gossip != null) {
        gossip.merge(received.gossip);
      }
      suspicions.heard(peer, received.unreached.buffer(), received.unreached.offset(), received.unreached.length());
      if (received.isProbe) {
        send(peer);
      }
    }
  }
}
