package org.rumbench.simulation.story;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.version.DottedVersions;

/// A client's request for one key, and how it ended.
///
/// @param kind       what was asked
/// @param key        whose record it is about
/// @param via        the coordinator that was asked for; -1 for any
/// @param owners     the nodes that the key belongs to
/// @param before     how the nodes saw each other when it began
/// @param beginNanos when it began
/// @param end        how it ended
record Request(
    ClientOperation.Kind kind, String key, int via, List<Integer> owners, Opinions before, long beginNanos, End end) {
  /// The answer that the client received.
  ///
  /// @param nanos           when
  /// @param outcome         how it ended
  /// @param reason          why it did not succeed; empty if it did
  /// @param isIndeterminate whether a write that did not succeed may still take effect later
  /// @param answered        answers that its coordinator had received by then
  /// @param isFound         whether a get found a value
  /// @param value           that value
  /// @param version         the version read or written, 0 for none
  /// @param siblings        where a key can have them, what a get found: clock and siblings
  record End(
      long nanos, Outcome outcome, String reason, boolean isIndeterminate, int answered, boolean isFound, String value,
      long version, DottedVersions siblings) {
    /// Of an operation that has just ended.
    static End of(ClientOperation operation, long nanos) {
      byte[] value = new byte[operation.valueLength()];
      operation.valueBuffer().getBytes(operation.valueOffset(), value);
      return new End(nanos, operation.outcome(), operation.text(), operation.isIndeterminate(),
          operation.replicasAnswered(), operation.isFound(), new String(value, StandardCharsets.UTF_8),
          operation.version(), operation.found());
    }
  }

  boolean isRead() {
    return kind == ClientOperation.Kind.GET;
  }
}
