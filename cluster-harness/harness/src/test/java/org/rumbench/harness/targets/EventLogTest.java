package org.rumbench.harness.targets;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.EngineListener;
import org.rumbench.result.Compaction;
import org.rumbench.result.EventKind;

class EventLogTest {
  @Test
  void aMoveDuringAMergeKeepsItsOwnTimesAndReadsNothing() {
    EventLog log = new EventLog();
    EngineListener listener = log.listener("n");
    listener.onEvent(new EngineEvent.CompactionBegan(1, 0, 5, 900));
    listener.onEvent(new EngineEvent.CompactionBegan(2, 5, 6, 100));
    listener.onEvent(new EngineEvent.CompactionEnded(3, 5, 6, 100, 0, EngineEvent.Action.MOVE, "full"));
    listener.onEvent(new EngineEvent.CompactionEnded(9, 0, 5, 900, 800));
    assertThat(log.pieces()).containsExactly(
        new EventLog.Piece(EventKind.COMPACTION, "n", 2, 3, 0, 0, new Compaction("move", 5, 6, 100, "full")),
        new EventLog.Piece(EventKind.COMPACTION, "n", 1, 9, 900, 800, new Compaction("merge", 0, 5, 900, "")));
  }
}
