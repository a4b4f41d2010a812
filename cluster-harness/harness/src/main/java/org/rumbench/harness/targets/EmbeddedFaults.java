package org.rumbench.harness.targets;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.net.Network;
import org.rumbench.cluster.net.fault.CuttableLinks;
import org.rumbench.cluster.node.NodeState;
import org.rumbench.cluster.node.system.EmbeddedCluster;
import org.rumbench.cluster.node.system.Surroundings;
import org.rumbench.engine.EngineListener;
import org.rumbench.runtime.Clock;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.RandomStream;
import org.rumbench.simulation.SimCluster;
import org.rumbench.simulation.scenario.FaultTarget;
import org.rumbench.storage.Storage;
import org.rumbench.storage.fault.CrashStorage;
import org.rumbench.storage.system.FaultyDisk;

/// Causes faults in a cluster that runs in this process and whose nodes have event loops and background threads of
/// their own. Faults begin and end on a separate thread.
final class EmbeddedFaults implements FaultTarget, Surroundings, AutoCloseable {
  /// A wall clock that can be set wrong.
  private static final class OffClock implements Clock {
    private final Clock clock;
    private volatile long offMillis;

    OffClock(Clock clock) {
      this.clock = clock;
    }

    @Override
    public long nanos() {
      return clock.nanos();
    }

    @Override
    public long wallMillis() {
      return clock.wallMillis() + offMillis;
    }

    @Override
    public long wallMicros() {
      return clock.wallMicros() + 1_000 * offMillis;
    }
  }

  /// What belongs to one node over all its lives.
  private static final class Place {
    final FaultyDisk disk = new FaultyDisk();
    volatile @Nullable CrashStorage unsynced;
    volatile @Nullable OffClock clock;
    /// Completing it lets a paused node go on; null if the node is not paused.
    @Nullable CompletableFuture<Void> stillness;

    void goOn() {
      CompletableFuture<Void> end = stillness;
      if (end != null) {
        stillness = null;
        disk.hold(false);
        end.complete(null);
      }
    }
  }

  private final List<Place> places = new CopyOnWriteArrayList<>();
  private final CuttableLinks links = new CuttableLinks();
  private final boolean hasPowerCuts;
  private final RandomStream powerCuts;
  private final FaultTimer timer = new FaultTimer();
  private @Nullable EmbeddedCluster cluster;

  /// For a cluster with this many nodes. With `hasPowerCuts`, what each disk has not synced is tracked.
  EmbeddedFaults(int nodes, boolean hasPowerCuts, Entropy entropy) {
    this.hasPowerCuts = hasPowerCuts;
    this.powerCuts = entropy.child("faults").stream("power cuts");
    growTo(nodes);
  }

  /// Makes room for nodes with ids below `idBound`.
  void growTo(int idBound) {
    while (places.size() < idBound) {
      places.add(new Place());
    }
  }

  /// Delays the frames between data centres; call it before the nodes start.
  void setSites(NodeSites sites) {
    links.setLatency(sites::latencyNanos);
  }

  /// Sets the cluster in which to cause faults, once it runs.
  void befall(EmbeddedCluster running) {
    cluster = running;
  }

  private EmbeddedCluster cluster() {
    EmbeddedCluster running = cluster;
    if (running == null) {
      throw new IllegalStateException("the cluster does not run yet");
    }
    return running;
  }

  /// The storage for a node's new life, on top of what `medium` opens.
  Storage storage(int node, Environment environment, Function<Environment, Storage> medium) {
    Place place = places.get(node);
    if (!hasPowerCuts) {
      return place.disk.over(medium.apply(environment));
    }
    CrashStorage unsynced = place.unsynced;
    if (unsynced == null) {
      unsynced = new CrashStorage(medium);
      place.unsynced = unsynced;
    }
    return place.disk.over(unsynced.open(environment));
  }

