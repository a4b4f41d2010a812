package org.rumbench.storage.flash;

import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2ObjectHashMap;
import org.rumbench.storage.IoPurpose;

/// A file system on a flash drive: maps the pages of files to logical pages. One owner.
///
/// A page gets its address at its first write-back (delayed allocation) and is overwritten in place. The drive starts
/// as a used one: every address has been written once, and then discarded if the file system uses TRIM.
public final class FlashVolume {
  /// Write streams of a drive that has them.
  public static final int STREAMS = 7;

  private static final int HOLE = -1;

  /// How the file system uses the drive.
  ///
  /// @param allocator  how it chooses addresses
  /// @param hasTrim    whether it tells the drive about freed pages
  /// @param hasStreams whether it separates writes by their purpose
  public record Options(PageAllocator.Policy allocator, boolean hasTrim, boolean hasStreams) {
    /// The number of write streams.
    public int streams() {
      return hasStreams ? STREAMS : 1;
    }
  }

  private final Options options;
  private final int capacityPages;
  private final FlashTranslationLayer drive;
  private final PageAllocator allocator;
  private final Long2ObjectHashMap<IntArrayList> files = new Long2ObjectHashMap<>();

  /// An empty file system.
  public FlashVolume(FlashGeometry geometry, Options options) {
    this.options = options;
    capacityPages = geometry.logicalPages();
    drive = new FlashTranslationLayer(geometry, options.streams());
    allocator = new PageAllocator(options.allocator(), capacityPages);
    for (int page = 0; page < capacityPages; page++) {
      drive.write(page, 0);
      if (options.hasTrim()) {
        drive.trim(page);
      }
    }
    drive.resetCounters();
  }

  /// Writes consecutive pages of a file.
  public void write(long file, IoPurpose purpose, int firstPage, int pages) {
    IntArrayList addresses = files.computeIfAbsent(file, (long _) -> new IntArrayList());
    while (addresses.size() < firstPage + pages) {
      addresses.addInt(HOLE);
    }
    int stream = options.hasStreams() ? streamOf(purpose) : 0;
    for (int page = firstPage; page < firstPage + pages; page++) {
      if (addresses.getInt(page) == HOLE) {
        addresses.setInt(page, allocator.allocate());
      }
      if (!hasOverflowed()) {
        drive.write(addresses.getInt(page), stream);
      }
    }
  }

  /// Groups the purposes by the expected lifetime of their files.
  private static int streamOf(IoPurpose purpose) {
    return switch (purpose) {
      case LOG -> 0;
      case VALUE_LOG, DATA_LOG -> 1;
      case FLUSH, COMPACTION_LEVEL_0 -> 2;
      case COMPACTION_LEVEL_1 -> 3;
      case MERGE, GARBAGE_COLLECTION -> 4;
      default -> purpose.kind() == IoPurpose.Kind.REORGANISE ? 5 : 6;
    };
  }

  /// Frees the pages of a file from `firstPage` to its end.
  public void free(long file, int firstPage) {
    IntArrayList addresses = firstPage == 0 ? files.remove(file) : files.get(file);
    while (addresses != null && addresses.size() > firstPage) {
      int address = addresses.popInt();
      if (address != HOLE) {
        allocator.free(address);
        if (options.hasTrim() && !hasOverflowed()) {
          drive.trim(address);
        }
      }
    }
  }

  /// The most pages that the files have occupied at once.
  public int peakPages() {
    return allocator.peakPages();
  }

  /// Whether the files have ever exceeded the capacity. From then on only [#peakPages] is valid.
  public boolean hasOverflowed() {
    return peakPages() > capacityPages;
  }

  /// The drive below.
  public FlashTranslationLayer drive() {
    return drive;
  }
}
