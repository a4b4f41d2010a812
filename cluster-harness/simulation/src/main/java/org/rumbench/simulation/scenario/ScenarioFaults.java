package org.rumbench.simulation.scenario;

/// The faults of a simulated cluster, and those that need a scenario's engines or clients.
final class ScenarioFaults extends SimulatedFaults {
  private final ScenarioNodes nodes;
  private final ScenarioClients clients;

  ScenarioFaults(Scenario scenario, ScenarioNodes nodes, ScenarioClients clients) {
    super(nodes.cluster(), scenario.owners(), scenario::clockOf);
    this.nodes = nodes;
    this.clients = clients;
  }

  @Override
  public void kill(int node) {
    nodes.count(node);
    super.kill(node);
  }

  @Override
  public void powerCut(int node) {
    nodes.count(node);
    super.powerCut(node);
  }

  @Override
  public void inject(Fault.Kind kind, int id, boolean isOn) {
    switch (kind) {
      case FAILED_SYNC -> nodes.cluster().setFailingSyncs(id, isOn);
      case FULL_DISK -> nodes.cluster().setDiskFull(id, isOn);
      case STALL -> nodes.engineFaults(id).setStalled(isOn);
      case CORRUPT_DISK -> nodes.engineFaults(id).setCorrupt(isOn);
      case CLIENT_RESTART -> clients.setKilled(id, isOn);
      default -> super.inject(kind, id, isOn);
    }
  }
}
