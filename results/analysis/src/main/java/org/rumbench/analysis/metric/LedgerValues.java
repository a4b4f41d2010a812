package org.rumbench.analysis.metric;

import java.util.List;
import java.util.OptionalDouble;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.ForecastFigure;
import org.rumbench.result.ForecastKind;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerRow;
import org.rumbench.result.LedgerSection;
import org.rumbench.result.MarkKind;
import org.rumbench.result.OperationCount;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.Phase;
import org.rumbench.result.Ratio;
import org.rumbench.result.RollUp;

/// Reads the metrics on writes that no stored amplification has from the ledger of a cell.
final class LedgerValues {
  private static final String MERGE = "MERGE";

  private LedgerValues() {}

  static OptionalDouble loadWrites(Cell cell) {
    long issued = 0;
    long accepted = 0;
    for (LedgerSection section : sections(cell, Phase.LOAD)) {
      issued += section.total().writtenIssuedBytes();
      Long client = section.clientBytes();
      accepted += client == null ? section.acceptedBytes() : client;
    }
    return CellValues.optional(cell.isComplete() && !cell.lacksWrites() ? Ratio.of(issued, accepted) : null);
  }

  static OptionalDouble writeOverForecast(Cell cell) {
    List<ForecastFigure> forecasts = cell.forecasts();
    return CellValues.optional(forecasts == null || !hasWrites(cell) ? null : forecasts.stream()
        .filter(each -> each.kind() == ForecastKind.WRITE_AMPLIFICATION)
        .findFirst()
        .map(ForecastFigure::measuredOverForecastRatio)
        .orElse(null));
  }

  static OptionalDouble writeOverCleaningCost(Cell cell) {
    String window = cell.comparable(Layer.ENGINE).map(Amplification::point).orElse(Amplification.SETTLED);
    long logged = 0;
    long merged = 0;
    long read = 0;
    for (LedgerSection section : sections(cell, window)) {
      for (LedgerRow row : section.rows()) {
        boolean isMerge = row.purpose().equals(MERGE);
        logged += row.rollUp() == RollUp.COMMIT ? row.writtenIssuedBytes() : 0;
        merged += isMerge ? row.writtenIssuedBytes() : 0;
        read += isMerge ? row.readTransferredBytes() : 0;
      }
    }
    Double liveShare = Ratio.of(merged, read);
    Double writes = Ratio.of(logged + merged, logged);
    return liveShare == null || writes == null || !hasWrites(cell)
        ? OptionalDouble.empty()
        : OptionalDouble.of(writes * (1 - liveShare));
  }

  static OptionalDouble syncsPerWrite(Cell cell, String phase) {
    long syncs = sections(cell, phase).stream().mapToLong(each -> each.total().syncCalls()).sum();
    long writes = cell.phase(phase).stream().flatMap(each -> each.operations().stream())
        .filter(each -> OperationGroup.WRITES.operations().contains(each.operation()))
        .mapToLong(OperationCount::ok)
        .sum();
    // An external engine may not count them.
    boolean isCounted = !cell.hasUncountedFiles() && (syncs > 0 || !cell.hasMark(MarkKind.OWN_COUNTERS));
    return CellValues.optional(cell.isComplete() && isCounted ? Ratio.of(syncs, writes) : null);
  }

  private static boolean hasWrites(Cell cell) {
    return cell.isComplete() && !cell.hasUncountedFiles() && !AgedStore.hasFewWrites(cell);
  }

  private static List<LedgerSection> sections(Cell cell, String window) {
    return cell.ledger().stream().filter(each -> each.layer() == Layer.ENGINE && each.window().equals(window)).toList();
  }
}
