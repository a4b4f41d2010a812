package org.rumbench.harness.advise;

import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.rumbench.storage.sim.DeviceModel;

/// Chooses among designs that fit the same node: the highest load, or without a device the least I/O, and then the
/// least disk space. Forecasts that differ by less than their expected error do not rank designs.
///
/// @param getShare   the gets for each request that reaches the node
/// @param writeShare its writes for each
record AdviceRule(Question node, Optional<DeviceModel> device, double getShare, double writeShare) {
  /// WiscKey's cost model finds garbage too late, so it forecasts about a fifth too few writes.
  private static final double WISCKEY_WRITE_ERROR = 1.25;
  /// Keeps ratios of nearly zero, such as the file reads of cached data, from ranking designs.
  private static final double NEGLIGIBLE = 0.02;

  static AdviceRule of(Question node) {
    return new AdviceRule(node, node.device(), node.workload().getShare(), node.workload().writeShare());
  }

  /// Those among which the disk space decides. The I/O of scans is not forecast, so with scans these are all.
  List<Candidate> finalists(List<Candidate> fitting) {
    if (node.workload().hasScans()) {
      return fitting;
    }
    return device.map(on -> highestLoad(fitting, on)).orElseGet(() -> leastIo(fitting));
  }

  /// The winners, of which there is at least one.
  List<Candidate> best(List<Candidate> fitting) {
    return lowest(finalists(fitting), Candidate::diskBytes, Candidate::diskBytes);
  }

  private List<Candidate> highestLoad(List<Candidate> fitting, DeviceModel on) {
    ToDoubleFunction<Candidate> randomReads =
        each -> each.demand(getShare, writeShare).on(on).highest() * (double) on.readIops();
    double least = fitting.stream().mapToDouble(randomReads).min().orElseThrow();
    double most = Math.max(least * Verdict.loadTolerance(node.dataBytes(), node.memoryBytes()), NEGLIGIBLE);
    return fitting.stream().filter(each -> randomReads.applyAsDouble(each) <= most).toList();
  }

  private List<Candidate> leastIo(List<Candidate> fitting) {
    int recordBytes = node.workload().recordBytes();
    return lowest(fitting, each -> each.ioKibibytes(getShare, writeShare, recordBytes),
        each -> each.ioKibibytes(getShare, writeShare * writeError(each), recordBytes));
  }

  /// Those with the least of one quantity.
  static List<Candidate> lowest(List<Candidate> candidates, Quantity quantity) {
    return lowest(candidates, each -> each.value(quantity),
        each -> each.value(quantity) * (quantity == Quantity.WRITE ? writeError(each) : 1));
  }

  /// Those that no design beats at its `highCost`, which includes the known error of its model.
  private static List<Candidate> lowest(
      List<Candidate> candidates, ToDoubleFunction<Candidate> cost, ToDoubleFunction<Candidate> highCost) {
    double least = candidates.stream().mapToDouble(highCost).min().orElseThrow();
    return candidates.stream()
        .filter(each -> cost.applyAsDouble(each) <= Math.max(least * Verdict.TOLERANCE, NEGLIGIBLE)).toList();
  }

  private static double writeError(Candidate candidate) {
    return candidate.isWisckey() ? WISCKEY_WRITE_ERROR : 1;
  }
}