  /// A listener that passes events on until the node is killed: what a killed node's engine says about its dead disk
  /// does not count.
  EngineListener whileAlive(int node, EngineListener listener) {
    return event -> {
      if (!places.get(node).disk.isKilled()) {
        listener.onEvent(event);
      }
    };
  }

  @Override
  public Environment environment(int nodeId, Environment plain) {
    OffClock clock = new OffClock(plain.clock());
    OffClock former = places.get(nodeId).clock;
    clock.offMillis = former == null ? 0 : former.offMillis;
    places.get(nodeId).clock = clock;
    return new Environment(clock, plain.scheduler(), plain.entropy());
  }

  @Override
  public Network network(String owner, Environment environment, Network plain) {
    return links.over(owner, environment, plain);
  }

  @Override
  public Set<String> owners() {
    Set<String> owners = new TreeSet<>(Set.of(EmbeddedCluster.client(0)));
    for (int id = 0; id < places.size(); id++) {
      owners.add(SimCluster.owner(id));
    }
    return owners;
  }

  @Override
  public void schedule(long delayNanos, String what, Runnable task) {
    timer.schedule(delayNanos, what, task);
  }

  @Override
  public boolean isOn(int node) {
    return cluster().isOn(node);
  }

  @Override
  public void start(int node) {
    CompletableFuture<Void> _ = cluster().begin(node).whenComplete((done, cause) -> {
      if (cause != null && isOn(node)) { // Otherwise it was killed while starting.
        timer.fail(new IllegalStateException(SimCluster.owner(node) + " cannot be restarted: " + cause, cause));
      }
    });
  }

  @Override
  public void kill(int node) {
    Place place = places.get(node);
    place.goOn(); // A paused loop would never end.
    cluster().kill(node, place.disk::kill);
    CrashStorage unsynced = place.unsynced;
    if (unsynced != null) {
      unsynced.kill();
    }
  }

  @Override
  public void powerCut(int node) {
    kill(node);
    CrashStorage unsynced = places.get(node).unsynced;
    if (unsynced == null) {
      throw new IllegalStateException("nobody kept what " + SimCluster.owner(node) + " had not synced");
    }
    unsynced.powerCut(powerCuts);
  }

  @Override
  public boolean isBack(int node) {
    timer.throwIfFailed();
    return isOn(node) && cluster().allMatch(each -> each.id() == node
        ? each.state() == NodeState.SERVING
        : each.isLive(node) && each.health(node) == Health.UP);
  }

  @Override
  public boolean hasCaughtUp(int node) {
    return cluster().isWhole() && cluster().allMatch(each -> !each.owes(node));
  }

  @Override
  public void pause(int node, long nanos) {
    Place place = places.get(node);
    place.goOn();
    CompletableFuture<Void> end = new CompletableFuture<>();
    place.stillness = end;
    // The loop first: one that already waits for its disk could not be paused.
    cluster().standStill(node, end);
    place.disk.hold(true);
    schedule(nanos, "resume", () -> {
      if (!end.isDone()) {
        place.goOn();
      }
    });
  }

  @Override
  public void setDiskSlowness(int node, long times) {
    places.get(node).disk.setSlowness(times);
  }

  @Override
  public void setWallClock(String owner, long offMillis) {
    for (int id = 0; id < places.size(); id++) {
      OffClock clock = places.get(id).clock;
      if (SimCluster.owner(id).equals(owner) && clock != null) {
        clock.offMillis = offMillis;
      }
    }
  }

  @Override
  public void cut(String from, String to) {
    links.cut(from, to);
  }

  @Override
  public void clog(String from, String to) {
    throw new UnsupportedOperationException("no experiment declares it");
  }

  @Override
  public void heal(String from, String to) {
    links.heal(from, to);
  }

  /// Ends the thread; paused nodes go on first.
  @Override
  public void close() {
    places.forEach(place -> place.disk.hold(false));
    timer.close();
  }
}
