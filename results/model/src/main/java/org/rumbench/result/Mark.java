package org.rumbench.result;

import org.jspecify.annotations.Nullable;

/// Warning on a cell with its reason and its scope. Read the scope from [#scoped], which also has that of older runs.
///
/// @param kind kind of the warning.
/// @param reason reason with its figures, in one sentence.
/// @param cause what brought it about, for a kind that has several causes.
/// @param phase the phase to which it is limited.
/// @param study the study to whose metrics it is limited.
/// @param remedy a setting that would lift it, as `key=value`, where only the cell knows one.
public record Mark(
    MarkKind kind,
    String reason,
    @Nullable MarkCause cause,
    @Nullable String phase,
    @Nullable String study,
    @Nullable String remedy) {

  /// A warning without a remedy.
  public Mark(MarkKind kind, String reason, @Nullable MarkCause cause, @Nullable String phase, @Nullable String study) {
    this(kind, reason, cause, phase, study, null);
  }

  /// A warning without a cause, on the whole cell.
  public Mark(MarkKind kind, String reason) {
    this(kind, reason, null, null, null);
  }

  /// A warning with a cause, on the whole cell.
  public Mark(MarkKind kind, MarkCause cause, String reason) {
    this(kind, reason, cause, null, null);
  }

  /// This warning, limited to a phase.
  public Mark inPhase(String name) {
    return new Mark(kind, reason, cause, name, study, remedy);
  }

  /// This warning, limited to the metrics of a study.
  public Mark ofStudy(String name) {
    return new Mark(kind, reason, cause, phase, name, remedy);
  }

  /// This warning in other words.
  public Mark withReason(String words) {
    return new Mark(kind, words, cause, phase, study, remedy);
  }

  /// This warning with a setting that would lift it.
  public Mark withRemedy(String key, long value) {
    return new Mark(kind, reason, cause, phase, study, key + "=" + value);
  }

  /// This warning as the present release would have stored it. Older ones have cause and scope only in their reason,
  /// and call unsettled amplification [MarkKind#NOT_STEADY].
  public Mark scoped() {
    return cause == null && phase == null && study == null ? OlderMarks.scoped(this) : this;
  }
}
