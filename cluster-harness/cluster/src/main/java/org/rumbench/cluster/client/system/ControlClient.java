package org.rumbench.cluster.client.system;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.control.ControlFrame;
import org.rumbench.cluster.control.NodeReport;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.net.FrameHandler;
import org.rumbench.cluster.net.system.TcpLoop;

/// Sends control requests, each over a connection of its own. Any thread but that of the loop. Failures are
/// [ClusterException]s.
public final class ControlClient {
  private final TcpLoop loop;

  /// A client on `loop`, which stays the caller's.
  public ControlClient(TcpLoop loop) {
    this.loop = loop;
  }

  /// Asks all contact points at once, and returns the first report of a node that serves. Throws
  /// [IllegalArgumentException] for a contact point that the loop may not dial.
  public NodeReport describeAny(List<NodeAddress> contactPoints) {
    contactPoints.forEach(loop.options()::resolve);
    CompletableFuture<NodeReport> first = new CompletableFuture<>();
    List<CompletableFuture<String>> reasons = contactPoints.stream().map(address -> describe(address)
        .thenApply(report -> {
          if (report.isServing()) {
            first.complete(report);
          }
          return address + ": still starting";
        })
        .exceptionally(failure -> String.valueOf(Objects.requireNonNull(failure.getCause()).getMessage()))).toList();
    CompletableFuture<Void> _ = CompletableFuture.allOf(reasons.toArray(CompletableFuture<?>[]::new)).thenRun(() ->
        first.completeExceptionally(new ClusterException(reasons.stream().map(CompletableFuture::join)
            .collect(Collectors.joining("; ", "no node is available (", ")")), false)));
    return TcpLoop.await(first);
  }

  /// The reports of those of the nodes that answer.
  public Map<NodeAddress, NodeReport> describeAll(List<NodeAddress> addresses) {
    return describeAll(addresses, Integer.MAX_VALUE);
  }

  /// The reports of those of the nodes that answer in time.
  public Map<NodeAddress, NodeReport> describeAll(List<NodeAddress> addresses, long timeoutMillis) {
    Map<NodeAddress, NodeReport> reports = new ConcurrentHashMap<>();
    CompletableFuture.allOf(addresses.stream()
        .map(address -> describe(address).thenAccept(report -> reports.put(address, report)))
        .toArray(CompletableFuture<?>[]::new))
        .orTimeout(timeoutMillis, TimeUnit.MILLISECONDS).exceptionally(_ -> null).join();
    return Map.copyOf(reports);
  }

  private CompletableFuture<NodeReport> describe(NodeAddress address) {
    return send(address, ControlFrame.of(ControlFrame.Kind.DESCRIBE)).thenApply(reply -> {
      NodeReport report = NodeReport.decode(reply.body());
      if (report == null) {
        throw new ClusterException(address + ": its report is malformed", false);
      }
      return report;
    });
  }

  /// Has a node run a repair or a membership change, and returns its summary. Waits for as long as the node is alive.
  public String execute(NodeAddress address, ControlFrame request) {
    return TcpLoop.await(send(address, request)).text();
  }

  private CompletableFuture<ControlFrame> send(NodeAddress address, ControlFrame request) {
    CompletableFuture<ControlFrame> result = new CompletableFuture<>();
    loop.run(() -> loop.connect(address, new FrameHandler() {
      private boolean isSent;

      @Override
      public void onOpened(Connection connection) {
        isSent = true;
        request.sendTo(connection);
      }

      @Override
      public void onFrame(Connection connection, UnsafeBuffer buffer, int offset, int length) {
        ControlFrame reply = ControlFrame.decode(buffer, offset, length);
        if (reply != null && reply.kind() == ControlFrame.Kind.DONE) {
          result.complete(reply);
        } else if (reply != null) {
          result.completeExceptionally(new ClusterException(
              request.kind() == ControlFrame.Kind.DESCRIBE ? address + ": " + reply.text() : reply.text(), false));
        }
        connection.close();
      }

      @Override
      public void onClosed(Connection connection, String cause) {
        boolean isQuery = request.kind() == ControlFrame.Kind.DESCRIBE;
        String reason = isSent && isQuery
            ? "no valid reply [" + cause + "], check that it is a node of this release and that TLS settings match"
            : cause;
        result.completeExceptionally(new ClusterException(address + ": " + reason, isSent && !isQuery));
      }
    }, address));
    return result;
  }
}
