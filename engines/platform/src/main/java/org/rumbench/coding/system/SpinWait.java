package org.rumbench.coding.system;

/// The CPU's hint for a spin loop, for code that may not use [Thread]. The loop must be bounded, because in a
/// simulation nothing else runs meanwhile.
public final class SpinWait {
  private SpinWait() {}

  /// Some 25 ns.
  public static void pause() {
    Thread.onSpinWait();
  }
}
