package org.rumbench.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.rumbench.engine.Durability;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteStatus;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.RandomStream;
import org.rumbench.storage.fault.FaultPlan;
import org.rumbench.storage.fault.StorageCall;
import org.rumbench.testkit.model.Seen;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;

/// What [StorageEngine#supportsDiscard] promises. A design that does not opt in must refuse to discard.
public interface DiscardContract extends TestedDesign {
  /// A life ends after a growing number of events, until the discard finishes first.
  @Test
  default void aCrashDuringADiscardLeavesEachUnwantedKeyUnchangedOrAbsent() {
    seeds(2).forEach(seed -> {
      boolean isDone = !optsIn();
      for (int events = 0; !isDone; events += 1 + events / 3) {
        TestStore store = newStore(design(), seed).open();
        RandomStream random = store.environment().entropy().stream("discard " + events);
        SortedMap<String, Seen> before = new TreeMap<>();
        churn(store, random, 1, "km", before);
        store.drive(store.engine().flush());
        JobHandle discard = store.engine().discard(DiscardContract::isMoved);
        store.run(events);
        isDone = discard.isDone();
        if (random.nextInt(3) == 0) {
          store.kill();
        } else {
          store.powerCut(random);
        }

        assertThat(store.open().entries().entrySet()).as("seed %d, %d events", seed, events)
            .isSubsetOf(before.entrySet()).containsAll(kept(before).entrySet());
        store.drive(store.engine().discard(DiscardContract::isMoved));
        store.powerCut(random);
        assertThat(store.open().entries()).as("seed %d, %d events", seed, events).isEqualTo(kept(before));
        store.close();
      }
    });
  }

  /// Each fsync fails in turn. A discard that reports success all the same must be durable.
  @Test
  default void aFailedFsyncDuringADiscardLosesNothingAndIsNotHidden() {
    seeds(1).forEach(seed -> {
      boolean isDone = !optsIn();
      for (int nth = 1; !isDone; nth++) {
        TestStore store = newStore(design(), seed).open();
        RandomStream random = store.environment().entropy().stream("discard");
        SortedMap<String, Seen> before = new TreeMap<>();
        churn(store, random, 1, "km", before);
        store.drive(store.engine().flush());
        store.drive(store.engine().settle());
        AtomicInteger left = new AtomicInteger(nth);
        store.follow((call, _, _) -> (call == StorageCall.SYNC || call == StorageCall.SYNC_NAMES)
            && left.decrementAndGet() == 0 ? FaultPlan.Fate.DEVICE_ERROR : FaultPlan.Fate.PASS);
        JobHandle discard = store.engine().discard(DiscardContract::isMoved);
        assertThat(store.runUntil(discard::isDone)).as("seed %d, fsync %d", seed, nth).isTrue();
        isDone = left.get() > 0;
        assertThat(left.get()).as("a discard fsyncs").isLessThan(nth);
        store.follow(FaultPlan.NONE);
        store.powerCut(random);

        assertThat(store.open().entries().entrySet()).as("seed %d, fsync %d", seed, nth)
            .isSubsetOf((discard.completion().failure() == null ? kept(before) : before).entrySet())
            .containsAll(kept(before).entrySet());
        store.close();
      }
    });
  }

  @Test
  default void keysAreDiscardedUnderLoadAndCanReturnWithOlderVersions() {
    seeds(6).filter(_ -> optsIn()).forEach(seed -> {
      TestStore store = newStore(design().with(optionSets().get(Math.floorMod(seed, optionSets().size()))), seed).open();
      RandomStream random = store.environment().entropy().stream("discard");
      SortedMap<String, Seen> expected = new TreeMap<>();
      churn(store, random, 1_000, "km", expected);
      JobHandle discard = store.engine().discard(DiscardContract::isMoved);
      churn(store, random, 2_000, "k", expected);
      store.drive(discard);
      expected = kept(expected);
      assertThat(store.entries()).as("seed %d", seed).isEqualTo(expected);

      churn(store, random, 1, "m", expected);
      store.drive(store.engine().compactAll());
      store.powerCut(random);
      assertThat(store.open().entries()).as("seed %d", seed).isEqualTo(expected);
      store.close();
    });
  }

