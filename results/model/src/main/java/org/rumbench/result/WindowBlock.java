package org.rumbench.result;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A quarter of the counted operations, over all engines. Samples are taken while no background work is pending.
/// Counters start with the window.
///
/// @param clientBytes key and value bytes of accepted client writes.
/// @param writtenBytes bytes issued to files, by purpose.
/// @param backgroundReadBytes bytes read to reorganise data.
/// @param usedBytes size of the files.
/// @param liveBytes live key and value bytes, of every copy.
/// @param pointReads point reads in this block.
/// @param fileReads their reads of files.
/// @param diskReads their reads of simulated disks; absent without those, and in older runs.
public record WindowBlock(
    Trend clientBytes, SortedMap<String, Trend> writtenBytes, Trend backgroundReadBytes, Trend usedBytes,
    Trend liveBytes, long pointReads, long fileReads, @Nullable Long diskReads) {

  /// Copies the map.
  public WindowBlock {
    writtenBytes = Collections.unmodifiableSortedMap(new TreeMap<>(writtenBytes));
  }

  /// Consecutive blocks as one.
  static WindowBlock joined(List<WindowBlock> blocks) {
    Function<Function<WindowBlock, Trend>, Trend> join = part -> Trend.joined(blocks.stream().map(part).toList());
    SortedMap<String, Trend> written = new TreeMap<>();
    blocks.stream().flatMap(block -> block.writtenBytes.keySet().stream()).distinct()
        .forEach(purpose -> written.put(purpose, join.apply(block -> block.written(purpose))));
    return new WindowBlock(join.apply(WindowBlock::clientBytes), written, join.apply(WindowBlock::backgroundReadBytes),
        join.apply(WindowBlock::usedBytes), join.apply(WindowBlock::liveBytes),
        blocks.stream().mapToLong(WindowBlock::pointReads).sum(),
        blocks.stream().mapToLong(WindowBlock::fileReads).sum(),
        blocks.stream().flatMap(block -> Stream.ofNullable(block.diskReads)).reduce(Long::sum).orElse(null));
  }

  Trend written(String purpose) {
    return writtenBytes.getOrDefault(purpose, Trend.ZERO);
  }

  /// The slope of a counter or a size over the client bytes. Unlike a quotient of totals, it hardly depends on where
  /// in a compaction cycle the block begins and ends.
  public double perClientByte(Trend trend) {
    return trend.rise() / clientBytes.rise();
  }

  double writeAmplification() {
    return writtenBytes.values().stream().mapToDouble(this::perClientByte).sum();
  }

  double meanSpace() {
    return usedBytes.mean() / liveBytes.mean();
  }
}
