package org.rumbench.cluster.replica;

import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.StorageEngine;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.Step;
import org.rumbench.storage.IoPurpose;

/// Reads whose only purpose is to fill the caches of an engine. The engine counts them as no client's.
///
/// @param keys the keys of gets, or those at which scans start; an empty one starts at the first record
/// @param rows the most records of each scan; 0 for gets
public record Preload(List<byte[]> keys, long rows) {
  private static final int RECORDS_PER_SLICE = 64;

  /// A job that makes the reads one after another.
  public Job on(StorageEngine engine) {
    return new Reads(engine);
  }

  private final class Reads implements Job {
    private final StorageEngine engine;
    private final UnsafeBuffer key = new UnsafeBuffer();
    private final UnsafeBuffer value = new UnsafeBuffer(new byte[0]);
    private final ReadResult result = new ReadResult(value);
    private int nextKey;

    Reads(StorageEngine engine) {
      this.engine = engine;
    }

    @Override
    public String name() {
      return "preload";
    }

    @Override
    public Step step(long budgetBytes) {
      for (long records = 0; records < RECORDS_PER_SLICE && nextKey < keys.size(); records += Math.max(1, rows)) {
        key.wrap(keys.get(nextKey++));
        if (rows == 0) {
          get();
        } else {
          scan();
        }
      }
      return nextKey < keys.size() ? Step.MORE : Step.DONE;
    }

    private void get() {
      engine.get(key, 0, key.capacity(), IoPurpose.PRELOAD, 0, result);
      if (result.outcome() == ReadOutcome.VALUE && !result.isCopied()) {
        value.wrap(new byte[result.valueLength()]);
        engine.get(key, 0, key.capacity(), IoPurpose.PRELOAD, 0, result);
      }
    }

    private void scan() {
      try (Cursor cursor = engine.scan(key.capacity() == 0 ? null : key, null, IoPurpose.PRELOAD, 0, null)) {
        for (long row = 0; row < rows && cursor.next(); row++) {
          var _ = cursor.valueBuffer(); // A separated value is read only now.
        }
      }
    }
  }
}
