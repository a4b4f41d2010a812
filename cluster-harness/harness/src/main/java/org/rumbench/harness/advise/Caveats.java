package org.rumbench.harness.advise;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.advise.DesignSizing.Cluster;
import org.rumbench.harness.plan.engines.Engines;

/// The sentences on what an advised node count rests on. Each appears only where it applies.
final class Caveats {
  private static final double DAY_SECONDS = 86_400;

  private final Question question;
  private final ClusterSizing sizing;
  private final Service service;
  private final Cluster advised;

  /// Some design must fit.
  Caveats(Question question, ClusterSizing sizing) {
    this.question = question;
    this.sizing = sizing;
    this.service = sizing.service();
    this.advised = sizing.advised();
  }

  List<String> sentences() {
    Optional<String> provisioning =
        question.device().flatMap(volume -> Provisioning.sentence(sizing, volume, question.diskBytes()));
    return Stream.of(cpu(), provisioning, uniformKeys(), refill(), quorums()).flatMap(Optional::stream).toList();
  }

  private Optional<String> cpu() {
    String sentence = "The CPU may decide: a node would serve %s op/s, and Rumbench can check no more than %s."
        .formatted(Units.number(advised.requestsPerSecond()), Units.number(TailModel.MAX_REQUESTS_PER_SECOND));
    return Optional.of(sentence).filter(_ -> advised.isLowerBound());
  }

  private Optional<String> uniformKeys() {
    if (service.operationsPerSecond() == 0) {
      return Optional.empty();
    }
    Cluster uniform = new DesignSizing(question.withUniformKeys(), Engines.named(advised.design())).fewest(service);
    return Optional.of("The count rests on the skew of the keys: with uniform keys, %s would need %s."
            .formatted(advised.design(), uniform.size()))
        .filter(_ -> uniform.nodes() > Verdict.LOAD_TOLERANCE * advised.nodes());
  }

  /// The time to write the live data once is a lower bound.
  private Optional<String> refill() {
    return service.deployment().device().filter(_ -> service.deployment().replicas() > 1)
        .map(device -> advised.dataBytes() / device.writeBytesPerSecond() / DAY_SECONDS).filter(days -> days > 1)
        .map(days -> "Refilling a lost node with its %s would take at least %s days; --disk limits a node's size."
            .formatted(AdviceText.disk(advised.dataBytes()), Units.number(days)));
  }

  private Optional<String> quorums() {
    Deployment deployment = service.deployment();
    int majority = deployment.replicas() / 2 + 1;
    String sentence = "The quorums do not overlap, so a get can miss an acknowledged write. For majorities, add "
        + "--read-quorum " + majority + " --write-quorum " + majority;
    return Optional.of(sentence)
        .filter(_ -> deployment.readQuorum() + deployment.writeQuorum() <= deployment.replicas());
  }
}
