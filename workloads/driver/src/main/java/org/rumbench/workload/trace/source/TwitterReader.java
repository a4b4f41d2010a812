package org.rumbench.workload.trace.source;

import static org.rumbench.workload.trace.source.OperationMapper.MAX_SECONDS;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.rumbench.workload.trace.TraceWriter;

/// Reads Twitter's cache traces (Yang, Yue and Rashmi, OSDI 2020): CSV rows of Memcached commands. The published files
/// have no header, and do not quote commas in keys.
final class TwitterReader implements SourceReader {
  private static final List<String> COLUMNS = List.of("timestamp", "key", "key_size", "value_size", "client_id", "operation", "ttl");
  private static final List<String> OPERATIONS =
      List.of("get", "gets", "set", "add", "replace", "cas", "append", "prepend", "delete", "incr", "decr");

  private final boolean hasHeader;
  private final CsvHeader header;
  private final int time;
  private final int key;
  private final int keySize;
  private final int valueSize;
  private final int operation;
  private final int ttl;

  TwitterReader(String firstLine) {
    CsvHeader first = CsvHeader.of(firstLine);
    hasHeader = isHeader(first);
    header = hasHeader ? first : CsvHeader.of(String.join(String.valueOf(first.separator()), COLUMNS));
    time = header.required("timestamp", "time", "seconds");
    key = header.required("key", "anonymized_key");
    keySize = header.required("key_size");
    valueSize = header.required("value_size");
    operation = header.required("operation", "op");
    ttl = header.required("ttl");
  }

  static boolean recognizes(String firstLine) {
    CsvHeader first = CsvHeader.of(firstLine);
    boolean hasOwnColumns = Stream.of(first.optional("key_size"), first.optional("ttl"), first.optional("timestamp", "time", "seconds"))
        .allMatch(column -> column != CsvHeader.MISSING);
    return isHeader(first) ? hasOwnColumns : (first.names().size() >= COLUMNS.size()
        && (first.names().getFirst().matches("\\d+") || first.names().stream().anyMatch(OPERATIONS::contains)));
  }

  private static boolean isHeader(CsvHeader first) {
    return first.optional("value_size") != CsvHeader.MISSING && !first.names().getFirst().matches("\\d+");
  }

  @Override
  public long tickMicros() {
    return 1_000_000;
  }

  @Override
  public void read(Line line, OperationMapper mapper) {
    line.splitCsv(header.separator());
    int commas = hasHeader ? 0 : commasInKey(line);
    if (commas == 0) {
      header.requireColumns(line);
    }
    String name = line.text(operation + commas).toLowerCase(Locale.ROOT);
    if (!OPERATIONS.contains(name)) {
      if (header.matches(line)) {
        return;
      }
      throw new IllegalArgumentException(
          "the operation is " + line.quoted(operation + commas) + "; expected one of " + OPERATIONS
              + (hasHeader ? ", or give --format csv" : ""));
    }
    int keyBytes = (int) line.number(keySize + commas, "the key size", TraceWriter.MAX_KEY_BYTES);
    int valueBytes = (int) line.number(valueSize + commas, "the value size", TraceWriter.MAX_VALUE_BYTES);
    long ttlMillis = line.number(ttl + commas, "the TTL", MAX_SECONDS) * 1000;
    int length = line.to(key + commas) - line.from(key);
    if (length == 0) {
      throw new IllegalArgumentException("the key is empty");
    }
    if (commas > 0 && length > keyBytes) {
      // Not a key with commas, but a surplus column or two rows on one line.
      header.requireColumns(line);
    }
    mapper.at(line.number(time, "the timestamp (seconds)", MAX_SECONDS) * 1_000_000);
    mapper.count(name, 1);
    if (mapper.select(0, line.bytes, line.from(key), line.to(key + commas), keyBytes)) {
      map(mapper, name, valueBytes, ttlMillis);
    }
  }

  @Override
  public void end(OperationMapper mapper) {
    header.noteUnused(mapper);
  }

  private static int commasInKey(Line line) {
    int fields = line.fields();
    while (fields > COLUMNS.size() && line.length(fields - 1) == 0) {
      fields--;
    }
    return Math.max(0, fields - COLUMNS.size());
  }

  private static void map(OperationMapper mapper, String name, int valueBytes, long ttlMillis) {
    switch (name) {
      case "get", "gets" -> {
        if (name.equals("gets")) {
          mapper.note("mapped: gets to get");
        }
        if (valueBytes > 0) {
          mapper.hit(valueBytes);
        } else {
          mapper.miss();
        }
      }
      case "set" -> mapper.put(valueBytes, ttlMillis);
      case "add", "replace", "cas" -> mapper.putIf(name, !name.equals("add"), valueBytes, ttlMillis);
      case "delete" -> mapper.delete();
      default -> {
        if (!mapper.allows(true)) {
          mapper.putIf(name, true, valueBytes, ttlMillis);
        } else if (name.equals("incr") || name.equals("decr")) {
          mapper.update(name, mapper.valueBytes(valueBytes));
        } else {
          mapper.update(name, mapper.valueBytes(0) + valueBytes);
        }
      }
    }
  }
}
