package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.EngineListener;

/// The finished background work of one node's engine, across restarts, as lines of text.
final class EngineHistory implements EngineListener {
  /// A finished job, with its files.
  record Job(String summary, boolean isMove, FileChanges files) {
    List<String> lines() {
      return files.isEmpty() ? List.of(summary)
          : List.of(summary, "  " + (isMove ? "moved " + files.added() : files.removedAndAdded()));
    }
  }

  private final List<Job> jobs = new ArrayList<>();
  private final List<Job> decisions = new ArrayList<>();
  /// An engine reports a job's files together with its end, and the simulator runs nothing in between.
  private FileChanges files = new FileChanges();
  private String failure = "";

  @Override
  public void onEvent(EngineEvent event) {
    switch (event) {
      // The files of the last job are complete, and those that were found on opening belong to no job.
      case EngineEvent.FlushBegan _, EngineEvent.CompactionBegan _, EngineEvent.MergeBegan _,
          EngineEvent.CollectionBegan _ -> files = new FileChanges();
      case EngineEvent.ComponentChanged changed -> files.note(changed);
      case EngineEvent.FlushEnded ended -> flushed(ended.outputBytes());
      case EngineEvent.CompactionEnded ended -> decided(Plain.words(ended.action())
          + (ended.fromLevel() == ended.toLevel() ? " in L" : " L" + ended.fromLevel() + " to L") + ended.toLevel(),
          ended.action() == EngineEvent.Action.MOVE, ended.inputBytes(), ended.outputBytes(), ended.reason());
      case EngineEvent.MergeEnded ended ->
          decided("merge", false, ended.inputBytes(), ended.outputBytes(), ended.reason());
      case EngineEvent.CollectionEnded ended ->
          decided("value-log GC", false, ended.inputBytes(), ended.rewrittenBytes(), ended.reason());
      case EngineEvent.Failed failed -> failure = failed.message();
      default -> {}
    }
  }

  private void flushed(long bytes) {
    // The files of a rolling merge are those of its last step, which has named them.
    boolean hasOwnFiles = !files.isEmpty() && (decisions.isEmpty() || decisions.getLast().files() != files);
    String summary = files.areSegments() ? "seal " + files.added() + ", which holds " + Plain.bytes(bytes)
        : "flush" + (hasOwnFiles ? " to " + files.added() : "") + ", " + Plain.bytes(bytes);
    files = new FileChanges();
    jobs.add(new Job(summary, false, new FileChanges()));
  }

  private void decided(String what, boolean isMove, long inputBytes, long writtenBytes, String reason) {
    Job job = new Job(what + ", " + Plain.bytes(inputBytes) + " in, " + Plain.bytes(writtenBytes) + " written"
        + (reason.isEmpty() ? "" : ": " + reason), isMove, files);
    jobs.add(job);
    decisions.add(job);
    // A step of a rolling merge reports its files only after its end.
    if (!files.isEmpty()) {
      files = new FileChanges();
    }
  }

  /// The engine is opened again.
  void onRestart() {
    failure = "";
    files = new FileChanges();
  }

  /// Why the engine refuses writes; empty if it does not.
  String failure() {
    return failure;
  }

  /// All work, oldest first.
  List<Job> jobs() {
    return List.copyOf(jobs);
  }

  /// All but the flushes and seals.
  List<Job> decisions() {
    return List.copyOf(decisions);
  }
}
