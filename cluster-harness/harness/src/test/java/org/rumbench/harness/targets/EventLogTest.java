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

  /// The thread that ends a stall may reach the listener before the one that began it.
  @Test
  void aStallKeepsItsDurationWhenItsEndOvertakesItsBegin() {
    EventLog log = new EventLog();
    EngineListener listener = log.listener("n");
    listener.onEvent(new EngineEvent.StallEnded(12, 2));
    listener.onEvent(new EngineEvent.StallBegan(10, "backlog"));
    listener.onEvent(new EngineEvent.StallBegan(500, "backlog"));
    listener.onEvent(new EngineEvent.StallEnded(503, 3));
    assertThat(log.pieces()).containsExactly(
        new EventLog.Piece(EventKind.STALL, "n", 10, 12, 0, 0, null),
        new EventLog.Piece(EventKind.STALL, "n", 500, 503, 0, 0, null));
  }

  /// A compaction that finds no room has no end, and the engine tries it again later.
  @Test
  void anAbandonedCompactionLengthensNoLaterOne() {
    EventLog log = new EventLog();
    EngineListener listener = log.listener("n");
    listener.onEvent(new EngineEvent.CompactionBegan(1, 0, 1, 900));
    listener.onEvent(new EngineEvent.CompactionBegan(50, 0, 1, 900));
    listener.onEvent(new EngineEvent.CompactionEnded(53, 0, 1, 900, 800));
    listener.onEvent(new EngineEvent.CompactionBegan(90, 0, 1, 700));
    listener.onEvent(new EngineEvent.CompactionEnded(92, 0, 1, 700, 600));
    assertThat(log.pieces()).extracting(EventLog.Piece::beginNanos).containsExactly(50L, 90L);
  }

  /// RocksDB knows the size of the inputs only at the end.
  @Test
  void compactionsOfUnknownSizeEndInTheOrderOfTheirBegins() {
    EventLog log = new EventLog();
    EngineListener listener = log.listener("n");
    listener.onEvent(new EngineEvent.CompactionBegan(1, 0, 1, 0));
    listener.onEvent(new EngineEvent.CompactionBegan(2, 0, 1, 0));
    listener.onEvent(new EngineEvent.CompactionEnded(5, 0, 1, 900, 800));
    listener.onEvent(new EngineEvent.CompactionEnded(6, 0, 1, 700, 600));
    assertThat(log.pieces()).extracting(EventLog.Piece::beginNanos).containsExactly(1L, 2L);
  }
}
