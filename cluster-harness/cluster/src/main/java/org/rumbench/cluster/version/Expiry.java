package org.rumbench.cluster.version;

/// When a value with a TTL expires. An expiry is a wall time in milliseconds; 0 means never.
///
/// Expiry hides a value at the coordinator's clock, but destroys it only at the [Fence], which every member's clock has
/// passed. A replica never uses its own clock: an expired value reads as a tombstone, which read repair would spread.
public final class Expiry {
  /// The longest TTL: 100 years.
  public static final long MAX_TTL_MILLIS = 36_500 * 86_400_000L;

  private Expiry() {}

  /// The expiry of a write. It counts from the version, so every retry and every coordinator arrives at the same one.
  public static long of(long version, long ttlMillis) {
    return ttlMillis == 0 ? 0 : HybridTime.millisOf(version) + ttlMillis;
  }

  /// Whether a value with this expiry has expired at a wall time.
  public static boolean hasPassed(long expiryMillis, long nowMillis) {
    return expiryMillis != 0 && expiryMillis <= nowMillis;
  }

  /// The milliseconds of a TTL typed in seconds. Throws [IllegalArgumentException] with one line for the user.
  public static long parseTtlMillis(String seconds) {
    long millis = seconds.matches("[0-9]{1,10}(\\.[0-9]{1,3})?") ? Math.round(Double.parseDouble(seconds) * 1e3) : 0;
    if (millis < 1 || millis > MAX_TTL_MILLIS) {
      throw new IllegalArgumentException("a TTL is a number of seconds from 0.001 to 100 years, such as 60 or 0.5");
    }
    return millis;
  }
}
