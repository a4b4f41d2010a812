package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.RecordState;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaRead;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.node.QuorumListener;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.cluster.version.VersionsCodec;

/// Records what all coordinators and replicas say to each other.
final class Conversation {
  /// An exchange as it began, or, with an answer, as it ended.
  record Step(Exchange exchange, boolean isAnswer) {}

  /// What an answer has in common with its question.
  private record Link(int coordinator, int replica, long requestId) {}

  private final LongSupplier clock;
  private final Map<Link, Exchange> open = new HashMap<>();
  private List<Step> steps = new ArrayList<>();

  /// For a cluster whose virtual time `clock` returns.
  Conversation(LongSupplier clock) {
    this.clock = clock;
  }

  /// What was said since the last call, in order.
  List<Step> take() {
    List<Step> taken = steps;
    steps = new ArrayList<>();
    return taken;
  }

  /// Listens to the coordinator of one node.
  QuorumListener at(int coordinator) {
    return new QuorumListener() {
      @Override
      public void onAsk(int nodeId, ReplicaRead message) {
        ask(message.requestId, new Exchange(clock.getAsLong(), coordinator, nodeId, Exchange.Purpose.READ,
            message.standsInFor, message.key.text(), 0));
      }

      @Override
      public void onAsk(int nodeId, ReplicaWrite message) {
        ask(message.requestId, new Exchange(clock.getAsLong(), coordinator, nodeId, purpose(message),
            message.standsInFor, message.key.text(), message.version));
      }

      @Override
      public void onAnswer(int nodeId, ReplicaValue message) {
        answer(new Link(coordinator, nodeId, message.requestId), new Exchange.Answer(clock.getAsLong(),
            refusal(message.status, message.text), message.state, message.version, message.expiryMillis,
            userValue(VersionMode.ofCode(message.versionMode), message.value)));
      }

      @Override
      public void onAnswer(int nodeId, ReplicaAck message) {
        answer(new Link(coordinator, nodeId, message.requestId), new Exchange.Answer(
            clock.getAsLong(), refusal(message.status, message.text), RecordState.ABSENT, 0, 0, ""));
      }
    };
  }

  private void ask(long requestId, Exchange exchange) {
    open.put(new Link(exchange.coordinator, exchange.replica, requestId), exchange);
    steps.add(new Step(exchange, false));
  }

  private void answer(Link link, Exchange.Answer answer) {
    Exchange exchange = open.remove(link);
    if (exchange != null) {
      exchange.answer = answer;
      steps.add(new Step(exchange, true));
    }
  }

  private static Exchange.Purpose purpose(ReplicaWrite message) {
    return switch (message.origin) {
      case CLIENT -> Exchange.Purpose.WRITE;
      case HINT -> Exchange.Purpose.HINT;
      case REPAIR, TRANSFER, ANTI_ENTROPY -> Exchange.Purpose.REPAIR;
    };
  }

  private static String refusal(ReplicaStatus status, ByteRegion text) {
    return status == ReplicaStatus.OK ? "" : Plain.words(status) + (text.length() == 0 ? "" : ", " + text.text());
  }

  /// The value as text; where a key can have siblings, its clock and all of them.
  private static String userValue(VersionMode mode, ByteRegion stored) {
    DottedVersions state = mode.hasSiblings()
        ? VersionsCodec.decode(mode, stored.buffer(), stored.offset(), stored.length())
        : null;
    if (state != null) {
      return Plain.siblings(state.siblings()) + ", clock " + state.clock();
    }
    int header = Math.min(stored.length(), StoredValue.HEADER_BYTES);
    return new ByteRegion().wrap(stored.buffer(), stored.offset() + header, stored.length() - header).text();
  }
}
