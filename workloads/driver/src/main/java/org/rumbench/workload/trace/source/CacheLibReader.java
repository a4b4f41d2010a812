package org.rumbench.workload.trace.source;

import static org.rumbench.workload.trace.source.CsvHeader.MISSING;
import static org.rumbench.workload.trace.source.OperationMapper.MAX_SECONDS;

import java.util.Set;
import org.rumbench.workload.trace.TraceWriter;

/// Reads CacheLib's key-value traces: CSV with a header, in which a row stands for `op_count` operations.
final class CacheLibReader implements SourceReader {
  private static final Set<String> OPERATIONS = Set.of("GET", "GET_LEASE", "SET", "SET_LEASE", "DELETE");
  private static final int MAX_OP_COUNT = 1_000_000;

  private final CsvHeader header;
  private final int key;
  private final int operation;
  private final int size;
  private final int time;
  private final int keySize;
  private final int count;
  private final int hits;
  private final int ttl;

  CacheLibReader(String firstLine) {
    header = CsvHeader.of(firstLine);
    key = header.required("key");
    operation = header.required("op");
    size = header.required("size");
    time = header.optional("op_time");
    keySize = header.optional("key_size");
    count = header.optional("op_count");
    hits = header.optional("cache_hits");
    ttl = header.optional("ttl");
  }

  static boolean recognizes(String firstLine) {
    CsvHeader header = CsvHeader.of(firstLine);
    return header.optional("op", "op_time", "op_count") != MISSING && header.optional("key", "size") != MISSING
        && header.optional("value_size") == MISSING;
  }

  @Override
  public long tickMicros() {
    return time == MISSING ? 0 : 1_000_000;
  }

  @Override
  public void read(Line line, OperationMapper mapper) {
    line.splitCsv(header.separator());
    header.requireColumns(line);
    String name = line.upperCase(operation);
    if (!OPERATIONS.contains(name)) {
      if (header.matches(line)) {
        return;
      }
      throw new IllegalArgumentException(
          "op is " + line.quoted(operation) + "; expected GET, GET_LEASE, SET, SET_LEASE or DELETE");
    }
    int valueBytes = (int) line.number(size, "size", TraceWriter.MAX_VALUE_BYTES);
    int keyBytes = (int) optional(line, keySize, "key_size", TraceWriter.MAX_KEY_BYTES);
    long times = count == MISSING ? 1 : line.number(count, "op_count", MAX_OP_COUNT);
    long ttlMillis = optional(line, ttl, "ttl", MAX_SECONDS) * 1000;
    long hitCount = optional(line, hits, "cache_hits", Integer.MAX_VALUE);
    if (line.length(key) == 0) {
      throw new IllegalArgumentException("the key is empty");
    }
    mapper.at(time == MISSING ? 0 : line.number(time, "op_time (seconds)", MAX_SECONDS) * 1_000_000);
    mapper.count(name, times);
    if (times == 0) {
      mapper.note("dropped: row with op_count 0");
    } else if (mapper.select(0, line.bytes, line.from(key), line.to(key), keyBytes)) {
      for (long i = 0; i < times; i++) {
        map(mapper, name, hitCount > 0 ? i < hitCount : valueBytes > 0, valueBytes, ttlMillis);
      }
    }
  }

  private static long optional(Line line, int column, String name, long max) {
    return column == MISSING || line.length(column) == 0 ? 0 : line.number(column, name, max);
  }

  private static void map(OperationMapper mapper, String name, boolean isHit, int valueBytes, long ttlMillis) {
    if (name.endsWith("_LEASE")) {
      mapper.note(name.startsWith("GET") ? "mapped: GET_LEASE to get" : "mapped: SET_LEASE to put");
    }
    if (name.startsWith("SET")) {
      mapper.put(valueBytes, ttlMillis);
    } else if (name.equals("DELETE")) {
      mapper.delete();
    } else if (isHit) {
      mapper.hit(valueBytes);
    } else {
      mapper.miss();
    }
  }
}
