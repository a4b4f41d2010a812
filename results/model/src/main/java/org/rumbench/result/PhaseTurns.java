package org.rumbench.result;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// How a cell ran a phase in turns with other cells. In each round, every cell runs for a quarter of a second.
///
/// @param rounds number of rounds, including the dropped ones.
/// @param droppedRounds rounds, from 0, that something outside the cells disturbed, and that the values leave out.
/// @param isBusy whether too many rounds were disturbed to drop them.
/// @param stopWaitSeconds time from the ends of its turns until all its threads had stopped; its clock omits that.
/// @param baseOperationsPerSecond base rate that the cells shared; absent if none was chosen yet.
/// @param values empty unless the phase has a fixed length and a constant load.
/// @param keptResponses by operation type, the response times without the dropped rounds, as [#encode] writes them;
///     absent unless an open loop dropped rounds, and in older runs.
public record PhaseTurns(
    int rounds,
    List<Integer> droppedRounds,
    boolean isBusy,
    double stopWaitSeconds,
    @Nullable Double baseOperationsPerSecond,
    List<PairedValue> values,
    @Nullable SortedMap<String, String> keptResponses) {

  /// Copies the lists.
  public PhaseTurns {
    droppedRounds = List.copyOf(droppedRounds);
    values = List.copyOf(values);
    keptResponses = keptResponses == null || keptResponses.isEmpty()
        ? null
        : Collections.unmodifiableSortedMap(new TreeMap<>(keptResponses));
  }

  /// Turns without the response times of the kept rounds.
  public PhaseTurns(
      int rounds, List<Integer> droppedRounds, boolean isBusy, double stopWaitSeconds,
      @Nullable Double baseOperationsPerSecond, List<PairedValue> values) {
    this(rounds, droppedRounds, isBusy, stopWaitSeconds, baseOperationsPerSecond, values, null);
  }

  /// A histogram, compressed and in Base64.
  public static String encode(Histogram histogram) {
    ByteBuffer buffer = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
    int lengthBytes = histogram.encodeIntoCompressedByteBuffer(buffer);
    return Base64.getEncoder().encodeToString(Arrays.copyOf(buffer.array(), lengthBytes));
  }

  /// The response times of an operation type without the dropped rounds; empty if they are not stored, or corrupt.
  public Optional<Histogram> keptResponse(String operation) {
    String text = keptResponses == null ? null : keptResponses.get(operation);
    if (text == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          Histogram.decodeFromCompressedByteBuffer(ByteBuffer.wrap(Base64.getDecoder().decode(text)), 0));
    } catch (DataFormatException | RuntimeException _) {
      return Optional.empty(); // TurnChecks reports it.
    }
  }

  /// A statistic of an operation type, or without a type the throughput.
  public Optional<PairedValue> value(PairedStatistic statistic, @Nullable String operation) {
    return values.stream()
        .filter(each -> each.statistic() == statistic && Objects.equals(each.operation(), operation))
        .findFirst();
  }
}
