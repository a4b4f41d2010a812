package org.rumbench.harness.node;

import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.antientropy.RepairReport;
import org.rumbench.cluster.control.ControlFrame;
import org.rumbench.cluster.control.ControlPort;
import org.rumbench.cluster.control.NodeReport;
import org.rumbench.cluster.net.Network;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.cluster.node.NodeState;
import org.rumbench.cluster.node.system.Surroundings;
import org.rumbench.cluster.topology.ChangeRequest;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.harness.plan.catalogue.NodeSettings;
import org.rumbench.runtime.Environment;

/// Executes the control requests of one node, on its loop.
final class NodeControl implements ControlPort.Service, Surroundings {
  private final ClusterConfig config;
  private final NodeSettings settings;
  private @Nullable Node attached;

  NodeControl(ClusterConfig config, NodeSettings settings) {
    this.config = config;
    this.settings = settings;
  }

  /// Sets the node, before it starts.
  void attach(Node node) {
    attached = node;
  }

  @Override
  public Network network(String owner, Environment environment, Network plain) {
    return new ControlPort(plain, this);
  }

  @Override
  public void serve(ControlFrame request, Consumer<ControlFrame> reply) {
    Node node = Objects.requireNonNull(attached);
    if (request.kind() != ControlFrame.Kind.DESCRIBE && node.state() != NodeState.SERVING) {
      throw new IllegalStateException("node " + node.id() + " is not serving");
    }
    switch (request.kind()) {
      case DESCRIBE -> reply.accept(new ControlFrame(ControlFrame.Kind.DONE, report(node).encode()));
      case REPAIR -> node.antiEntropy().repair(report -> reply.accept(summary(report)));
      case PURGE -> node.purges().request().onDone(failure -> reply.accept(failure == null
          ? ControlFrame.of(ControlFrame.Kind.DONE, node.purges().status())
          : ControlFrame.of(ControlFrame.Kind.REFUSED, String.valueOf(failure.getMessage()))));
      case LEAVE -> change(node, ChangeRequest.leave(request.nodeId()), reply);
      case REMOVE -> change(node, ChangeRequest.remove(request.nodeId()), reply);
      case ABORT -> change(node, ChangeRequest.abort(), reply);
      case ACCEPT -> reply.accept(ControlFrame.of(ControlFrame.Kind.DONE, String.join("; ", node.acceptUnreadable())));
      case DONE, REFUSED, CLAIM_TAG -> throw new IllegalArgumentException(request.kind() + " is not a request");
    }
  }

  private NodeReport report(Node node) {
    Layout layout = node.topology().layout();
    NodeMetrics metrics = node.metrics();
    return new NodeReport(node.id(), node.state() == NodeState.SERVING, layout, config, settings.texts(),
        (int) layout.activeIds().stream().filter(node::isLive).count(),
        metrics.ledger().space().live().allocatedBytes(), metrics.hints().waitingBytes(),
        (node.changeProgress() + "\n" + node.antiEntropy().progress()).strip(), node.purges().status(), node.problems());
  }

  private static ControlFrame summary(RepairReport report) {
    String work = String.format(Locale.ROOT, "%,d records copied in %.1f s", report.records(),
        report.durationNanos() / 1e9) + report.notes().stream().map(note -> "; " + note).collect(Collectors.joining());
    return report.isComplete()
        ? ControlFrame.of(ControlFrame.Kind.DONE, "repair complete: " + work)
        : ControlFrame.of(ControlFrame.Kind.REFUSED,
            "repair incomplete: " + work + "; " + String.join("; ", report.failures()));
  }

  private static void change(Node node, ChangeRequest request, Consumer<ControlFrame> reply) {
    node.change(request).onDone(failure -> reply.accept(failure == null
        ? ControlFrame.of(ControlFrame.Kind.DONE, "done: " + node.topology().layout().describe())
        : ControlFrame.of(ControlFrame.Kind.REFUSED, String.valueOf(failure.getMessage()))));
  }
}
