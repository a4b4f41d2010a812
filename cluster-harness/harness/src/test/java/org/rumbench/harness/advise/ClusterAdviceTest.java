package org.rumbench.harness.advise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.cost.Costs;
import org.rumbench.harness.advise.DesignSizing.Cluster;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.runtime.Seeds;
import org.rumbench.storage.sim.DeviceModel;

/// A sized cluster grows with its data and its load, and each node stays within its limits.
class ClusterAdviceTest {
  private static Question node(double memoryBytes, double diskBytes, Map<String, String> settings) throws IOException {
    Map<String, String> given = new TreeMap<>(settings);
    given.putAll(Map.of("workload.ycsb.fieldcount", "1", "workload.update", "whole-record"));
    Optional<Deployment> deployment = Deployment.extract(given, true);
    return Question.of(1e12, memoryBytes, diskBytes, given, List.of()).at(0, 0, deployment);
  }

  @Test
  @Tag("deep")
  void moreDataOrLoadNeverNeedsFewerNodesAndNoNodeExceedsALimit() throws IOException {
    checkGrowth(Seeds.one(1));
  }

  /// With this seed, Bitcask's memory at the exact size is above the line between two forecasts.
  @Test
  @Tag("deep")
  void aNodeJustBelowItsMemoryLimitFitsAtItsExactSize() throws IOException {
    checkGrowth(32783656447185L);
  }

  private static void checkGrowth(long seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    for (int round = 0; round < Integer.getInteger("rounds", 3); round++) {
      int replicas = random.nextInt(1, 6);
      Map<String, String> settings = Map.of("device", List.of("gp3", "sata", "hdd").get(random.nextInt(3)),
          "workload.ycsb.fieldlength", Long.toString(Math.round(Math.pow(10, random.nextDouble(2, 4.3)))),
          "workload.ycsb.readproportion", "0." + random.nextInt(1, 10),
          Deployment.REPLICAS, Integer.toString(replicas),
          Deployment.READ_QUORUM, Integer.toString(random.nextInt(replicas) + 1));
      Question node = node(Math.pow(2, random.nextInt(30, 37)), Math.pow(10, random.nextDouble(11, 12.5)), settings);
      for (EngineFactory design : node.modelledDesigns()) {
        checkGrowth(node, design, random, "-Dseed=" + seed + " " + design.name() + " " + settings);
      }
    }
  }

  private static void checkGrowth(Question node, EngineFactory design, SplittableRandom random, String source) {
    DesignSizing sizing = new DesignSizing(node, design);
    Service service = new Service(5e10, 100, node.deployment().orElseThrow(), random.nextDouble(0.1, 0.4));
    int nodes = 0;
    Map<String, String> options = Map.of();
    for (int step = 0; step < 200; step++) {
      double growth = random.nextDouble(1, 1.12);
      boolean isOfData = random.nextBoolean();
      service = new Service(service.dataBytes() * (isOfData ? growth : 1),
          service.operationsPerSecond() * (isOfData ? 1 : growth), service.deployment(), service.headroom());
      Cluster cluster = sizing.fewest(service);
      // Other options replace the defaults only once they save several nodes.
      int least = cluster.step().equals(options) ? nodes : 0;
      assertThat(cluster.nodes()).as(source).isGreaterThanOrEqualTo(Math.max(least, service.deployment().replicas()));
      nodes = cluster.nodes();
      options = cluster.step();
      if (cluster.fits() && step % 40 == 39) {
        checkLimits(node, design, service, cluster, source);
      }
    }
    assertThat(nodes).as(source).isGreaterThan(service.deployment().replicas());
  }

  /// By the cost model at exactly that size, and not by the curve.
  private static void checkLimits(
      Question node, EngineFactory design, Service service, Cluster cluster, String source) {
    int replicas = service.deployment().replicas();
    int left = replicas == 1 ? cluster.nodes() : cluster.nodes() - 1;
    double copies = Math.min(replicas, left);
    Scale real = Scale.real(node.withData(service.dataBytes() * copies / left));
    Costs costs = real.costs(design, cluster.step());
    Candidate exact = Candidate.of(design, cluster.step(), real, costs, real.forecast(costs));
    double perNode = service.operationsPerSecond() / left;
    DiskDemand demand = exact.perWrite().times(perNode * real.workload().writeShare() * copies).plus(exact.perGet()
        .times(perNode * real.workload().getShare() * Math.min(service.deployment().readQuorum(), left)));

    assertThat(exact.obstacles()).as(source).isEmpty();
    assertThat(demand.on(node.device().orElseThrow()).highest()).as(source).isLessThanOrEqualTo(1);
  }

