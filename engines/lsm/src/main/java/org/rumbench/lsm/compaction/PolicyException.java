package org.rumbench.lsm.compaction;

import org.jspecify.annotations.Nullable;

/// A compaction policy broke a [CompactionRule]. Nothing of the decision was carried out.
public final class PolicyException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  PolicyException(String policy, CompactionRule rule, String detail, @Nullable Throwable cause) {
    super("compaction policy " + policy + " breaks rule " + rule + ": " + detail, cause);
  }
}
