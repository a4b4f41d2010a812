package org.rumbench.cluster.trace;

import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rumbench.storage.IoPurpose;

/// The recent engine activity of one event loop or lane: a ring of state changes. One writer, any reader.
///
/// An entry is a time and the state that begins then. Running totals at each block of entries keep a query at
/// O(log entries). An interval that has left the ring reads as idle.
public final class ThreadTimeline {
  static final int CAPACITY = 1 << 17;
  static final int SMALL_CAPACITY = 1 << 13;
  private static final int BLOCK = 64;
  /// The ring is split into arrays of this length. As one array of just over 1 MiB, it would take two regions of G1.
  private static final int CHUNK = SMALL_CAPACITY;
  /// Readers skip the oldest entries, which the writer may be replacing.
  private static final int SKIPPED = 64 * BLOCK;
  /// States are the ordinals of [LatencyCause] and the two idle states below.
  private static final int STATE_BITS = 5;
  private static final int STATES = LatencyCause.COUNT + 2;
  private static final int IDLE = STATES - 1;
  private static final int FLUSHED = STATES - 2;
  private static final int COMPUTING = LatencyCause.ENGINE_CPU.ordinal();
  /// Reading a thread's CPU time is a system call, so shorter intervals are assumed to be on the CPU.
  private static final long CPU_CHECK_NANOS = 100_000;
  private static final int MAX_TURN_ENTRIES = 1_024;

  private final Tracer tracer;
  private final int capacity;
  private final long originNanos;
  private final long[][] entries;
  private final long[] blockTotals;
  private final long[] totals = new long[STATES];
  /// The writer's release publishes entries and block totals to a reader's acquire.
  private final AtomicLong count = new AtomicLong();
  private final FileCall fileCall = new FileCall();
  private final Runnable endFileCall = this::endFileCall;
  private int state = IDLE;
  /// The state of the running code. It is ahead of `state` while a simulated task has device waits to play.
  private int callState = IDLE;
  private long sinceNanos;
  private long cpuNanos;
  private long cpuReadNanos;

  /// `capacity` is a power of two, and at least [#SMALL_CAPACITY].
  ThreadTimeline(Tracer tracer, int capacity) {
    this.tracer = tracer;
    this.capacity = capacity;
    this.entries = new long[capacity / CHUNK][CHUNK];
    this.blockTotals = new long[capacity / BLOCK * STATES];
    originNanos = tracer.nanos();
    sinceNanos = originNanos;
    cpuReadNanos = originNanos - CPU_CHECK_NANOS;
    fileCall.isOfRequest = true;
    append(originNanos, IDLE);
  }

  static long heapBytes(int capacity) {
    return (long) Long.BYTES * (capacity + capacity / BLOCK * STATES);
  }

  /// An engine call begins on this thread; returns the time.
  long enterEngine() {
    tracer.setCurrent(this);
    return change(COMPUTING);
  }

  /// The engine call returns; returns the time.
  long leaveEngine() {
    return change(IDLE);
  }

  boolean isComputing() {
    return callState == COMPUTING;
  }

  boolean isInStorageCall() {
    return callState == LatencyCause.STORAGE_READ.ordinal() || callState == LatencyCause.STORAGE_WRITE.ordinal();
  }

  /// For a timeline that follows a modelled device: it starts to serve a request, or with null becomes idle.
  public void setServing(@Nullable IoPurpose purpose) {
    int next = purpose == null ? IDLE : LatencyCause.behind(purpose).ordinal();
    if (next != state) {
      change(next, tracer.nanos());
    }
  }

  /// This thread's present storage call has waited for a device: charges that interval to what the device served.
  public void onQueued(ThreadTimeline device, long fromNanos, long toNanos) {
    int own = state;
    long size = device.count.getAcquire();
    for (long index = device.indexAt(fromNanos, size); index < size && device.nanosAt(index) < toNanos; index++) {
      change(device.stateAt(index) == IDLE ? own : device.stateAt(index), Math.max(fromNanos, device.nanosAt(index)));
    }
    change(own, toNanos);
  }

  /// The engine call blocks in a file call. Returns what ends that.
  Runnable beginFileCall(FileCall.Kind kind, int node, String file, @Nullable IoPurpose purpose) {
    fileCall.describe(kind, node, file, purpose);
    fileCall.beginNanos = change(FileCall.ownCause(kind).ordinal());
    return endFileCall;
  }

  private void endFileCall() {
    if (change(COMPUTING) - fileCall.beginNanos >= FileCallLog.MIN_NANOS) {
      tracer.calls.add(fileCall);
    }
  }

  void switchTo(LatencyCause cause) {
    change(cause.ordinal());
  }

