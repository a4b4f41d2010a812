package org.rumbench.harness.advise;

import java.util.List;
import java.util.Map;
import org.rumbench.analysis.text.Units;
import org.rumbench.engine.EngineFactory;
import org.rumbench.storage.sim.DeviceModel;

/// The fewest nodes with which one design carries a [Service]. One owner.
final class DesignSizing {
  static final int MAX_NODES = 10_000;

  /// A cluster after the loss of one node.
  ///
  /// @param step         the options of the design's space ladder
  /// @param dataBytes    of each survivor
  /// @param requestsPerSecond the gets and writes that each survivor serves
  /// @param needs        of each survivor
  /// @param perOperation the utilisation of a survivor's device at one request of a client per second
  /// @param used         the used fraction of each limit, less its headroom
  record Cluster(
      String design, Map<String, String> step, int nodes, double dataBytes, double requestsPerSecond,
      NodeCurve.Needs needs, Utilisation perOperation, Utilisation used) {
    boolean fits() {
      return used.highest() <= 1;
    }

    /// Whether its nodes serve so many requests that the CPU, which no forecast has, may need more of them.
    boolean isLowerBound() {
      return requestsPerSecond > TailModel.MAX_REQUESTS_PER_SECOND;
    }

    /// Such as `8 nodes` or `at least 3 nodes`.
    String size() {
      return (isLowerBound() ? "at least " : "") + Units.number(nodes) + (nodes == 1 ? " node" : " nodes");
    }
  }

  private final Question question;
  private final String design;
  private final List<NodeCurve> curves;

  /// `question` describes a node; its data and rate do not count.
  DesignSizing(Question question, EngineFactory design) {
    this(question, design.name(),
        question.steps(design).stream().map(step -> new NodeCurve(question, design, step)).toList());
  }

  private DesignSizing(Question question, String design, List<NodeCurve> curves) {
    this.question = question;
    this.design = design;
    this.curves = curves;
  }

  /// The same on another device. It must have the same owner.
  DesignSizing on(DeviceModel device) {
    return new DesignSizing(question, design, curves.stream().map(curve -> curve.on(device)).toList());
  }

  /// At the design's own options, unless another space step wins by more than the error of the forecast or saves a
  /// quarter of the nodes. It does not fit if [#MAX_NODES] are too few.
  Cluster fewest(Service service) {
    Cluster own = fewest(service, curves.getFirst(), MAX_NODES);
    Cluster best = own;
    // Near the replication factor, a little more data add a large part of the nodes, which a preset may save.
    int most = own.fits()
        ? Math.max(leastWithinError(service, own) - 1, (int) (own.nodes / Verdict.LOAD_TOLERANCE))
        : MAX_NODES;
    for (NodeCurve curve : curves.subList(1, curves.size())) {
      if (most >= service.deployment().replicas() && cluster(service, curve, most).fits()) {
        best = fewest(service, curve, most);
        most = best.nodes - 1;
      }
    }
    return best;
  }

  /// The nodes that a cluster would need if its forecast were too high by the known error.
  int leastWithinError(Service service, Cluster cluster) {
    return fewest(service.lighter(loadTolerance(cluster)), curveOf(cluster), cluster.nodes).nodes;
  }

  private double loadTolerance(Cluster cluster) {
    return Verdict.loadTolerance(cluster.dataBytes, question.memoryBytes());
  }

  /// What one node fewer would run out of. The cluster must be larger than the number of replicas.
  Limit limit(Service service, Cluster cluster) {
    return cluster(service, curveOf(cluster), cluster.nodes - 1).used.limit();
  }

  private NodeCurve curveOf(Cluster cluster) {
    return curves.stream().filter(curve -> curve.step().equals(cluster.step)).findFirst().orElseThrow();
  }

  /// A bisection, since no need of a node grows with the cluster.
  private Cluster fewest(Service service, NodeCurve curve, int most) {
    int tooFew = service.deployment().replicas() - 1;
    Cluster enough = cluster(service, curve, most);
    while (enough.fits() && enough.nodes - tooFew > 1) {
      Cluster middle = cluster(service, curve, (tooFew + enough.nodes) / 2);
      if (middle.fits()) {
        enough = middle;
      } else {
        tooFew = middle.nodes;
      }
    }
    return enough;
  }

  private Cluster cluster(Service service, NodeCurve curve, int nodes) {
    double dataBytes = service.dataBytes() * service.writeShare(nodes);
    NodeCurve.Needs needs = curve.at(dataBytes);
    double gets = question.workload().getShare() * service.getShare(nodes);
    double writes = question.workload().writeShare() * service.writeShare(nodes);
    double requestsPerSecond = (gets + writes) * service.operationsPerSecond();
    Utilisation perOperation = needs.perGet().times(gets).plus(needs.perWrite().times(writes));
    // A tree fills whatever memory it has, so memory has no headroom.
    Utilisation used = perOperation.times(service.operationsPerSecond())
        .plus(new Utilisation(Map.of(Limit.SPACE, needs.diskBytes() / question.diskBytes())))
        .times(1 / (1 - service.headroom()))
        .plus(new Utilisation(Map.of(needs.memoryLimit(), needs.memoryBytes() / question.memoryBytes())));
    return new Cluster(design, curve.step(), nodes, dataBytes, requestsPerSecond, needs, perOperation, used);
  }
}
