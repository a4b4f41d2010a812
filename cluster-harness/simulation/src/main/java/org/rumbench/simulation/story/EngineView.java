package org.rumbench.simulation.story;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.ReadResult;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.simulation.SimCluster;

/// The prompt's commands on the storage engine of one running node.
final class EngineView {
  private static final long LIMIT_NANOS = 3_600 * StoryCluster.STEP_NANOS;
  private static final int MAX_FILES = 40;
  private static final int MAX_DECISIONS = 8;
  private static final int VALUE_BYTES = 64 * 1024;

  private final SimRuntime runtime;
  private final int id;
  private final Replica replica;
  private final EngineHistory history;

  EngineView(SimRuntime runtime, int id, Replica replica, EngineHistory history) {
    this.runtime = runtime;
    this.id = id;
    this.replica = replica;
    this.history = history;
    var _ = metrics();
  }

  private EngineMetrics metrics() {
    EngineMetrics metrics = replica.metrics().engine();
    if (metrics == null) {
      throw new Mistake("the engine of node " + id + " is not open; members shows the node's state");
    }
    return metrics;
  }

  /// Runs a job and the background work that it makes due, and lists that work.
  List<String> run(Function<Replica, JobHandle> job) {
    int before = history.jobs().size();
    String failure = await(job);
    if (failure.isEmpty()) {
      failure = await(Replica::settle);
    }
    List<String> lines = new ArrayList<>();
    history.jobs().stream().skip(before).forEach(done -> lines.addAll(done.lines()));
    if (!failure.isEmpty()) {
      lines.add("failed: " + failure);
    }
    return shown(lines.isEmpty() ? List.of("node " + id + " has nothing to do") : lines);
  }

  /// Returns why the job failed, or nothing.
  private String await(Function<Replica, JobHandle> job) {
    if (!history.failure().isEmpty()) {
      return history.failure();
    }
    List<String> outcome = new ArrayList<>();
    runtime.deliver(SimCluster.owner(id), 0, "prompt", () -> job.apply(replica).completion()
        .onDone(failure -> outcome.add(failure == null ? "" : String.valueOf(failure.getMessage()))));
    return runtime.runUntil(() -> !outcome.isEmpty(), LIMIT_NANOS) ? outcome.getFirst() : "timeout after an hour";
  }

  /// Levels or segments, their files, and the policy's latest decisions.
  List<String> tree() {
    EngineMetrics metrics = metrics();
    List<String> lines = new ArrayList<>();
    metrics.shape().stream().filter(level -> level.files() > 0 || level.bytes() > 0).forEach(level -> lines.add(
        label(level) + ": " + (level.files() == 0 ? "" : Plain.count(level.files(), "file") + ", ")
            + Plain.bytes(level.bytes())));
    if (lines.isEmpty()) {
      lines.add("node " + id + " has no data files; fill writes keys, and flush " + id + " empties its memtable");
    }
    List<String> files = replica.describeFiles();
    if (!files.isEmpty()) {
      lines.add(files.size() > MAX_FILES ? "first " + MAX_FILES + " of " + files.size() + " files:" : "files:");
      files.stream().limit(MAX_FILES).forEach(file -> lines.add("  " + file));
    }
    List<EngineHistory.Job> decisions = history.decisions();
    int omitted = Math.max(0, decisions.size() - MAX_DECISIONS);
    if (!decisions.isEmpty()) {
      lines.add((omitted > 0 ? "last " + MAX_DECISIONS + " of " + decisions.size() + " " : "")
          + "compactions, oldest first:");
      decisions.stream().skip(omitted).flatMap(job -> job.lines().stream()).forEach(line -> lines.add("  " + line));
    }
    if (!history.failure().isEmpty()) {
      lines.add("failed: " + history.failure());
    } else {
      lines.add(metrics.debtBytes() == 0 ? "no compaction is due" : "backlog: " + Plain.bytes(metrics.debtBytes()));
    }
    return shown(lines);
  }

  /// Results store the names of levels, so the unclear ones are reworded here.
  private static String label(EngineMetrics.Level level) {
    return switch (level.name()) {
      case "value log" -> "value log, written by puts";
      case "value log, collected" -> "value log, written by GC";
      case "value log, dead of these" -> "known garbage in the value log";
      default -> level.name();
    };
  }

  /// Reads a key from this engine alone, and lists the steps of that read.
  List<String> path(String key, boolean isReplica) {
    List<String> lines = new ArrayList<>();
    ReadResult result = new ReadResult(new UnsafeBuffer(new byte[VALUE_BYTES]));
    result.tracePath(step -> lines.add("  " + step));
    replica.inspect(new UnsafeBuffer(key.getBytes(StandardCharsets.UTF_8)), result);
    if (lines.isEmpty()) {
      lines.add("  this engine does not trace its reads");
    }
    String found = switch (result.outcome()) {
      case VALUE -> "a record of " + Plain.bytes(result.valueLength());
      case TOMBSTONE -> "a tombstone or an expired value";
      case ABSENT -> "no record";
    };
    lines.add("node " + id + " has " + found + " for " + Words.shown(key)
        + (isReplica ? "" : "; it is not a replica of that key"));
    return shown(lines);
  }

  /// Reasons and file descriptions come from plugins, and may quote keys.
  private static List<String> shown(List<String> lines) {
    return lines.stream().map(Words::escaped).toList();
  }
}
