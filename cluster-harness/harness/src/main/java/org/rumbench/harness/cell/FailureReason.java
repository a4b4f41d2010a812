package org.rumbench.harness.cell;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.OptionSpec;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.targets.MeasuredTarget;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.OperationCount;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.PhaseResult;

/// Why operations of a phase failed, with the setting that mends it.
final class FailureReason {
  private static final String LOWER_LOAD =
      "lower the phase's rate or inFlight (a warm-up uses load.inFlight), or raise cluster.timeoutMillis";

  private FailureReason() {}

  /// The reason of most failures, with what an engine or else the cluster's client said about it.
  static String of(PhaseResult result, MeasuredTarget target, EngineFactory factory, Configuration settings) {
    OperationOutcome outcome = Arrays.stream(OperationOutcome.values())
        .filter(each -> !each.isAnswer())
        .max(Comparator.comparingLong(each -> count(result, each)))
        .filter(most -> count(result, most) > 0)
        .orElse(OperationOutcome.TIMED_OUT);
    String refusal = target.clientReason(outcome);
    String ofEngine = target.lastFailure();
    String said = ofEngine.isEmpty() ? refusal : ofEngine;
    return switch (outcome) {
      case TIMED_OUT -> "no quorum answered within cluster.timeoutMillis = " + settings.text("cluster.timeoutMillis")
          + "; " + (ofEngine.isEmpty() ? LOWER_LOAD : withKeys(ofEngine, factory));
      case UNAVAILABLE -> "too few replicas were up" + (said.isEmpty() ? "" : "; " + withKeys(said, factory));
      case OVERLOADED -> refusal.isEmpty()
          ? "replicas had too many writes waiting; set cluster.slowReplicas=wait, or a lower rate"
          : refusal + "; " + LOWER_LOAD;
      case TOO_LARGE -> "records are over cluster.maxRecordBytes = " + settings.text("cluster.maxRecordBytes")
          + (settings.text("version.mode").equals("last-write-wins") ? "" : ", or keys have too many siblings");
      case UNSUPPORTED -> factory.name() + " does not support this operation";
      default -> said.isEmpty() ? "the engine gave no reason" : withKeys(said, factory);
    };
  }

  /// Keeps the first exception of an engine whose failed calls did not fail the cell. A quorum may hide those of a
  /// plugin, so it is always asked.
  static Optional<Mark> mark(Cell cell, Configuration settings, Supplier<String> firstFailure) {
    if (!cell.isComplete() || settings.target().isExternal()) {
      return Optional.empty();
    }
    long failed = cell.phases().stream().flatMap(phase -> phase.operations().stream())
        .mapToLong(OperationCount::failed).sum();
    String first = failed > 0 || Engines.isPlugin(Engines.named(cell.design(), settings)) ? firstFailure.get() : "";
    String count = failed > 0 ? String.format(Locale.ROOT, "%,d of its operations", failed) : "calls at a replica";
    return Optional.of(new Mark(MarkKind.ENGINE_ERRORS, count + " failed, the first with " + first))
        .filter(_ -> !first.isEmpty());
  }

  private static long count(PhaseResult result, OperationOutcome outcome) {
    return Arrays.stream(OperationType.values()).mapToLong(type -> result.count(type, outcome)).sum();
  }

  /// An engine says `option = value`; users set options by longer keys.
  private static String withKeys(String said, EngineFactory factory) {
    String text = said;
    for (OptionSpec option : factory.options()) {
      text = text.replaceAll("(?<![\\w.])" + Pattern.quote(option.name()) + "(?= = )",
          Matcher.quoteReplacement(KeyNames.ENGINE_PREFIX + factory.name() + "." + option.name()));
    }
    return text;
  }
}
