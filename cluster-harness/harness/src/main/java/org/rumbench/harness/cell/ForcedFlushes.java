package org.rumbench.harness.cell;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.EventKind;
import org.rumbench.result.EventSum;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerRow;
import org.rumbench.result.LedgerSection;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.storage.IoPurpose;

/// Each wait for background work flushes the memtable. If that ends most memtables, amplification is that of smaller
/// ones than the design has.
final class ForcedFlushes {
  /// Below this share of the accepted bytes, as with keys beside a value log, flushes hardly affect amplification.
  private static final double MIN_FLUSHED_SHARE = 0.1;

  private ForcedFlushes() {}

  /// `waits` is how often the window of the cell's amplification waited for background work.
  static Optional<Mark> mark(Cell cell, long waits) {
    return mark(cell, cell.comparable(Layer.ENGINE).map(Amplification::point).orElse(""), waits);
  }

  /// The same for any window of the ledger.
  static Optional<Mark> mark(Cell cell, String window, long waits) {
    List<EventSum> flushes = cell.eventTotals().stream().filter(event -> event.kind() == EventKind.FLUSH)
        .filter(event -> window.equals(Amplification.SETTLED)
            ? !event.phase().equals(Phase.LOAD) : event.phase().equals(window))
        .toList();
    long count = flushes.stream().mapToLong(EventSum::count).sum();
    long forced = Math.min(count, waits * flushes.stream().map(EventSum::node).distinct().count());
    if (2 * forced <= count || !carryTheData(cell, window)) {
      return Optional.empty();
    }
    return Optional.of(new Mark(MarkKind.UNSETTLED, MarkCause.FORCED_FLUSHES, String.format(Locale.ROOT,
        "amplification: the harness forced %d of %d flushes before the write buffer was full; raise workload.records",
        forced, count)));
  }

  private static boolean carryTheData(Cell cell, String window) {
    List<LedgerSection> sections =
        cell.ledger().stream().filter(each -> each.layer() == Layer.ENGINE && each.window().equals(window)).toList();
    long flushedBytes = sections.stream().flatMap(each -> each.rows().stream())
        .filter(row -> row.purpose().equals(IoPurpose.FLUSH.name())).mapToLong(LedgerRow::writtenIssuedBytes).sum();
    return flushedBytes > MIN_FLUSHED_SHARE * sections.stream().mapToLong(LedgerSection::acceptedBytes).sum();
  }
}
