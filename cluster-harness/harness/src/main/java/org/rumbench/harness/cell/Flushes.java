package org.rumbench.harness.cell;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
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

/// Judges whether a design's own write buffer decided its amplification: it must fill often, and by itself.
final class Flushes {
  /// Below this share of the accepted bytes, as with keys beside a value log, flushes hardly affect amplification.
  private static final double MIN_FLUSHED_SHARE = 0.1;
  private static final int MIN_FLUSHES = 10;

  private Flushes() {}

  /// `waits` is how often the window of the cell's amplification waited for background work.
  static Optional<Mark> forced(Cell cell, long waits) {
    return forced(cell, cell.comparable(Layer.ENGINE).map(Amplification::point).orElse(""), waits);
  }

  /// The same for any window of the ledger.
  static Optional<Mark> forced(Cell cell, String window, long waits) {
    List<EventSum> flushes = flushes(cell, window);
    long count = flushes.stream().mapToLong(EventSum::count).sum();
    long forced = Math.min(count, waits * flushes.stream().map(EventSum::node).distinct().count());
    if (2 * forced <= count || !carryTheData(cell, window)) {
      return Optional.empty();
    }
    return Optional.of(new Mark(MarkKind.UNSETTLED, MarkCause.FORCED_FLUSHES, String.format(Locale.ROOT,
        "amplification: the harness forced %d of %d flushes before the write buffer was full; raise workload.records",
        forced, count)));
  }

  /// For a window that forces no flush before its end, and of whose writes `countedShare` count.
  static Optional<Mark> tooFew(Cell cell, String window, double countedShare) {
    List<EventSum> flushes = flushes(cell, window);
    long nodes = flushes.stream().map(EventSum::node).distinct().count();
    long count = flushes.stream().mapToLong(EventSum::count).sum();
    boolean hasTablesOfValues =
        bytes(cell, window, IoPurpose.FLUSH) > 0 && bytes(cell, window, IoPurpose.VALUE_LOG) == 0;
    if (countedShare * count >= MIN_FLUSHES * nodes || !(hasTablesOfValues || carryTheData(cell, window))) {
      return Optional.empty();
    }
    return Optional.of(new Mark(MarkKind.UNSETTLED, MarkCause.TOO_FEW_WRITES, String.format(Locale.ROOT,
        "amplification: the write buffer was flushed fewer than %d times; raise workload.records", MIN_FLUSHES)));
  }

  private static List<EventSum> flushes(Cell cell, String window) {
    return cell.eventTotals().stream().filter(event -> event.kind() == EventKind.FLUSH)
        .filter(event -> window.equals(Amplification.SETTLED)
            ? !event.phase().equals(Phase.LOAD) : event.phase().equals(window))
        .toList();
  }

  private static boolean carryTheData(Cell cell, String window) {
    long acceptedBytes = sections(cell, window).mapToLong(LedgerSection::acceptedBytes).sum();
    return bytes(cell, window, IoPurpose.FLUSH) > MIN_FLUSHED_SHARE * acceptedBytes;
  }

  private static long bytes(Cell cell, String window, IoPurpose purpose) {
    return sections(cell, window).flatMap(each -> each.rows().stream())
        .filter(row -> row.purpose().equals(purpose.name())).mapToLong(LedgerRow::writtenIssuedBytes).sum();
  }

  private static Stream<LedgerSection> sections(Cell cell, String window) {
    return cell.ledger().stream().filter(each -> each.layer() == Layer.ENGINE && each.window().equals(window));
  }
}
