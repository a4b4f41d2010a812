package org.rumbench.harness.cell;

import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.rumbench.cluster.version.Fence;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.targets.MeasuredTarget;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.workload.LiveBytes;

/// Detects that values expired which nothing could free. The space then shows the length of the run, not the design.
public final class KeptExpiredData {
  private static final double MAX_FRACTION_OF_LIVE = 0.1;

  private KeptExpiredData() {}

  /// Why the settings alone keep a design from freeing expired values, with the remedy.
  public static Optional<String> cause(String design, Configuration settings) {
    if (settings.target().isBare()) {
      return Optional.of("the adapter of " + design + " deletes them only in a cluster; set target=embedded")
          .filter(_ -> Engines.named(design, settings).isOutside());
    }
    String remedy =
        settings.target().hasNodeProcesses() ? "target=embedded" : StoreKeys.PURGE_INTERVAL.name() + " above 0";
    return Optional.of("the cluster does not purge; set " + remedy)
        .filter(_ -> !StoreKeys.PURGE_INTERVAL.isOn(settings));
  }

  /// The warning for a cell whose `target` has settled at `nowNanos`.
  static Optional<Mark> mark(CellRequest order, MeasuredTarget target, LiveBytes live, long nowNanos) {
    long liveBytes = live.extent().highBytes();
    LiveBytes.Expired expired = live.expired();
    if (expired.bytes() <= MAX_FRACTION_OF_LIVE * liveBytes) {
      return Optional.empty();
    }
    Optional<String> cause = order.settings().target().isBare()
        ? cause(order.design(), order.settings())
        : causeInCluster(order, target.replicas().fence(), nowNanos - expired.firstNanos());
    return cause.map(words -> new Mark(MarkKind.EXPIRED_DATA_KEPT,
        String.format(Locale.ROOT, "%,d bytes expired and stayed on disk: %s", expired.bytes(), words)));
  }

  private static Optional<String> causeInCluster(CellRequest order, Fence fence, long sinceExpiryNanos) {
    Configuration settings = order.settings();
    if (fence.purges() == 0) {
      return cause(order.design(), settings).or(() -> Optional.of("no purge finished; lengthen the run, lower "
          + StoreKeys.PURGE_INTERVAL + ", or check that the design can purge"));
    }
    return Optional.of("the grace period of the purges outlasted the run; lower " + StoreKeys.PURGE_GRACE)
        .filter(_ -> TimeUnit.SECONDS.toNanos(StoreKeys.PURGE_GRACE.in(settings)) >= sinceExpiryNanos);
  }
}
