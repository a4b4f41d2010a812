package org.rumbench.harness.calibrate;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.rumbench.harness.calibrate.Disk.Access;
import org.rumbench.harness.calibrate.Disk.Load;
import org.rumbench.harness.calibrate.Disk.Result;
import org.rumbench.storage.sim.DeviceModel;

/// The results of the pure loads, to which the device model is fitted.
record DiskProfile(
    Result sequentialRead, Result randomRead, Result mediumRead, Result singleRead, Result sequentialWrite,
    Result randomWrite, Result fsync) {
  static final int LOADS = 7;

  private static final int SEQUENTIAL_DEPTH = 8;
  private static final int RANDOM_DEPTH = 64;
  private static final int LARGE_PAGES = Disk.LARGE_BYTES / Disk.SMALL_BYTES;
  /// Two request rates within this factor count as one limit.
  private static final double SAME_RATE = 1.1;

  /// Runs each load for `nanos`.
  static DiskProfile measure(Disk disk, long nanos, BiConsumer<Load, Result> progress) {
    BiFunction<Access, Integer, Result> run = (access, depth) -> {
      Load load = new Load(access, depth);
      Result result = disk.run(List.of(load), nanos).getFirst();
      progress.accept(load, result);
      return result;
    };
    return new DiskProfile(
        run.apply(Access.SEQUENTIAL_READ, SEQUENTIAL_DEPTH), run.apply(Access.RANDOM_READ, RANDOM_DEPTH),
        run.apply(Access.MEDIUM_RANDOM_READ, RANDOM_DEPTH), run.apply(Access.RANDOM_READ, 1),
        run.apply(Access.SEQUENTIAL_WRITE, SEQUENTIAL_DEPTH), run.apply(Access.RANDOM_WRITE, RANDOM_DEPTH),
        run.apply(Access.FSYNC, 1));
  }

  /// The model that reproduces these results.
  DeviceModel fit() {
    DeviceModel.Cost cost = cost();
    double readPageSeconds = pageSeconds(cost, sequentialRead, randomRead);
    double serviceSeconds = Math.max(readPageSeconds, 1 / randomRead.iops());
    return new DeviceModel(cost, whole(Disk.SMALL_BYTES / readPageSeconds),
        whole(Disk.SMALL_BYTES / pageSeconds(cost, sequentialWrite, randomWrite)),
        whole(randomRead.iops()), whole(randomWrite.iops()),
        Math.max(0, Math.round(singleRead.latencyNanos().getMean() - 1e9 * serviceSeconds)),
        Math.round(fsync.latencyNanos().getMean()));
  }

  /// Only seeks explain large requests that are faster than small ones. The other two shapes agree on both sizes, so
  /// the medium size decides between them.
  private DeviceModel.Cost cost() {
    double largeOverSmall =
        Math.max(sequentialRead.iops() / randomRead.iops(), sequentialWrite.iops() / randomWrite.iops());
    if (largeOverSmall > 1 / SAME_RATE) {
      return largeOverSmall > SAME_RATE ? DeviceModel.Cost.ROTATIONAL : DeviceModel.Cost.THROTTLED;
    }
    int pages = Access.MEDIUM_RANDOM_READ.bytes / Disk.SMALL_BYTES;
    double small = 1 / randomRead.iops();
    double linear = small + (pages - 1) * pageSeconds(DeviceModel.Cost.LINEAR, sequentialRead, randomRead);
    double throttled = Math.max(small, pages * pageSeconds(DeviceModel.Cost.THROTTLED, sequentialRead, randomRead));
    return linear > SAME_RATE * throttled && 1 / mediumRead.iops() < (linear + throttled) / 2
        ? DeviceModel.Cost.THROTTLED
        : DeviceModel.Cost.LINEAR;
  }

  /// The transfer time of a page. A linear device pays its base cost for sequential requests too.
  private static double pageSeconds(DeviceModel.Cost cost, Result sequential, Result random) {
    double large = 1 / sequential.iops();
    return cost == DeviceModel.Cost.LINEAR
        ? Math.min(large / LARGE_PAGES, (large - 1 / random.iops()) / (LARGE_PAGES - 1))
        : large / LARGE_PAGES;
  }

  private static long whole(double rate) {
    return Math.max(1, Math.round(rate));
  }
}
