package org.rumbench.storage;

import java.util.function.IntConsumer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.rumbench.runtime.Completion;

/// One file of a [Storage]: appended to by one owner at a time, read by any thread.
///
/// It has three lengths: *logical* (bytes the owner appended), *issued* (with padding to the medium's blocks) and
/// *allocated* (with what is reserved). Reads see every byte appended before, synced or not.
public interface StorageFile {
  /// The name under which it was last created or published.
  String name();

  /// Logical length.
  long lengthBytes();

  /// Appends and returns the offset of the first byte. On return the bytes have been handed to the operating system
  /// (killing the process loses nothing); they are durable after [#sync]. On failure none of them counts as appended,
  /// and the owner decides whether to [#truncate] or give the file up.
  long append(DirectBuffer source, int offset, int lengthBytes);

  /// Copies exactly `lengthBytes` at `offsetBytes` into `target`. Reading beyond the logical end is a
  /// [CorruptionException]: a pointer or length must be wrong.
  void read(long offsetBytes, MutableDirectBuffer target, int targetOffset, int lengthBytes, IoPurpose purpose);

  /// As [#read] if a cache of this process has all the bytes. Otherwise it returns false without any I/O, and the range
  /// of `target` is undefined.
  default boolean readIfCached(long offsetBytes, MutableDirectBuffer target, int targetOffset, int lengthBytes) {
    return false;
  }

  /// Calls `read` with each number below `count`, concurrently as far as the medium can, and returns when all calls
  /// have ended. Each makes one [#read] for `purpose`, of any file of this storage, and may run on another thread. If a
  /// call throws, so does this one, and others may be left out.
  default void readConcurrently(int count, IntConsumer read, IoPurpose purpose) {
    for (int i = 0; i < count; i++) {
      read.accept(i);
    }
  }

  /// Reserves space for `lengthBytes` in total, so that a sync needs no allocation. The reserved part is not part of
  /// the logical length; a reader after a crash may see it as zeros and finds the end by framing.
  void reserve(long lengthBytes);

  /// Makes durable every byte appended before this call, while further appends may go on; at most one sync of a file is
  /// in flight, later ones are merged into the next. The completion is delivered through the opener's scheduler, never
  /// inside this call. If it fails, the bytes may be lost even if a later sync succeeds.
  void sync(Completion completion);

  /// Bytes known durable: covered by a sync that has completed.
  long syncedBytes();

  /// Cuts the file to `lengthBytes` (at most the logical length) and drops the reservation. Owner only.
  void truncate(long lengthBytes);

  /// No further appends; drops what is reserved beyond the end.
  void seal();

  /// Hint: reads will be sequential from now on and need not stay cached.
  void adviseSequential();

  /// Hint: these bytes will be read soon, so the medium may start to fetch them in the background. Ranges from several
  /// calls are fetched at the same time, as far as the medium can. Promises nothing and reports nothing: a read is
  /// counted, and damage is reported, only when the read is made. Where nothing is cached (direct I/O) it does nothing.
  void adviseWillNeed(long offsetBytes, long lengthBytes);

  /// Whether reads bypass the page cache, so that only longer or concurrent reads can read ahead.
  default boolean hasDirectReads() {
    return false;
  }

  /// Whether the bytes from `offsetBytes` on are the tail of a growing file that direct reads take from memory, because
  /// it has not been written back yet. The ledger does not count a read that lies wholly in that tail.
  default boolean isInUnwrittenTail(long offsetBytes) {
    return false;
  }

  /// Hint: the bytes read or written so far need not stay in the page cache.
  void adviseDoNotCache();

  /// For fault injection, not for engines: says whether one reference exists only so that a power cut can restore the
  /// file. A removed file with no other reference does not count as space. Clear it before releasing that reference.
  default void setKeptForPowerCut(boolean isKept) {}

  /// Adds a reference. Refused with [IllegalStateException] when the count is already zero.
  void retain();

  /// Drops a reference; at zero the file is closed, and unlinked when it was removed. After its storage was closed
  /// there is nothing left to release.
  void release();
}
