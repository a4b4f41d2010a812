package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.Outcome;

/// The prompt's bulk write. Every fill uses the same keys, so a second one creates garbage to compact.
final class Fill {
  static final int MAX_KEYS = 10_000;
  private static final int VALUE_BYTES = 1_000;
  private static final int MAX_JOBS_SHOWN = 12;

  private Fill() {}

  /// The last of the flushes and compactions that a fill caused on a node.
  static List<String> backgroundWork(int node, List<EngineHistory.Job> jobs) {
    if (jobs.isEmpty()) {
      return List.of();
    }
    int omitted = Math.max(0, jobs.size() - MAX_JOBS_SHOWN);
    List<String> lines = new ArrayList<>();
    lines.add("node " + node + " ran " + Plain.count(jobs.size(), "background job")
        + (omitted > 0 ? ", of which these are the last:" : ":"));
    jobs.stream().skip(omitted).flatMap(job -> job.lines().stream())
        .forEach(line -> lines.add("  " + Words.escaped(line)));
    return List.copyOf(lines);
  }

  /// Puts `key1` and so on in random order, up to the first failure, and returns a line on the outcome.
  static String run(int count, RandomGenerator random, Function<ClientOperation, Request.End> client) {
    List<String> keys = new ArrayList<>(IntStream.rangeClosed(1, count).mapToObj(number -> "key" + number).toList());
    Collections.shuffle(keys, random);
    ByteRegion value = new ByteRegion().wrapText("x".repeat(VALUE_BYTES));
    for (int written = 0; written < count; written++) {
      ByteRegion key = new ByteRegion().wrapText(keys.get(written));
      Request.End end = client.apply(
          new ClientOperation().put(key.buffer(), 0, key.length(), value.buffer(), 0, value.length()).overwriting());
      if (end.outcome() != Outcome.OK) {
        return "stopped after " + Plain.count(written, "key") + ": the put of " + keys.get(written) + " ended "
            + Plain.words(end.outcome()) + ": " + Words.escaped(end.reason());
      }
    }
    return "key1 to key" + count + " are written in random order, " + Plain.bytes(VALUE_BYTES) + " each";
  }
}
