package org.rumbench.result;

import org.jspecify.annotations.Nullable;

/// What a compaction, a segment merge or a value-log collection did, and why.
///
/// @param action merge, move or drop; only a merge reads its inputs.
/// @param fromLevel level of the first inputs; absent without levels.
/// @param toLevel level of the outputs; absent without levels.
/// @param inputBytes size of the inputs, whether read or not.
/// @param reason the policy's explanation; empty if the engine gives none.
public record Compaction(
    String action, @Nullable Integer fromLevel, @Nullable Integer toLevel, long inputBytes, String reason) {

  /// The action with its levels, such as `merge L0 to L6`.
  public String title() {
    if (fromLevel == null) {
      return action;
    }
    return action + (fromLevel.equals(toLevel) ? " in L" : " L" + fromLevel + " to L") + toLevel;
  }
}
