package org.rumbench.interfaces;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.apache.commons.statistics.descriptive.Median;

/// Alternates the contestants of a row, and prints it.
final class Rounds {
  private static final String COLUMNS = "%-38s %9s %9s %-5s %6s %6s %6s%n";

  /// One contestant's work in a round. All contestants get the same round numbers, which seed their keys.
  interface Trial {
    double time(int round) throws Exception;
  }

  private Rounds() {}

  static void heading(String terms) {
    IO.print("\n" + terms);
    System.out.printf(COLUMNS, "row", "ours", "peer", "unit", "ratio", "low", "high");
  }

  static void compare(String row, String unit, int warmUps, int rounds, Trial ours, Trial peer) throws Exception {
    double[][] times = alternate(warmUps, rounds, List.of(ours, peer));
    print(row, unit, times[0], times[1]);
  }

  /// The times by contestant and measured round. The order reverses each round, so that none always goes first.
  static double[][] alternate(int warmUps, int rounds, List<Trial> trials) throws Exception {
    double[][] times = new double[trials.size()][rounds];
    List<Integer> order = new ArrayList<>(IntStream.range(0, trials.size()).boxed().toList());
    for (int round = -warmUps; round < rounds; round++) {
      for (int contestant : round % 2 == 0 ? order : order.reversed()) {
        double time = trials.get(contestant).time(round);
        if (round >= 0) {
          times[contestant][round] = time;
        }
      }
    }
    return times;
  }

  static void print(String row, String unit, double[] ours, double[] peer) {
    double[] ratios = new double[ours.length];
    Arrays.setAll(ratios, round -> ours[round] / peer[round]);
    Arrays.sort(ratios);
    System.out.printf(COLUMNS, row, median(ours), median(peer), unit, median(ratios), text(ratios[0]),
        text(ratios[ratios.length - 1]));
  }

  private static String median(double[] values) {
    return text(Median.withDefaults().withCopy(true).evaluate(values));
  }

  private static String text(double number) {
    return String.format(Locale.ROOT, "%.2f", number);
  }

  static void check(boolean isTrue, String failure) {
    if (!isTrue) {
      throw new IllegalStateException(failure);
    }
  }
}
