package org.rumbench.lsm.state;

import org.jspecify.annotations.Nullable;
import org.rumbench.lsm.memtable.Memtable;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Timer;

/// A memtable with its position in the commit log.
public final class MemtableSlot {
  private final long number;
  private final Memtable memtable;
  private final Completion flushed = new Completion();
  private long lastSequence;
  private long nextPosition;
  private long newestMillis;

  private @Nullable Timer timer;

  /// `number` distinguishes it from the other memtables that the store has in this life.
  public MemtableSlot(long number, Memtable memtable) {
    this.number = number;
    this.memtable = memtable;
  }

  /// Its number in events.
  public long number() {
    return number;
  }

  /// Its records.
  public Memtable memtable() {
    return memtable;
  }

  /// Whether a timer has been set for its flush. Only for the writer.
  public boolean isTimed() {
    return timer != null;
  }

  /// Its flush begins when `due` fires, unless the memtable is sealed before. Only for the writer.
  public void setTimer(Timer due) {
    timer = due;
  }

  /// Ends the memtable: the last record had `sequence`, and the log continues for the next memtable at `position`.
  /// `millis` is the wall time of this call.
  public void seal(long sequence, long position, long millis) {
    newestMillis = millis;
    Timer pending = timer;
    if (pending != null) {
      pending.cancel();
    }
    lastSequence = sequence;
    nextPosition = position;
  }

  /// The wall time by which every record had arrived, after [#seal].
  public long newestMillis() {
    return newestMillis;
  }

  /// Sequence of the last record, after [#seal].
  public long lastSequence() {
    return lastSequence;
  }

  /// Position from which the commit log is still needed once this memtable is a table.
  public long nextPosition() {
    return nextPosition;
  }

  /// Done when its content is a durable table.
  public Completion flushed() {
    return flushed;
  }
}
