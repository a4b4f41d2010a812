package org.rumbench.bitcask;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.rumbench.engine.Durability;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.sim.SimOptions;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.sim.MemoryMedium;
import org.rumbench.storage.sim.SimulatedDisk;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;

/// Recovery on a disk that has no room for a copy of the segments that were not sealed.
final class FullDiskRecoveryTest {
  private static final int RECORDS = 12;

  @Test
  void closedSegmentsAreKeptAndSurviveAPowerCut() {
    MemoryMedium medium = new MemoryMedium(new SimulatedDisk(0, 0, 0, 0, 0, 100 << 10));
    Design design = Design.miniature(new BitcaskFactory()).with(Map.of("segmentBytes", "16k"));
    TestStore store = new TestStore(design, new SimRuntime(1), medium::open).open();
    for (int record = 0; record < RECORDS; record++) {
      store.write(List.of(new Edit.Put("key" + record, record + 1, 4500, 0)), Durability.BUFFERED, failure -> {});
    }
    assertThat(store.storage().list()).as("no seal has run").noneMatch(name -> name.startsWith("hint-"));
    store.close();

    store.open();
    store.powerCut(new RandomStream(1));
    store.open();

    assertThat(store.entries()).hasSize(RECORDS);
  }

  @Test
  void theCopiesOfKilledRecoveriesDoNotFillTheDisk() {
    Rig rig = new Rig(1, SimOptions.DEFAULT, Map.of("segmentBytes", "64k"));
    rig.medium = new MemoryMedium(new SimulatedDisk(0, 0, 50_000, 0, 0, 300 << 10));
    rig.open();
    for (int record = 0; record < RECORDS; record++) {
      rig.put("key" + record, record + 1, "x".repeat(4500));
    }
    rig.kill();

    for (int kill = 0; kill < 20; kill++) {
      rig.killWhenRecoveryHasCopied(RECORDS * 4500);
    }

    rig.open().check();
  }
}
