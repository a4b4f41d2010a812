package org.rumbench.harness.processes;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.harness.targets.EventLog;
import org.rumbench.harness.targets.NodeSample;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The messages between a cell and its node processes, one line of JSON each. Both ends are the same build.
///
/// Times are those of [System#nanoTime], which HotSpot takes from a clock that all processes of a machine share.
final class Pipe {
  /// Precedes a [Reply]; the JVM and libraries write to the same stream.
  static final String REPLY = "@reply ";

  static final JsonMapper JSON = JsonMapper.builder().build();

  private Pipe() {}

  /// What a node process is asked to do.
  enum Command {
    /// Binds the given port, 0 for any, and returns it.
    BIND,
    /// Takes a [Start], and replies when the node serves.
    START,
    /// Returns [Counters].
    SAMPLE,
    /// Returns the [Latencies] since the previous such request.
    LATENCIES,
    /// Replies with the account of an external engine, in a list of one or none.
    ACCOUNT,
    /// Returns a [Status].
    STATUS,
    /// Flushes memtables, and replies when no background work is owed.
    SETTLE,
    /// Returns the fraction of the engine's bytes that stayed in the page cache.
    DROP_CACHE,
    /// Returns the next stored records, from the first if the argument is true; none at the end.
    RECORDS,
    /// Closes the node.
    STOP
  }

  record Request(long id, Command command, JsonNode argument) {}

  /// `failure` is empty on success.
  record Reply(long id, JsonNode result, String failure) {}

  record Start(int id, String design, SortedMap<String, String> settings, String directory, ClusterView view) {}

  /// `events` and `failures` are those since the previous sample.
  record Counters(
      NodeSample sample, String lastFailure, List<EventLog.Piece> events, List<String> failures, long jitMillis) {}

  /// The replica's histograms by their tags, in HdrHistogram's compressed encoding.
  record Latencies(Map<String, byte[]> encoded) {
    static Latencies of(List<Histogram> histograms) {
      return new Latencies(histograms.stream().collect(Collectors.toMap(Histogram::getTag, histogram -> {
        ByteBuffer buffer = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
        return Arrays.copyOf(buffer.array(), histogram.encodeIntoCompressedByteBuffer(buffer));
      })));
    }

    void addTo(Histogram sum) {
      try {
        sum.add(Histogram.decodeFromCompressedByteBuffer(
            ByteBuffer.wrap(Objects.requireNonNull(encoded.get(sum.getTag()))), 0));
      } catch (DataFormatException e) {
        throw new IllegalStateException("a node sent a corrupt histogram", e);
      }
    }
  }

  record Status(List<Integer> livePeers, List<Integer> hintedPeers, long backlog) {}

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record StoredRecord(byte[] key, byte[] value, ReadOutcome outcome, long version, long expiryMillis) {}
}
