package org.rumbench.harness.advise;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.advise.DesignSizing.Cluster;
import org.rumbench.storage.sim.DeviceModel;

/// The fewest nodes with which each design carries a [Service] on one device, and the choice among them. One owner.
final class ClusterSizing {
  private final Service service;
  private final Optional<DeviceModel> device;
  private final Map<String, DesignSizing> sizings;
  private final List<Cluster> clusters;

  private ClusterSizing(Service service, Optional<DeviceModel> device, Map<String, DesignSizing> sizings) {
    this.service = service;
    this.device = device;
    this.sizings = sizings;
    this.clusters = sizings.values().parallelStream().map(sizing -> sizing.fewest(service)).toList();
  }

  static ClusterSizing of(Question question, Service service, List<EngineFactory> designs) {
    Map<String, DesignSizing> sizings = new LinkedHashMap<>();
    designs.forEach(design -> sizings.put(design.name(), new DesignSizing(question, design)));
    return new ClusterSizing(service, question.device(), sizings);
  }

  /// The same on another device. It must have the same owner.
  ClusterSizing on(DeviceModel other) {
    Map<String, DesignSizing> moved = new LinkedHashMap<>();
    sizings.forEach((design, sizing) -> moved.put(design, sizing.on(other)));
    return new ClusterSizing(service, Optional.of(other), moved);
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

  /// Those of the [#smallest] among which the disk space decides. Without a rate, the highest load comes first.
  List<Cluster> finalists() {
    Cluster any = smallest().getFirst();
    return device.filter(_ -> service.operationsPerSecond() == 0)
        .map(on -> Verdict.highestLoad(smallest(), Cluster::perOperation, on, sizing(any).loadTolerance(any)))
        .orElseGet(this::smallest);
  }

  /// The first of those that need the least disk space, within the error of the forecast.
  Cluster advised() {
    return Verdict.leastSpace(finalists(), each -> each.needs().diskBytes()).getFirst();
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
