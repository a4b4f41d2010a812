package org.rumbench.result;

import java.util.Set;
import java.util.stream.Stream;

/// What follows for a cell whose load ended with overwrites (`workload.ageing`).
public final class AgedStore {
  /// Amplification has settled once the data have been overwritten this many times.
  public static final int SETTLED_OVERWRITES = 3;

  private static final Set<String> WRITES = Set.of("UPDATE", "INSERT", "READ_MODIFY_WRITE");

  private AgedStore() {}

  /// Whether the cell has a [PreparedStart].
  public static boolean isPrepared(Cell cell) {
    return cell.workload().prepared() != null;
  }

  /// Whether the cell only aged a store for others.
  public static boolean isAgeing(Cell cell) {
    return cell.isComplete() && cell.phase(Phase.WARM_UP).isPresent()
        && cell.phases().stream().noneMatch(Phase::isMeasured);
  }

  /// Whether the load ended with any, or the store was prepared.
  public static boolean isAged(Cell cell) {
    return isPrepared(cell) || successful(cell.phase(Phase.LOAD).stream(), Set.of("UPDATE")) > 0;
  }

  /// Whether the ageing has settled the store, but the workload then wrote too little for a write amplification.
  public static boolean hasFewWrites(Cell cell) {
    if (isPrepared(cell)) {
      return true;
    }
    long enough = SETTLED_OVERWRITES * successful(cell.phase(Phase.LOAD).stream(), Set.of("INSERT"));
    if (enough == 0 || successful(cell.phase(Phase.LOAD).stream(), Set.of("UPDATE")) < enough) {
      return false;
    }
    Stream<Phase> window = cell.phase(Phase.WARM_UP).map(Stream::of)
        .orElseGet(() -> cell.phases().stream().filter(phase -> !phase.name().equals(Phase.LOAD)));
    return successful(window, WRITES) < enough;
  }

  private static long successful(Stream<Phase> phases, Set<String> operations) {
    return phases.flatMap(phase -> phase.operations().stream())
        .filter(count -> operations.contains(count.operation()))
        .mapToLong(OperationCount::successful)
        .sum();
  }
}
