package org.rumbench.harness.advise;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.cost.Costs;
import org.rumbench.harness.advise.DesignSizing.Cluster;
import org.rumbench.harness.plan.Engines;
import org.rumbench.harness.plan.SpaceLadders;
import org.rumbench.storage.sim.DeviceModel;

/// A scale model of a sized cluster for `tail-latency`. Each of its nodes holds one copy. Its disks are as busy as
/// those that survive the loss of a node: a small node misses its cache more often, so the rate itself is not kept.
public final class TailModel {
  /// The time of a simulation grows with its records.
  private static final int RECORDS = 20_000;
  private static final double MAX_BYTES = 125e6;
  private static final int MIN_BUDGET_MIB = 2;

  private TailModel() {}

  /// Whether a setting is a size that suits only the real node.
  public static boolean isOfRealSize(String key) {
    return key.matches("engine\\..*Bytes|workload\\.(overwrites|ageing)");
  }

  /// Those that depend on the cluster, each after a space.
  static String arguments(Question question, Service service, Cluster cluster) throws IOException {
    double dataPerMib = cluster.dataBytes() / question.memoryBytes() * (1 << 20);
    double wantedBytes = Math.min(MAX_BYTES, (double) RECORDS * question.workload().recordBytes());
    long budgetMib = Math.round(
        Math.min(question.memoryBytes() / (1 << 20), Math.max(MIN_BUDGET_MIB, wantedBytes / dataPerMib)));
    double dataBytes = Math.max(Math.min(budgetMib * dataPerMib, 2 * wantedBytes),
        (double) Scale.MIN_RECORDS * question.workload().recordBytes());
    Deployment deployment = service.deployment();
    int nodes = Math.min(deployment.replicas(), service.survivors(cluster.nodes()));
    int readQuorum = Math.min(nodes, deployment.readQuorum());
    String rate = "";
    if (service.operationsPerSecond() > 0) {
      double utilisation = cluster.perOperation().highest() * service.operationsPerSecond();
      double load = load(question, cluster, dataBytes, budgetMib, (double) readQuorum / nodes);
      rate = " --set rate.base=" + Math.max(1, Math.round(utilisation * load));
    }
    return String.format(Locale.ROOT,
        " --engines %s --nodes %d --replicas %d --read-quorum %d --write-quorum %d --data %dkB --memory %dMiB",
        cluster.design(), nodes, nodes, readQuorum, Math.min(nodes, deployment.writeQuorum()),
        Math.round(dataBytes / 1e3), budgetMib)
        + rate + (cluster.step().isEmpty() ? "" : " " + SpaceLadders.arguments(cluster.design(), cluster.step()));
  }

  /// The requests of clients that fill the model's disks, if a node serves `getShare` of the gets.
  private static double load(Question question, Cluster cluster, double dataBytes, long budgetMib, double getShare)
      throws IOException {
    Map<String, String> given = new TreeMap<>(question.given());
    given.keySet().removeIf(TailModel::isOfRealSize);
    Scale model = Scale.real(
        Question.of(dataBytes, (double) (budgetMib << 20), Double.POSITIVE_INFINITY, given, List.of()));
    EngineFactory design = Engines.named(cluster.design());
    Costs costs = model.costs(design, cluster.step());
    Candidate node = Candidate.of(design, cluster.step(), model, costs, model.forecast(costs));
    DeviceModel device = question.device().orElseThrow();
    return node.perGet().times(getShare * model.workload().getShare())
        .plus(node.perWrite().times(model.workload().writeShare())).on(device).fillingLoad(1);
  }
}
