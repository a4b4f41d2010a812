package org.rumbench.lsm.memtable;

import org.agrona.DirectBuffer;
import org.rumbench.lsm.record.RecordSource;

/// The order over the records of an arena: key, version descending, sequence descending. Readers take no locks and may
/// run concurrently with writers; a record can be found when [#add] returns, or earlier.
sealed interface RecordIndex permits SkipList, UnrolledSkipList, BPlusTree {
  /// Adds a record to the order; it is in the arena already, with the bytes of [#linkBytes] before it. Only
  /// [SkipList] takes several writers at once.
  void add(int record, DirectBuffer key, int keyOffset, int keyLength, long prefix, long version, long sequence);

  /// Number of bytes the index needs before the record with this sequence.
  int linkBytes(long sequence);

  /// The first record at or after this place; 0 when there is none.
  int ceiling(DirectBuffer key, int keyOffset, int keyLength, long prefix, long version, long sequence);

  /// The record after one that was just found by [#ceiling]; 0 when there is none.
  int after(int record);

  /// A sorted walk over everything.
  RecordSource walk();

  /// Upper bound of the arena bytes that `recordCount` more encoded records of `lengthBytes` take.
  long roomFor(long lengthBytes, int recordCount);
}
