package org.rumbench.simulation.scenario;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.rumbench.simulation.SimCluster;

/// One thing that goes wrong for a time. Times count from the beginning of the clients' load.
///
/// @param beginMillis when it begins
/// @param endMillis   when it is mended, later
/// @param kind        what it is
/// @param targets     whom it befalls: nodes `node-0`, `node-1` …, where connections are concerned also `client-0` …
/// @param amount      how bad it is, by [Kind#unit]; 0 where the kind has none
public record Fault(long beginMillis, long endMillis, Kind kind, List<String> targets, long amount) {
  /// What can go wrong.
  public enum Kind {
    /// A node's power is off: what it had not synced is lost.
    POWER_CUT("power-cut", 1, ""),
    /// A node's process is killed and starts again at the end: what it had handed to its operating system is kept.
    KILL("kill", 1, ""),
    /// A node's process stands still, as after SIGSTOP.
    PAUSE("pause", 1, ""),
    /// Nothing gets to an owner or away from it.
    ISOLATE("isolate", 1, ""),
    /// Two owners are cut off from each other.
    CUT("cut", 2, ""),
    /// Nothing gets from the first owner to the second.
    CUT_ONE_WAY("cut-one-way", 2, ""),
    /// What the first owner sends to the second waits, and no connection breaks.
    CLOG("clog", 2, ""),
    /// A node's reads and writes take many times as long.
    SLOW_DISK("slow-disk", 1, "times"),
    /// An owner's wall clock is off, on top of what it always is.
    WALL_CLOCK("wall-clock", 1, "ms"),
    /// A node's disk fails to sync. An engine that has met this takes no writes until it is opened again.
    FAILED_SYNC("failed-sync", 1, ""),
    /// The owners named, one or more, are cut off from all the others.
    PARTITION("partition", 0, ""),
    /// A node's engine stalls all writes.
    STALL("stall", 1, ""),
    /// A node's disk has no space left. The engine may need a restart afterwards.
    FULL_DISK("full-disk", 1, ""),
    /// Half of what a node's open engine reads from disk has a flipped bit. The engine may need a restart afterwards.
    CORRUPT_DISK("corrupt-disk", 1, ""),
    /// A client is killed with its operations in flight; at the end a new one starts, which remembers nothing.
    CLIENT_RESTART("client-restart", 1, ""),
    /// A new node with the next id joins at the site of the node named. This and the next two are requests, made once at
    /// the beginning, which the cluster may refuse.
    JOIN("join", 1, ""),
    /// A node leaves.
    LEAVE("leave", 1, ""),
    /// A node is asked to abort the membership change in progress.
    ABORT("abort", 1, ""),
    /// A node dies for good; from the end on, its replacement is requested until it succeeds.
    REPLACE("replace", 1, ""),
    /// The same, but the other nodes take over its partitions if they are enough.
    REMOVE("remove", 1, ""),
    /// A node restarts with an empty disk, and must not serve; at the end it is replaced.
    LOSE_DISK("lose-disk", 1, ""),
    /// The next bytes that a node's open engine reads have a flipped bit for good. From the end on the node is repaired, or
    /// replaced if its design cannot skip the block.
    BAD_BLOCK("bad-block", 1, ""),
    /// A node's files may grow by only a part of their size. If that fails its engine, the node restarts at the end.
    DISK_QUOTA("disk-quota", 1, ""),
    /// A node takes one record, of a key of its own, while its clock is a year ahead. The record stays.
    FUTURE_VERSION("future-version", 1, "");

    private final String text;
    private final int targets;
    private final String unit;

    Kind(String text, int targets, String unit) {
      this.text = text;
      this.targets = targets;
      this.unit = unit;
    }

    /// As it is written in a file.
    public String text() {
      return text;
    }

    /// What its amount counts; empty when it has none.
    public String unit() {
      return unit;
    }

    /// Whether a node's process ends with it.
    boolean isEndOfLife() {
      return this == POWER_CUT || this == KILL;
    }

    /// Whether a node's data, or some, are lost with it.
    boolean isLoss() {
      return this == REPLACE || this == REMOVE || this == LOSE_DISK || this == BAD_BLOCK;
    }

    /// Whether it is one act, which impairs no node.
    boolean isRequest() {
      return this == JOIN || this == LEAVE || this == ABORT || this == FUTURE_VERSION;
    }

    /// Whether it can happen to an owner, node or client.
    boolean canTarget(String owner) {
      boolean isOfBoth = targets != 1 || this == ISOLATE || this == WALL_CLOCK;
      return isOfBoth || SimCluster.isNode(owner) != (this == CLIENT_RESTART);
    }

    static Optional<Kind> named(String text) {
      return Arrays.stream(values()).filter(kind -> kind.text.equals(text)).findFirst();
    }
  }

  /// Copies the list and checks the bounds.
  public Fault {
    targets = List.copyOf(targets);
    if (beginMillis < 0 || endMillis <= beginMillis) {
      throw new IllegalArgumentException(beginMillis + " to " + endMillis + " ms: a fault ends after it begins, at 0 or later");
    }
    if (kind == Kind.PARTITION) {
      if (targets.isEmpty()) {
        throw new IllegalArgumentException("partition needs the owners of one group");
      }
    } else if (targets.size() != kind.targets || targets.stream().distinct().count() != kind.targets) {
      throw new IllegalArgumentException(kind.text + " needs " + (kind.targets == 1 ? "one owner" : "two owners"));
    }
    if (kind == Kind.SLOW_DISK && (amount < 1 || amount > 1_000_000)) {
      throw new IllegalArgumentException("a disk that is slower " + amount + " times: 1 to 1000000 are possible");
    }
    if (Math.abs(amount) > 86_400_000L) {
      throw new IllegalArgumentException("a clock off by " + amount + " ms: the maximum is one day");
    }
  }

  /// Whether it cuts the link from one owner to another.
  boolean cuts(String from, String to) {
    return switch (kind) {
      case ISOLATE, PARTITION -> targets.contains(from) != targets.contains(to);
      case CUT -> targets.contains(from) && targets.contains(to);
      case CUT_ONE_WAY -> targets.equals(List.of(from, to));
      default -> false;
    };
  }

  /// Whether it lasts at a time.
  boolean isOnAt(long millis) {
    return beginMillis <= millis && millis < endMillis;
  }

  /// As [FaultSchedule#parse] reads it.
  @Override
  public String toString() {
    return beginMillis + " " + endMillis + " " + kind.text + " " + String.join(" ", targets)
        + (kind.unit.isEmpty() ? "" : " " + amount);
  }
}
