package org.rumbench.engine.cost;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// How often keys are chosen, as a few groups of equally popular keys.
public record Popularity(List<Group> groups) {
  private static final double RANKS_RATIO = 2;

  /// `keys` keys, each of which one operation chooses with `probability`.
  public record Group(double keys, double probability) {
    /// The chance that `draws` operations choose a given key at least once.
    public double chosen(double draws) {
      return -Math.expm1(-probability * draws);
    }
  }

  /// Drops empty groups.
  public Popularity {
    groups = groups.stream().filter(group -> group.keys() > 0).toList();
  }

  /// Every key is equally likely.
  public static Popularity uniform(double keys) {
    return new Popularity(List.of(new Group(keys, 1 / keys)));
  }

  /// The fraction `hotKeys` of the keys gets the fraction `hotOperations` of the operations.
  public static Popularity hotspot(double keys, double hotKeys, double hotOperations) {
    double hot = keys * hotKeys;
    return hot < 1 || hot >= keys
        ? uniform(keys)
        : new Popularity(
            List.of(new Group(hot, hotOperations / hot), new Group(keys - hot, (1 - hotOperations) / (keys - hot))));
  }

  /// Zipf's law over `ranks` ranks. Ranks beyond the keys are spread evenly over all
  /// keys, as YCSB's hashing does.
  public static Popularity zipfian(double keys, double ranks, double exponent) {
    double last = Math.max(keys, ranks);
    double total = weight(0, last, exponent);
    double spread = weight(keys, last, exponent) / keys;
    List<Group> groups = new ArrayList<>();
    double from = 0;
    while (from < keys) {
      double to = Math.min(keys, from * RANKS_RATIO + 1);
      groups.add(new Group(to - from, (weight(from, to, exponent) / (to - from) + spread) / total));
      from = to;
    }
    return new Popularity(groups);
  }

  private static double weight(double from, double to, double exponent) {
    if (Math.abs(exponent - 1) < 1e-9) {
      return Math.log((to + 0.5) / (from + 0.5));
    }
    return (Math.pow(to + 0.5, 1 - exponent) - Math.pow(from + 0.5, 1 - exponent)) / (1 - exponent);
  }

  /// The expected number of distinct keys in `draws` operations.
  public double distinct(double draws) {
    return sum(group -> group.chosen(draws));
  }

  /// The sum of a value over all keys.
  public double sum(ToDoubleFunction<Group> perKey) {
    double sum = 0;
    for (Group group : groups) {
      sum += group.keys() * perKey.applyAsDouble(group);
    }
    return sum;
  }
}
