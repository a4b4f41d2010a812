package org.rumbench.study.repair;

import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.message.Message;
import org.rumbench.cluster.message.MessageWriter;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.node.QuorumListener;

/// Counts the frames of hint replay, which share their message types with client writes. Any thread.
final class HintTraffic implements QuorumListener {
  private final MessageWriter writer = new MessageWriter();
  private final UnsafeBuffer frame = new UnsafeBuffer(new byte[0]);
  private long bytes;

  @Override
  public void onAsk(int nodeId, ReplicaWrite message) {
    if (message.origin == WriteOrigin.HINT) {
      count(message);
    }
  }

  @Override
  public void onAnswer(int nodeId, ReplicaAck message) {
    if (message.requestId < 0) { // Only hints have negative request ids.
      count(message);
    }
  }

  private synchronized void count(Message message) {
    if (frame.capacity() < message.boundBytes()) {
      frame.wrap(new byte[message.boundBytes()]);
    }
    bytes += writer.write(message, frame, 0);
  }

  /// The bytes since the last call.
  synchronized long takeBytes() {
    long taken = bytes;
    bytes = 0;
    return taken;
  }
}
