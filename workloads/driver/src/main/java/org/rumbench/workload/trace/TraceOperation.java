package org.rumbench.workload.trace;

/// The operations of a trace. Every source operation is mapped to these at import.
public enum TraceOperation {
  /// Reads a key, which may be absent.
  GET(0),
  /// Writes a whole value without reading it first.
  PUT(1),
  /// Deletes a key, which may be absent.
  DELETE(2),
  /// Reads a number of records in key order, starting at a key.
  SCAN(3);

  /// The persistent code in the trace file.
  final int code;

  TraceOperation(int code) {
    this.code = code;
  }

  static TraceOperation of(int code) {
    return switch (code) {
      case 0 -> GET;
      case 1 -> PUT;
      case 2 -> DELETE;
      case 3 -> SCAN;
      default -> throw new IllegalArgumentException("corrupt trace: unknown operation code " + code);
    };
  }
}
