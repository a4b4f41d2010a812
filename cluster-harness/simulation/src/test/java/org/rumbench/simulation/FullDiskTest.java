package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SortedMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.StorageFullException;
import org.rumbench.storage.sim.MemoryMedium;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.model.Seen;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;

/// Background work that runs out of space leaves no output and a usable engine.
final class FullDiskTest {
  private static final int KEYS = 1_500;

  static Stream<String> designs() {
    return Designs.real().stream().map(EngineFactory::name);
  }

  private static void put(TestStore store, int key, long version) {
    store.write(List.of(new Edit.Put("key" + key * 7_919 % KEYS, version, 400, 0)), Durability.BUFFERED, _ -> {});
  }

  private static long sizeBytes(TestStore store) {
    return store.storage().list().stream().mapToLong(store.storage()::lengthBytes).sum();
  }

  @ParameterizedTest
  @MethodSource("designs")
  @Tag("deep")
  void aCompactionThatDoesNotFitLeavesTheEngineWritable(String name) {
    EngineFactory factory = Designs.named(name);
    MemoryMedium medium = new MemoryMedium();
    TestStore store = new TestStore(Design.miniature(factory), new SimRuntime(1), medium::open).open();
    IntStream.range(0, KEYS + KEYS / 8).forEach(key -> put(store, key, 1 + key));
    store.drive(store.engine().flush());
    store.drive(store.engine().settle());
    SortedMap<String, Seen> before = store.entries();
    medium.setQuota(name.equals("wisckey") || name.equals("two-component") ? 0.01 : 0.1);
    long sizeBytes = sizeBytes(store);

    JobHandle compaction = store.engine().compactAll();
    store.runUntil(() -> false);

    assertThat(compaction.completion().failure()).isInstanceOf(StorageFullException.class);
    assertThat(store.engine().failure()).isNull();
    // A rolling merge keeps the subtrees that it has installed.
    assertThat(sizeBytes(store)).isLessThan(sizeBytes + (name.equals("two-component") ? sizeBytes / 50 : 1_000));
    assertThat(store.entries()).isEqualTo(before);
    // The simulated disk frees a removed file when its directory is synced.
    store.storage().syncNames(new Completion());
    store.runUntil(() -> false);
    put(store, 0, 2 * KEYS);
    medium.setQuota(Double.POSITIVE_INFINITY);
    store.drive(store.engine().compactAll());
    store.close();
    assertThat(store.open().entries()).hasSize(KEYS);
    assertThat(store.get("key0", 0, null).version()).isEqualTo(2 * KEYS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey"})
  void aCleanupThatDoesNotFitIsPostponedAndNamed(String design) {
    ChangingCluster rig = new ChangingCluster(ChangingCluster.PLAIN, 3, 1, Designs.named(design));
    rig.load(3_000);
    IntStream.range(0, 3).forEach(id -> rig.cluster.setDiskQuota(id, 0.5));

    rig.finish(rig.cluster.join());
    rig.runSeconds(10);

    assertThat(rig.node(0).problems()).singleElement().matches(each -> !each.isFailure() && each.text().contains("free space"));
    rig.load(20);
    IntStream.range(0, 3).forEach(id -> rig.cluster.setDiskQuota(id, Double.POSITIVE_INFINITY));
    rig.until(() -> IntStream.range(0, 3).allMatch(id -> rig.node(id).metrics().purge().cleanups() > 0));
    assertThat(rig.node(0).problems()).isEmpty();
  }
}
