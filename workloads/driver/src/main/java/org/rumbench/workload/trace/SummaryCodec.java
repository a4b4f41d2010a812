package org.rumbench.workload.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rumbench.workload.trace.TraceSummary.Sizes;

/// The stored form of a [TraceSummary]. A string or a map starts with its length in 4 bytes.
final class SummaryCodec {
  private SummaryCodec() {}

  static byte[] encode(TraceSummary summary) {
    int mapBytes = Stream.of(summary.sourceOperations(), summary.notes()).flatMap(map -> map.keySet().stream())
        .mapToInt(name -> Integer.BYTES + name.getBytes(UTF_8).length + Long.BYTES).sum();
    ByteBuffer out = ByteBuffer.allocate(1024 + mapBytes).order(ByteOrder.LITTLE_ENDIAN);
    put(out, summary.format()).putDouble(summary.sample());
    out.putLong(summary.tickMicros()).putLong(summary.durationMicros());
    put(out, summary.keys()).putLong(summary.gets()).putLong(summary.misses());
    put(out, summary.puts()).putLong(summary.inserts()).putLong(summary.ttlPuts()).putLong(summary.deletes());
    put(out, summary.scans());
    put(out, summary.preloaded());
    put(out, summary.live());
    out.putInt(summary.maxRecordBytes()).putDouble(summary.hottest1Share()).putDouble(summary.hottest20Share());
    put(out, summary.sourceOperations());
    put(out, summary.notes());
    return Arrays.copyOf(out.array(), out.position());
  }

  private static ByteBuffer put(ByteBuffer out, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    return out.putInt(bytes.length).put(bytes);
  }

  private static ByteBuffer put(ByteBuffer out, Sizes sizes) {
    out.putLong(sizes.count()).putLong(sizes.total());
    return out.putInt(sizes.min()).putInt(sizes.median()).putInt(sizes.p99()).putInt(sizes.max());
  }

  private static void put(ByteBuffer out, Map<String, Long> counts) {
    out.putInt(counts.size());
    counts.forEach((name, count) -> put(out, name).putLong(count));
  }

  static TraceSummary decode(ByteBuffer in) {
    in.order(ByteOrder.LITTLE_ENDIAN);
    return new TraceSummary(
        text(in), in.getDouble(), in.getLong(), in.getLong(), sizes(in), in.getLong(), in.getLong(),
        sizes(in), in.getLong(), in.getLong(), in.getLong(), sizes(in), sizes(in), sizes(in),
        in.getInt(), in.getDouble(), in.getDouble(), counts(in), counts(in));
  }

  private static String text(ByteBuffer in) {
    int length = in.getInt();
    String text = UTF_8.decode(in.slice(in.position(), length)).toString();
    in.position(in.position() + length);
    return text;
  }

  private static Sizes sizes(ByteBuffer in) {
    return new Sizes(in.getLong(), in.getLong(), in.getInt(), in.getInt(), in.getInt(), in.getInt());
  }

  private static Map<String, Long> counts(ByteBuffer in) {
    Map<String, Long> counts = new TreeMap<>();
    for (int left = in.getInt(); left > 0; left--) {
      counts.put(text(in), in.getLong());
    }
    return counts;
  }
}
