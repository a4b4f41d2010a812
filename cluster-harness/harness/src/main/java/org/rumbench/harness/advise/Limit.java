package org.rumbench.harness.advise;

/// What a node runs out of first.
public enum Limit {
  REQUESTS("IOPS"),
  BYTES("bandwidth"),
  /// A device without token buckets has one limit.
  BUSY_TIME("the disk"),
  /// WiscKey's garbage collection waits for one read after another, however many the device could serve.
  GC_LOOKUPS("GC lookups"),
  CPU("CPU"),
  STALLS("stalls"),
  SPACE("space"),
  MEMORY("memory"),
  /// Bitcask cannot address a larger one, whatever the memory.
  KEY_DIRECTORY("key directory");

  private final String words;

  Limit(String words) {
    this.words = words;
  }

  /// Follows "limited by".
  public String words() {
    return words;
  }
}
