package org.rumbench.harness.cell;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.rumbench.harness.outside.OutsideTarget;
import org.rumbench.harness.outside.TargetFactory;
import org.rumbench.harness.outside.Targets;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.TargetKind;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.sizing.ClientThreadSettings;
import org.rumbench.harness.plan.store.NodeDirectories;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.harness.processes.ProcessTarget;
import org.rumbench.harness.targets.CellTime;
import org.rumbench.harness.targets.ClusterTarget;
import org.rumbench.harness.targets.EngineTarget;
import org.rumbench.harness.targets.MeasuredTarget;
import org.rumbench.harness.targets.OutsideStore;
import org.rumbench.harness.targets.SimulatedTarget;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.harness.targets.WallTime;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.study.Studies;

/// The composition of one cell: its time with the driver's loop, the storage backend and the target, made from settings
/// and closed in reverse. One owner, whose thread is the driver's.
final class CellStage implements AutoCloseable {
  private final CellRequest order;
  private final CellTime time;
  private final MeasuredTarget target;

  private CellStage(CellRequest order, CellTime time, MeasuredTarget target) {
    this.order = order;
    this.time = time;
    this.target = target;
  }

  /// Opens everything; the target is ready for requests. A store with servers of its own is not waited for when
  /// `isStopped`. `progress` gets lines that the user must see even if the cell succeeds.
  static CellStage open(CellRequest order, Entropy entropy, BooleanSupplier isStopped, Consumer<String> progress) {
    Configuration settings = order.settings();
    Optional<TargetFactory> outside = Targets.of(settings);
    if (outside.isPresent()) {
      return outside(order, outside.get(), isStopped);
    }
    StoreSetup setup = StoreSetup.of(order.design(), settings, order.script().agesForOthers());
    boolean isTraced = !ClientThreadSettings.areOn(settings)
        && Studies.all().stream().anyMatch(study -> study.needsTracing(settings));
    if (settings.target().hasVirtualTime()) {
      PreparedStore store = new PreparedStore(Path.of(order.data()));
      SimulatedTarget simulated = SimulatedTarget.open(settings, order.phases(), setup.factory(), setup.options(),
          setup.durability(), isTraced, order.cell().ageingId().isPresent() ? store::copyInstalledTo : null);
      return new CellStage(order, simulated.time(), simulated);
    }
    WallTime time = new WallTime(settings.intOf("cluster.backgroundThreads"));
    try {
      return new CellStage(order, time, measured(order, entropy, setup, time, isTraced, progress));
    } catch (RuntimeException e) {
      time.close();
      throw e;
    }
  }

  private static CellStage outside(CellRequest order, TargetFactory factory, BooleanSupplier isStopped) {
    WallTime time = new WallTime(1);
    try {
      OutsideTarget store =
          factory.open(order.design(), order.settings(), Path.of(order.data()), time.loop(), isStopped);
      if (store.isNeighbour()) {
        time.ignoreOthers();
      }
      return new CellStage(order, time, new OutsideStore(store));
    } catch (RuntimeException e) {
      time.close();
      throw e;
    }
  }

  private static MeasuredTarget measured(
      CellRequest order, Entropy entropy, StoreSetup setup, WallTime time, boolean isTraced,
      Consumer<String> progress) {
    if (order.settings().target().hasNodeProcesses()) {
      Path data = Path.of(order.data());
      // No path goes into a command that a remote shell may read.
      List<String> crash = NodeHosts.isOn(order.settings()) ? List.of("-XX:+SuppressFatalErrorMessage", "-XX:-CreateCoredumpOnCrash")
          : CellProcess.crashFlags(data);
      List<String> flags = Stream.concat(CellProcess.jvmFlags(order.settings()).stream(), crash.stream()).toList();
      return new ProcessTarget(setup, data, flags, time, progress);
    }
    if (!order.settings().target().isBare()) {
      return ClusterTarget.open(
          order.settings(), order.phases(), Path.of(order.data()), setup.factory(), setup.options(),
          setup.durability(), time.loop(), time.runtime(), entropy, isTraced);
    }
    Environment environment = time.runtime().environment("engine", time.loop(), entropy.child("engine"));
    Path directory = NodeDirectories.parentOf(order.settings(), Path.of(order.data()), 0).resolve("engine");
    return new EngineTarget(
        setup.factory(), setup.options(), time.loop(), environment, () -> setup.storage(directory, environment),
        setup.durability(), isTraced, order.settings().intOf("readThreads"));
  }

  /// Has `activity` include the background work of the target, and runs `stop` when an engine stops. A disk quota is a
  /// planned fault, under which the phases go on; the engine of a killed node reports nothing.
  CellActivity.Watch watch(CellActivity activity, Runnable stop) {
    if (order.settings().longOf("data.limitMiB") == 0) {
      target.events().onFirstFailure(reason -> {
        activity.onEngineFailure(reason);
        stop.run();
      });
    }
    TargetKind kind = order.settings().target();
    if (kind.hasVirtualTime()) {
      return activity.watchClock(time::stampMillis);
    }
    boolean isExternal = kind.isExternal() || Engines.named(order.design(), order.settings()).isOutside();
    return activity.watchBytes(target, isExternal);
  }

  CellTime time() {
    return time;
  }

  MeasuredTarget target() {
    return target;
  }

  /// The rate of a bare network exchange of the same messages, measured for a second or two.
  double bareExchangesPerSecond() {
    List<Double> rates = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      rates.add(ClusterTarget.bareExchangesPerSecond(order.settings()));
    }
    rates.sort(null);
    return rates.get(1);
  }

  @Override
  public void close() {
    try {
      target.close();
    } finally {
      time.close();
    }
  }
}
