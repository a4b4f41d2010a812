package org.rumbench.workload.trace.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.workload.trace.Trace;
import org.rumbench.workload.trace.TraceCursor;
import org.rumbench.workload.trace.TraceOperation;

/// Imports text in memory, and lists the result.
final class Imports {
  private Imports() {}

  static Trace imported(String... files) {
    return imported(ImportOptions.defaults(), files);
  }

  static Trace imported(ImportOptions options, String... files) {
    return imported(options, Stream.of(files).map(text -> new ByteArrayInputStream(text.getBytes(UTF_8))).toList());
  }

  static Trace imported(ImportOptions options, List<? extends InputStream> files) {
    var out = new ByteArrayOutputStream();
    var conversion = new TraceImport(out, options);
    read(files, conversion);
    if (conversion.needsSecondPass()) {
      out.reset();
      files.forEach(file -> ((ByteArrayInputStream) file).reset());
      conversion.startSecondPass();
      read(files, conversion);
    }
    return Trace.of(MemorySegment.ofArray(out.toByteArray()));
  }

  private static void read(List<? extends InputStream> files, TraceImport conversion) {
    for (int i = 0; i < files.size(); i++) {
      conversion.read("file" + (i + 1), files.get(i), i == files.size() - 1);
    }
  }

  /// Entries such as `GET key` and `PUT key 10 ttl 5000`.
  static List<String> operations(Trace trace) {
    List<String> operations = new ArrayList<>();
    for (TraceCursor cursor = trace.cursor(); cursor.next(); ) {
      operations.add(describe(cursor.operation(), key(trace, cursor.key()), cursor.size(), cursor.ttlMillis()));
    }
    return operations;
  }

  static String describe(TraceOperation operation, String key, int size, long ttlMillis) {
    return operation + " " + key + (size > 0 ? " " + size : "") + (ttlMillis > 0 ? " ttl " + ttlMillis : "");
  }

  static List<String> preloaded(Trace trace) {
    return IntStream.of(trace.preloadKeys()).mapToObj(key -> key(trace, key) + " " + trace.preloadValueBytes(key))
        .toList();
  }

  private static String key(Trace trace, int key) {
    byte[] bytes = new byte[trace.keyLength(key)];
    return new String(bytes, 0, trace.copyKey(key, bytes, 0), ISO_8859_1);
  }
}
