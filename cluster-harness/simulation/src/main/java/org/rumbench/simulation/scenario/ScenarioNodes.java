package org.rumbench.simulation.scenario;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.analysis.history.Copy;
import org.rumbench.analysis.history.ExpiryCheck;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineListener;
import org.rumbench.engine.EngineOptions;
import org.rumbench.simulation.LinkModel;
import org.rumbench.simulation.SimCluster;
import org.rumbench.simulation.SimulatedSmoke;
import org.rumbench.simulation.scenario.Coverage.Event;

/// The simulated cluster of a scenario, with what its engines executed and store.
final class ScenarioNodes {
  private final Scenario scenario;
  private final Coverage coverage;
  private final SimCluster cluster;
  private final Map<Integer, WatchedEngine> engines = new HashMap<>();
  private final Map<Integer, EngineFaults> engineFaults = new HashMap<>();
  private final List<ExpiryCheck.Execution> executions = new ArrayList<>();

  ScenarioNodes(Scenario scenario, EngineFactory design, Coverage coverage) {
    this.scenario = scenario;
    this.coverage = coverage;
    EngineOptions options = scenario.options().isMiniature()
        ? EngineOptions.of(design.options(), design.miniature())
        : SimulatedSmoke.scaledDown(design);
    ReplicaSpec replica = new ReplicaSpec(design, options, scenario.durability(), EngineListener.NONE);
    SimCluster.Spec spec = SimCluster.Spec.of(scenario.seed(), scenario.nodes(), scenario.config(), replica);
    this.cluster = SimCluster.withReplicas(scenario.isLossy() ? spec.withLink(LinkModel.lossy()) : spec,
        id -> new ReplicaSpec(watched(id, design), options, replica.durability(), replica.listener()));
  }

  private EngineFactory watched(int id, EngineFactory design) {
    return new WatchedFactory(
        design, engineFaults(id),
        (key, version, nanos) -> executions.add(new ExpiryCheck.Execution(id, key, version, nanos)),
        engine -> engines.put(id, engine));
  }

  SimCluster cluster() {
    return cluster;
  }

  EngineFaults engineFaults(int id) {
    return engineFaults.computeIfAbsent(
        id, _ -> new EngineFaults(cluster.runtime().entropy().child("corruption").stream(SimCluster.owner(id))));
  }

  List<ExpiryCheck.Execution> executions() {
    return executions;
  }

  /// The members whose power is on.
  List<Node> running() {
    return cluster.layout().activeIds().stream().map(cluster::node).filter(Objects::nonNull).toList();
  }

  /// What each owner stores of each key.
  Map<String, List<Copy>> copies(Collection<String> keys) {
    Ring ring = cluster.layout().ring();
    Map<String, List<Copy>> copies = new LinkedHashMap<>();
    for (String key : keys) {
      long hash = KeyHash.of(new UnsafeBuffer(key.getBytes(StandardCharsets.US_ASCII)), 0, key.length());
      copies.put(key, Arrays.stream(ring.preferences(ring.partitionOf(hash)))
          .mapToObj(id -> Objects.requireNonNull(engines.get(id)).copy(id, key)).toList());
    }
    return copies;
  }

  /// Counts what a node has done since it started; call it just before the node stops.
  void count(int id) {
    NodeMetrics metrics = Objects.requireNonNull(cluster.node(id)).metrics();
    coverage.add(Event.TIMEOUTS, metrics.coordinator().timedOut());
    coverage.add(Event.EXTRA_READS, metrics.coordinator().extraReads());
    coverage.add(Event.READ_REPAIRS, metrics.coordinator().repairWrites());
    coverage.add(Event.SLOW_REPLICA_WAITS, metrics.coordinator().slowReplicaWaits());
    coverage.add(Event.HINTS_STORED, metrics.hints().kept());
    coverage.add(Event.HINTS_REPLAYED, metrics.hints().handedBack());
    coverage.add(Event.HINTS_DROPPED, scenario.keepsHints() ? metrics.hints().dropped() : 0);
    coverage.add(Event.COMPLETE_REPAIRS, metrics.repair().completeRounds());
    coverage.add(Event.INCOMPLETE_REPAIRS, metrics.repair().incompleteRounds());
    coverage.add(Event.REPAIRED_RECORDS, metrics.repair().recordsSent());
    coverage.add(Event.STALLED_WRITES, metrics.replica().parkedEver());
    coverage.add(Event.FULL_QUEUES, metrics.replica().overloaded());
    coverage.add(Event.EXPIRED_REQUESTS, metrics.replica().expired());
    coverage.add(Event.FAILED_READS, metrics.replica().failed() - metrics.replica().failedWrites());
    coverage.add(Event.FAILED_WRITES, metrics.replica().failedWrites());
  }
}
