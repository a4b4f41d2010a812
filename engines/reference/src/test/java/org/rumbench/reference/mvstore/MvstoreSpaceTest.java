package org.rumbench.reference.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.engine.Durability;
import org.rumbench.engine.Snapshot;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;
import org.rumbench.testkit.store.system.RealMachine;

/// What MVStore's file takes beside the data, when each record was committed by itself.
@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
class MvstoreSpaceTest {
  private static final int RECORDS = 1_000;
  private static final int VALUE_BYTES = 1_000;
  private static final double LIVE_BYTES = (double) RECORDS * VALUE_BYTES;

  @TempDir
  private Path directory;

  private static double space(TestStore store) {
    return Objects.requireNonNull(store.engine().account()).ledger().space().live().logicalBytes() / LIVE_BYTES;
  }

  private static void put(TestStore store, int count, int firstVersion) {
    for (int i = 0; i < count; i++) {
      int record = i * 7 % RECORDS;
      store.write(
          List.of(new Edit.Put("key" + record, firstVersion + i, VALUE_BYTES, 0)), Durability.BUFFERED, failure -> {});
    }
  }

  @Test
  void settlesToLittleMoreThanTheDataAndStaysWhole() {
    TestStore store = new TestStore(new Design(new MvstoreFactory(), new TreeMap<>()), new RealMachine(directory)).open();
    put(store, RECORDS, 1);
    assertThat(space(store)).as("a chunk of several pages for each record").isGreaterThan(10);
    store.drive(store.engine().settle());
    assertThat(space(store)).isBetween(1.0, 1.5);

    Snapshot snapshot = store.engine().snapshot();
    put(store, RECORDS / 2, RECORDS + 1);
    store.drive(store.engine().settle());
    assertThat(store.get("key7", 0, snapshot).toString()).isNotEqualTo(store.get("key7", 0, null).toString());
    snapshot.close();
    put(store, 1, 2 * RECORDS);
    store.drive(store.engine().settle());
    assertThat(space(store)).isBetween(1.0, 1.5);

    store.close();
    store.open();
    assertThat(store.entries()).hasSize(RECORDS);
    store.close();
  }
}