  @Test
  default void aDiscardFreesTheSpaceOfAFullyCompactedStore() {
    if (!optsIn()) {
      return;
    }
    TestStore store = newStore(design(), 1).open();
    for (int i = 1; i <= 400; i++) {
      store.write(List.of(new Edit.Put(i + "m", i, 500, 0)), Durability.BUFFERED, _ -> {});
    }
    store.drive(store.engine().compactAll());
    long fullBytes = storedBytes(store);

    store.drive(store.engine().discard(KeyPredicate.ALL));

    assertThat(store.entries()).isEmpty();
    assertThat(storedBytes(store)).isLessThan(fullBytes / 2);
    store.close();
  }

  @Test
  default void onlyABackfillPassesThePurgeVersion() {
    if (!optsIn()) {
      return;
    }
    TestStore store = newStore(design(), 1).open();
    store.write(List.of(new Edit.Delete("deleted", 200)), Durability.BUFFERED, _ -> {});
    store.purge(100);
    store.write(List.of(new Edit.Put("late", 5, 300, 0)), Durability.BUFFERED, _ -> {});
    WriteBatch copies = TestStore.batchOf(List.of(new Edit.Put("copy", 6, 300, 0), new Edit.Put("deleted", 7, 300, 0)));
    Completion synced = new Completion();
    if (store.engine().write(copies.backfill(), Durability.SYNCED, _ -> synced.complete()) == WriteStatus.PENDING) {
      assertThat(store.runUntil(synced::isDone)).isTrue();
    }

    store.powerCut(store.environment().entropy().stream("cut"));
    store.drive(store.open().engine().compactAll());

    assertThat(store.entries())
        .isEqualTo(Map.of("copy", new Seen(ReadOutcome.VALUE, 6, 300, 0), "deleted", Seen.tombstone(200)));
    assertThat(copies.clear().isBackfill()).isFalse();
    store.close();
  }

  private boolean optsIn() {
    TestStore store = newStore(design(), 1).open();
    boolean optsIn = store.engine().supportsDiscard();
    if (!optsIn) {
      assertThatThrownBy(() -> store.engine().discard(KeyPredicate.ALL))
          .isInstanceOf(UnsupportedOperationException.class);
    }
    store.close();
    return optsIn;
  }

  /// Overwrites and deletes keys that end in one of `suffixes`, with background work in between.
  private static void churn(
      TestStore store, RandomStream random, long firstVersion, String suffixes, Map<String, Seen> expected) {
    for (long version = firstVersion; version < firstVersion + 200; version++) {
      String key = Integer.toString(random.nextInt(30)) + suffixes.charAt(random.nextInt(suffixes.length()));
      int bytes = random.nextInt(400);
      boolean isDelete = random.nextInt(5) == 0;
      Edit edit = isDelete ? new Edit.Delete(key, version) : new Edit.Put(key, version, bytes, 0);
      store.write(List.of(edit), Durability.BUFFERED, _ -> {});
      expected.put(key, isDelete ? Seen.tombstone(version) : new Seen(ReadOutcome.VALUE, version, bytes, 0));
      store.run(random.nextInt(4));
    }
  }

  private static boolean isMoved(DirectBuffer key, int offset, int length) {
    return key.getByte(offset + length - 1) == 'm';
  }

  private static SortedMap<String, Seen> kept(SortedMap<String, Seen> all) {
    SortedMap<String, Seen> kept = new TreeMap<>(all);
    kept.keySet().removeIf(key -> key.endsWith("m"));
    return kept;
  }

  private static long storedBytes(TestStore store) {
    store.drive(store.engine().settle());
    return store.storage().list().stream().mapToLong(store.storage()::lengthBytes).sum();
  }
}
