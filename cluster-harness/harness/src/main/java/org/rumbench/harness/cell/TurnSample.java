package org.rumbench.harness.cell;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/// What a cell measured in one turn.
///
/// @param nanos      its length by the cell's clock
/// @param operations those that succeeded
/// @param hasBacklog whether it ended with operations of an open loop overdue or in flight
/// @param responses  of an open loop, by operation type: the encoded histogram of the response times
public record TurnSample(long nanos, long operations, boolean hasBacklog, Map<String, String> responses) {
  /// Of a turn that a cell skipped.
  public static final TurnSample NONE = new TurnSample(0, 0, false, Map.of());

  /// A histogram for response times. Two digits keep a turn within about a kilobyte.
  public static Histogram newHistogram() {
    return new Histogram(1, 3_600_000_000_000L, 2);
  }

  static String encode(Histogram histogram, ByteBuffer scratch) {
    byte[] encoded = new byte[histogram.encodeIntoByteBuffer(scratch.clear())];
    scratch.get(0, encoded);
    return Base64.getEncoder().withoutPadding().encodeToString(encoded);
  }

  /// Adds its response times to those of other turns.
  public void addTo(Map<String, Histogram> pooled) {
    responses.forEach((operation, text) -> pooled.computeIfAbsent(operation, _ -> newHistogram())
        .add(Histogram.decodeFromByteBuffer(ByteBuffer.wrap(Base64.getDecoder().decode(text)), 0)));
  }

  String encode() {
    StringBuilder text = new StringBuilder().append(nanos).append(' ').append(operations).append(' ').append(hasBacklog);
    responses.forEach((operation, histogram) -> text.append(' ').append(operation).append(' ').append(histogram));
    return text.toString();
  }

  static TurnSample decode(String text) {
    String[] parts = text.split(" ", -1);
    Map<String, String> responses = new TreeMap<>();
    for (int i = 3; i < parts.length; i += 2) {
      responses.put(parts[i], parts[i + 1]);
    }
    return new TurnSample(Long.parseLong(parts[0]), Long.parseLong(parts[1]), Boolean.parseBoolean(parts[2]), responses);
  }
}
