package org.rumbench.analysis.metric;

import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerRow;
import org.rumbench.result.MarkKind;
import org.rumbench.result.OperationCount;
import org.rumbench.result.Phase;
import org.rumbench.result.Ratio;
import org.rumbench.result.ReadAmplification;
import org.rumbench.result.RollUp;
import org.rumbench.result.ScanCycles;
import org.rumbench.result.SteadyWindow;
import org.rumbench.result.WriteAmplification;

/// What point reads cost in files, including value logs and blobs: the same question to every design, whatever it keeps
/// in memory.
public final class FileReads {
  /// Purpose of the reads that answer users.
  private static final String USER_READ = "USER_READ";
  /// The name of the operation, and the purpose of its reads.
  private static final String SCAN = "SCAN";
  /// Purpose of the reads and writes of external engines that do not say why they read pages.
  private static final String PAGES = "PAGES";

  private FileReads() {}

  /// A count of the ledger per point read of the engines, over the window by which designs are compared; empty without
  /// any read, and for engines that do not distinguish users' reads from others.
  public static OptionalDouble perGet(Cell cell, ToLongFunction<LedgerRow> count) {
    Amplification amplification = cell.comparable(Layer.ENGINE).orElse(null);
    ReadAmplification read = amplification == null ? null : amplification.read();
    if (amplification == null || read == null || read.pointReads() == 0) {
      return OptionalDouble.empty();
    }
    return sum(cell, amplification, row -> row.purpose().equals(USER_READ), count).stream()
        .mapToDouble(sum -> sum / (double) read.pointReads()).findFirst();
  }

  /// The point reads of the engines in that window.
  static long gets(Cell cell) {
    return cell.comparable(Layer.ENGINE).map(Amplification::read).map(ReadAmplification::pointReads).orElse(0L);
  }

  /// File reads of all replicas per get of the client, over the same window; empty for a single engine.
  static OptionalDouble perClientGet(Cell cell) {
    long gets = clientGets(cell);
    return cell.comparable(Layer.CLUSTER).filter(_ -> gets > 0).stream()
        .map(window -> sum(cell, window, row -> row.purpose().equals(USER_READ), LedgerRow::readCalls))
        .flatMapToLong(OptionalLong::stream)
        .mapToDouble(sum -> sum / (double) gets).findFirst();
  }

  /// 0 for a single engine.
  static long clientGets(Cell cell) {
    Amplification window = cell.comparable(Layer.CLUSTER).orElse(null);
    ReadAmplification read = window == null ? null : window.read();
    // The stored count of an older run lacks the gets that found nothing.
    return window == null || read == null
        ? 0
        : Math.max(read.pointReads(), phases(cell, window).mapToLong(Phase::answeredGets).sum());
  }

  private static Stream<Phase> phases(Cell cell, Amplification window) {
    return cell.phases().stream()
        .filter(phase -> !phase.name().equals(Phase.LOAD))
        .filter(phase -> window.point().equals(Phase.WARM_UP) == phase.name().equals(Phase.WARM_UP));
  }

  /// File reads per scan of the client, over its cycles or else the same window; empty without any scan, or unless
  /// [#countScans].
  static OptionalDouble perScan(Cell cell) {
    return perScan(cell, LedgerRow::readCalls, ScanCycles::readCalls);
  }

  private static OptionalDouble perScan(
      Cell cell, ToLongFunction<LedgerRow> count, ToLongFunction<ScanCycles> countInCycles) {
    Amplification window = cell.comparable(Layer.ENGINE).orElse(null);
    if (window == null || !countScans(cell)) {
      return OptionalDouble.empty();
    }
    ScanCycles cycles = window.scanCycles();
    if (cycles != null && !lackPurpose(cell)) {
      return CellValues.optional(Ratio.of(countInCycles.applyAsLong(cycles), cycles.scans()));
    }
    long scans = scansIn(phases(cell, window));
    return sum(cell, window, row -> row.purpose().equals(SCAN), count).stream()
        .filter(_ -> scans > 0).mapToDouble(sum -> sum / (double) scans).findFirst();
  }

  /// The scans of the client over which [#perScan] counts.
  static long scans(Cell cell) {
    return cell.comparable(Layer.ENGINE)
        .map(window -> window.scanCycles() == null ? scansIn(phases(cell, window)) : window.scanCycles().scans())
        .orElse(0L);
  }

