package org.rumbench.bitcask;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.runtime.sim.SimOptions;
import org.rumbench.storage.DeviceException;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;

class FileOrderTest {
  private final Rig rig = new Rig(1, SimOptions.DEFAULT, Map.of("segmentBytes", "1m")).open();

  /// Key `k7` gets version 7, so file order is the order of the versions.
  private void fill(int keys) {
    LongStream.rangeClosed(1, keys).forEach(version -> rig.put("k" + version, version, "value"));
  }

  private LedgerSnapshot.Row reads() {
    return rig.storage().ledger().snapshot().row(IoPurpose.TRANSFER);
  }

  @Test
  void announcedValuesAreReadInFewRequests() {
    fill(3_000);
    KeyPredicate isOdd = (key, offset, length) -> key.getByte(offset + length - 1) % 2 == 1;
    List<Long> versions = new ArrayList<>();
    try (Cursor cursor = rig.engine().entries(KeyPredicate.ALL, IoPurpose.TRANSFER)) {
      cursor.willRead(isOdd);
      while (cursor.next()) {
        versions.add(cursor.version());
        if (cursor.version() % 2 == 1) {
          assertThat(cursor.valueBuffer().getStringWithoutLengthAscii(cursor.valueOffset(), cursor.valueLength()))
              .isEqualTo("value");
        }
      }
    }
    assertThat(versions).hasSize(3_000).isSorted();
    assertThat(reads().readCalls()).isBetween(1L, 3L);
  }

  @Test
  void aBadSectorBetweenAnnouncedValuesDoesNoHarm() {
    rig.put("a", 1, "first");
    rig.put("dead", 2, "x".repeat(2_000));
    rig.put("b", 3, "second");
    rig.put("dead", 4, "third");
    rig.trace = (call, _, offsetBytes, lengthBytes) -> {
      if (call.equals("read") && offsetBytes < 1_000 && offsetBytes + lengthBytes > 1_000) {
        throw new DeviceException("a bad sector", null);
      }
    };
    List<Integer> lengths = new ArrayList<>();
    try (Cursor cursor = rig.engine().entries(KeyPredicate.ALL, IoPurpose.TRANSFER)) {
      cursor.willRead(KeyPredicate.ALL);
      while (cursor.next()) {
        lengths.add(cursor.valueLength());
      }
    }
    assertThat(lengths).containsExactly(5, 6, 5);
  }

  /// So many keys take three walks, and all keys change during each.
  @Test
  @Tag("deep")
  void everyWalkShowsTheStateAtTheOpening() {
    int keys = 140_000;
    fill(keys);
    long version = keys;
    long expected = 0;
    try (Cursor cursor = rig.engine().entries(KeyPredicate.ALL, IoPurpose.TRANSFER)) {
      cursor.willRead(KeyPredicate.ALL);
      while (cursor.next()) {
        assertThat(cursor.version()).isEqualTo(++expected);
        assertThat(cursor.valueLength()).isEqualTo("value".length());
        rig.put("k" + (1 + expected * 7_919 % keys), ++version, "overwritten");
      }
    }
    assertThat(expected).isEqualTo(keys);
    assertThat(reads().readCalls()).isLessThan(100);
  }
}
