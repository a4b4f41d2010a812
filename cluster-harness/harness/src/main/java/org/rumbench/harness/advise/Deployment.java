package org.rumbench.harness.advise;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.storage.sim.DeviceModel;

/// The device and the replication of a question. They are resolved as for a simulated cluster, and the scale model,
/// a bare engine on this machine, does not get them.
///
/// @param given    the settings that the user gave for them
/// @param resolved all settings
public record Deployment(Map<String, String> given, Configuration resolved) {
  public static final String REPLICAS = "cluster.replicas";
  public static final String READ_QUORUM = "cluster.readQuorum";
  public static final String WRITE_QUORUM = "cluster.writeQuorum";

  private static final String SIMULATED = "simulated";

  /// Takes its own settings out of `settings`; empty if there are none, unless it `isCluster`.
  public static Optional<Deployment> extract(Map<String, String> settings, boolean isCluster) throws IOException {
    Map<String, String> given = new TreeMap<>(settings);
    given.keySet().removeIf(key -> !key.matches("device(\\..*)?") && !(isCluster && isReplication(key)));
    if (given.isEmpty() && !isCluster) {
      return Optional.empty();
    }
    settings.keySet().removeAll(given.keySet());
    // A file of `calibrate` has it.
    settings.remove(KeyNames.TARGET, SIMULATED);
    Map<String, String> simulated = new TreeMap<>(given);
    simulated.putAll(Map.of(KeyNames.TARGET, SIMULATED, "workload.records", Long.toString(Scale.MIN_RECORDS)));
    String replicas = given.getOrDefault(REPLICAS, "");
    if (replicas.matches("[1-9][0-9]*")) {
      simulated.put("cluster.nodes", replicas);
    }
    return Optional.of(new Deployment(given, Experiments.resolve(simulated).base()));
  }

  static boolean isReplication(String key) {
    return key.equals(REPLICAS) || key.equals(READ_QUORUM) || key.equals(WRITE_QUORUM);
  }

  Optional<DeviceModel> device() {
    return DeviceSettings.isOn(resolved) ? Optional.of(DeviceSettings.model(resolved)) : Optional.empty();
  }

  int replicas() {
    return resolved.intOf(REPLICAS);
  }

  int readQuorum() {
    return resolved.intOf(READ_QUORUM);
  }

  int writeQuorum() {
    return resolved.intOf(WRITE_QUORUM);
  }
}
