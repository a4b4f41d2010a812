package org.rumbench.lsm.core;

import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.RecordView;
import org.rumbench.lsm.memtable.Memtable;
import org.rumbench.lsm.record.Candidate;
import org.rumbench.lsm.state.MemtableSlot;
import org.rumbench.lsm.state.TreeState;
import org.rumbench.lsm.table.GrowingBuffer;
import org.rumbench.runtime.Invariant;
import org.rumbench.storage.IoPurpose;

/// A batch of pointer moves on its way into the tree, checked together and logged as one unit. One caller at a time;
/// reusable, allocates nothing once its buffers have grown.
///
/// The look-ups, which may read tables, run concurrently with writes. Under the writer's claim, only what has been
/// written since then is checked. That is all in the active memtable; if the memtable has been switched in the
/// meantime, everything is checked again.
final class PointerMoves {
  private final TreeParts<?> tree;
  private final PointReader reader;
  private final RecordView view = new RecordView();
  private final Candidate newer = new Candidate();
  private final GrowingBuffer records = new GrowingBuffer(4 * 1024);
  private final UnsafeBuffer source = new UnsafeBuffer(new byte[0]);

  /// For each move that is still valid: where its record starts and ends.
  private int[] places = new int[64];
  private int count;
  private int lengthBytes;
  private long lowestVersion;
  private long highestVersion;
  private long checkedSequence;
  private @Nullable MemtableSlot checkedSlot;

  PointerMoves(TreeParts<?> tree, PointReader reader) {
    this.tree = tree;
    this.reader = reader;
  }

  /// Reports the moves that were applied.
  void report(MovedPointers moved) {
    for (int i = 0; i < count; i++) {
      moved.onMoved(places[2 * i]);
    }
  }

  /// Keeps the moves whose old pointer is the one that a read finds now.
  void check(DirectBuffer moves, int offset, int limit, int oldLength) {
    source.wrap(moves, 0, limit);
    count = 0;
    lengthBytes = 0;
    lowestVersion = Long.MAX_VALUE;
    highestVersion = Long.MIN_VALUE;
    TreeState<?> state = tree.states().acquire();
    try {
      // First the state, then the sequence, as for every read.
      checkedSlot = state.active();
      checkedSequence = tree.visibleSequence();
      int at = offset;
      while (at < limit) {
        int end = view.wrap(source, at, limit);
        Invariant.check(end > at && end + oldLength <= limit, "a move is a record and a pointer", at, limit);
        if (reader.isWinner(state, checkedSequence, view, source, end, oldLength, IoPurpose.COLLECTION_LOOKUP)) {
          keep(at, end);
        }
        at = end + oldLength;
      }
    } finally {
      state.close();
    }
  }

  private void keep(int start, int end) {
    if (2 * count == places.length) {
      places = Arrays.copyOf(places, 2 * places.length);
    }
    places[2 * count] = start;
    places[2 * count + 1] = end;
    count++;
    lengthBytes += end - start;
    lowestVersion = Math.min(lowestVersion, view.version());
    highestVersion = Math.max(highestVersion, view.version());
  }

  /// Under the claim: drops the moves that a write has superseded since the check, and encodes the others.
  void confirm(long lastSequence) {
    records.clear();
    int confirmed = 0;
    for (int i = 0; i < count; i++) {
      int start = places[2 * i];
      int end = places[2 * i + 1];
      if (lastSequence == checkedSequence || isStillWinner(start, end)) {
        records.putBytes(source, start, end - start);
        places[2 * confirmed] = start;
        places[2 * confirmed + 1] = end;
        confirmed++;
      }
    }
    count = confirmed;
  }

  private boolean isStillWinner(int start, int end) {
    MemtableSlot slot = checkedSlot;
    if (slot == null) {
      throw new IllegalStateException("moves are confirmed after they were checked");
    }
    Memtable memtable = slot.memtable();
    view.wrap(source, start, end);
    newer.clear();
    memtable.lookup(source, view.keyOffset(), view.keyLength(), Long.MAX_VALUE, newer);
    boolean isBeaten = newer.isFound() && newer.sequence() > checkedSequence && newer.version() >= view.version();
    return !isBeaten
        && memtable.rangeTombstones().versionOver(source, view.keyOffset(), view.keyLength(), Long.MAX_VALUE)
            <= view.version();
  }

  /// Whether the moves were checked against this active memtable.
  boolean isCheckedIn(MemtableSlot slot) {
    return slot == checkedSlot;
  }

  /// Number of valid moves.
  int count() {
    return count;
  }

  /// Encoded length of their records, before [#confirm].
  int lengthBytes() {
    return lengthBytes;
  }

  /// The confirmed records.
  GrowingBuffer records() {
    return records;
  }

  long lowestVersion() {
    return lowestVersion;
  }

  long highestVersion() {
    return highestVersion;
  }
}
