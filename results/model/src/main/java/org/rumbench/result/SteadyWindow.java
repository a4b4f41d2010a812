package org.rumbench.result;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The counted part of the warm-up of an aged store, in which compaction kept up. It has no intervals if it is short,
/// if it left most records alone, or if the data or their garbage still grow.
///
/// @param agedOverwrites overwrites before it, as a multiple of the records.
/// @param overwrites its own planned writes, as a multiple of the records.
/// @param writtenRatio distinct records that it wrote, over those loaded.
/// @param blocks its four quarters.
/// @param write write amplification of the engines.
/// @param space their mean space amplification.
/// @param fileReads file reads per get; absent too if the gets came after the writes.
public record SteadyWindow(
    double agedOverwrites, double overwrites, double writtenRatio, List<WindowBlock> blocks,
    @Nullable BlockInterval write, @Nullable BlockInterval space, @Nullable BlockInterval fileReads) {
  /// After so many overwrites a store is in its steady state.
  public static final double MIN_AGED_OVERWRITES = 2;
  /// With fewer, the cold records are still as they were loaded, and drift too slowly for the blocks to show it.
  private static final double MIN_WRITTEN_RATIO = 1 / 3.0;
  /// Of the live data or of the files, over the whole window.
  private static final double MAX_CHANGE = 0.1;
  /// Of the written bytes, if nothing is reclaimed. The kernel's count for an external engine has a few other writes.
  private static final double MIN_KEPT_FRACTION = 0.95;
  /// A replica may answer a get after its quorum was met, and so after the window.
  private static final double MIN_SHARE_OF_GETS = 0.999;
  /// Both also depend on the rate, which no block shows: unfinished compactions take space, and a memtable answers gets
  /// for as long as its flush lasts.
  private static final double MIN_SPACE_REACH = 0.015;
  private static final double MIN_READS_REACH = 0.035;

  /// Copies the list.
  public SteadyWindow {
    blocks = List.copyOf(blocks);
  }

  /// With the intervals that its blocks support. `pointReads` are those of the whole warm-up.
  public static SteadyWindow of(
      double agedOverwrites, double overwrites, double writtenRatio, List<WindowBlock> blocks, long pointReads) {
    SteadyWindow bare = new SteadyWindow(agedOverwrites, overwrites, writtenRatio, blocks, null, null, null);
    if (agedOverwrites < MIN_AGED_OVERWRITES || overwrites < AgedStore.SETTLED_OVERWRITES || !bare.hasConstantData()
        || writtenRatio < MIN_WRITTEN_RATIO || bare.isDrifting()) {
      return bare;
    }
    boolean hasAllGets = bare.whole().pointReads() >= MIN_SHARE_OF_GETS * pointReads;
    return new SteadyWindow(agedOverwrites, overwrites, writtenRatio, blocks,
        bare.interval(WindowBlock::writeAmplification, BlockInterval.MIN_REACH),
        bare.interval(WindowBlock::meanSpace, MIN_SPACE_REACH),
        hasAllGets ? bare.interval(block -> block.fileReads() / (double) block.pointReads(), MIN_READS_REACH) : null);
  }

  /// Whether its intervals are those of [#of]. Older records have none wherever the files had a rising trend.
  boolean followsFromBlocks(long pointReads) {
    boolean hasNoIntervals = write == null && space == null && fileReads == null;
    return equals(of(agedOverwrites, overwrites, writtenRatio, blocks, pointReads))
        || (hasNoIntervals && hasRisingTrend());
  }

  private @Nullable BlockInterval interval(Function<WindowBlock, Double> metric, double minReach) {
    return BlockInterval.of(metric.apply(whole()), blocks.stream().map(metric).toList(), minReach);
  }

  /// The disk reads per get, where [#fileReads] has an interval and the disks were counted.
  public @Nullable BlockInterval diskReads() {
    return fileReads == null || whole().diskReads() == null
        ? null
        : interval(block -> Objects.requireNonNullElse(block.diskReads(), 0L) / (double) block.pointReads(),
            MIN_READS_REACH);
  }

  /// All blocks as one.
  public WindowBlock whole() {
    return WindowBlock.joined(blocks);
  }

  private boolean hasConstantData() {
    Trend live = whole().liveBytes();
    return Math.abs(live.rise()) <= MAX_CHANGE * live.mean();
  }

  /// Whether the files grew from block to block without more data, so that their largest compaction is yet to come.
  public boolean isDrifting() {
    // A cycle in each block tilts the trend too, but leaves the blocks' means about equal.
    double growth = blocks.getLast().usedBytes().mean() - blocks.getFirst().usedBytes().mean();
    return hasRisingTrend() && growth > MAX_CHANGE / 2 * whole().usedBytes().mean();
  }

  private boolean hasRisingTrend() {
    boolean isRising = IntStream.range(1, blocks.size())
        .allMatch(index -> blocks.get(index).meanSpace() > blocks.get(index - 1).meanSpace());
    Trend used = whole().usedBytes();
    return hasConstantData() && isRising && used.rise() > MAX_CHANGE * used.mean();
  }

  /// Whether it drifts because the files kept all that was written to them, as those of a store without compaction do.
  public boolean reclaimsNothing() {
    return isDrifting() && blocks.stream().allMatch(SteadyWindow::keepsItsWrites);
  }

  private static boolean keepsItsWrites(WindowBlock block) {
    return block.perClientByte(block.usedBytes()) >= MIN_KEPT_FRACTION * block.writeAmplification();
  }
}
