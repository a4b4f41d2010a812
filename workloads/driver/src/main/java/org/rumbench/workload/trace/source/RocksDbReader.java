package org.rumbench.workload.trace.source;

import java.util.List;
import org.rumbench.workload.trace.TraceWriter;

/// Reads RocksDB's human-readable query traces: `0xKEY type columnFamily valueSize microseconds`.
final class RocksDbReader implements SourceReader {
  /// Indexed by the analyzer's type number.
  private static final List<String> TYPES = List.of("get", "put", "delete", "single delete", "range delete", "merge",
      "seek", "seek for previous", "multi-get", "put entity");

  static boolean recognizes(String firstLine) {
    return firstLine.matches("\\s*(0[xX]\\p{XDigit}*(\\s.*)?|\\d(\\s+\\d+){3})");
  }

  @Override
  public long tickMicros() {
    return 1;
  }

  @Override
  public void read(Line line, OperationMapper mapper) {
    line.splitWords(7);
    if (line.fields() == 4 && line.digits(line.from(0), line.to(0)) >= 0) {
      throw new IllegalArgumentException("no key; run trace_analyzer without -no_key");
    }
    // Some versions print both keys of a range delete.
    int type = line.fields() == 6 && isKey(line, 1) && line.text(2).equals("4") ? 2 : 1;
    if (line.fields() != type + 4 || !isKey(line, 0)) {
      throw new IllegalArgumentException("expected 0xKEY, type, column family, value size and microseconds");
    }
    String name = TYPES.get((int) line.number(type, "the type", TYPES.size() - 1));
    int family = (int) line.number(type + 1, "the column family", Integer.MAX_VALUE);
    int valueBytes = (int) line.number(type + 2, "the value size", TraceWriter.MAX_VALUE_BYTES);
    int keyEnd = decodeKey(line, 0);
    mapper.at(line.number(type + 3, "the timestamp", OperationMapper.MAX_SECONDS * 1_000_000));
    mapper.count(name, 1);
    if (type == 2) {
      mapper.note("mapped: range delete to a delete of each record");
      mapper.deleteRange(family, line.bytes, line.from(0), keyEnd, line.from(1), decodeKey(line, 1));
    } else if (name.equals("range delete")) {
      mapper.warn("range deletes are dropped, because the trace lacks their end");
    } else if (mapper.select(family, line.bytes, line.from(0), keyEnd, 0)) {
      map(mapper, name, valueBytes);
    }
  }

  private static boolean isKey(Line line, int field) {
    int from = line.from(field);
    return line.length(field) >= 2 && line.bytes[from] == '0'
        && (line.bytes[from + 1] == 'x' || line.bytes[from + 1] == 'X');
  }

  /// Decodes a field in place and returns its new end.
  private static int decodeKey(Line line, int field) {
    int end = line.from(field);
    for (int i = end + 2; i < line.to(field); i += 2) {
      int value = line.hexByte(i);
      if (value < 0) {
        throw new IllegalArgumentException("the key must consist of pairs of hexadecimal digits");
      }
      line.bytes[end++] = (byte) value;
    }
    return end;
  }

  private static void map(OperationMapper mapper, String name, int valueBytes) {
    switch (name) {
      case "get" -> mapper.get();
      case "put" -> mapper.put(valueBytes, 0);
      case "delete" -> mapper.deleteExisting();
      case "multi-get" -> {
        mapper.note("mapped: multi-get key to get");
        mapper.get();
      }
      case "single delete" -> {
        mapper.note("mapped: single delete to delete");
        mapper.deleteExisting();
      }
      case "merge", "put entity" -> {
        mapper.note("mapped: " + name + " to put");
        if (name.equals("merge")) {
          mapper.warn("a merge replaces its record with the operand");
        }
        mapper.put(valueBytes, 0);
      }
      default -> mapper.seek(name);
    }
  }
}
