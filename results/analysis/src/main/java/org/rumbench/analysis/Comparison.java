package org.rumbench.analysis;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Pairwise rank-sum tests of designs on one metric, with Holm's correction for the number of pairs.
///
/// So few repeats that even samples without overlap would stay above the bound prove nothing by an unremarkable
/// p-value. Such a pair is not tested; it says how many repeats it needs.
public final class Comparison {
  /// Corrected p-value below which a difference counts.
  public static final double SIGNIFICANCE = 0.05;

  private Comparison() {}

  /// What can be said of a pair.
  public enum Verdict {
    /// The designs differ.
    DIFFERENT,
    /// The test could have found a difference, and found none.
    NO_DIFFERENCE_FOUND,
    /// With so few repeats the test finds nothing, however large the difference.
    CANNOT_DECIDE
  }

  /// What came out for one pair.
  ///
  /// @param first one design
  /// @param second the other
  /// @param medianRatio median of the second over median of the first
  /// @param correctedPValue two-sided p-value after Holm's correction over all pairs; null when the pair was not tested
  /// @param neededRepeats repeats of every design with which the test can find a difference between each two of them
  public record Pair(
      String first, String second, double medianRatio, @Nullable Double correctedPValue, int neededRepeats) {
    /// The verdict.
    public Verdict verdict() {
      return correctedPValue == null
          ? Verdict.CANNOT_DECIDE
          : correctedPValue < SIGNIFICANCE ? Verdict.DIFFERENT : Verdict.NO_DIFFERENCE_FOUND;
    }

    /// The verdict for people, with what is missing.
    public String words() {
      return switch (verdict()) {
        case DIFFERENT -> "different";
        case NO_DIFFERENCE_FOUND -> "no difference found";
        case CANNOT_DECIDE -> "cannot decide: too few repeats";
      };
    }
  }

  /// Compares every pair of designs in the order given; designs without values are left out.
  public static List<Pair> pairs(SequencedMap<String, double[]> valuesByDesign) {
    List<Map.Entry<String, double[]>> designs =
        valuesByDesign.entrySet().stream().filter(entry -> entry.getValue().length > 0).toList();
    List<Designs> all = new ArrayList<>();
    for (int i = 0; i < designs.size(); i++) {
      for (int j = i + 1; j < designs.size(); j++) {
        all.add(new Designs(designs.get(i).getKey(), designs.get(j).getKey(),
            new SamplePair(designs.get(i).getValue(), designs.get(j).getValue())));
      }
    }
    List<OptionalDouble> corrected = correctedPValues(all.stream().map(Designs::values).toList());
    List<Pair> pairs = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      Designs each = all.get(i);
      OptionalDouble pValue = corrected.get(i);
      pairs.add(new Pair(each.first, each.second, each.values.medianRatio(),
          pValue.isPresent() ? pValue.getAsDouble() : null, neededRepeats(all.size())));
    }
    return List.copyOf(pairs);
  }

  /// Returns the p-value of each pair after Holm's correction over all of them; empty where the test could find nothing,
  /// however large the difference.
  static List<OptionalDouble> correctedPValues(List<SamplePair> pairs) {
    // A pair that could not differ even as the only one is no candidate, so it costs the others nothing.
    List<SamplePair> candidates = pairs.stream().filter(each -> each.leastPValue() < SIGNIFICANCE).toList();
    double[] least = holm(candidates.stream().mapToDouble(SamplePair::leastPValue).toArray());
    double[] corrected = Arrays.stream(least).anyMatch(each -> each < SIGNIFICANCE)
        ? holm(candidates.stream().mapToDouble(SamplePair::pValue).toArray())
        : least;
    List<OptionalDouble> pValues = new ArrayList<>();
    for (SamplePair each : pairs) {
      int index = candidates.indexOf(each);
      boolean isDecidable = index >= 0 && least[index] < SIGNIFICANCE;
      pValues.add(isDecidable ? OptionalDouble.of(corrected[index]) : OptionalDouble.empty());
    }
    return pValues;
  }

  /// Returns the fewest repeats of each design with which so many pairs can all turn out different.
  public static int neededRepeats(int pairs) {
    int repeats = 1;
    while (pairs * RankSumTest.leastPValue(repeats, repeats) >= SIGNIFICANCE) {
      repeats++;
    }
    return repeats;
  }

  /// Returns p-values after Holm's step-down correction, in the order given.
  public static double[] holm(double[] pValues) {
    List<Integer> order = new ArrayList<>();
    for (int i = 0; i < pValues.length; i++) {
      order.add(i);
    }
    order.sort(Comparator.comparingDouble(i -> pValues[i]));
    double[] corrected = new double[pValues.length];
    double running = 0;
    for (int rank = 0; rank < pValues.length; rank++) {
      int index = order.get(rank);
      running = Math.max(running, Math.min(1, pValues[index] * (pValues.length - rank)));
      corrected[index] = running;
    }
    return corrected;
  }

  /// Two designs with their values.
  private record Designs(String first, String second, SamplePair values) {}
}
