package org.rumbench.cluster.antientropy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.Message;
import org.rumbench.cluster.message.RepairMessage;
import org.rumbench.cluster.message.RepairMessage.Kind;
import org.rumbench.cluster.message.RepairMessage.RoundId;
import org.rumbench.runtime.Scheduler;

/// Requests and replies between nodes, the local one included. Each call ends once, and never inside [#call].
///
/// A pass may take hours, so a call has no timeout: it fails when its peer is lost or ignores a probe.
final class Calls {
  /// Heartbeats without a reply after which a peer is probed: 5 s.
  private static final int PROBE_AFTER_TICKS = 20;

  static final String UNREACHABLE = " cannot reach node ";

  private record Call(int peerId, RoundId round, Consumer<RepairMessage> onReply, Consumer<String> onFailure) {}

  /// A request from a peer; only its first answer is sent.
  final class Request {
    final int senderId;
    final RepairMessage message;
    /// The connection that it came over: a restarted peer uses its request ids again.
    private final @Nullable Consumer<Message> connection;
    private boolean isAnswered;

    private Request(int senderId, RepairMessage message) {
      this.senderId = senderId;
      this.message = message;
      this.connection = peers.connection(senderId);
    }

    boolean isAnswered() {
      return isAnswered;
    }

    void reply(long... values) {
      answer(RepairMessage.of(Kind.OK, message.round).values(values));
    }

    void reply(byte[] bytes, long... values) {
      answer(RepairMessage.of(Kind.OK, message.round).bytes(bytes).values(values));
    }

    void reply(RecordPage page) {
      counters(message.round.isTransfer()).recordsSent += page.count();
      answer(RepairMessage.of(Kind.OK, message.round).bytes(page.toBytes()));
    }

    /// Fails with a reason of which the local node is the subject.
    void refuse(String predicate) {
      fail("node " + localId + " " + predicate);
    }

    void fail(String reason) {
      answer(RepairMessage.of(Kind.FAILED, message.round).bytes(reason.getBytes(StandardCharsets.UTF_8)));
    }

    private void answer(RepairMessage reply) {
      if (!isAnswered) {
        isAnswered = true;
        reply.requestId = message.requestId;
        send(senderId, connection, reply, message.kind);
      }
    }
  }

  private final int localId;
  private final RepairPeers peers;
  private final Scheduler scheduler;
  private final Consumer<Request> server;
  private final Map<Integer, Call> pending = new LinkedHashMap<>();
  private final RepairMetrics.Counters repairs = new RepairMetrics.Counters();
  private final RepairMetrics.Counters transfers = new RepairMetrics.Counters();
  /// Messages to the local node, which must keep their order as those of a connection do.
  private final ArrayDeque<RepairMessage> loopback = new ArrayDeque<>();
  /// By awaited peer, the heartbeats since its last reply.
  private final Map<Integer, Integer> waitingTicks = new TreeMap<>();
  private int lastRequestId;
  private boolean isStopped;

  Calls(int localId, RepairPeers peers, Scheduler scheduler, Consumer<Request> server) {
    this.localId = localId;
    this.peers = peers;
    this.scheduler = scheduler;
    this.server = server;
  }

  RepairMetrics.Counters counters(boolean isTransfer) {
    return isTransfer ? transfers : repairs;
  }

  void call(int peerId, RepairMessage request, Consumer<RepairMessage> onReply, Consumer<String> onFailure) {
    request.requestId = ++lastRequestId;
    pending.put(request.requestId, new Call(peerId, request.round, onReply, onFailure));
    if (!send(peerId, request)) {
      failLater(request.requestId);
    }
  }

  /// Sends without expecting a reply; false if there is no connection.
  boolean send(int peerId, RepairMessage message) {
    return send(peerId, peers.connection(peerId), message, message.kind);
  }

  private boolean send(int peerId, @Nullable Consumer<Message> connection, RepairMessage message, Kind countedAs) {
    if (peerId == localId) {
      loopback.add(message);
      later(() -> onMessage(localId, loopback.remove()));
      return true;
    }
    if (connection != null) {
      counters(message.round.isTransfer()).sent(countedAs, message.boundBytes());
      connection.accept(message);
    }
    return connection != null;
  }

  void onMessage(int senderId, RepairMessage message) {
    if (senderId != localId) {
      counters(message.round.isTransfer()).bytesReceived += message.boundBytes();
    }
    if (message.kind != Kind.OK && message.kind != Kind.FAILED) {
      server.accept(new Request(senderId, message));
      return;
    }
    waitingTicks.remove(senderId);
    Call call = pending.get(message.requestId);
    if (call != null && call.peerId == senderId) {
      pending.remove(message.requestId);
      if (message.kind == Kind.OK) {
        call.onReply.accept(message);
      } else {
        call.onFailure.accept(new String(message.bytes, StandardCharsets.UTF_8));
      }
    }
  }

  boolean isIdle() {
    return pending.isEmpty();
  }

  Stream<Integer> awaitedPeers() {
    return pending.values().stream().map(Call::peerId);
  }

  /// Asks slow peers for no hashes, which they answer at once: their heartbeats do not show that requests reach them.
  /// Called with each heartbeat.
  void probe() {
    Map<Integer, RoundId> awaited = new TreeMap<>();
    pending.values().forEach(call -> awaited.put(call.peerId, call.round));
    awaited.forEach((peerId, round) -> {
      if (waitingTicks.merge(peerId, 1, Integer::sum) == PROBE_AFTER_TICKS) {
        send(peerId, RepairMessage.of(Kind.HASHES, round));
      }
    });
  }

  boolean hasUnansweredProbe(int peerId) {
    return waitingTicks.getOrDefault(peerId, 0) > PROBE_AFTER_TICKS;
  }

  void onPeerLost(int peerId) {
    pending.forEach((requestId, call) -> {
      if (call.peerId == peerId) {
        failLater(requestId);
      }
    });
  }

  private void failLater(int requestId) {
    later(() -> {
      Call call = pending.remove(requestId);
      if (call != null) {
        waitingTicks.remove(call.peerId);
        call.onFailure.accept("node " + localId + UNREACHABLE + call.peerId);
      }
    });
  }

  /// Runs a task on the loop, unless the node has stopped by then.
  void later(Runnable task) {
    scheduler.execute(() -> {
      if (!isStopped) {
        task.run();
      }
    });
  }

  boolean isStopped() {
    return isStopped;
  }

  void stop() {
    isStopped = true;
    pending.clear();
  }
}
