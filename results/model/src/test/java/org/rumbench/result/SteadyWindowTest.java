package org.rumbench.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The estimators of the steady state, on series whose true values are known.
final class SteadyWindowTest {
  private static final int SAMPLES = 50;

  /// The functions map the client bytes, which rise from 0 to 4, to written bytes and to the size of the files.
  private static List<WindowBlock> blocks(DoubleUnaryOperator written, DoubleUnaryOperator used) {
    return IntStream.range(0, BlockInterval.BLOCKS)
        .mapToObj(block -> new WindowBlock(fit(block, x -> x), new TreeMap<>(Map.of("MERGE", fit(block, written))),
            Trend.ZERO, fit(block, used), new Trend(1, 0), 100, 80, null))
        .toList();
  }

  private static Trend fit(int block, DoubleUnaryOperator series) {
    Trend.Fit fit = new Trend.Fit(SAMPLES);
    for (int index = 0; index < SAMPLES; index++) {
      fit.add(index, series.applyAsDouble(block + (index + 1.0) / SAMPLES));
    }
    return fit.trend();
  }

  private static BlockInterval write(DoubleUnaryOperator written) {
    return Objects.requireNonNull(SteadyWindow.of(3, 3, 1, blocks(written, _ -> 1.5), 400).write());
  }

  @Test
  void theSlopeIgnoresWhereInACycleTheWindowEnds() {
    DoubleUnaryOperator cycles = x -> 3 * 0.45 * Math.floor(x / 0.45);

    assertThat(cycles.applyAsDouble(4) / 4).as("the quotient of the totals").isLessThan(2.8);
    assertThat(write(cycles).value()).isCloseTo(3, withinPercentage(1.5));
  }

  @Test
  void blocksAsLongAsTheCycleGiveNoNarrowInterval() {
    BlockInterval write = write(x -> x + 2 * Math.floor(x + 0.11));

    assertThat(write.blocks().getFirst()).isCloseTo(write.blocks().getLast(), withinPercentage(0.1));
    assertThat(3.0).isBetween(write.low(), write.high());
  }

  @Test
  void aboutOneIntervalInAHundredMissesARandomWalk() {
    long seed = 1;
    SplittableRandom random = new SplittableRandom(seed);
    int misses = 0;
    for (int trial = 0; trial < 2_000; trial++) {
      double[] sum = new double[1];
      BlockInterval write = write(_ -> sum[0] += random.nextGaussian(3, 1) / SAMPLES);
      misses += write.low() > 3 || write.high() < 3 ? 1 : 0;
    }
    assertThat(misses).as("seed %d", seed).isBetween(1, 30);
  }

  @Test
  void growingFilesAShortWindowOrAYoungStoreGiveNoInterval() {
    SteadyWindow growing = SteadyWindow.of(3, 3, 1, blocks(x -> 2 * x, x -> 1.5 + 0.1 * x), 400);
    List<WindowBlock> steady = blocks(x -> 2 * x, _ -> 1.5);

    assertThat(growing.isDrifting()).isTrue();
    assertThat(List.of(growing, SteadyWindow.of(3, 2, 1, steady, 400), SteadyWindow.of(1, 3, 1, steady, 400)))
        .allMatch(window -> window.write() == null && window.space() == null && window.fileReads() == null);
  }

  /// One compaction cycle in each block, as `size-tiered` can have. The blocks' means differ by 1 %.
  private static List<WindowBlock> cyclesAsLongAsTheBlocks() {
    return blocks(x -> 2 * x, x -> 1.1 + 0.8 * (x - Math.ceil(x) + 1) + 0.005 * x);
  }

  @Test
  void filesThatShrinkAgainInEveryBlockDoNotDrift() {
    SteadyWindow window = SteadyWindow.of(3, 3, 1, cyclesAsLongAsTheBlocks(), 400);

    assertThat(window.isDrifting()).isFalse();
    assertThat(window.space()).isNotNull();
  }

  @Test
  void anOlderRecordMayLackTheIntervalsOnlyWhereItsFilesSeemedToGrow() {
    List<WindowBlock> steady = blocks(x -> 2 * x, _ -> 1.5);

    assertThat(new SteadyWindow(3, 3, 1, cyclesAsLongAsTheBlocks(), null, null, null).followsFromBlocks(400)).isTrue();
    assertThat(new SteadyWindow(3, 3, 1, steady, null, null, null).followsFromBlocks(400)).isFalse();
    assertThat(SteadyWindow.of(3, 3, 1, steady, 400).followsFromBlocks(400)).isTrue();
  }

  @Test
  void onlyFilesThatKeepAllWritesInEveryBlockReclaimNothing() {
    assertThat(SteadyWindow.of(3, 3, 1, blocks(x -> x, x -> 4 + x), 400).reclaimsNothing()).isTrue();
    assertThat(SteadyWindow.of(3, 3, 1, blocks(x -> 2 * x, x -> 4 + x), 400).reclaimsNothing()).isFalse();
    assertThat(SteadyWindow.of(3, 3, 1, blocks(x -> x, x -> 4 + Math.min(x, 3.2)), 400).reclaimsNothing()).isFalse();
  }

  @Test
  void getsOutsideTheWindowLeaveFileReadsNoInterval() {
    List<WindowBlock> steady = blocks(x -> 2 * x, _ -> 1.5);

    assertThat(SteadyWindow.of(3, 3, 1, steady, 400).fileReads()).isNotNull();
    assertThat(SteadyWindow.of(3, 3, 1, steady, 800).fileReads()).isNull();
  }
}
