package org.rumbench.harness.cell;

/// Where other cells run while a cell does.
public enum Neighbours {
  /// None runs, except in turns.
  NONE,
  /// In other processes, so the kernel's counters of its process are its own.
  OTHER_PROCESSES,
  /// Also in its JVM, which is a [SharedJvm].
  SAME_JVM
}
