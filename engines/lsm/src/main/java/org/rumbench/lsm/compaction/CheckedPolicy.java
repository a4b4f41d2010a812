package org.rumbench.lsm.compaction;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The policy of one tree, held to every [CompactionRule]. [#pick] and [#full] throw [PolicyException] and have one
/// caller at a time, who carries out the decision. Metrics and the write path call the other methods from any thread
/// and cannot handle a failure, so the next [#pick] reports it.
public final class CheckedPolicy implements CompactionPolicy {
  private static final int SPARE_DECISIONS = 200;

  private final String name;
  private final CompactionPolicy policy;
  private volatile @Nullable PolicyException deferred;
  /// Whether the last [#pick] found nothing in a tree without running compactions.
  private volatile boolean isIdle;
  private long newestSequence = Long.MIN_VALUE;
  private int mostTables;
  private long decisions;

  /// `name` is that of the design, for messages.
  public CheckedPolicy(String name, CompactionPolicy policy) {
    this.name = name;
    this.policy = policy;
  }

  @Override
  public Optional<CompactionDecision> pick(TreeShape shape) {
    PolicyException earlier = deferred;
    if (earlier != null) {
      throw earlier;
    }
    Optional<CompactionDecision> decision = call("pick", () -> policy.pick(shape));
    isIdle = decision.isEmpty() && !shape.isAnyBusy();
    if (decision.isPresent()) {
      DecisionCheck check = new DecisionCheck(name, shape, decision.get());
      check.run();
      if (isEndless(shape)) {
        throw check.broken(CompactionRule.TERMINATION,
            decisions + " compactions in a row without new data; a compaction must clear its own trigger");
      }
    } else if (isIdle) {
      decisions = 0;
    }
    return decision;
  }

  /// Between two flushes there are enough decisions to take every table through every level, one step at a time.
  private boolean isEndless(TreeShape shape) {
    long sequence = shape.runs().stream().mapToLong(RunSummary::maxSequence).max().orElse(0);
    if (sequence > newestSequence) {
      newestSequence = sequence;
      decisions = 0;
    }
    mostTables = Math.max(mostTables, shape.runs().stream().mapToInt(run -> run.tables().size()).sum());
    decisions++;
    return decisions > SPARE_DECISIONS + (long) DecisionCheck.MAX_LEVELS * mostTables;
  }

  @Override
  public Optional<CompactionDecision> full(TreeShape shape, boolean isForced) {
    Optional<CompactionDecision> decision = call("full", () -> policy.full(shape, isForced));
    int tables = shape.tables().size();
    if (decision.isPresent()) {
      DecisionCheck check = new DecisionCheck(name, shape, decision.get());
      check.run();
      if (decision.get().kind() != CompactionDecision.Kind.MERGE || decision.get().inputs().size() != tables) {
        throw check.broken(CompactionRule.COMPLETE_FULL, "a full compaction must merge all " + tables + " tables");
      }
    } else if (isForced && tables > 0) {
      throw new PolicyException(name, CompactionRule.COMPLETE_FULL, "it declined a forced full compaction", null);
    }
    return decision;
  }

  @Override
  public long debtBytes(TreeShape shape) {
    long debtBytes = callOrDefer("debtBytes", () -> policy.debtBytes(shape), 0L);
    // A backlog that no compaction reduces would stall writes forever.
    return debtBytes > 0 && isIdle && callOrDefer("pick", () -> policy.pick(shape.asIdle()).isEmpty(), true)
        ? 0
        : debtBytes;
  }

  @Override
  public List<TierSummary> tiers(TreeShape shape) {
    return callOrDefer("tiers", () -> policy.tiers(shape), List.of());
  }

  private <T> T callOrDefer(String method, Supplier<T> call, T fallback) {
    try {
      return call(method, call);
    } catch (PolicyException failure) {
      deferred = failure;
      return fallback;
    }
  }

  private <T> T call(String method, Supplier<T> call) {
    try {
      return Objects.requireNonNull(call.get(), "it returned null");
    } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError failure) {
      String source = policy.getClass().getNestHost().getName();
      String place = Arrays.stream(failure.getStackTrace()).filter(frame -> frame.getClassName().startsWith(source))
          .findFirst().map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber()).orElse("");
      throw new PolicyException(name, CompactionRule.NO_EXCEPTION, method + " failed" + place + ": " + failure, failure);
    }
  }
}
