package org.rumbench.bitcask.directory;

/// Where the newest record of a key lies, copied out of the key directory. One owner; reusable.
public final class KeyLocation {
  public int segmentId;
  public int recordOffset;
  public int lengthAndFlags;
  public int checksum;
  public long version;
  public long sequence;
  /// With [#hasExpiry], a time by which it has expired; only for counting a record, since the directory has none.
  public long expiryMillis;

  public int recordLength() {
    return lengthAndFlags & KeyEntryDescriptor.LENGTH_MASK;
  }

  public boolean isTombstone() {
    return (lengthAndFlags & KeyEntryDescriptor.FLAG_TOMBSTONE) != 0;
  }

  public boolean hasExpiry() {
    return (lengthAndFlags & KeyEntryDescriptor.FLAG_EXPIRY) != 0;
  }
}
