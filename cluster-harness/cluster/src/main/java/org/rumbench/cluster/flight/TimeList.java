package org.rumbench.cluster.flight;

import org.jspecify.annotations.Nullable;

/// Requests sorted by when they are due: a linked list through the requests themselves. Adding is O(1) for one that is
/// due last or first.
final class TimeList {
  private @Nullable InFlight first;
  private @Nullable InFlight last;

  @Nullable InFlight first() {
    return first;
  }

  void add(InFlight request) {
    InFlight before = lastDueBy(request.dueNanos);
    InFlight after = before == null ? first : before.later;
    request.earlier = before;
    request.later = after;
    if (before == null) {
      first = request;
    } else {
      before.later = request;
    }
    if (after == null) {
      last = request;
    } else {
      after.earlier = request;
    }
  }

  /// Searches from the nearer end: a speculative retry is due long before the reads that have had theirs.
  private @Nullable InFlight lastDueBy(long dueNanos) {
    InFlight before = last;
    if (first != null && last != null && dueNanos - first.dueNanos < last.dueNanos - dueNanos) {
      before = null;
      for (InFlight next = first; next != null && next.dueNanos - dueNanos <= 0; next = next.later) {
        before = next;
      }
    }
    while (before != null && before.dueNanos - dueNanos > 0) {
      before = before.earlier;
    }
    return before;
  }

  void remove(InFlight request) {
    InFlight before = request.earlier;
    InFlight after = request.later;
    if (before == null) {
      first = after;
    } else {
      before.later = after;
    }
    if (after == null) {
      last = before;
    } else {
      after.earlier = before;
    }
    request.earlier = null;
    request.later = null;
  }
}
