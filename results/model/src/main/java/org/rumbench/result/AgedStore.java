package org.rumbench.result;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What follows for a cell whose load ended with overwrites (`workload.ageing`).
public final class AgedStore {
  /// Amplification has settled once the data have been overwritten this many times.
  public static final int SETTLED_OVERWRITES = 3;
  /// A store that only grows never settles, so its amplification is counted while inserts add this share of its data.
  public static final double COUNTED_GROWTH = 0.5;
  /// Names the point that ages the first prepared store.
  public static final String AGEING_POINT = "ageing";
  /// Names the point that starts from it, in an experiment without named ones.
  public static final String WORKLOAD_POINT = "workload";

  private static final Set<String> WRITES = Set.of("UPDATE", "INSERT", "READ_MODIFY_WRITE");

  private AgedStore() {}

  /// Whether the cell has a [PreparedStart].
  public static boolean isPrepared(Cell cell) {
    return cell.workload().prepared() != null;
  }

  /// Whether the amplification of its prepared store is that of its workload. Older runs show only the operations.
  public static boolean writesLikeItsAgeing(Cell cell) {
    CellMethod method = cell.workload().method();
    if (method != null) {
      return method.store() == StoreRole.PREPARED;
    }
    return isPrepared(cell) && successful(cell.phases().stream(), WRITES) > 0
        && successful(cell.phases().stream(), Set.of("INSERT")) == 0;
  }

  /// Whether the cell only aged a store for others. In older runs, every other cell has a measured phase.
  public static boolean isAgeing(Cell cell) {
    CellMethod method = cell.workload().method();
    return (method == null || method.store() == StoreRole.AGEING) && cell.isComplete()
        && cell.phase(Phase.WARM_UP).isPresent() && cell.phases().stream().noneMatch(Phase::isMeasured);
  }

  /// Whether the load ended with any, or the store was prepared.
  public static boolean isAged(Cell cell) {
    return isPrepared(cell) || successful(cell.phase(Phase.LOAD).stream(), Set.of("UPDATE")) > 0;
  }

  /// The share by which the counted inserts of a workload that hardly writes grew the data; empty for any other.
  public static Optional<Double> countedGrowth(Cell cell) {
    return Optional.ofNullable(cell.workload().method()).map(CellMethod::countedGrowth);
  }

  /// The scans that were counted over whole compaction cycles; empty if they met one shape of the tree.
  public static Optional<ScanCycles> scanCycles(Cell cell) {
    return cell.amplification(Layer.ENGINE, Phase.WARM_UP).map(Amplification::scanCycles);
  }

  /// Whether the ageing has settled the store, but the workload then wrote too little for a write amplification.
  public static boolean hasFewWrites(Cell cell) {
    if (isPrepared(cell)) {
      return true;
    }
    if (countedGrowth(cell).orElse(0.0) >= COUNTED_GROWTH) {
      return false;
    }
    CellMethod method = cell.workload().method();
    if (method != null && scanCycles(cell).isPresent()) {
      return method.countedOverwrites() == 0; // The bursts are not the workload's writes.
    }
    long enough = SETTLED_OVERWRITES * successful(cell.phase(Phase.LOAD).stream(), Set.of("INSERT"));
    if (enough == 0 || successful(cell.phase(Phase.LOAD).stream(), Set.of("UPDATE")) < enough) {
      return false;
    }
    Stream<Phase> window = cell.phase(Phase.WARM_UP).map(Stream::of)
        .orElseGet(() -> cell.phases().stream().filter(phase -> !phase.name().equals(Phase.LOAD)));
    return successful(window, WRITES) < enough;
  }

  /// Whether under a tenth of the operations of its latency phase were writes.
  public static boolean hardlyWritesInRun(Cell cell) {
    return cell.phase(Phase.RUN).filter(run -> 10 * successful(Stream.of(run), WRITES) < run.okOperations())
        .isPresent();
  }

  private static long successful(Stream<Phase> phases, Set<String> operations) {
    return phases.flatMap(phase -> phase.operations().stream())
        .filter(count -> operations.contains(count.operation()))
        .mapToLong(OperationCount::successful)
        .sum();
  }
}
