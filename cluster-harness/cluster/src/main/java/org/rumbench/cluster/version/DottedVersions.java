package org.rumbench.cluster.version;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ring.KeyHash;

/// All that a replica knows of one key with siblings: what it has seen, as one clock, and which of that is not
/// replaced, as siblings with dots. Immutable.
///
/// A write is an event that one replica makes ([#put]); others take it over by [#merge]. States that have the same
/// events are equal, in whatever order and however often they were merged. An event that is seen but belongs to no
/// sibling is replaced.
///
/// The two modes differ in what a put replaces. With *dotted version vectors* it replaces every sibling that its client
/// has seen. With plain *vector clocks* only the clock of all siblings together is compared: a put replaces all of them
/// if its client has seen everything, else none. So clients that take turns pile up siblings.
///
/// A retried put may become several events. They form one sibling with several dots, which remains until each dot is
/// replaced. So a retried put can reappear after a client replaced it, under a dot that this client had not seen.
///
/// Source: Preguiça et al., *Dotted Version Vectors*, 2010. Differs from plain vector clocks as other stores have them:
/// replicas merge by dots in both modes, without which they would not agree in the end.
public final class DottedVersions {
  /// Of a key that nobody has written.
  public static final DottedVersions NONE = new DottedVersions(VectorClock.NONE, List.of());
  /// With this many siblings a client does not resolve them, or writes without having read.
  public static final int MANY_SIBLINGS = 25;
  /// With this many siblings a key takes no more puts that add one.
  public static final int MOST_SIBLINGS = 100;

  private final VectorClock clock;
  private final List<Sibling> siblings;

  /// Siblings in their order, each with a dot or more that the clock has seen.
  DottedVersions(VectorClock clock, List<Sibling> siblings) {
    this.clock = clock;
    this.siblings = List.copyOf(siblings);
  }

  /// All that was seen.
  public VectorClock clock() {
    return clock;
  }

  /// The causal context for the next put of a client that has read this state.
  public VectorClock context() {
    return clock;
  }

  /// What is not replaced, oldest version first; deletions among them.
  public List<Sibling> siblings() {
    return siblings;
  }

  /// The state after a write by a client that had read `context`; `maker` is the replica that holds this state. The
  /// same state if that write is among its siblings.
  public DottedVersions put(VersionMode mode, Actor maker, VectorClock context, Sibling written) {
    if (find(written) != null) {
      return this;
    }
    boolean isReplacing = mode != VersionMode.VECTOR_CLOCKS || siblings.stream().allMatch(context::hasSeen);
    return after(maker, context, written, sibling -> isReplacing && context.hasSeen(sibling));
  }

  /// The state after a write by a client that has read nothing and replaces what is older. Siblings with a higher
  /// version stay, because the write may have been sent again, after them; one with the same version is another
  /// client's.
  public DottedVersions overwrite(Actor maker, Sibling written) {
    return find(written) != null
        ? this
        : after(maker, VectorClock.NONE, written, sibling -> sibling.version() < written.version());
  }

  private DottedVersions after(Actor maker, VectorClock context, Sibling written, Predicate<Sibling> isReplaced) {
    VectorClock seen = clock.merge(context);
    Dot event = seen.next(maker);
    Sibling made = written.withDots(List.of(event));
    long stamp = Math.max(seen.newestStamp(), written.version());
    List<Sibling> left = new ArrayList<>(List.of(made));
    Set<Actor> concerned = new HashSet<>();
    for (VectorClock.Entry entry : context.entries()) {
      if (!clock.hasSeen(new Dot(entry.actor(), entry.counter()))) {
        concerned.add(entry.actor()); // What the client has seen elsewhere is replaced too.
      }
    }
    for (Sibling sibling : siblings) {
      if (isReplaced.test(sibling)) {
        sibling.dots().forEach(dot -> concerned.add(dot.actor()));
      } else {
        left.add(sibling);
      }
    }
    return of(seen.with(event, stamp).touched(concerned, stamp), left);
  }

  /// What either state has seen, without what either knows to be replaced.
  public DottedVersions merge(DottedVersions other) {
    if (other.equals(this)) {
      return this;
    }
    List<Sibling> merged = new ArrayList<>();
    for (Sibling sibling : siblings) {
      Sibling same = other.find(sibling);
      Stream<Dot> theirs = same == null ? Stream.empty() : survivingDots(same);
      merged.add(sibling.withDots(Stream.concat(other.survivingDots(sibling), theirs).distinct().sorted().toList()));
    }
    for (Sibling sibling : other.siblings) {
      if (find(sibling) == null) {
        merged.add(sibling.withDots(survivingDots(sibling).toList()));
      }
    }
    merged.removeIf(sibling -> sibling.dots().isEmpty());
    return of(clock.merge(other.clock), merged);
  }

  /// The dots of another state's sibling that this state has not replaced. Deciding per dot keeps merging associative.
  /// A dot survives if any sibling here has it: after undetected data loss, two writes can share one.
  private Stream<Dot> survivingDots(Sibling sibling) {
    return sibling.dots().stream().filter(dot -> !clock.hasSeen(dot) || isLeft(dot));
  }

  private boolean isLeft(Dot dot) {
    for (Sibling sibling : siblings) {
      if (sibling.dots().contains(dot)) {
        return true;
      }
    }
    return false;
  }

  private static DottedVersions of(VectorClock clock, List<Sibling> siblings) {
    siblings.sort(Sibling.ORDER);
    Set<Actor> needed = new HashSet<>();
    siblings.forEach(sibling -> sibling.dots().forEach(dot -> needed.add(dot.actor())));
    return new DottedVersions(ClockPruning.prune(clock, needed), siblings);
  }

  private @Nullable Sibling find(Sibling wanted) {
    for (Sibling sibling : siblings) {
      if (sibling.version() == wanted.version() && sibling.isSameWrite(wanted)) {
        return sibling;
      }
    }
    return null;
  }

  /// A hash of what is left alone: equal where the same values and deletions are, whichever replicas made events of
  /// them and whatever else was seen.
  public long digest() {
    long digest = siblings.size();
    for (Sibling sibling : siblings) {
      long[] parts = {
        sibling.version(), 2L * sibling.nonce() + (sibling.isDelete() ? 1 : 0),
        KeyHash.of(sibling.value(), 0, sibling.value().capacity())
      };
      for (long part : parts) {
        digest = Long.rotateLeft((digest ^ part) * 0x9E3779B97F4A7C15L, 31);
      }
    }
    return digest;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof DottedVersions state && clock.equals(state.clock) && siblings.equals(state.siblings);
  }

  @Override
  public int hashCode() {
    return clock.hashCode();
  }

  /// Clock and values, as a test or a person reads them.
  @Override
  public String toString() {
    return clock + siblings.stream().map(each -> each.isDelete() ? "deleted" : each.text()).toList().toString();
  }
}
