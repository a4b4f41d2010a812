package org.rumbench.study.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.rumbench.result.Event;
import org.rumbench.result.EventKind;

class BackgroundOverlapTest {
  private static Event event(EventKind kind, String node, double beginSeconds, double endSeconds) {
    return new Event(kind, "run", node, beginSeconds, endSeconds, 0, 0);
  }

  /// Within the phase, a works from 10 to 14 and b from 13 to 17; c does nothing.
  @Test
  void countsEachNodeOnceAndOnlyWithinThePhase() {
    List<Event> events = List.of(
        event(EventKind.COMPACTION, "a", 5, 14), event(EventKind.FLUSH, "a", 11, 12),
        event(EventKind.MERGE, "b", 13, 17), event(EventKind.GC_PAUSE, "c", 10, 20));
    assertThat(BackgroundOverlap.of(events, 3, 10, 20)).isEqualTo(new BackgroundOverlap(8.0 / 3 / 10, 2.0 / 16));
  }
}
