package org.rumbench.wisckey;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.lsm.memtable.MemtableKind;

/// GC ends even if one batch of its pointer moves may not fit a memtable of the usual size.
final class SmallMemtableTest {
  private static final int KEYS = 300;

  @ParameterizedTest
  @EnumSource(MemtableKind.class)
  void collectionEnds(MemtableKind kind) {
    Store store = new Store(1).with("memtable", kind.text()).with("memtableBytes", "8k").with("segmentBytes", "16k");
    store.open();
    for (int version = 1; version <= 4 * KEYS; version++) {
      if (version <= KEYS || version % 4 != 0) {
        store.put("key" + version % KEYS, version);
      }
    }
    store.join(store.engine().settle());

    assertThat(store.engine().metrics().work().collections()).isPositive();
    assertThat(store.engine().metrics().work().flushes()).isLessThan(KEYS);
    assertThat(store.entries()).hasSize(KEYS);
    store.close();
  }
}
