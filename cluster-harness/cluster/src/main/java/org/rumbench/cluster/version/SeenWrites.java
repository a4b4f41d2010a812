package org.rumbench.cluster.version;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Which writes of a key somebody has seen lately, by what they have from their clients. Immutable.
///
/// A write that is sent again can become an event on two replicas, with two dots. Who has seen one of them has seen the
/// write; the dots alone do not tell. Two kinds are kept: *recent* writes, since a write may be sent again within the
/// next seconds, and writes that *were* sent again, since a replica that was away may still hold the other event.
///
/// Ages count from the newest write that was ever seen, which only grows, so merging is commutative, associative and
/// idempotent. Nothing that was sent again is left out before its time: instead a replica takes no more of them
/// ([#refusal]). One that it has already it keeps, and does not remember that it was sent again.
final class SeenWrites {
  /// Of a key that nobody has written.
  static final SeenWrites NONE = new SeenWrites(List.of(), List.of(), 0);
  /// Recent writes that are kept.
  static final int MOST_RECENT = 32;
  /// How much older than the newest a recent write is at most; longer than clients go on sending.
  static final long RECENT_MILLIS = 10_000;
  /// With this many writes that were sent again a replica takes no more. Merged states can have as many from each.
  static final int MOST_RESENT = 256;
  /// How much older than a replica's clock a write that is sent again may be: its client's clock can be slow.
  static final long SLOW_MILLIS = 3_600_000;
  /// How much older than the newest a write that was sent again is at most; so it is kept for a day, longer than hints.
  static final long RESENT_MILLIS = ClockPruning.LEAST_MILLIS + SLOW_MILLIS;

  /// A write as every replica knows it.
  ///
  /// @param version what its client gave it
  /// @param nonce   what its client drew for it: two clients may have made the same version
  record Write(long version, int nonce) implements Comparable<Write> {
    private static final Comparator<Write> NEWEST_FIRST =
        Comparator.comparingLong(Write::version).thenComparingInt(Write::nonce).reversed();

    @Override
    public int compareTo(Write other) {
      return NEWEST_FIRST.compare(this, other);
    }
  }

  private final List<Write> recent;
  private final List<Write> resent;
  private final long forgotten;

  /// Both lists begin with the newest write; `forgotten` is the newest version of a write that is no longer recent.
  SeenWrites(List<Write> recent, List<Write> resent, long forgotten) {
    this.recent = List.copyOf(recent);
    this.resent = List.copyOf(resent);
    this.forgotten = forgotten;
  }

  List<Write> recent() {
    return recent;
  }

  List<Write> resent() {
    return resent;
  }

  long forgotten() {
    return forgotten;
  }

  /// Whether a write was seen; false also if it was forgotten.
  boolean contains(Sibling write) {
    return contains(recent, write) || contains(resent, write);
  }

  private static boolean contains(List<Write> seen, Sibling write) {
    for (Write each : seen) {
      if (each.version() == write.version() && each.equals(write.identity())) {
        return true;
      }
    }
    return false;
  }

  /// With some writes more, and without forgetting any for them.
  SeenWrites withAll(List<Sibling> siblings) {
    Stream<Write> more = siblings.stream().map(Sibling::identity);
    return new SeenWrites(Stream.concat(recent.stream(), more).distinct().sorted().toList(), resent, forgotten);
  }

  /// With a write that was sent again, if there is room.
  SeenWrites withResent(Write write) {
    return hasRoomFor(write) ? merge(new SeenWrites(List.of(), List.of(write), 0)) : this;
  }

  private boolean hasRoomFor(Write write) {
    long newest = Math.max(newest(recent), write.version);
    return since(resent, HybridTime.earlier(newest, RESENT_MILLIS)).size() < MOST_RESENT;
  }

  /// Why a write that is sent again, and was not seen here, cannot be taken; null if it can. Who takes it must be sure
  /// that it was not replaced, and has to remember it.
  @Nullable String refusal(Write write, long wallMillis) {
    if (HybridTime.millisOf(write.version) < wallMillis - SLOW_MILLIS) {
      return "a write retried by a client, over an hour old: check the client's clock";
    }
    if (write.version <= forgotten || write.version < HybridTime.earlier(newest(recent), RECENT_MILLIS)) {
      return "a write retried by a client so late that it may have been replaced";
    }
    return hasRoomFor(write)
        ? null
        : "a write retried by a client, as were " + MOST_RESENT + " others of its key within a day";
  }

  private static long newest(List<Write> writes) {
    return writes.isEmpty() ? 0 : writes.getFirst().version;
  }

  private static List<Write> since(List<Write> writes, long oldest) {
    int count = writes.size();
    while (count > 0 && writes.get(count - 1).version < oldest) {
      count--;
    }
    return writes.subList(0, count);
  }

  /// What either has seen.
  SeenWrites merge(SeenWrites other) {
    if (other.recent.isEmpty() && other.resent.isEmpty() && other.forgotten <= forgotten) {
      return this;
    }
    List<Write> all = union(recent, other.recent);
    long newest = newest(all);
    int kept = Math.min(since(all, HybridTime.earlier(newest, RECENT_MILLIS)).size(), MOST_RECENT);
    long left = kept < all.size() ? all.get(kept).version() : 0;
    return new SeenWrites(
        all.subList(0, kept), since(union(resent, other.resent), HybridTime.earlier(newest, RESENT_MILLIS)),
        Math.max(left, Math.max(forgotten, other.forgotten)));
  }

  private static List<Write> union(List<Write> one, List<Write> other) {
    List<Write> union = new ArrayList<>(one.size() + other.size());
    int ours = 0;
    int theirs = 0;
    while (ours < one.size() || theirs < other.size()) {
      int order = ours == one.size() ? 1 : theirs == other.size() ? -1 : one.get(ours).compareTo(other.get(theirs));
      union.add(order <= 0 ? one.get(ours) : other.get(theirs));
      ours += order <= 0 ? 1 : 0;
      theirs += order >= 0 ? 1 : 0;
    }
    return union;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SeenWrites seen && recent.equals(seen.recent) && resent.equals(seen.resent)
        && forgotten == seen.forgotten;
  }

  @Override
  public int hashCode() {
    return recent.hashCode() + 31 * resent.hashCode();
  }
}
