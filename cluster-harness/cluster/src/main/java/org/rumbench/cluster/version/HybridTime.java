package org.rumbench.cluster.version;

import org.rumbench.runtime.Clock;

/// A client's source of last-write-wins versions: hybrid logical time.
///
/// A version is a positive 64-bit number, compared as signed: 42 bits of wall-clock milliseconds (to the year 2109), 11
/// bits of counter, 10 bits of tag. Each version from [#next] is higher than all that it has returned or observed,
/// whatever the clock says, and follows the wall clock while that runs forward. The counter starts at the elapsed
/// fraction of the millisecond, so equal clocks order the writes of different clients to the microsecond. More than
/// 2048 versions in one millisecond continue into the next.
///
/// Clients make versions, not coordinators. So a write can be sent again, even through another coordinator, and stays
/// the same write, and a coordinator that receives it late does not make it newer. Tags distinguish clients; if two
/// clients have the same tag and write one key at the same moment, coordinators let the greater value win and engines the later
/// arrival, so that replicas may differ until they are repaired. Clients of one process get tags of their own. One owner.
///
/// Replicas refuse a version that [#isTooFarAhead] of their clocks, and clients do not follow such a
/// version. Nodes report the newest version that they know ([VersionHorizon]). Clocks decide only between two
/// clients that write one key within less time than such a report takes, as in every store where the last write wins.
///
/// Source: Kulkarni et al., *Logical Physical Clocks*, OPODIS 2014. Differs from the paper: the counter is folded into
/// one number with the time.
public final class HybridTime {
  /// Bits of the tag.
  public static final int TAG_BITS = 10;
  /// Bits of the counter.
  public static final int COUNTER_BITS = 11;
  /// How far ahead of a replica's clock a version may be.
  public static final long MAX_AHEAD_MILLIS = 60_000;

  /// How far apart the clocks of healthy nodes may be.
  private static final long MOST_APART_MILLIS = 3_000;
  private static final int MILLIS_SHIFT = TAG_BITS + COUNTER_BITS;
  private static final long MAX_MILLIS = Long.MAX_VALUE >>> MILLIS_SHIFT;
  private static final long SECOND = 1_000L << COUNTER_BITS;

  private static final long LEAST_STEP_MILLIS = 1_000;
  /// A step of the wall clock that has lasted this long is taken for a correction.
  private static final long STEP_TRUSTED_AFTER_MILLIS = 600_000;

  private final Clock clock;
  private final long tag;
  /// Milliseconds and counter of the newest version made or seen.
  private long last;
  /// The same for the newest version that some replica holds.
  private long held;
  /// The same for the newest version that replicas refused.
  private long refused;
  /// The same for the newest version that some replicas refused and another may have taken.
  private long left;
  /// The wall clock minus the monotonic clock before any recent step, and when that was last measured.
  private long steadyOffsetMillis;
  private long steadyAtMillis;

  /// The versions of one client; only the lowest [#TAG_BITS] bits of `tag` count.
  public HybridTime(Clock clock, int tag) {
    this.clock = clock;
    this.tag = tag & ((1 << TAG_BITS) - 1);
    this.steadyAtMillis = clock.nanos() / 1_000_000;
    this.steadyOffsetMillis = clock.wallMillis() - steadyAtMillis;
  }

  /// Whether a version is too far ahead for all later ones to follow it: a replica with a slower clock might refuse them.
  public boolean isAhead(long version) {
    return isTooFarAhead(version, steadyMillis() - MOST_APART_MILLIS);
  }

  /// The wall time without a recent forward step. If that is undone, replicas would refuse every write of a client that
  /// had followed a version because of it.
  private long steadyMillis() {
    long monotonicMillis = clock.nanos() / 1_000_000;
    long offsetMillis = clock.wallMillis() - monotonicMillis;
    if (Math.abs(offsetMillis - steadyOffsetMillis) < LEAST_STEP_MILLIS
        || monotonicMillis - steadyAtMillis > STEP_TRUSTED_AFTER_MILLIS) {
      steadyOffsetMillis = offsetMillis;
      steadyAtMillis = monotonicMillis;
    }
    return monotonicMillis + Math.min(offsetMillis, steadyOffsetMillis);
  }

