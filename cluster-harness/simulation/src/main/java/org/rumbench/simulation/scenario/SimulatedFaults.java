package org.rumbench.simulation.scenario;

import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeState;
import org.rumbench.simulation.SimCluster;

/// Faults of a simulated cluster.
public class SimulatedFaults implements FaultTarget {
  private final SimCluster cluster;
  private final Set<String> owners;
  private final Function<String, Scenario.WallClock> usualClocks;

  SimulatedFaults(SimCluster cluster, Set<String> owners, Function<String, Scenario.WallClock> usualClocks) {
    this.cluster = cluster;
    this.owners = owners;
    this.usualClocks = usualClocks;
  }

  /// Of a cluster whose `owners` all have right clocks.
  public SimulatedFaults(SimCluster cluster, Set<String> owners) {
    this(cluster, owners, owner -> new Scenario.WallClock(0, 0));
  }

  @Override
  public Set<String> owners() {
    return owners;
  }

  @Override
  public void schedule(long delayNanos, String what, Runnable task) {
    cluster.runtime().schedule(delayNanos, what, task);
  }

  @Override
  public boolean isOn(int node) {
    return cluster.node(node) != null;
  }

  @Override
  public void start(int node) {
    cluster.powerOn(node);
  }

  @Override
  public void kill(int node) {
    cluster.kill(node);
  }

  @Override
  public void powerCut(int node) {
    cluster.powerCut(node);
  }

  @Override
  public boolean isBack(int node) {
    Node back = cluster.node(node);
    if (back != null && back.failure() != null) {
      throw new IllegalStateException(SimCluster.owner(node) + " cannot be started again", back.failure());
    }
    return back != null && back.state() == NodeState.SERVING
        && running().allMatch(other -> other.isLive(node) && other.health(node) == Health.UP);
  }

  @Override
  public boolean hasCaughtUp(int node) {
    return running().count() == cluster.layout().activeIds().size()
        && running().noneMatch(other -> other.owes(node));
  }

  private Stream<Node> running() {
    return cluster.layout().activeIds().stream().map(cluster::node).filter(Objects::nonNull);
  }

  @Override
  public void pause(int node, long nanos) {
    cluster.runtime().pause(SimCluster.owner(node), nanos);
  }

  @Override
  public void setDiskSlowness(int node, long times) {
    cluster.setDiskSlowness(node, times);
  }

  @Override
  public void setWallClock(String owner, long offMillis) {
    Scenario.WallClock usual = usualClocks.apply(owner);
    cluster.runtime().setWallClock(owner, usual.offsetMillis() + offMillis, usual.driftPartsPerMillion());
  }

  @Override
  public void cut(String from, String to) {
    cluster.network().cut(from, to);
  }

  @Override
  public void clog(String from, String to) {
    cluster.network().clog(from, to);
  }

  @Override
  public void heal(String from, String to) {
    cluster.network().heal(from, to);
  }
}
