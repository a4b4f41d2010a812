package org.rumbench.harness.advise;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rumbench.analysis.answer.TailCommand;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.advise.DesignSizing.Cluster;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.UpdateMode;

/// The sentences on what blind updates would change. By default an update reads first under `advise`, but not under
/// `run --workload`. Nothing is said if the user chose the kind of update.
final class BlindUpdates {
  private static final String BLIND = UpdateMode.WHOLE_RECORD.settingName();

  private BlindUpdates() {}

  /// For a cluster of one of these designs. Without a request rate, the gets change no count.
  static Optional<String> ofCluster(Question question, Service service, List<EngineFactory> designs) {
    if (service.operationsPerSecond() == 0) {
      return ofNode(question);
    }
    return blind(question)
        .map(blind -> ClusterSizing.of(blind, service, designs))
        .filter(sizing -> !sizing.fitting().isEmpty())
        .map(sizing -> advice(sizing.advised()));
  }

  private static String advice(Cluster advised) {
    return sentence("the advice would be " + advised.design() + " on " + advised.size());
  }

  /// For one node, whose answer has no count.
  static Optional<String> ofNode(Question question) {
    return blind(question).map(blind -> sentence("%s of the operations would read instead of %s".formatted(
        AdviceText.percent(blind.workload().getShare()), AdviceText.percent(question.workload().getShare()))));
  }

  private static Optional<Question> blind(Question question) {
    WorkloadProfile workload = question.workload();
    boolean readsFirst = workload.spec().isUpdateReading() && workload.share(OperationType.UPDATE) > 0;
    return readsFirst && !question.given().containsKey(TailCommand.UPDATE)
        ? Optional.of(question.withWorkload(Map.of(TailCommand.UPDATE, BLIND)))
        : Optional.empty();
  }

  private static String sentence(String outcome) {
    return "Updates read first, as in YCSB. With blind updates, " + outcome
        + ": add --set " + TailCommand.UPDATE + "=" + BLIND;
  }
}
