package org.rumbench.storage.system;

import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.storage.DeviceException;
import org.rumbench.storage.StorageException;

/// A log whose appends are copies into a mapped window of the file, without a system call. On return the bytes are in
/// the page cache, as after `pwrite`, so they survive `kill -9`. Reads and syncs are those of [ChannelBytes].
///
/// I1: every mapped byte is allocated first, on a file system that overwrites in place, so a copy needs no space and
/// raises no SIGBUS. Where a window cannot be had, the rest of the file is written with `pwrite`, which reports a full
/// disk as usual.
/// I2: the window is unmapped before the file is shortened. The monitor keeps a closing storage from doing that under a
/// copy.
///
/// Until it is sealed the file ends in zeros, and readers find the end of the log by its framing.
final class MappedLogBytes extends ChannelBytes {
  private static final long EXT4 = 0xEF53;
  private static final long XFS = 0x58465342;
  private static final long TMPFS = 0x01021994;

  private static final long PAGE_BYTES = UnsafeApi.pageSize();
  /// Mapped pages count as the process's resident memory.
  private static final long MAX_WINDOW_BYTES = 2 << 20;
  private static final long MIN_WINDOW_BYTES = 16 << 10;
  /// What one append prepares: some 20 µs of work.
  private static final int SLICE_BYTES = 32 << 10;
  private static final DirectBuffer ZEROS = new UnsafeBuffer(ByteBuffer.allocateDirect(SLICE_BYTES));
  /// A segment is switched after the record that outgrows its reservation, and an END unit. A window for these two
  /// would have to be truncated by the request that switches.
  private static final int UNMAPPED_APPENDS_BEYOND_RESERVATION = 2;

  private final DescriptorFile file;
  private boolean canMap = true;
  private int unmappedAppendsLeft;
  private long address;
  private long windowStart;
  private long windowEnd;
  private long preparedEnd;

  private MappedLogBytes(DescriptorFile file) {
    super(file, 0);
    this.file = file;
  }

  /// A new, empty log; mapped if its file system allows that.
  static ChannelBytes of(DescriptorFile file) {
    long type = file.fileSystemType();
    return type == EXT4 || type == XFS || type == TMPFS ? new MappedLogBytes(file) : new ChannelBytes(file, 0);
  }

  @Override
  public synchronized long append(long offsetBytes, DirectBuffer source, int offset, int length) {
    // The header comes before the reservation, and many a log gets nothing more.
    boolean isMapped = offsetBytes + length <= windowEnd || (offsetBytes > 0 && moveWindow(offsetBytes, length));
    if (!isMapped || length == 0) {
      return super.append(offsetBytes, source, offset, length);
    }
    if (length >= SLICE_BYTES) {
      return appendLarge(offsetBytes, source, offset, length);
    }
    if (offsetBytes + length > preparedEnd) {
      prepare(Math.max(offsetBytes, preparedEnd), offsetBytes + length);
    }
    try {
      UnsafeApi.copyMemory(
          source.byteArray(), source.addressOffset() + offset, null, address + offsetBytes - windowStart, length);
    } catch (InternalError e) {
      throw new DeviceException("a write to a mapped log faulted", e);
    } finally {
      Reference.reachabilityFence(source);
    }
    return appendedUpTo(offsetBytes, length);
  }

  /// One system call is cheaper than preparing the pages of a large record.
  private long appendLarge(long offsetBytes, DirectBuffer source, int offset, int length) {
    try {
      file.write(offsetBytes, source, offset, length);
      return appendedUpTo(offsetBytes, length);
    } catch (StorageException _) {
      unmap(); // If it fails again, the file is truncated (I2).
      return super.append(offsetBytes, source, offset, length);
    }
  }

  /// Brings the pages of the next slice into the page cache and the mapping, beyond the end of the log. A page fault
  /// would read ahead up to 2 MiB of zeros while a request waits, and hold up a safepoint meanwhile.
  private void prepare(long start, long neededEnd) {
    preparedEnd = Math.min(windowEnd, BitUtil.align(neededEnd, (long) SLICE_BYTES));
    for (long position = start; position < preparedEnd; position += SLICE_BYTES) {
      try {
        file.write(position, ZEROS, 0, (int) Math.min(SLICE_BYTES, preparedEnd - position));
      } catch (StorageException _) {
        return; // The pages are allocated, so the copy can still fault them in.
      }
    }
    long firstPage = start & -PAGE_BYTES;
    file.populate(address + firstPage - windowStart, preparedEnd - firstPage);
  }

  @Override
  public synchronized void reserve(long length) {
    super.reserve(length);
    unmappedAppendsLeft = UNMAPPED_APPENDS_BEYOND_RESERVATION;
  }

  private boolean moveWindow(long offsetBytes, int length) {
    unmap();
    if (!canMap) {
      return false;
    }
    if (offsetBytes + length > allocatedBytes() && unmappedAppendsLeft > 0) {
      unmappedAppendsLeft--;
      return false;
    }
    long start = offsetBytes & -PAGE_BYTES;
    long end = endOfWindow(start, offsetBytes + length);
    // Also after a failure, which may have allocated a part.
    allocatedUpTo(end);
    try {
      address = file.allocate(end, false) ? file.mapForWriting(start, end - start) : 0;
    } catch (StorageException _) {
      // The append itself may still fit, and else fails in the same way.
    }
    canMap = address != 0;
    if (canMap) {
      windowStart = start;
      windowEnd = end;
    } else {
      super.truncate(offsetBytes);
    }
    return canMap;
  }

  /// Within a reservation the window takes no further space, and beyond it at most an eighth of the log.
  private long endOfWindow(long start, long neededEnd) {
    long end = allocatedBytes() >= neededEnd
        ? Math.min(allocatedBytes(), start + MAX_WINDOW_BYTES)
        : start + Math.clamp(start / 8, MIN_WINDOW_BYTES, MAX_WINDOW_BYTES);
    return Math.max(end, neededEnd);
  }

  private void unmap() {
    long mapped = address;
    long lengthBytes = windowEnd - windowStart;
    address = 0;
    windowEnd = 0;
    preparedEnd = 0;
    if (mapped != 0) {
      file.unmap(mapped, lengthBytes);
    }
  }

  @Override
  public synchronized long truncate(long length) {
    unmap();
    return super.truncate(length);
  }

  @Override
  public synchronized long seal() {
    stopMapping();
    return super.seal();
  }

  private synchronized void stopMapping() {
    canMap = false;
    unmap();
  }

  /// The kernel keeps mapped pages.
  @Override
  public synchronized void adviseDoNotCache() {
    unmap();
    super.adviseDoNotCache();
  }

  @Override
  public void close() {
    stopMapping();
    super.close();
  }

  @Override
  public void abandon() {
    stopMapping();
    super.abandon();
  }
}
