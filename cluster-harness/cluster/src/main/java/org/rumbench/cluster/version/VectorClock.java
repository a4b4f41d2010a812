package org.rumbench.cluster.version;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The events of one key that somebody has seen: for each [Actor] the number of its latest one, and with that all
/// before. Immutable.
///
/// One clock *descends* another if it has seen at least as much. If neither descends the other, what they belong to was
/// written concurrently.
///
/// Source: DeCandia et al., *Dynamo*, SOSP 2007, section 4.4.
public final class VectorClock {
  /// A clock that has seen nothing.
  public static final VectorClock NONE = new VectorClock(List.of(), 0);

  /// What is known of one actor.
  ///
  /// @param actor   whose events
  /// @param counter number of the latest one
  /// @param stamp   the newest version known when it was made, or when any event of the actor was replaced: tells
  ///                [ClockPruning] which entries are old, and is never compared otherwise
  public record Entry(Actor actor, long counter, long stamp) {}

  private final List<Entry> entries;
  private final long floor;

  /// A clock of entries in the order of their actors, of which there is one each; what [ClockPruning] left out had
  /// counters up to `floor`.
  VectorClock(List<Entry> entries, long floor) {
    this.entries = List.copyOf(entries);
    this.floor = floor;
  }

  /// Its entries, in the order of their actors.
  public List<Entry> entries() {
    return entries;
  }

  /// The highest counter of any entry that was left out to keep the clock short; 0 for none.
  public long floor() {
    return floor;
  }

  /// The highest stamp of any event seen; 0 for none.
  public long newestStamp() {
    return entries.stream().mapToLong(Entry::stamp).max().orElse(0);
  }

  private @Nullable Entry find(Actor actor) {
    for (Entry entry : entries) {
      if (entry.actor().equals(actor)) {
        return entry;
      }
    }
    return null;
  }

  /// Whether it has seen an event.
  public boolean hasSeen(Dot dot) {
    Entry entry = find(dot.actor());
    return entry != null && entry.counter() >= dot.counter();
  }

  /// Whether it has seen a write, by whichever event.
  boolean hasSeen(Sibling write) {
    return write.dots().stream().anyMatch(this::hasSeen);
  }

  /// Whether it has seen all events that another clock has; true for equal ones.
  public boolean descends(VectorClock other) {
    return other.entries.stream().allMatch(entry -> hasSeen(new Dot(entry.actor(), entry.counter())));
  }

  /// Whether each has seen something that the other has not.
  public boolean conflictsWith(VectorClock other) {
    return !descends(other) && !other.descends(this);
  }

  /// The next event of an actor. A number is not used again after the actor's entry was left out.
  public Dot next(Actor actor) {
    Entry entry = find(actor);
    return new Dot(actor, Math.max(entry == null ? 0 : entry.counter(), floor) + 1);
  }

  /// This clock after an event.
  public VectorClock with(Dot event, long stamp) {
    return merge(new VectorClock(List.of(new Entry(event.actor(), event.counter(), stamp)), 0));
  }

  /// What either clock has seen.
  public VectorClock merge(VectorClock other) {
    List<Entry> merged = new ArrayList<>(entries.size() + other.entries.size());
    int ours = 0;
    int theirs = 0;
    while (ours < entries.size() || theirs < other.entries.size()) {
      int order = ours == entries.size() ? 1
          : theirs == other.entries.size() ? -1
          : entries.get(ours).actor().compareTo(other.entries.get(theirs).actor());
      if (order < 0) {
        merged.add(entries.get(ours++));
      } else if (order > 0) {
        merged.add(other.entries.get(theirs++));
      } else {
        merged.add(later(entries.get(ours++), other.entries.get(theirs++)));
      }
    }
    return new VectorClock(merged, Math.max(floor, other.floor));
  }

  private static Entry later(Entry one, Entry other) {
    return new Entry(
        one.actor(), Math.max(one.counter(), other.counter()), Math.max(one.stamp(), other.stamp()));
  }

  /// This clock with a stamp of the present for the entries of some actors.
  VectorClock touched(Set<Actor> actors, long stamp) {
    return new VectorClock(
        entries.stream()
            .map(entry -> actors.contains(entry.actor()) ? new Entry(entry.actor(), entry.counter(), stamp) : entry)
            .toList(),
        floor);
  }

  /// This clock with some of its entries alone.
  VectorClock keep(Predicate<Entry> isKept) {
    long left = entries.stream().filter(isKept.negate()).mapToLong(Entry::counter).max().orElse(0);
    return new VectorClock(entries.stream().filter(isKept).toList(), Math.max(floor, left));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof VectorClock clock && entries.equals(clock.entries) && floor == clock.floor;
  }

  @Override
  public int hashCode() {
    return entries.hashCode();
  }

  /// As papers write it: `([0,2],[1,1])`, pairs of node and counter.
  @Override
  public String toString() {
    return entries.stream()
        .map(entry -> "[" + entry.actor().node() + "," + entry.counter() + "]")
        .collect(Collectors.joining(",", "(", ")"));
  }
}
