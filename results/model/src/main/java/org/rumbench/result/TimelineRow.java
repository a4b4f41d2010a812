package org.rumbench.result;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What one cell did in one second of one phase: a line of `timeline.csv`.
///
/// Rows of a phase cover exactly its ledger window, so their sums equal the phase's and the ledger's totals; a second
/// cut by the end of a phase has a row in each. A store with servers of its own does not tell all of it: what is null
/// was not counted, and is an empty field in the file.
///
/// @param cell cell id
/// @param phase phase name, or drain
/// @param second whole seconds since the begin of the cell
/// @param okOperations successful operations, including those that correctly found no record
/// @param notOkOperations operations that started and ended otherwise
/// @param p50Nanos median response of the operations that ended ok; 0 without any
/// @param p99Nanos 99th percentile of the same
/// @param maxNanos largest of the same
/// @param writtenIssuedBytesByPurpose bytes issued at the widest layer by purpose; purposes left out wrote nothing
/// @param readTransferredBytes bytes read at the widest layer, all purposes
/// @param spaceAllocatedBytes largest allocation seen in the second, of ten looks
/// @param spaceMeanBytes mean of the allocations seen in the second
/// @param memoryBytes largest resident total of all engines, by their own account, seen in the second
/// @param debtBytes bytes that background work still has to write, at the end of the second
/// @param stallMillis time in which writers were refused
/// @param gcPauseMillis pauses of the virtual machine
public record TimelineRow(
    String cell,
    String phase,
    long second,
    long okOperations,
    long notOkOperations,
    long p50Nanos,
    long p99Nanos,
    long maxNanos,
    SortedMap<String, Long> writtenIssuedBytesByPurpose,
    @Nullable Long readTransferredBytes,
    @Nullable Long spaceAllocatedBytes,
    @Nullable Double spaceMeanBytes,
    @Nullable Long memoryBytes,
    @Nullable Long debtBytes,
    @Nullable Double stallMillis,
    double gcPauseMillis) {

  /// Copies the map.
  public TimelineRow {
    writtenIssuedBytesByPurpose = Collections.unmodifiableSortedMap(new TreeMap<>(writtenIssuedBytesByPurpose));
  }

  /// Returns the row of a store that tells at most what its tables took: nothing else was counted.
  public TimelineRow ofTablesOnly(boolean isTold) {
    return new TimelineRow(cell, phase, second, okOperations, notOkOperations, p50Nanos, p99Nanos, maxNanos,
        writtenIssuedBytesByPurpose, null, isTold ? spaceAllocatedBytes : null, isTold ? spaceMeanBytes : null, null, null,
        null, gcPauseMillis);
  }

  /// Returns the row of an engine whose stall time is unknown.
  public TimelineRow withoutStallTime() {
    return new TimelineRow(cell, phase, second, okOperations, notOkOperations, p50Nanos, p99Nanos, maxNanos,
        writtenIssuedBytesByPurpose, readTransferredBytes, spaceAllocatedBytes, spaceMeanBytes, memoryBytes, debtBytes,
        null, gcPauseMillis);
  }

  /// Bytes issued for all purposes.
  public long writtenIssuedBytes() {
    return writtenIssuedBytesByPurpose.values().stream().mapToLong(Long::longValue).sum();
  }
}
