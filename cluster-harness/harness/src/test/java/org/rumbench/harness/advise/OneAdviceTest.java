package org.rumbench.harness.advise;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.harness.advise.DesignSizing.Cluster;
import org.rumbench.runtime.Seeds;

/// The forms for a cluster and for one node give the same advice for the same service.
@Tag("deep")
class OneAdviceTest {
  private static final double HEADROOM = 0.3;

  /// A node, and the records that it stores.
  private record Node(double memoryBytes, double diskBytes, Map<String, String> settings) {
    Question question(double dataBytes, double rate, double reads, Map<String, String> replication) throws IOException {
      Map<String, String> given = new TreeMap<>(settings);
      given.putAll(replication);
      given.putAll(Map.of("workload.ycsb.fieldcount", "1", "workload.update", "whole-record",
          "workload.ycsb.readproportion", "%.6f".formatted(reads).replace(',', '.')));
      Optional<Deployment> deployment = Deployment.extract(given, !replication.isEmpty());
      return Question.of(dataBytes, memoryBytes, diskBytes, given, List.of()).at(rate, HEADROOM, deployment);
    }
  }

  @Test
  void oneNodesShareOfTheAdvisedDesignGetsThatDesignOrAnEqualOne() throws IOException {
    long seed = Seeds.one(1);
    SplittableRandom random = new SplittableRandom(seed);
    SoftAssertions softly = new SoftAssertions();
    int outright = 0;
    for (int round = 0; round < Integer.getInteger("rounds", 8); round++) {
      outright += check(random.split(), softly, "-Dseed=" + seed + ", round " + round) ? 1 : 0;
    }
    IO.println(outright + " agree outright");
    softly.assertAll();
    assertThat(2 * outright).isGreaterThan(Integer.getInteger("rounds", 8));
  }

  /// Returns whether one node gets the design as its advice, and not only in the sentences on its limits.
  private static boolean check(SplittableRandom random, SoftAssertions softly, String source) throws IOException {
    Map<String, String> settings = new TreeMap<>(Map.of(
        "workload.ycsb.fieldlength", Long.toString(Math.round(Math.pow(10, random.nextDouble(2, 4.3))))));
    boolean hasDevice = random.nextInt(4) > 0;
    if (hasDevice) {
      settings.put("device", List.of("gp3", "sata", "nvme").get(random.nextInt(3)));
    }
    Node node = new Node(Math.pow(2, random.nextInt(32, 37)), Math.pow(10, random.nextDouble(11.3, 12.5)), settings);
    int replicas = random.nextInt(1, 6);
    Map<String, String> replication = Map.of(Deployment.REPLICAS, Integer.toString(replicas),
        Deployment.READ_QUORUM, Integer.toString(random.nextInt(replicas) + 1));
    double reads = random.nextInt(1, 20) / 20.0;
    double dataBytes = Math.pow(10, random.nextDouble(10.5, 12.7));
    double rate = hasDevice ? Math.pow(10, random.nextDouble(3, 5.3)) : 0;
    Question whole = node.question(dataBytes, 0, reads, replication);
    Service service = new Service(dataBytes, rate, whole.deployment().orElseThrow(), HEADROOM);
    ClusterSizing sizing = ClusterSizing.of(whole, service, whole.modelledDesigns());
    if (sizing.fitting().isEmpty()) {
      return false;
    }
    Cluster advised = sizing.advised();
    double gets = reads * service.getShare(advised.nodes());
    double writes = (1 - reads) * service.writeShare(advised.nodes());

    Question share = node.question(advised.dataBytes(), rate * (gets + writes), gets / (gets + writes), Map.of());
    String text = new Advice(share, 0, 0).planText();

    String line = text.replace("\n  ", " ").lines().filter(each -> each.startsWith("Advice:")).findFirst().orElse("");
    // That sentence also names the designs that lose by their disk space.
    softly.assertThat(line.replaceFirst("The (throughputs|bytes per operation) of [^.]*\\.", ""))
        .as("%s: %s%n%s", source, sizing.fitting().stream().map(each -> each.design() + each.step() + each.nodes())
            .toList(), text)
        .contains(advised.design());
    return line.replaceFirst("[.].*", "").contains(advised.design());
  }
}