  private static long scansIn(Stream<Phase> phases) {
    return phases.flatMap(phase -> phase.operations().stream())
        .filter(each -> each.operation().equals(SCAN)).mapToLong(OperationCount::successful).sum();
  }

  /// Whether the ledger has what scans read; the zeros of an external engine are no measurement.
  public static boolean countScans(Cell cell) {
    return !cell.hasMark(MarkKind.OWN_COUNTERS) || cell.ledger().stream().flatMap(each -> each.rows().stream())
        .anyMatch(row -> row.purpose().equals(SCAN) && row.readCalls() > 0);
  }

  /// As [#perScan] for bytes; empty if they may lack the alignment of direct reads.
  static OptionalDouble bytesPerScan(Cell cell) {
    return omitAlignment(cell)
        ? OptionalDouble.empty()
        : perScan(cell, LedgerRow::readRequestedBytes, ScanCycles::readRequestedBytes);
  }

  /// The `reads` per scan as those of one replica, like those of a get; empty for a cluster that did not count its
  /// replicas' scans. Only measured phases count them, and a client's scan asks as many replicas in every phase.
  static OptionalDouble perReplicaScan(Cell cell, OptionalDouble reads) {
    if (reads.isEmpty() || cell.comparable(Layer.CLUSTER).isEmpty()) {
      return reads;
    }
    List<Phase> counted = cell.phases().stream().filter(phase -> replicaScans(phase) > 0).toList();
    double atReplicas = counted.stream().mapToLong(FileReads::replicaScans).sum();
    double atClients = (double) scansIn(counted.stream());
    return atClients == 0 ? OptionalDouble.empty() : OptionalDouble.of(reads.getAsDouble() * atClients / atReplicas);
  }

  private static long replicaScans(Phase phase) {
    return phase.latencies().stream().filter(each -> each.operation().equals(Phase.REPLICA_SCAN))
        .mapToLong(LatencySummary::count).sum();
  }

  /// Bytes read to reorganise data per byte that clients wrote, over the same window; empty without any write, and for
  /// the same engines.
  static OptionalDouble inBackground(Cell cell) {
    Amplification amplification = cell.comparable(Layer.ENGINE).orElse(null);
    WriteAmplification write = amplification == null ? null : amplification.write();
    if (amplification == null || write == null || AgedStore.hasFewWrites(cell)) {
      return OptionalDouble.empty();
    }
    OptionalLong bytes =
        sum(cell, amplification, row -> row.rollUp() == RollUp.REORGANISE, LedgerRow::readTransferredBytes);
    SteadyWindow steady = amplification.steady();
    if (steady != null && bytes.isPresent()) {
      return OptionalDouble.of(steady.whole().perClientByte(steady.whole().backgroundReadBytes()));
    }
    return CellValues.optional(bytes.isEmpty() ? null : write.perClientByte(bytes.getAsLong()));
  }

  /// Whether the engine says what its reads touched; the zeros of an external one that does not are no measurement.
  public static boolean areDescribed(Cell cell) {
    if (cell.hasUncountedFiles()) {
      return false;
    }
    return !cell.hasMark(MarkKind.OWN_COUNTERS) || (!lackPurpose(cell)
        && cell.comparable(Layer.ENGINE).map(Amplification::read).map(ReadAmplification::sourcesPerRead).orElse(0.0) > 0);
  }

  /// Whether the bytes are an external engine's count of direct reads, which lacks the whole pages that ours count.
  public static boolean omitAlignment(Cell cell) {
    return cell.hasMark(MarkKind.OWN_COUNTERS) && cell.storage().equals("direct-reads");
  }

  /// Whether only the kernel counted the engine's reads, which it cannot tell apart.
  private static boolean lackPurpose(Cell cell) {
    return cell.ledger().stream().flatMap(each -> each.rows().stream()).anyMatch(row -> row.purpose().equals(PAGES));
  }

  private static OptionalLong sum(
      Cell cell, Amplification window, Predicate<LedgerRow> isCounted, ToLongFunction<LedgerRow> count) {
    List<LedgerRow> rows = cell.ledger().stream()
        .filter(each -> each.layer() == Layer.ENGINE && each.window().equals(window.point()))
        .flatMap(each -> each.rows().stream()).toList();
    return lackPurpose(cell)
        ? OptionalLong.empty()
        : OptionalLong.of(rows.stream().filter(isCounted).mapToLong(count).sum());
  }
}
