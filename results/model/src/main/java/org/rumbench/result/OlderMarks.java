package org.rumbench.result;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads cause and scope from the sentences of releases that stored no others. Stateless.
final class OlderMarks {
  private static final Pattern PHASE = Pattern.compile("(?:driver \\d+: )?(?:(?:rate|throughput) of )?phase ([^ :]+)");
  private static final Pattern STUDY = Pattern.compile("study ([a-z0-9-]+):");
  private static final Pattern AMPLIFICATION = Pattern.compile("(?:driver \\d+: )?amplification:");

  private OlderMarks() {}

  /// It names only the causes on which a decision depends.
  static Mark scoped(Mark mark) {
    String reason = mark.reason();
    String phase = groupAtStart(PHASE, reason);
    if (mark.kind() != MarkKind.NOT_STEADY) {
      boolean isLate = mark.kind() == MarkKind.DISTURBED && reason.contains(" late (p99)");
      return new Mark(mark.kind(), reason, isLate ? MarkCause.SCHEDULING_DELAY : null, phase, null);
    }
    String study = groupAtStart(STUDY, reason);
    boolean isUnsettled = study != null || AMPLIFICATION.matcher(reason).lookingAt();
    MarkCause cause = null;
    if (reason.contains("backlog")) {
      cause = MarkCause.BACKLOG;
    } else if (reason.startsWith("rate of phase ")) {
      cause = MarkCause.DRIFT;
    }
    return new Mark(isUnsettled ? MarkKind.UNSETTLED : MarkKind.NOT_STEADY, reason, cause, phase, study);
  }

  private static @Nullable String groupAtStart(Pattern pattern, String reason) {
    Matcher matcher = pattern.matcher(reason);
    return matcher.lookingAt() ? matcher.group(1) : null;
  }
}
