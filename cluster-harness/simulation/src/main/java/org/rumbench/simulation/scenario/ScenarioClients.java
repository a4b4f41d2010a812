package org.rumbench.simulation.scenario;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.rumbench.analysis.history.Operation;
import org.rumbench.simulation.SimCluster;

/// The clients of a scenario, across their restarts, and the operations that they recorded.
final class ScenarioClients {
  private static final int FINAL_READS_IN_FLIGHT = 4;

  private final Scenario scenario;
  private final SimCluster cluster;
  private final SiblingCheck siblings;
  private final List<String> sharedKeys;
  private final List<ScenarioClient> started = new ArrayList<>();
  private final SortedMap<Integer, ScenarioClient> byHost = new TreeMap<>();
  private final List<Operation> operations = new ArrayList<>();

  ScenarioClients(Scenario scenario, SimCluster cluster, SiblingCheck siblings) {
    this.scenario = scenario;
    this.cluster = cluster;
    this.siblings = siblings;
    this.sharedKeys = IntStream.range(0, scenario.load().keys())
        .mapToObj(i -> String.format(Locale.ROOT, "key-%03d", i)).toList();
  }

  /// Starts a client, which connects but sends nothing yet.
  ScenarioClient start(int host) {
    ScenarioClient client = new ScenarioClient(
        started.size(), Scenario.client(host), cluster, scenario, sharedKeys, operations::add, siblings);
    started.add(client);
    byHost.put(host, client);
    return client;
  }

  /// Kills the client on a host, or has a new one take up the load there.
  void setKilled(int host, boolean isKilled) {
    ScenarioClient client = byHost.remove(host);
    if (!isKilled) {
      start(host).begin();
    } else if (client != null) {
      cluster.network().kill(Scenario.client(host));
      cluster.runtime().kill(Scenario.client(host));
      client.onKilled();
    }
  }

  Collection<ScenarioClient> running() {
    return byHost.values();
  }

  /// Begins to write each shared key to all its replicas.
  void load() {
    visitAll(Operation.Kind.PUT, sharedKeys);
  }

  /// Begins to get or put each key at all its replicas.
  void visitAll(Operation.Kind kind, Collection<String> keys) {
    Queue<String> wanted = new ArrayDeque<>(keys);
    for (int i = 0; i < FINAL_READS_IN_FLIGHT; i++) {
      byHost.firstEntry().getValue().visitAll(kind, wanted);
    }
  }

  List<Operation> operations() {
    return operations;
  }

  /// The keys used so far.
  List<String> keys() {
    return operations.stream().map(Operation::key).distinct().sorted().toList();
  }

  long retries() {
    return started.stream().mapToLong(ScenarioClient::retries).sum();
  }
}
