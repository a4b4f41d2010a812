package org.rumbench.wisckey;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// Chooses what garbage collection takes next: a pure function of the segments' sizes.
///
/// Segments with the largest dead fraction come first, because each byte collected from a segment with live fraction
/// *u* costs *u* bytes of writing and frees 1 − *u*. Several are taken at a time as long as their live bytes fit into
/// one output, so that collecting does not leave smaller and smaller segments. Waiting makes a segment cheaper to
/// collect but costs space, so a segment is left alone until most of it is dead, unless too much of all segments
/// together is dead.
///
/// @param deadFraction the dead fraction at which a segment is worth collecting, above 0 and at most 1
/// @param deadShare    the dead fraction of all segments together at which segments with at least this dead fraction
///                     are collected, too
/// @param outputBytes  live bytes that one collection may move, unless its first segment has more
/// @param maxVictims   segments that one collection may scan, at least 1
record CollectionPolicy(double deadFraction, double deadShare, long outputBytes, int maxVictims) {
  /// One sealed segment that recovery no longer needs.
  ///
  /// @param id           its id
  /// @param payloadBytes bytes of records in it
  /// @param deadBytes    of these, dead
  /// @param isKnownDead  whether it can be deleted unread
  record Candidate(int id, long payloadBytes, long deadBytes, boolean isKnownDead) {
    Candidate(int id, long payloadBytes, long deadBytes) {
      this(id, payloadBytes, deadBytes, false);
    }

    double deadFraction() {
      return payloadBytes == 0 ? 1 : (double) deadBytes / payloadBytes;
    }

    long liveBytes() {
      return payloadBytes - deadBytes;
    }
  }

  CollectionPolicy {
    if (!(deadFraction > 0 && deadFraction <= 1) || !(deadShare > 0 && deadShare <= 1)) {
      throw new IllegalArgumentException(
          "dead fraction " + deadFraction + ", overall " + deadShare + ": outside 0 (exclusive) to 1");
    }
    if (outputBytes < 1 || maxVictims < 1) {
      throw new IllegalArgumentException("output " + outputBytes + " bytes, victims " + maxVictims + ": below 1");
    }
  }

  /// The same with another threshold.
  CollectionPolicy withDeadFraction(double fraction) {
    return new CollectionPolicy(fraction, deadShare, outputBytes, maxVictims);
  }

  /// Ids of the segments to collect together, deadest first; empty when none is worth it.
  List<Integer> pick(List<Candidate> candidates) {
    List<Candidate> worth = new ArrayList<>(candidates);
    double lowest = excessBytes(candidates) > 0 ? Math.min(deadFraction, deadShare) : deadFraction;
    worth.removeIf(candidate -> candidate.deadFraction() < lowest);
    worth.sort(Comparator.comparingDouble((Candidate c) -> -c.deadFraction()).thenComparingInt(Candidate::id));
    if (worth.stream().anyMatch(Candidate::isKnownDead)) {
      // These need no scan, and should not wait for one.
      return worth.stream().filter(Candidate::isKnownDead).map(Candidate::id).toList();
    }
    List<Integer> picked = new ArrayList<>();
    long moved = 0;
    for (Candidate candidate : worth) {
      if (!picked.isEmpty() && (picked.size() == maxVictims || moved + candidate.liveBytes() > outputBytes)) {
        break;
      }
      picked.add(candidate.id());
      moved += candidate.liveBytes();
    }
    return List.copyOf(picked);
  }

  /// Why segments were picked, the deadest of which is `first`; for people.
  String reason(Candidate first) {
    boolean isDueAlone = first.deadFraction() >= deadFraction;
    return String.format(Locale.ROOT, "segment %d is %.0f %% dead (%s %.0f %%)", first.id(), 100 * first.deadFraction(),
        isDueAlone ? "trigger" : "the whole log is above", 100 * (isDueAlone ? deadFraction : deadShare));
  }

  /// Dead bytes beyond the share of all segments that may be dead; 0 when it is not exceeded.
  private long excessBytes(List<Candidate> candidates) {
    long payload = 0;
    long dead = 0;
    for (Candidate candidate : candidates) {
      payload += candidate.payloadBytes();
      dead += candidate.deadBytes();
    }
    return Math.max(0, dead - (long) (deadShare * payload));
  }

  /// The backlog: bytes of all segments that are worth collecting by themselves, and the dead bytes that would still
  /// be beyond the share afterwards.
  long debtBytes(List<Candidate> candidates) {
    long dueBytes = 0;
    List<Candidate> afterwards = new ArrayList<>();
    for (Candidate candidate : candidates) {
      boolean isDue = candidate.deadFraction() >= deadFraction;
      dueBytes += isDue ? candidate.payloadBytes() : 0;
      afterwards.add(isDue ? new Candidate(candidate.id(), candidate.liveBytes(), 0) : candidate);
    }
    return dueBytes + excessBytes(afterwards);
  }
}
