package org.rumbench.simulation.scenario;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// How often each fault and mechanism occurred in one or more runs, and how much the checks excused. A search proves
/// nothing about a row that stays at zero. One owner.
public final class Coverage {
  /// What is counted besides faults. Those with a total are excuses.
  public enum Event {
    OPERATIONS("operations"),
    ACKNOWLEDGED_WRITES("acknowledged writes"),
    EQUAL_CLOCK_WRITES("acknowledged writes with equal clocks"),
    READS("successful reads"),
    STRONG_OPERATIONS("operations checked for linearizability"),
    LOCAL_OPERATIONS("operations with quorums per data centre"),
    KEYS("keys"),
    WRITE_ONCE_KEYS("keys written once"),
    FLUSHES("flushes and segment rolls"),
    COMPACTIONS("compactions, merges and value-log GCs"),
    ENGINE_FAILURES("engines that failed"),
    RETRIES("operations retried at another coordinator"),
    TIMEOUTS("coordinator timeouts"),
    EXTRA_READS("reads hedged or retried at another replica"),
    READ_REPAIRS("read repairs"),
    HINTS_STORED("hints stored"),
    HINTS_REPLAYED("hints replayed"),
    HINTS_DROPPED("hints dropped"),
    COMPLETE_REPAIRS("anti-entropy rounds completed"),
    INCOMPLETE_REPAIRS("anti-entropy rounds interrupted"),
    REPAIRED_RECORDS("records sent by anti-entropy"),
    FINISHED_CHANGES("membership changes finished"),
    ABORTED_CHANGES("membership changes aborted"),
    FAILED_CHANGES("change requests refused or interrupted"),
    CONCURRENT_CHANGES("changes requested during another"),
    STOPS_DURING_CHANGES("kills and power cuts during a change"),
    INCOMPLETE_TRANSFERS("transfers interrupted"),
    TRANSFERRED_RECORDS("records sent by transfers"),
    PURGES("purges under load"),
    CLEANUPS("cleanups of moved partitions"),
    FENCED_WRITES("writes refused or dropped at the purge fence"),
    BAD_BLOCKS("bad blocks read"),
    REFILLS("bad blocks refilled by a repair"),
    QUOTA_HITS("nodes that ran out of space under a quota"),
    FUTURE_RECORDS("records stored a year ahead"),
    OPERATIONS_AFTER_FAULTS("operations after the faults, all judged"),
    TTL_PUTS("puts with a TTL"),
    SLOW_REPLICA_WAITS("writes delayed for a slow replica"),
    STALLED_WRITES("stalled writes"),
    FULL_QUEUES("requests refused by a full queue"),
    EXPIRED_REQUESTS("requests expired in a queue"),
    FAILED_READS("reads failed by an engine"),
    FAILED_WRITES("writes failed by an engine"),
    CLOCK_REFUSALS("writes refused for their clock"),
    LOST_TO_SKEW("writes lost to clock skew", ACKNOWLEDGED_WRITES),
    RETURNED_RETRIES("retried writes that returned as siblings", ACKNOWLEDGED_WRITES),
    REFUSED_PUTS_READ("puts read though refused for their clock", CLOCK_REFUSALS),
    FUTURE_KEYS("keys with a version over a minute ahead", KEYS),
    HINTS_UNCHECKED("keys whose hints may have been lost", KEYS),
    WEAK_READS("reads with sloppy or non-overlapping quorums", READS),
    LIVENESS_UNCHECKED("operations allowed to fail", OPERATIONS),
    FAILURES_EXCUSED("operations that did fail", LIVENESS_UNCHECKED);

    private final String text;
    private final @Nullable Event total;

    Event(String text) {
      this(text, null);
    }

    Event(String text, @Nullable Event total) {
      this.text = text;
      this.total = total;
    }

    String text() {
      return text;
    }
  }

  private static final String ROW = "%-48s %12s %7s";

  private final Map<String, Long> counts = new HashMap<>();
  private final Map<String, Long> runs = new HashMap<>();

  void add(Event event, long count) {
    add(event.text, count);
  }

  void add(Fault.Kind kind) {
    add(kind.text(), 1);
  }

  private void add(String row, long count) {
    if (count > 0) {
      counts.merge(row, count, Long::sum);
      runs.put(row, 1L);
    }
  }

  /// Adds the counts of other runs.
  public void addAll(Coverage other) {
    other.counts.forEach((row, count) -> counts.merge(row, count, Long::sum));
    other.runs.forEach((row, count) -> runs.merge(row, count, Long::sum));
  }

  /// How often an event occurred.
  public long count(Event event) {
    return counts.getOrDefault(event.text, 0L);
  }

  /// Three tables: faults, mechanisms and excuses.
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(heading("faults"));
    Arrays.stream(Fault.Kind.values()).forEach(kind -> lines.add(row(kind.text())));
    lines.add(heading("mechanisms"));
    Arrays.stream(Event.values()).filter(event -> event.total == null).forEach(event -> lines.add(row(event.text)));
    lines.add(heading("excuses"));
    for (Event event : Event.values()) {
      if (event.total != null) {
        lines.add(String.format(Locale.ROOT, "%s %7.2f %% of %s", row(event.text),
            100.0 * count(event) / Math.max(1, count(event.total)), event.total.text));
      }
    }
    return lines;
  }

  private static String heading(String title) {
    return String.format(Locale.ROOT, ROW, title, "count", "seeds");
  }

  private String row(String text) {
    return String.format(Locale.ROOT, ROW, "  " + text, counts.getOrDefault(text, 0L), runs.getOrDefault(text, 0L));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Coverage that && counts.equals(that.counts) && runs.equals(that.runs);
  }

  @Override
  public int hashCode() {
    return counts.hashCode();
  }
}
