package org.rumbench.harness.advise;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.rumbench.engine.EngineFactory;

/// The fewest nodes with which one design carries a [Service]. One owner.
final class DesignSizing {
  static final int MAX_NODES = 10_000;

  /// A cluster after the loss of one node.
  ///
  /// @param step         the options of the design's space ladder
  /// @param dataBytes    of each survivor
  /// @param needs        of each survivor
  /// @param perOperation the utilisation of a survivor's device at one request of a client per second
  /// @param used         the used fraction of each limit, less its headroom
  record Cluster(
      String design, Map<String, String> step, int nodes, double dataBytes, NodeCurve.Needs needs,
      Utilisation perOperation, Utilisation used) {
    boolean fits() {
      return used.highest() <= 1;
    }
  }

  private final Question question;
  private final WorkloadProfile workload;
  private final String design;
  private final List<NodeCurve> curves;

  /// `question` describes a node; its data and rate do not count.
  DesignSizing(Question question, EngineFactory design) {
    this.question = question;
    this.workload = question.workload();
    this.design = design.name();
    this.curves = question.steps(design).stream().map(step -> new NodeCurve(question, design, step)).toList();
  }

  /// At the design's own options, unless another space step needs fewer nodes. It does not fit if [#MAX_NODES] are
  /// too few.
  Cluster fewest(Service service) {
    Cluster best = fewest(service, curves.getFirst(), MAX_NODES);
    for (NodeCurve curve : curves.subList(1, curves.size())) {
      int most = best.fits() ? best.nodes - 1 : MAX_NODES;
      if (most >= service.deployment().replicas() && cluster(service, curve, most).fits()) {
        best = fewest(service, curve, most);
      }
    }
    return best;
  }

  /// What one node fewer would run out of, at the step that comes closest. The cluster must be larger than the number
  /// of replicas.
  Limit limit(Service service, Cluster fewest) {
    return curves.stream().map(curve -> cluster(service, curve, fewest.nodes - 1).used)
        .min(Comparator.comparingDouble(Utilisation::highest)).orElseThrow().limit();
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
    Utilisation perOperation = needs.perGet().times(workload.getShare() * service.getShare(nodes))
        .plus(needs.perWrite().times(workload.writeShare() * service.writeShare(nodes)));
    // A tree fills whatever memory it has, so memory has no headroom.
    Utilisation used = perOperation.times(service.operationsPerSecond())
        .plus(new Utilisation(Map.of(Limit.SPACE, needs.diskBytes() / question.diskBytes())))
        .times(1 / (1 - service.headroom()))
        .plus(new Utilisation(Map.of(Limit.MEMORY, needs.memoryBytes() / question.memoryBytes())));
    return new Cluster(design, curve.step(), nodes, dataBytes, needs, perOperation, used);
  }
}