  /// Returns a new version, higher than every one made or seen here.
  public long next() {
    long now = now();
    forgetRefused(now);
    last = Math.max(last + 1, now);
    return last << TAG_BITS | tag;
  }

  private long now() {
    long micros = Math.clamp(clock.wallMicros(), 0, MAX_MILLIS * 1_000);
    return ((micros / 1_000) << COUNTER_BITS) + ((micros % 1_000) << COUNTER_BITS) / 1_000;
  }

  private void forgetRefused(long now) {
    if (refused > held && last - now > SECOND) {
      // The clock was wrong and is right again. No replica has taken the versions made meanwhile, except perhaps one
      // whose clock is a little ahead of the others'.
      boolean isTakenPerhaps = left - now <= (MAX_AHEAD_MILLIS + MOST_APART_MILLIS) << COUNTER_BITS;
      last = isTakenPerhaps ? Math.max(held, left) : held;
      refused = 0;
      left = 0;
    }
  }

  /// Returns a new version for a key that some replica holds with `version`; higher than that one.
  ///
  /// If that one is too far ahead of this client's clock, versions made later do not follow: replicas may refuse this
  /// one, and would refuse them too. The caller then passes the result with its next write of that key.
  public long nextAfter(long version) {
    forgetRefused(now());
    long seen = version >> TAG_BITS;
    if (!isAhead(version)) {
      observe(version);
    }
    return seen <= last || seen < now() ? next() : (seen + 1) << TAG_BITS | tag;
  }

  /// Whether [#next] is sure to exceed a version.
  public boolean hasPassed(long version) {
    return version >> TAG_BITS <= last;
  }

  /// Takes note of a version that a replica holds or may hold: one that was read, or one of a write that was not
  /// refused by all.
  public void observe(long version) {
    held = Math.max(held, version >> TAG_BITS);
    last = Math.max(last, held);
  }

  /// Takes note of the newest version that a node knows; ignored if it is too far ahead of this client's clock. One
  /// that is nearly so is followed only as far as every healthy replica accepts.
  public void follow(long version) {
    long wallMillis = steadyMillis();
    if (!isTooFarAhead(version, wallMillis)) {
      observe(Math.min(version, lastOf(wallMillis + MAX_AHEAD_MILLIS - MOST_APART_MILLIS)));
    }
  }

  /// Takes note that replicas refused a version made here because it was too far ahead; `isLeft` if another replica may
  /// have taken it. Says nothing of this client's clock if the version was made by [#nextAfter] alone.
  public void refused(long version, boolean isLeft) {
    if (!hasPassed(version)) {
      return;
    }
    refused = Math.max(refused, version >> TAG_BITS);
    if (isLeft) {
      left = refused;
    }
  }

  /// Whether a version is further ahead of a wall time than a replica accepts.
  public static boolean isTooFarAhead(long version, long wallMillis) {
    return millisOf(version) - wallMillis(wallMillis) > MAX_AHEAD_MILLIS;
  }

  /// The wall milliseconds in a version.
  public static long millisOf(long version) {
    return version >> MILLIS_SHIFT;
  }

  /// The highest version of a wall time.
  static long lastOf(long millis) {
    return (wallMillis(millis) << MILLIS_SHIFT) | ((1L << MILLIS_SHIFT) - 1);
  }

  /// The version that is as many milliseconds older than another one; 0 if there is none.
  static long earlier(long version, long millis) {
    return Math.max(0, version - (millis << MILLIS_SHIFT));
  }

  private static long wallMillis(long reading) {
    return Math.clamp(reading, 0, MAX_MILLIS);
  }
}
