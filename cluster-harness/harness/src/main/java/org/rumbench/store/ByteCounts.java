package org.rumbench.store;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;

/// The bytes that a [Store] has moved. Immutable; the maps have only the purposes with a count other than 0.
///
/// @param clientBytes keys and values of the puts and deletes that succeeded, once however many replicas store them
/// @param written     bytes written to files, including padding
/// @param read        bytes read from files, whether the page cache or the device served them
public record ByteCounts(long clientBytes, Map<IoPurpose, Long> written, Map<IoPurpose, Long> read) {
  /// Copies the maps.
  public ByteCounts {
    written = byPurpose(counts(written));
    read = byPurpose(counts(read));
  }

  static ByteCounts of(long clientBytes, List<LedgerSnapshot> ledgers) {
    return new ByteCounts(clientBytes,
        byPurpose(purpose -> ledgers.stream().mapToLong(ledger -> ledger.row(purpose).issuedBytes()).sum()),
        byPurpose(purpose -> ledgers.stream().mapToLong(ledger -> ledger.row(purpose).transferredBytes()).sum()));
  }

  /// Bytes written to files per byte of the client; NaN if it has written nothing. In a cluster this includes the
  /// replication factor.
  public double writeAmplification() {
    long writtenBytes = written.values().stream().mapToLong(Long::longValue).sum();
    return clientBytes == 0 ? Double.NaN : (double) writtenBytes / clientBytes;
  }

  /// What was added after `earlier`, for example to leave out the load.
  public ByteCounts since(ByteCounts earlier) {
    return new ByteCounts(
        clientBytes - earlier.clientBytes, difference(written, earlier.written), difference(read, earlier.read));
  }

  private static Map<IoPurpose, Long> difference(Map<IoPurpose, Long> later, Map<IoPurpose, Long> earlier) {
    return byPurpose(purpose -> later.getOrDefault(purpose, 0L) - earlier.getOrDefault(purpose, 0L));
  }

  private static ToLongFunction<IoPurpose> counts(Map<IoPurpose, Long> bytes) {
    return purpose -> bytes.getOrDefault(purpose, 0L);
  }

  private static Map<IoPurpose, Long> byPurpose(ToLongFunction<IoPurpose> bytes) {
    Map<IoPurpose, Long> counts = new EnumMap<>(IoPurpose.class);
    for (IoPurpose purpose : IoPurpose.values()) {
      counts.put(purpose, bytes.applyAsLong(purpose));
    }
    counts.values().removeIf(count -> count == 0);
    return Collections.unmodifiableMap(counts);
  }
}
