package org.rumbench.lsm.compaction;

/// What the tree requires of every policy. The order of runs is not among the rules: reads and merges compare
/// versions, so any tables may be merged.
public enum CompactionRule {
  /// Every input is a table of the given shape, unaltered and listed once.
  KNOWN_INPUTS,
  /// No input is being read by a running compaction.
  IDLE_INPUTS,
  /// Levels are 0 to 63, the tier is not negative, the output size is positive, and cuts ascend.
  VALID_OUTPUT,
  /// The tables of a sorted run never overlap, counting the outputs of running compactions.
  DISJOINT_RUN,
  /// Dropped tables hold only purgeable tombstones and expired values, and shadow nothing in other tables.
  SAFE_DROP,
  /// A full compaction merges every table, and is not declined when forced.
  COMPLETE_FULL,
  /// Without new data, the policy eventually finds nothing to do.
  TERMINATION,
  /// The policy neither throws nor returns null.
  NO_EXCEPTION
}
