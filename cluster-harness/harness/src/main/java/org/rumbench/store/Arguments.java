package org.rumbench.store;

import org.rumbench.engine.WriteBatch;

/// The checks that make an engine and a cluster refuse the same calls.
final class Arguments {
  private Arguments() {}

  static void checkKey(byte[] key) {
    if (key.length < 1 || key.length > WriteBatch.MAX_KEY_LENGTH) {
      throw new IllegalArgumentException("key length " + key.length + " is outside 1 to " + WriteBatch.MAX_KEY_LENGTH);
    }
  }

  static void checkLimit(int limit) {
    if (limit < 0) {
      throw new IllegalArgumentException("the limit of a scan is " + limit + ", but must be 0 or more");
    }
  }
}
