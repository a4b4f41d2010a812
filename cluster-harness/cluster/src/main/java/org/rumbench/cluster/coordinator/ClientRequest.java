package org.rumbench.cluster.coordinator;

import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.flight.InFlight;
import org.rumbench.cluster.trace.RemoteTrace;

/// A client's request as a coordinator keeps it. Pooled.
abstract sealed class ClientRequest extends InFlight permits KeyRequest, ScanRequest {
  /// Null once answered.
  private @Nullable ClientSink sink;
  long clientRequestId;
  int quorum;
  int budgetMillis;
  /// Null unless the request is traced and not answered yet.
  @Nullable RemoteTrace trace;

  final void open(ClientSink target, long requestId, int needed, int budget) {
    sink = target;
    clientRequestId = requestId;
    quorum = needed;
    budgetMillis = budget;
  }

  /// A replica's reply counts towards the answer.
  final void traceReply(int nodeId) {
    if (trace != null) {
      trace.onReply(nodeId);
    }
  }

  final boolean isAnswered() {
    return sink == null;
  }

  /// Takes the sink out: a request is answered once.
  final ClientSink takeSink() {
    ClientSink target = sink;
    sink = null;
    if (target == null) {
      throw new AssertionError("a request is answered once");
    }
    if (trace != null) {
      trace.deliver(clientRequestId);
      trace = null;
    }
    return target;
  }
}
