package org.rumbench.workload.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class TraceTest {
  /// The content of the golden file.
  static byte[] example() {
    var out = new ByteArrayOutputStream();
    var writer = new TraceWriter(out, "example", 1);
    int first = writer.key(new byte[] {'a'}, 1);
    int second = writer.key(new byte[] {'b', -1}, 2, 3);
    writer.preload(first, 40);
    writer.append(0, TraceOperation.GET, first, 0, 0);
    writer.append(5, TraceOperation.PUT, second, 100, 2);
    writer.append(5, TraceOperation.SCAN, first, 7, 0);
    writer.append(2005, TraceOperation.GET, second, 0, 0);
    writer.append(3000, TraceOperation.DELETE, second, 0, 0);
    writer.finish(0.5, Map.of("GET", 4L), Map.of("dropped: PING", 2L));
    return out.toByteArray();
  }

  private static byte[] golden() throws IOException {
    try (InputStream in = Objects.requireNonNull(TraceTest.class.getResourceAsStream("/golden/trace/v1.trace"))) {
      return in.readAllBytes();
    }
  }

  @Test
  void writesTheGoldenFile() throws IOException {
    assertThat(example()).isEqualTo(golden());
  }

  @Test
  void readsTheGoldenFile() throws IOException {
    Trace trace = Trace.of(MemorySegment.ofArray(golden()));
    List<String> operations = new ArrayList<>();
    for (TraceCursor at = trace.cursor(); at.next(); ) {
      operations.add(at.timeNanos() + " " + at.operation() + " " + at.key() + " " + at.size() + " " + at.ttlMillis());
    }
    assertThat(operations).containsExactly(
        "0 GET 0 0 0", "5000 PUT 1 100 2", "5000 SCAN 0 7 0", "2005000 GET 1 0 0", "3000000 DELETE 1 0 0");
    byte[] keys = new byte[4];
    trace.copyKey(1, keys, trace.copyKey(0, keys, 0));
    assertThat(keys).isEqualTo(new byte[] {'a', 'b', -1, 0});
    assertThat(trace.preloadKeys()).containsExactly(0);
    assertThat(trace.preloadValueBytes(0)).isEqualTo(40);
    assertThat(trace.summary()).isEqualTo(new TraceSummary("example", 0.5, 1, 3001,
        new TraceSummary.Sizes(2, 4, 1, 1, 3, 3), 2, 1, one(100), 1, 1, 1, one(7), one(41), one(41), 103, 0.6, 0.6,
        Map.of("GET", 4L), Map.of("dropped: PING", 2L)));
    assertThat(trace.digest()).isEqualTo("23e1ac5af6c2cc1e386d89847fbe128c3d4576db69ad1357f8c8a4675d01d083");
  }

  private static TraceSummary.Sizes one(int size) {
    return new TraceSummary.Sizes(1, size, size, size, size, size);
  }

  @Test
  void refusesAChangeOrTruncationAtEveryByte() {
    byte[] intact = example();
    for (int i = 0; i < intact.length; i++) {
      byte[] changed = intact.clone();
      changed[i] ^= 4;
      byte[] truncated = Arrays.copyOf(intact, i);
      assertThatThrownBy(() -> Trace.of(MemorySegment.ofArray(changed)))
          .hasMessageContaining(i < 8 ? "not an imported trace" : i < 12 ? "format version" : "checksum mismatch");
      assertThatThrownBy(() -> Trace.of(MemorySegment.ofArray(truncated))).isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void spreadsASecondsOperationsOverIt() {
    int[] perTenth = new int[20];
    long previous = 0;
    for (TraceCursor cursor = twoSeconds().cursor(); cursor.next(); previous = cursor.timeNanos()) {
      assertThat(cursor.timeNanos()).isGreaterThanOrEqualTo(previous);
      perTenth[(int) (cursor.timeNanos() / 100_000_000)]++;
    }
    assertThat(Arrays.stream(perTenth, 0, 10).sum()).isEqualTo(10_000);
    assertThat(Arrays.stream(perTenth)).allSatisfy(count -> assertThat(count).isBetween(880, 1120));
  }

  @Test
  void readsWithoutAllocating() {
    Trace trace = twoSeconds();
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long warmUp = readAll(trace);
    long before = threads.getCurrentThreadAllocatedBytes();
    long sum = readAll(trace);
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(trace.summary().operations());
    assertThat(sum).isEqualTo(warmUp);
  }

  private static long readAll(Trace trace) {
    byte[] key = new byte[1];
    long sum = 0;
    for (TraceCursor at = trace.cursor(); at.next(); ) {
      sum += at.timeNanos() + at.operation().code + at.size() + at.ttlMillis() + trace.copyKey(at.key(), key, 0);
    }
    return sum;
  }

  private static Trace twoSeconds() {
    var out = new ByteArrayOutputStream();
    var writer = new TraceWriter(out, "example", 1_000_000);
    for (int i = 0; i < 20_000; i++) {
      writer.append(i < 10_000 ? 0 : 1_000_000, TraceOperation.GET, writer.key(new byte[] {(byte) i}, 1), 0, 0);
    }
    writer.finish(1, Map.of(), Map.of());
    return Trace.of(MemorySegment.ofArray(out.toByteArray()));
  }
}