  /// Bitcask's memory rises in steps, which a straight line between two forecasts would miss.
  @Test
  @Tag("deep")
  void theFullestNodeOfAnAdviceFitsItsMemory() throws IOException {
    long seed = Seeds.one(1);
    SplittableRandom random = new SplittableRandom(seed);
    for (int round = 0; round < Integer.getInteger("rounds", 20); round++) {
      String valueBytes = Long.toString(Math.round(Math.pow(10, random.nextDouble(1.5, 3.5))));
      double memoryBytes = Math.pow(2, random.nextDouble(28, 36));
      Question node = node(memoryBytes, 1e14, Map.of("device", "gp3", "workload.ycsb.fieldlength", valueBytes));
      checkFullest(node, Engines.named("bitcask"), "-Dseed=" + seed + " " + valueBytes + " " + memoryBytes);
    }
  }

  private static void checkFullest(Question node, EngineFactory design, String source) {
    DesignSizing sizing = new DesignSizing(node, design);
    Deployment deployment = node.deployment().orElseThrow();
    double fittingBytes = 1e6;
    double excessiveBytes = 1e17;
    while (excessiveBytes > 1.0001 * fittingBytes) {
      double middleBytes = Math.sqrt(fittingBytes * excessiveBytes);
      Cluster cluster = sizing.fewest(new Service(middleBytes, 1, deployment, 0));
      if (cluster.fits() && cluster.nodes() <= 10) {
        fittingBytes = middleBytes;
      } else {
        excessiveBytes = middleBytes;
      }
    }
    Cluster cluster = sizing.fewest(new Service(fittingBytes, 1, deployment, 0));
    if (!cluster.fits()) {
      return; // With very small values, the hint buffers alone exceed a small memory.
    }
    Scale real = Scale.real(node.withData(cluster.dataBytes()));
    Costs costs = real.costs(design, cluster.step());

    assertThat(Candidate.of(design, cluster.step(), real, costs, real.forecast(costs)).memoryBytes()).as(source)
        .isLessThanOrEqualTo(node.memoryBytes());
  }

  @Test
  void aSmallServiceOnLargeNodesIsForecastAtItsOwnSize() throws IOException {
    Question node = node(64L << 30, 1e12, Map.of("device", "gp3"));
    Scale real = Scale.real(node.withData(5e8));
    EngineFactory design = Engines.named("leveled");

    assertThat(new NodeCurve(node, design, Map.of()).at(5e8).diskBytes())
        .isCloseTo(real.costs(design, Map.of()).peakDiskBytes(), withinPercentage(20));
  }

  @Test
  void bitcaskUsesItsKeyDirectoryUpToItsLimit() throws IOException {
    Question node = node(256L << 30, 1e13, Map.of("workload.ycsb.fieldlength", "300"));
    NodeCurve curve = new NodeCurve(node, Engines.named("bitcask"), Map.of());

    assertThat(curve.at(340e9).memoryBytes()).isLessThan(node.memoryBytes());
    assertThat(curve.at(370e9).memoryBytes()).isGreaterThan(node.memoryBytes());
  }

  @Test
  void theSurvivorsOfOneLossShareAllCopiesAndQuorumReads() throws IOException {
    Question node = node(1 << 30, 1e12, Map.of(Deployment.REPLICAS, "5", Deployment.READ_QUORUM, "3"));
    Service service = new Service(1, 1, node.deployment().orElseThrow(), 0);

    assertThat(service.writeShare(11)).isEqualTo(0.5);
    assertThat(service.getShare(11)).isEqualTo(0.3);
    assertThat(service.writeShare(5)).isEqualTo(1);
  }

  @Test
  void smallReadsFillTheIopsAndLargeOnesTheBandwidth() {
    Utilisation small = DiskDemand.ofGet(1, 300).on(DeviceModel.GP3);
    Utilisation large = DiskDemand.ofGet(1, 124 << 10).on(DeviceModel.GP3);

    assertThat(List.of(small.limit(), large.limit())).containsExactly(Limit.REQUESTS, Limit.BYTES);
    assertThat(small.fillingLoad(1)).isCloseTo(3_000, withinPercentage(0.01));
    assertThat(large.fillingLoad(1)).isCloseTo(1_000, withinPercentage(0.01));
  }
}
