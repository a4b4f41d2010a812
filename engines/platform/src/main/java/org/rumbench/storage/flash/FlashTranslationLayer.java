package org.rumbench.storage.flash;

import java.util.Arrays;
import org.agrona.collections.IntArrayQueue;
import org.rumbench.runtime.Invariant;

/// A page-mapped flash translation layer with greedy GC, TRIM and write streams. One owner.
///
/// Each stream fills an open erase block of its own; relocated pages of all streams share another. GC runs when a
/// stream needs a block and only one is free. There is no wear levelling. The maps take 8 bytes of heap per page.
public final class FlashTranslationLayer {
  /// What a drive has done.
  ///
  /// @param hostPages      pages that the host wrote
  /// @param relocatedPages valid pages that GC copied
  /// @param erases         block erases
  /// @param maxBlockErases erases of the most worn block
  public record Counters(long hostPages, long relocatedPages, long erases, long maxBlockErases) {
    /// Pages programmed per host page; NaN without writes.
    public double writeAmplification() {
      return (hostPages + relocatedPages) / (double) hostPages;
    }
  }

  static final int UNMAPPED = -1;

  private final int blockPages;
  private final int relocationStream;
  private final int[] physicalByLogical;
  private final int[] logicalByPhysical;
  private final int[] validPages;
  private final long[] erases;
  /// The next physical page of each stream; on a block boundary if the stream has no open block.
  private final int[] frontiers;
  private final IntArrayQueue freeBlocks = new IntArrayQueue();
  private final VictimQueue victims;
  private long hostPages;
  private long relocatedPages;

  /// An erased drive with `streams` write streams, at least one.
  public FlashTranslationLayer(FlashGeometry geometry, int streams) {
    if (geometry.spareBlocks() < FlashGeometry.minSpareBlocks(streams)) {
      throw new IllegalArgumentException(streams + " streams need " + FlashGeometry.minSpareBlocks(streams)
          + " spare blocks, but the drive has " + geometry.spareBlocks());
    }
    int blocks = geometry.physicalBlocks();
    blockPages = geometry.blockPages();
    relocationStream = streams;
    physicalByLogical = new int[geometry.logicalPages()];
    logicalByPhysical = new int[blocks * blockPages];
    validPages = new int[blocks];
    erases = new long[blocks];
    frontiers = new int[streams + 1];
    victims = new VictimQueue(blocks, blockPages);
    Arrays.fill(physicalByLogical, UNMAPPED);
    Arrays.fill(logicalByPhysical, UNMAPPED);
    for (int block = 0; block < blocks; block++) {
      freeBlocks.addInt(block);
    }
  }

  /// Writes a logical page through a stream, counted from 0.
  public void write(int logicalPage, int stream) {
    trim(logicalPage);
    while (needsBlock(stream) && freeBlocks.size() < 2) {
      collect();
    }
    program(logicalPage, stream);
    hostPages++;
  }

  /// Marks a logical page as unused, so that GC no longer copies it.
  public void trim(int logicalPage) {
    int physicalPage = physicalByLogical[logicalPage];
    if (physicalPage != UNMAPPED) {
      physicalByLogical[logicalPage] = UNMAPPED;
      logicalByPhysical[physicalPage] = UNMAPPED;
      int block = physicalPage / blockPages;
      victims.update(block, --validPages[block]);
    }
  }

  private void collect() {
    int victim = victims.poll();
    Invariant.check(validPages[victim] < blockPages, "flash GC found no stale page");
    for (int page = victim * blockPages; validPages[victim] > 0; page++) {
      int logicalPage = logicalByPhysical[page];
      if (logicalPage != UNMAPPED) {
        trim(logicalPage);
        program(logicalPage, relocationStream);
        relocatedPages++;
      }
    }
    erases[victim]++;
    freeBlocks.addInt(victim);
  }

  private void program(int logicalPage, int stream) {
    if (needsBlock(stream)) {
      frontiers[stream] = freeBlocks.pollInt() * blockPages;
    }
    int physicalPage = frontiers[stream]++;
    int block = physicalPage / blockPages;
    physicalByLogical[logicalPage] = physicalPage;
    logicalByPhysical[physicalPage] = logicalPage;
    validPages[block]++;
    if (needsBlock(stream)) {
      victims.add(block, validPages[block]);
    }
  }

  private boolean needsBlock(int stream) {
    return frontiers[stream] % blockPages == 0;
  }

  int physicalPage(int logicalPage) {
    return physicalByLogical[logicalPage];
  }

  /// The counts since the last [#resetCounters].
  public Counters counters() {
    return new Counters(
        hostPages, relocatedPages, Arrays.stream(erases).sum(), Arrays.stream(erases).max().orElseThrow());
  }

  /// Starts a measurement; the pages stay where they are.
  public void resetCounters() {
    hostPages = 0;
    relocatedPages = 0;
    Arrays.fill(erases, 0);
  }
}
