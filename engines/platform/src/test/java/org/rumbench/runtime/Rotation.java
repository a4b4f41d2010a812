package org.rumbench.runtime;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// Divides the cases of a test into four quarters. `-Drotation=Q` runs quarter Q, from 0 to 3; without it, all run.
public final class Rotation {
  /// The tag of a test that calls this class. It exempts the test from the rotation of whole classes.
  public static final String TAG = "rotating";
  /// How many there are.
  public static final int QUARTERS = 4;

  private Rotation() {}

  /// Every fourth of `cases`, or all of them.
  public static <T> List<T> of(List<T> cases) {
    return IntStream.range(0, cases.size()).filter(Rotation::includes).mapToObj(cases::get).toList();
  }

  /// Skips the test unless the quarter of `number`, modulo four, is to run.
  public static void assumeQuarter(int number) {
    assumeTrue(includes(number), "runs with -Drotation=" + Math.floorMod(number, QUARTERS));
  }

  private static boolean includes(int number) {
    return quarter().stream().allMatch(quarter -> quarter == Math.floorMod(number, QUARTERS));
  }

  /// The quarter that is to run; empty if all are.
  public static OptionalInt quarter() {
    String quarter = System.getProperty("rotation", "");
    if (!quarter.matches("[0-3]?")) {
      throw new IllegalArgumentException("-Drotation is " + quarter + "; give 0 to 3, or leave it out");
    }
    return quarter.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(quarter));
  }
}
