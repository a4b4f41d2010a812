package org.rumbench.workload;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.rumbench.runtime.Entropy;
import org.rumbench.workload.generator.StreamCursor;
import org.rumbench.workload.trace.Trace;
import org.rumbench.workload.trace.TraceCursor;
import org.rumbench.workload.trace.TraceOperation;

/// The keys that a workload or a trace writes, without values. A key is a number that is not negative. Keys that have
/// an order keep it, and hashed ones are scattered. A delete counts as a write. One owner.
public sealed interface WrittenKeys {
  /// The load, which comes first.
  void load(IntConsumer keys);

  /// The writes among the next operations; a trace may end before that many.
  void next(long operations, IntConsumer keys);

  /// Those of the generator that a driver with this root of the run's seed has. Throws
  /// [IllegalArgumentException] for ordered keys of several lengths.
  static Generated of(WorkloadSpec spec, Entropy entropy) {
    return new Generated(spec, entropy);
  }

  /// Those of a trace, after its preloaded keys.
  static WrittenKeys of(Trace trace, Entropy entropy) {
    return new Recorded(trace, entropy);
  }

  /// Draws each operation's type and record, and nothing more.
  final class Generated implements WrittenKeys {
    private final WorkloadSpec spec;
    private final StreamCursor cursor;
    private final SeededCoreWorkload workload;
    private final boolean isOrdered;
    private long index;
    private long inserts;
    private long deletes;

    private Generated(WorkloadSpec spec, Entropy entropy) {
      this.spec = spec;
      this.cursor = OperationStream.newCursor(entropy);
      this.workload = new SeededCoreWorkload(spec, cursor);
      this.isOrdered = spec.isOrdered();
      int digits = Long.toString(spec.records() - 1).length();
      if (isOrdered && spec.keyBytes() == 0 && spec.zeroPadding() < digits) {
        throw new IllegalArgumentException("ordered keys sort by number only if padded; set zeropadding to " + digits);
      }
    }

    @Override
    public void load(IntConsumer keys) {
      for (long i = 0; i < spec.insertCount(); i++) {
        keys.accept(keyOf(spec.insertStart() + i));
      }
    }

    @Override
    public void next(long operations, IntConsumer keys) {
      for (long end = index + operations; index < end; index++) {
        cursor.moveTo(index, inserts, deletes);
        OperationType type = workload.drawType();
        long record = workload.recordToWrite(type);
        inserts += type == OperationType.INSERT ? 1 : 0;
        deletes += type == OperationType.DELETE && workload.deletesOldest() ? 1 : 0;
        if (record >= 0) {
          keys.accept(keyOf(record));
        }
      }
    }

    /// As [Driver#setMix].
    public void setMix(OperationMix mix) {
      workload.setMix(mix);
    }

    /// The next overwrites after [Driver#setPreconditioning], or else after [Driver#setAgeing].
    public void age(long operations, boolean isPreconditioning, IntConsumer keys) {
      for (long end = index + operations; index < end; index++) {
        cursor.moveTo(index, inserts, deletes);
        keys.accept(keyOf(isPreconditioning ? workload.recordToWrite(OperationType.UPDATE) : workload.recordToAge()));
      }
    }

    /// Each step permutes the numbers of 31 bits.
    private int keyOf(long record) {
      int key = Math.toIntExact(record);
      if (isOrdered) {
        return key;
      }
      key = (key ^ key >>> 16) * 0x85ebca6b & Integer.MAX_VALUE;
      key = (key ^ key >>> 13) * 0xc2b2ae35 & Integer.MAX_VALUE;
      return key ^ key >>> 16;
    }
  }

  /// A key is its rank among the trace's keys.
  final class Recorded implements WrittenKeys {
    private final TraceCursor cursor;
    private final int[] preloaded;
    private final int[] ranks;

    private Recorded(Trace trace, Entropy entropy) {
      this.cursor = trace.cursor();
      this.preloaded = TraceStream.shuffledPreload(trace, entropy);
      this.ranks = new int[trace.keyCount()];
      int[] sorted = IntStream.range(0, ranks.length).boxed().sorted(byKey(trace)).mapToInt(key -> key).toArray();
      for (int rank = 0; rank < sorted.length; rank++) {
        ranks[sorted[rank]] = rank;
      }
    }

    private static Comparator<Integer> byKey(Trace trace) {
      byte[] left = new byte[trace.summary().keys().max()];
      byte[] right = new byte[left.length];
      return (a, b) -> Arrays.compareUnsigned(left, 0, trace.copyKey(a, left, 0), right, 0, trace.copyKey(b, right, 0));
    }

    @Override
    public void load(IntConsumer keys) {
      Arrays.stream(preloaded).forEach(key -> keys.accept(ranks[key]));
    }

    @Override
    public void next(long operations, IntConsumer keys) {
      for (long i = 0; i < operations && cursor.next(); i++) {
        if (cursor.operation() == TraceOperation.PUT || cursor.operation() == TraceOperation.DELETE) {
          keys.accept(ranks[cursor.key()]);
        }
      }
    }
  }
}
