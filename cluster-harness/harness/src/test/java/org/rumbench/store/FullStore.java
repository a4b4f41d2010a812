package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rumbench.store.StoreFixture.open;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.rumbench.storage.StorageFullException;

/// The program that fills a disk with records in random key order, and deletes them one by one as far as it can.
final class FullStore {
  private static final int REOPENINGS = 3;

  private final Path data;
  private final String design;
  private final int keyBytes;
  private final byte[] value;
  private int count;
  private int deleted;

  private FullStore(Path data, String design, int keyBytes, int valueBytes) {
    this.data = data;
    this.design = design;
    this.keyBytes = keyBytes;
    this.value = new byte[valueBytes];
  }

  /// Takes the directory, the design, and the bytes of a key and of a value.
  static void main(String[] arguments) {
    FullStore full = new FullStore(
        Path.of(arguments[0], "store"), arguments[1], Integer.parseInt(arguments[2]), Integer.parseInt(arguments[3]));
    full.fill();
    IO.println(full.empty() ? "emptied" : "refused");
  }

  private void fill() {
    try (Store store = open(design, data)) {
      assertThatThrownBy(() -> {
        while (true) {
          store.put(key(count), value);
          count++;
        }
      }).isInstanceOf(StorageFullException.class);
    }
  }

  private boolean empty() {
    for (int round = 0; round < REOPENINGS; round++) {
      try (Store store = open(design, data)) {
        assertThat(store.get(key(count - 1))).contains(value);
        if (deleteEach(store)) {
          checkEmpty(store);
          return true;
        }
      }
    }
    try (Store store = open(design, data)) {
      if (design.equals("bitcask")) {
        assertThatThrownBy(() -> store.delete(key(deleted))).hasMessageContaining("no room to reclaim");
        return false;
      }
      byte[] end = new byte[keyBytes + 1];
      Arrays.fill(end, (byte) -1);
      store.deleteRange(new byte[0], end);
      checkEmpty(store);
      return true;
    }
  }

  private boolean deleteEach(Store store) {
    try {
      for (; deleted < count; deleted++) {
        store.delete(key(deleted));
      }
      return true;
    } catch (StorageFullException _) {
      return false;
    }
  }

  private void checkEmpty(Store store) {
    StoreFullDiskTest.settle(store);
    assertThat(store.get(key(count - 1))).isEmpty();
    store.put(key(0), value);
  }

  private byte[] key(int number) {
    byte[] key = new byte[keyBytes];
    new Random(number).nextBytes(key);
    return key;
  }
}
