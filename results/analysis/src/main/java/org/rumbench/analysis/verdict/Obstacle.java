package org.rumbench.analysis.verdict;

/// Why a [PairVerdict] is undecided.
public enum Obstacle {
  /// The pair is decided, equal, or only noisy.
  NONE(""),
  TOO_WIDE("the interval is too wide to exclude a difference"),
  NEEDS_REPEATS("it takes " + PairEvidence.MIN_REPEATS + " repeats to tell a difference from noise"),
  OVERLAPPING_STEPS("no step of the rate sweep separates some designs"),
  UNEQUAL_RATES("the offered rates differ"),
  UNEQUAL_PARTS(ReplayedParts.UNEQUAL),
  DISTURBED("the machine disturbed the run"),
  FEW_COMPACTIONS("with under 10 % writes, a tail depends on which compactions the gets happen to meet"),
  FAST_DISK("the model cannot judge this disk: the simulated CPU would saturate first"),
  /// One stall decides a percentile that was measured in turns. The verdict's reason names the design.
  ONE_STALL(""),
  /// The values were not measured on equal terms. The verdict's reason says how they differ.
  UNEQUAL_TERMS("");

  private final String reason;

  Obstacle(String reason) {
    this.reason = reason;
  }

  /// A clause for a reader; empty where it depends on the pair.
  public String reason() {
    return reason;
  }
}
