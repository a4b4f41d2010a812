package org.rumbench.simulation.scenario;

import java.util.HashMap;
import java.util.Map;
import org.rumbench.simulation.SimCluster;

/// The faults of a simulated cluster, and those that need a scenario's engines, clients or operator. A node that does
/// not exist yet can only be cut off, stalled, or given a wrong clock or corrupt reads in advance.
final class ScenarioFaults extends SimulatedFaults {
  private static final double QUOTA_SHARE = 0.25;

  private final ScenarioNodes nodes;
  private final ScenarioClients clients;
  private final Operator operator;
  private final Map<String, Long> clockErrorMillis = new HashMap<>();

  ScenarioFaults(Scenario scenario, ScenarioNodes nodes, ScenarioClients clients, Operator operator) {
    super(nodes.cluster(), scenario.owners(), scenario::clockOf);
    this.nodes = nodes;
    this.clients = clients;
    this.operator = operator;
  }

  private boolean exists(int node) {
    return node < nodes.cluster().idBound();
  }

  @Override
  public boolean isOn(int node) {
    return exists(node) && super.isOn(node);
  }

  @Override
  public void start(int node) {
    if (exists(node) && !operator.isDead(node)) {
      super.start(node);
    }
  }

  @Override
  public void kill(int node) {
    nodes.stop(node, false);
  }

  @Override
  public void powerCut(int node) {
    nodes.stop(node, true);
  }

  @Override
  public void setDiskSlowness(int node, long times) {
    if (exists(node)) {
      super.setDiskSlowness(node, times);
    }
  }

  @Override
  public void setWallClock(String owner, long offMillis) {
    clockErrorMillis.put(owner, offMillis);
    super.setWallClock(owner, offMillis);
  }

  @Override
  public void inject(Fault.Kind kind, int id, boolean isOn) {
    switch (kind) {
      case STALL -> nodes.engineFaults(id).setStalled(isOn);
      case CORRUPT_DISK -> nodes.engineFaults(id).setCorrupt(isOn);
      case CLIENT_RESTART -> clients.setKilled(id, isOn);
      case Fault.Kind _ when !exists(id) -> {}
      case FAILED_SYNC -> nodes.cluster().setFailingSyncs(id, isOn);
      case FULL_DISK -> nodes.cluster().setDiskFull(id, isOn);
      case DISK_QUOTA -> {
        nodes.cluster().setDiskQuota(id, isOn ? QUOTA_SHARE : Double.POSITIVE_INFINITY);
        if (!isOn) {
          operator.restartIfFull(id);
        }
      }
      case FUTURE_VERSION -> {
        nodes.writeFromFuture(id,
            millis -> super.setWallClock(SimCluster.owner(id), clockErrorMillis.getOrDefault(SimCluster.owner(id), 0L) + millis));
        operator.acceptFutureKeys();
      }
      default -> operator.onFault(kind, id, isOn);
    }
  }
}
