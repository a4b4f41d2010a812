package org.rumbench.harness.processes;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.rumbench.harness.targets.FaultTimer;
import org.rumbench.simulation.SimCluster;
import org.rumbench.simulation.scenario.FaultTarget;

/// Injects `kill` and `pause` as signals, from a thread of its own. The planner refuses every other fault.
final class SignalFaults implements FaultTarget, AutoCloseable {
  private final List<SupervisedNode> nodes;
  private final FaultTimer timer = new FaultTimer();
  /// For each node, how often it has been paused: the end of one pause must not end the next.
  private final int[] pauses;

  SignalFaults(List<SupervisedNode> nodes) {
    this.nodes = nodes;
    this.pauses = new int[nodes.size()];
  }

  @Override
  public Set<String> owners() {
    return IntStream.range(0, nodes.size()).mapToObj(SimCluster::owner).collect(Collectors.toSet());
  }

  @Override
  public void schedule(long delayNanos, String what, Runnable task) {
    timer.schedule(delayNanos, what, task);
  }

  @Override
  public boolean isOn(int node) {
    return nodes.get(node).isOn();
  }

  @Override
  public void start(int node) {
    nodes.get(node).restart();
  }

  @Override
  public void kill(int node) {
    nodes.get(node).kill();
  }

  @Override
  public void pause(int node, long nanos) {
    int pause = ++pauses[node];
    nodes.get(node).pause();
    schedule(nanos, "resume", () -> {
      if (pauses[node] == pause) {
        nodes.get(node).resume();
      }
    });
  }

  @Override
  public boolean isBack(int node) {
    timer.throwIfFailed();
    return nodes.get(node).status().isPresent()
        && nodes.stream().flatMap(each -> each.status().stream()).allMatch(each -> each.livePeers().contains(node));
  }

  @Override
  public boolean hasCaughtUp(int node) {
    return nodes.stream().allMatch(each -> each.status().filter(its -> !its.hintedPeers().contains(node)).isPresent());
  }

  @Override
  public void powerCut(int node) {
    throw unsupported();
  }

  @Override
  public void setDiskSlowness(int node, long times) {
    throw unsupported();
  }

  @Override
  public void setWallClock(String owner, long offMillis) {
    throw unsupported();
  }

  @Override
  public void cut(String from, String to) {
    throw unsupported();
  }

  @Override
  public void clog(String from, String to) {
    throw unsupported();
  }

  @Override
  public void heal(String from, String to) {
    throw unsupported();
  }

  private static UnsupportedOperationException unsupported() {
    return new UnsupportedOperationException("target=processes supports only kill and pause");
  }

  @Override
  public void close() {
    timer.close();
  }
}
