package org.rumbench.harness.plan.workload;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.rumbench.workload.trace.TraceOperation;
import org.rumbench.workload.trace.TraceWriter;

/// A small trace with known totals.
public final class TestTraces {
  private TestTraces() {}

  /// Writes 401 operations over 40 s, on keys of 4 bytes. 100 keys are preloaded with 50 bytes and read; 100 are
  /// written with 0 to 99 bytes and read; 50 are written with 200 bytes and `ttlMillis`, and read 20 s later. Last, the
  /// first key is overwritten with 20,000 bytes.
  public static Path write(Path file, long tickMicros, long ttlMillis) throws IOException {
    try (OutputStream out = Files.newOutputStream(file)) {
      var writer = new TraceWriter(out, "test", tickMicros);
      for (int i = 0; i < 400; i++) {
        long micros = tickMicros == 0 ? 0 : i * 100_000L;
        int number = i % 200 < 150 ? i % 200 : i;
        int key = key(writer, number);
        if (i < 150) {
          writer.append(micros, TraceOperation.PUT, key, i < 100 ? i : 200, i < 100 ? 0 : ttlMillis);
        } else {
          if (number >= 150) {
            writer.preload(key, 50);
          }
          writer.append(micros, TraceOperation.GET, key, 0, 0);
        }
      }
      writer.append(tickMicros == 0 ? 0 : 40_000_000, TraceOperation.PUT, key(writer, 0), 20_000, 0);
      writer.finish(1, Map.of(), Map.of("dropped <b>PING", 7L));
    }
    return file;
  }

  private static int key(TraceWriter writer, int number) {
    return writer.key(Integer.toString(1_000 + number).getBytes(StandardCharsets.US_ASCII), 4);
  }
}
