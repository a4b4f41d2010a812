package org.rumbench.testkit.kill.system;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.rumbench.engine.Capability;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.runtime.RandomStream;
import org.rumbench.testkit.model.History;
import org.rumbench.testkit.script.Edit;

/// An endless script of batches, each a function of seed and number, so that separate processes agree on every byte,
/// and a store that lost its last batches continues as if they had not been written.
///
/// Versions increase, and one in eight arrives late; one edit in six is a deletion. At least one batch in
/// [#CERTAIN_EVERY] has a durability above NONE, so what a kill may lose is limited, and the purge version stays below
/// that.
///
/// @param seed         of everything
/// @param capabilities what the design can do
/// @param hasBatches   whether a batch may have several records
record KillScript(long seed, Set<Capability> capabilities, boolean hasBatches) {
  private static final int KEYS = 70;
  private static final int MAX_EDITS = 4;
  private static final int MAX_VALUE_BYTES = 240;
  private static final long STRIDE = 1_000;
  private static final int LATE_BATCHES = 40;
  private static final int CERTAIN_EVERY = 16;
  private static final int PURGE_LAG = 3 * LATE_BATCHES;

  /// What the writer requests in addition to a batch.
  enum Upkeep { NOTHING, FLUSH, COMPACT_ALL }

  /// The script of a seed for a design.
  static KillScript of(long seed, EngineFactory design) {
    return new KillScript(seed, design.capabilities(), design.hasAtomicBatches());
  }

  private RandomStream random(long number, int what) {
    RandomStream random = new RandomStream(seed * 1_000_003 + number * 7 + what);
    random.nextLong();
    return random;
  }

  /// The records of batch `number`, counted from 1.
  List<Edit> edits(long number) {
    RandomStream random = random(number, 0);
    List<Edit> edits = new ArrayList<>();
    Set<String> used = new LinkedHashSet<>();
    int count = hasBatches ? 1 + random.nextInt(MAX_EDITS) : 1;
    for (int i = 0; i < count; i++) {
      String key = key(random.nextInt(KEYS));
      boolean isLate = random.nextInt(8) == 0 && capabilities.contains(Capability.VERSIONED);
      long place = isLate ? Math.max(1, number - random.nextInt(LATE_BATCHES)) : number;
      // Unique: among the batches that may share a place, no two have the same remainder, and neither have two edits of
      // one batch.
      long version = place * STRIDE + number % LATE_BATCHES * MAX_EDITS + i;
      if (random.nextInt(60) == 0 && capabilities.contains(Capability.RANGE_DELETE)) {
        int from = random.nextInt(KEYS);
        edits.add(new Edit.DeleteRange(key(from), key(Math.min(KEYS, from + 1 + random.nextInt(6))), version));
      } else if (used.add(key)) {
        boolean isDeletion = random.nextInt(6) == 0;
        int valueBytes = random.nextInt(MAX_VALUE_BYTES);
        edits.add(isDeletion ? new Edit.Delete(key, version) : new Edit.Put(key, version, valueBytes, 0));
      }
    }
    return edits;
  }

  private static String key(int index) {
    return "key-" + (100 + index);
  }

  /// The durability requested for batch `number`.
  Durability durability(long number) {
    int dice = random(number, 1).nextInt(40);
    if (dice == 0) {
      // Seldom: a process that mostly waits for syncs would mostly be killed when there is nothing left to lose.
      return Durability.SYNCED;
    }
    return dice <= 10 && number % CERTAIN_EVERY != 0 ? Durability.NONE : Durability.BUFFERED;
  }

  /// Whether the writer waits for the sync of batch `number` before it goes on.
  boolean isAwaited(long number) {
    return random(number, 2).nextBoolean();
  }

  /// What else is requested after batch `number`.
  Upkeep upkeep(long number) {
    return switch (random(number, 3).nextInt(160)) {
      case 0, 1 -> Upkeep.FLUSH;
      case 2 -> Upkeep.COMPACT_ALL;
      default -> Upkeep.NOTHING;
    };
  }

  /// The purge version once batch `number` is acknowledged: below every version that is still to come, even when the
  /// last batches are lost and written again.
  long purgeVersion(long number) {
    return number <= PURGE_LAG ? Long.MIN_VALUE : (number - PURGE_LAG) * STRIDE;
  }

  /// The history of the batches 1 to `most`, from an empty store.
  History history(int most) {
    History history = new History(!capabilities.contains(Capability.VERSIONED));
    for (int number = 1; number <= most; number++) {
      history.begin(edits(number));
    }
    history.purge(purgeVersion(most));
    return history;
  }
}
