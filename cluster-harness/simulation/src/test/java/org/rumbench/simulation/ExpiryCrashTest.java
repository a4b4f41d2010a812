package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.fault.DiskImage;
import org.rumbench.storage.fault.FaultPlan;
import org.rumbench.storage.fault.StorageCall;
import org.rumbench.storage.sim.MemoryMedium;
import org.rumbench.storage.sim.SimulatedDisk;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;

/// The triggers that the purge fence moves, under power cuts before every storage call of theirs. The crash matrix never
/// advances the fence's time, so it does not reach them.
class ExpiryCrashTest {
  private static final int KEYS = 40;

  /// When the value of each key expires; 0 for a deleted key.
  private final Map<String, Long> expiries = new TreeMap<>();
  private final Set<String> reasons = new HashSet<>();
  private long nowMillis;
  private int cuts;

  @ParameterizedTest
  @CsvSource({
      "leveled, dropExpired, true, have expired", "size-tiered, dropExpired, true, have expired",
      "wisckey, dropExpired, true, have expired", "bitcask, dropExpired, true, garbage",
      "leveled, periodicCompactionMillis, 150, periodic", "unified, periodicCompactionMillis, 150, periodic",
      "wisckey, periodicCompactionMillis, 150, periodic"})
  @Tag("deep")
  void nothingIsLostAndNothingComesBack(String name, String option, String value, String reason) {
    Design design = Design.miniature(Designs.named(name)).with(Map.of(option, value));

    Seeds.of(Integer.getInteger("expirySeeds", 7)).forEach(seed -> run(design, seed));
    // A short search may not have met the trigger: size-tiered drops a table in about one seed of seven.
    for (long seed = 1; seed <= 100 && reasons.stream().noneMatch(each -> each.contains(reason)); seed++) {
      run(design, seed);
    }

    assertThat(reasons).anyMatch(each -> each.contains(reason));
    assertThat(cuts).isPositive();
  }

  private void run(Design design, long seed) {
    RandomStream random = new RandomStream(seed);
    TestStore store = new TestStore(design, new SimRuntime(seed)).open();
    expiries.clear();
    long version = 0;
    long startMillis = store.environment().clock().wallMillis();
    for (nowMillis = startMillis; nowMillis < startMillis + 1_000; nowMillis += 100) {
      // In some rounds every value expires; in others some outlive the run, or hide such values.
      boolean isMixed = random.nextInt(4) == 0;
      for (int i = random.nextInt(40); i > 0; i--) {
        write(store, "key" + random.nextInt(KEYS), ++version, isMixed ? random.nextInt(8) : -1, random);
      }
      store.drive(store.engine().flush());
      store.follow((call, _, _) -> {
        if (call != StorageCall.READ && call != StorageCall.OPEN) {
          checkAfterPowerCut(design, store.disk().afterPowerCut(random), seed);
        }
        return FaultPlan.Fate.PASS;
      });
      store.purge(version - random.nextInt(3));
      store.engine().setEarliestReadMillis(nowMillis);
      store.drive(store.engine().settle());
      store.follow(FaultPlan.NONE);
      check(store, seed);
      if (random.nextInt(4) == 0) {
        store.powerCut(random);
        store.open();
      }
    }
    store.events().forEach(event -> reasons.add(event instanceof EngineEvent.CompactionEnded ended ? ended.reason()
        : event instanceof EngineEvent.MergeEnded ended ? ended.reason() : ""));
  }

  private void write(TestStore store, String key, long version, int kind, RandomStream random) {
    long expiryMillis = kind == 0 ? 0 : kind == 1 ? Long.MAX_VALUE : nowMillis + 1 + random.nextInt(300);
    Edit edit = kind == 0 ? new Edit.Delete(key, version) : new Edit.Put(key, version, 100, kind == 1 ? 0 : expiryMillis);
    store.write(List.of(edit), Durability.BUFFERED, _ -> {});
    expiries.put(key, expiryMillis);
  }

  private void checkAfterPowerCut(Design design, DiskImage disk, long seed) {
    cuts++;
    TestStore recovered =
        new TestStore(design, new SimRuntime(seed), new MemoryMedium(SimulatedDisk.restless(), disk.files())::open).open();
    check(recovered, seed);
    recovered.close();
  }

  private void check(TestStore store, long seed) {
    // Also follows every pointer, of expired values too.
    var _ = store.entries();
    expiries.forEach((key, expiryMillis) -> assertThat(store.get(key, nowMillis, null).outcome() == ReadOutcome.VALUE)
        .as("seed %d: %s at %d", seed, key, nowMillis).isEqualTo(expiryMillis > nowMillis));
  }
}
