package org.rumbench.analysis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The significance level of `compare`, and its correction for the number of tests.
public final class Comparison {
  /// Corrected p-value below which a difference counts.
  public static final double SIGNIFICANCE = 0.05;

  private Comparison() {}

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
}
