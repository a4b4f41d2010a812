package org.rumbench.cluster.client.system;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.PageReader;

/// Copies the result out of an operation that has ended. Call it on the client's loop, while the buffers are valid.
public final class Replies {
  private Replies() {}

  /// Returns the operation, or throws a [ClusterException] if it failed.
  public static ClientOperation succeeded(ClientOperation done) {
    if (done.outcome() != Outcome.OK) {
      String outcome = done.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' ');
      throw new ClusterException(
          outcome + (done.text().isEmpty() ? "" : ": " + done.text()), done.outcome(), done.isIndeterminate());
    }
    return done;
  }

  /// The value that a get found.
  public static Optional<byte[]> value(ClientOperation done) {
    return done.isFound()
        ? Optional.of(copy(done.valueBuffer(), done.valueOffset(), done.valueLength()))
        : Optional.empty();
  }

  /// The keys and values of a scan.
  public static List<Map.Entry<byte[], byte[]>> entries(ClientOperation done) {
    List<Map.Entry<byte[], byte[]>> entries = new ArrayList<>();
    for (PageReader page = done.records(); page.next(); ) {
      entries.add(Map.entry(copy(page.buffer(), page.keyOffset(), page.keyLength()),
          copy(page.buffer(), page.valueOffset(), page.valueLength())));
    }
    return entries;
  }

  private static byte[] copy(DirectBuffer buffer, int offset, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    return bytes;
  }
}