  /// For a timeline that follows a replica's parked writes instead of a thread.
  void setStalled(boolean isStalled) {
    int next = isStalled ? LatencyCause.WRITE_STALL.ordinal() : IDLE;
    if (next != callState) {
      change(next);
    }
  }

  /// The event loop writes the messages of this turn to its sockets.
  public void onFlush() {
    if (tracer.isEnabled()) {
      change(FLUSHED);
    }
  }

  private long change(int next) {
    callState = next;
    if (tracer.timestamps == null) {
      return change(next, tracer.nanos());
    }
    tracer.timestamps.accept(nanos -> change(next, nanos));
    return tracer.nanos();
  }

  private long change(int next, long nanos) {
    long now = Math.max(sinceNanos, nanos);
    if (state == COMPUTING && now - sinceNanos >= CPU_CHECK_NANOS) {
      long onCpuNanos = readCpu(now);
      if (onCpuNanos < now - sinceNanos) {
        append(sinceNanos + onCpuNanos, LatencyCause.UNATTRIBUTED.ordinal());
      }
    } else if (next == COMPUTING && now - cpuReadNanos >= CPU_CHECK_NANOS) {
      readCpu(now);
    }
    append(now, next);
    return now;
  }

  /// The thread's CPU time since the previous reading.
  private long readCpu(long now) {
    long before = cpuNanos;
    cpuNanos = tracer.threadCpuNanos();
    cpuReadNanos = now;
    return Math.max(0, cpuNanos - before);
  }

  private void append(long nanos, int next) {
    long index = count.getPlain();
    totals[state] += nanos - sinceNanos;
    if (index % BLOCK == 0) {
      System.arraycopy(totals, 0, blockTotals, totalsOffset(index), STATES);
    }
    int place = (int) (index & (capacity - 1));
    entries[place / CHUNK][place % CHUNK] = ((nanos - originNanos) << STATE_BITS) | next;
    state = next;
    sinceNanos = nanos;
    count.setRelease(index + 1);
  }

  /// Sets `busyNanos`, by cause, to the time in engine calls within an interval.
  void measure(long fromNanos, long toNanos, long[] busyNanos) {
    Arrays.fill(busyNanos, 0);
    long size = count.getAcquire();
    long first = indexAt(fromNanos, size);
    long last = indexAt(toNanos, size);
    long index = first;
    while (index <= last) {
      if (index > first && index % BLOCK == 0 && last - index >= BLOCK) {
        long target = last - last % BLOCK;
        for (int cause = 0; cause < busyNanos.length; cause++) {
          busyNanos[cause] += blockTotals[totalsOffset(target) + cause] - blockTotals[totalsOffset(index) + cause];
        }
        index = target;
      }
      int cause = stateAt(index);
      if (cause < busyNanos.length) {
        long end = index == last ? toNanos : nanosAt(index + 1);
        busyNanos[cause] += Math.max(0, end - Math.max(fromNanos, nanosAt(index)));
      }
      index++;
    }
    VarHandle.acquireFence();
    if (count.getAcquire() - size >= SKIPPED) {
      Arrays.fill(busyNanos, 0); // The writer may have overtaken this reader.
    }
  }

  /// When a message that this loop sent at `sentNanos` left it: at the next flush, or at once if none is logged.
  long departureNanos(long sentNanos, long arrivalNanos) {
    long size = count.getAcquire();
    long first = indexAt(sentNanos, size);
    for (long index = first; index < Math.min(size, first + MAX_TURN_ENTRIES); index++) {
      if (nanosAt(index) >= arrivalNanos || (stateAt(index) == FLUSHED && nanosAt(index) >= sentNanos)) {
        return Math.min(nanosAt(index), arrivalNanos);
      }
    }
    return sentNanos;
  }

  /// The last entry at or before a time, else the oldest. Gallops from the end, because most queries are recent.
  private long indexAt(long nanos, long size) {
    long oldest = Math.max(0, size - (capacity - SKIPPED));
    long high = size;
    long low = size - 1;
    for (long step = 4; low > oldest && nanosAt(low) > nanos; step *= 4) {
      high = low;
      low = Math.max(oldest, low - step);
    }
    while (high - low > 1) {
      long middle = (low + high) >>> 1;
      if (nanosAt(middle) > nanos) {
        high = middle;
      } else {
        low = middle;
      }
    }
    return low;
  }

  private long nanosAt(long index) {
    return originNanos + (entryAt(index) >> STATE_BITS);
  }

  private int stateAt(long index) {
    return (int) (entryAt(index) & ((1 << STATE_BITS) - 1));
  }

  private long entryAt(long index) {
    int place = (int) (index & (capacity - 1));
    return entries[place / CHUNK][place % CHUNK];
  }

  private int totalsOffset(long index) {
    return (int) (index & (capacity - 1)) / BLOCK * STATES;
  }
}
