package org.rumbench.result;

import org.jspecify.annotations.Nullable;

/// Number of operations of one type by outcome; errors are never throughput.
///
/// @param operation operation type: READ, UPDATE, INSERT, SCAN, READ_MODIFY_WRITE, DELETE.
/// @param ok ended as asked.
/// @param notFound answered that the key is absent.
/// @param unavailable refused: too few live replicas.
/// @param timedOut no quorum within the time limit; outcome unknown.
/// @param failed ended with another error.
/// @param unsupported not a capability of the design.
/// @param notStarted scheduled but not started before the phase ended.
/// @param early reads that found nothing because the insert of their record was still under way; absent when there were none.
/// @param correctNotFound those of notFound and early that were the correct answer. They count as successful in
///     throughput, latency and the timeline. Absent when there were none, in the sides of a partition, and in
///     older runs.
public record OperationCount(
    String operation,
    long ok,
    long notFound,
    long unavailable,
    long timedOut,
    long failed,
    long unsupported,
    long notStarted,
    @Nullable Long early,
    @Nullable Long correctNotFound) {

  /// Without correct "not found" answers.
  public OperationCount(
      String operation, long ok, long notFound, long unavailable, long timedOut, long failed, long unsupported,
      long notStarted, @Nullable Long early) {
    this(operation, ok, notFound, unavailable, timedOut, failed, unsupported, notStarted, early, null);
  }

  /// Without early reads.
  public OperationCount(
      String operation, long ok, long notFound, long unavailable, long timedOut, long failed, long unsupported,
      long notStarted) {
    this(operation, ok, notFound, unavailable, timedOut, failed, unsupported, notStarted, null);
  }

  /// Operations that were answered that there is no such record, early ones included.
  public long absent() {
    return notFound + (early == null ? 0 : early);
  }

  /// The same counts, of which so many absent records were the correct answer.
  public OperationCount withCorrectNotFound(long count) {
    return new OperationCount(operation, ok, notFound, unavailable, timedOut, failed, unsupported, notStarted, early,
        count == 0 ? null : Long.valueOf(count));
  }

  /// Operations that count in throughput and latency: ok, or correctly not found.
  public long successful() {
    return ok + (correctNotFound == null ? 0 : correctNotFound);
  }

  /// Operations that started and got no answer.
  public long errors() {
    return unavailable + timedOut + failed + unsupported;
  }

  /// Operations that started and were not successful.
  public long notOk() {
    return ok + absent() + errors() - successful();
  }

  /// All operations, whatever became of them.
  public long offered() {
    return successful() + notOk() + notStarted;
  }
}
