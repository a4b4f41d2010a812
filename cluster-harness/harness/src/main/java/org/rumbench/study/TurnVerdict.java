package org.rumbench.study;

/// What the parent knows about a cell's latest turn. Whether a disturbed round is dropped depends on how many there
/// are, so only the last verdict of a phase says which turns count.
///
/// @param round     how the round of that turn went
/// @param worstKept the worst rounds that the percentiles include if the phase ends now
public record TurnVerdict(Round round, Round worstKept) {
  /// The verdict where no round is dropped.
  public static final TurnVerdict KEEP_ALL = new TurnVerdict(Round.CLEAN, Round.LOST);

  /// How a round went, from best to worst.
  public enum Round {
    /// Nothing outside the cells disturbed it.
    CLEAN,
    /// Other load or a short pause disturbed it.
    DISTURBED,
    /// It fell into a long pause of the machine.
    LOST
  }

  /// Whether the percentiles include such rounds.
  public boolean keeps(Round other) {
    return other.compareTo(worstKept) <= 0;
  }
}
