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
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.targets.EventLog;
import org.rumbench.harness.targets.NodeSample;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The messages between a cell and its node processes, one line of JSON each. Both ends are the same build.
///
/// Times are those of the node's [System#nanoTime], which HotSpot takes from a clock that all processes of a machine share.
final class Pipe {
  /// Precedes a [Reply]; the JVM and libraries write to the same stream.
  static final String REPLY = "@reply ";

  /// Begins a [Request], which only a terminal sends back.
  static final String ECHO = "{\"id\":";

  static final JsonMapper JSON = JsonMapper.builder().build();

  private Pipe() {}

  /// What a node process is asked to do.
  enum Command {
    /// Returns the node's [Clocks].
    PING,
    /// Takes a [Place], creates that directory, and returns the [Host]. The directory goes when the input ends.
    PREPARE,
    /// Takes a [Bind], and returns the address; port 0 is any.
    BIND,
    /// Connects to the given address.
    REACH,
    /// Returns the node's use since its start; the time of other processes and steal time are per CPU.
    USAGE,
    /// Has the process send itself SIGKILL; there is no reply.
    HALT,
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
    /// The same without a flush.
    AWAIT_COMPACTION,
    /// Takes the reads that fill the engine's caches, and replies when they are done.
    PRELOAD,
    /// Restores the engine's rate limit for deletions if the argument is true, and else lifts it.
    LIMIT_DELETIONS,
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

  record Clocks(long nanos, long wallMillis) {}

  /// `parent` is empty for the temporary directory; `isAgain` if an earlier process of the node has created it.
  record Place(String parent, String name, boolean isAgain, boolean needsDirectIo, List<String> engineFiles) {}

  /// `software` has the digests of its plugins and engine files.
  record Host(String directory, String build, List<String> software, Machine machine, long usableBytes) {}

  record Bind(NodeAddress address, RunCredentials credentials) {}

  record Start(int id, String design, SortedMap<String, String> settings, String directory, ClusterView view) {}

  /// `events` and `failures` are those since the previous sample.
  record Counters(
      NodeSample sample, String lastFailure, List<EventLog.Piece> events, List<String> failures, long jitMillis) {
    Counters earlierBy(long nanos) {
      return new Counters(sample, lastFailure, events.stream().map(each -> new EventLog.Piece(each.kind(), each.node(),
          each.beginNanos() - nanos, each.endNanos() - nanos, each.readBytes(), each.writtenBytes(), each.compaction())).toList(),
          failures, jitMillis);
    }
  }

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
