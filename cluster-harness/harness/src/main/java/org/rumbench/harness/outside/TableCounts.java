package org.rumbench.harness.outside;

/// What one server counts of the tables of a cell.
///
/// @param node           name of the server
/// @param flushedBytes   written to tables by flushes since the cell began
/// @param compactedBytes written to tables by compactions since then
/// @param diskBytes      taken by table files now, replaced but open ones included
/// @param reads          point reads since the cell began
/// @param tablesRead     tables that they looked into
/// @param flushes        memtable flushes; 0 if unknown
/// @param incarnation    changes when the server restarts, which resets its counters
/// @param jitMillis      time that the server's JIT compilers have been active; 0 if unknown
public record TableCounts(
    String node, long flushedBytes, long compactedBytes, long diskBytes, long reads, long tablesRead, long flushes,
    long incarnation, long jitMillis) {

  /// The counts of a server that reports neither flushes, restarts nor JIT time.
  public TableCounts(String node, long flushedBytes, long compactedBytes, long diskBytes, long reads, long tablesRead) {
    this(node, flushedBytes, compactedBytes, diskBytes, reads, tablesRead, 0, 0, 0);
  }
}
