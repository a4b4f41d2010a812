package org.rumbench.harness.advise;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.cost.Costs;
import org.rumbench.harness.advise.DesignSizing.Cluster;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.storage.sim.DeviceModel;

/// The fewest nodes with which each design carries a [Service] on one device, and the choice among them. One owner.
final class ClusterSizing {
  private final Question question;
  private final Service service;
  private final Optional<DeviceModel> device;
  private final Map<String, DesignSizing> sizings;
  private final List<Cluster> clusters;
  private final Map<String, Candidate> nodes = new HashMap<>();

  private ClusterSizing(
      Question question, Service service, Optional<DeviceModel> device, Map<String, DesignSizing> sizings) {
    this.question = question;
    this.service = service;
    this.device = device;
    this.sizings = sizings;
    this.clusters = sizings.values().parallelStream().map(sizing -> sizing.fewest(service)).toList();
  }

  static ClusterSizing of(Question question, Service service, List<EngineFactory> designs) {
    Map<String, DesignSizing> sizings = new LinkedHashMap<>();
    designs.forEach(design -> sizings.put(design.name(), new DesignSizing(question, design)));
    return new ClusterSizing(question, service, question.device(), sizings);
  }

  /// The same on another device. It must have the same owner.
  ClusterSizing on(DeviceModel other) {
    Map<String, DesignSizing> moved = new LinkedHashMap<>();
    sizings.forEach((design, sizing) -> moved.put(design, sizing.on(other)));
    return new ClusterSizing(question, service, Optional.of(other), moved);
  }

  Service service() {
    return service;
  }

  List<Cluster> fitting() {
    return clusters.stream().filter(Cluster::fits).toList();
  }

  /// Those for which no number of nodes is enough.
  List<Cluster> unfit() {
    return clusters.stream().filter(each -> !each.fits()).toList();
  }

  /// Those with the fewest nodes. Some design must fit, also for the methods below.
  List<Cluster> smallest() {
    int fewest = fitting().stream().mapToInt(Cluster::nodes).min().orElseThrow();
    return fitting().stream().filter(each -> each.nodes() == fewest).toList();
  }

  /// Those of the [#smallest] among which the disk space decides.
  List<Cluster> finalists() {
    return chosen(AdviceRule::finalists);
  }

  /// The first of the [#smallest] that one of their nodes would be advised.
  Cluster advised() {
    return chosen(AdviceRule::best).getFirst();
  }

  private List<Cluster> chosen(BiFunction<AdviceRule, List<Candidate>, List<Candidate>> choice) {
    List<Cluster> smallest = smallest();
    if (smallest.size() == 1) {
      return smallest;
    }
    Question node = share(smallest.getFirst());
    WorkloadProfile workload = node.workload();
    double gets = workload.getShare() * workload.getWeight();
    // A request to the node has as many gets and writes together as one of a client.
    double requests = gets == 0 ? 1 : (gets + workload.writeShare()) / (workload.getShare() + workload.writeShare());
    AdviceRule rule = new AdviceRule(node, device, gets / requests, workload.writeShare() / requests);
    List<Candidate> chosen = choice.apply(rule, smallest.stream().map(this::node).toList());
    return smallest.stream().filter(each -> chosen.contains(node(each))).toList();
  }

  /// The forecast for one surviving node of a design's cluster.
  Candidate node(Cluster cluster) {
    return nodes.computeIfAbsent(cluster.design(), name -> {
      EngineFactory design = Engines.named(name);
      Scale real = Scale.real(share(cluster));
      Costs costs = real.costs(design, cluster.step());
      return Candidate.of(design, cluster.step(), real, costs, real.forecast(costs));
    });
  }

  private Question share(Cluster cluster) {
    int count = cluster.nodes();
    return question.withShare(cluster.dataBytes(), service.getShare(count) / service.writeShare(count));
  }

  /// The other designs that need no more nodes than the advised one, within the error of the forecast.
  List<Cluster> equalToAdvised() {
    Cluster advised = advised();
    return fitting().stream()
        .filter(each -> !each.equals(advised) && sizing(each).leastWithinError(service, each) <= advised.nodes())
        .toList();
  }

  /// What one node fewer would run out of; empty if the cluster has one node for each replica.
  Optional<Limit> limit(Cluster cluster) {
    return cluster.nodes() == service.deployment().replicas()
        ? Optional.empty()
        : Optional.of(sizing(cluster).limit(service, cluster));
  }

  private DesignSizing sizing(Cluster cluster) {
    return Objects.requireNonNull(sizings.get(cluster.design()));
  }
}
