package org.rumbench.harness.advise;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;

/// The used fraction of each limit of a node, measured or forecast. The highest decides.
public record Utilisation(Map<Limit, Double> shares) {
  /// Needs at least one limit. Of equal shares, that of the earlier limit counts as the highest.
  public Utilisation {
    shares = Collections.unmodifiableMap(new EnumMap<>(shares));
  }

  /// As a device counts it: one without token buckets reports its busy time as both shares.
  public static Utilisation ofDisk(double iopsShare, double bandwidthShare) {
    return new Utilisation(iopsShare == bandwidthShare
        ? Map.of(Limit.BUSY_TIME, iopsShare)
        : Map.of(Limit.REQUESTS, iopsShare, Limit.BYTES, bandwidthShare));
  }

  /// The tightest limit.
  public Limit limit() {
    return Collections.max(shares.entrySet(), Map.Entry.comparingByValue()).getKey();
  }

  /// The used fraction of the tightest limit.
  public double highest() {
    return Collections.max(shares.values());
  }

  /// The load that reaches the tightest limit, if this is the utilisation at `operationsPerSecond`.
  public double fillingLoad(double operationsPerSecond) {
    return operationsPerSecond / highest();
  }

  Utilisation times(double factor) {
    return combine(this, (share, _) -> factor * share);
  }

  Utilisation plus(Utilisation other) {
    return combine(other, Double::sum);
  }

  /// Limit by limit. One that only this or only the other has keeps its share.
  Utilisation combine(Utilisation other, DoubleBinaryOperator operator) {
    Map<Limit, Double> combined = new EnumMap<>(shares);
    other.shares.forEach((limit, share) -> combined.merge(limit, share, operator::applyAsDouble));
    return new Utilisation(combined);
  }
}
