package org.rumbench.storage.flash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.BitSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

class FlashTranslationLayerTest {
  /// Uniform random writes on 1 GiB. Expected is a / (a + W(-a exp(-a))), where a is physical over live pages and W is
  /// Lambert's function (Xiang and Kurkoski, arXiv 1110.4245).
  @ParameterizedTest
  @CsvSource({"7, 0, 7.82, 5", "15, 0, 4.02, 5", "28, 0, 2.48, 5", "50, 0, 1.72, 5", "7, 25, 1.88, 3"})
  void greedyGcMatchesTheClosedForm(int sparePercent, int trimmedPercent, double expected, double tolerancePercent) {
    long seed = Seeds.one(1);
    RandomStream random = new RandomStream(seed);
    FlashGeometry geometry = new FlashGeometry(256, 1024, Math.round(1024 * sparePercent / 100f));
    FlashTranslationLayer drive = new FlashTranslationLayer(geometry, 1);
    int pages = geometry.logicalPages();
    int livePages = pages * (100 - trimmedPercent) / 100;
    IntStream.range(0, pages).forEach(page -> drive.write(page, 0));
    IntStream.range(livePages, pages).forEach(drive::trim);

    random.ints(3L * pages, 0, livePages).forEach(page -> drive.write(page, 0));
    drive.resetCounters();
    random.ints(2L * pages, 0, livePages).forEach(page -> drive.write(page, 0));

    assertThat(drive.counters().writeAmplification()).as("seed %d", seed)
        .isCloseTo(expected, withinPercentage(tolerancePercent));
  }

  @Test
  void sequentialOverwritesRelocateNothingAndWearEvenly() {
    FlashTranslationLayer drive = new FlashTranslationLayer(new FlashGeometry(8, 17, 3), 1);
    IntStream.range(0, 2 * 17 * 8).forEach(write -> drive.write(write % (17 * 8), 0));
    drive.resetCounters();

    IntStream.range(0, 800).forEach(write -> drive.write(write % (17 * 8), 0));

    assertThat(drive.counters()).isEqualTo(new FlashTranslationLayer.Counters(800, 0, 100, 5));
  }

  @Test
  void keepsEveryPageWithTheFewestSpareBlocks() {
    Seeds.of(100).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      int streams = random.nextInt(1, 8);
      FlashGeometry geometry =
          new FlashGeometry(random.nextInt(1, 17), random.nextInt(1, 20), FlashGeometry.minSpareBlocks(streams));
      FlashTranslationLayer drive = new FlashTranslationLayer(geometry, streams);
      int trimPercent = 20 * random.nextInt(2);
      BitSet live = new BitSet();
      random.ints(5_000, 0, geometry.logicalPages()).forEach(page -> {
        live.set(page, random.nextInt(100) >= trimPercent);
        if (live.get(page)) {
          drive.write(page, random.nextInt(streams));
        } else {
          drive.trim(page);
        }
      });

      assertThat(IntStream.range(0, geometry.logicalPages())).as("seed %d", seed)
          .allMatch(page -> live.get(page) == (drive.physicalPage(page) != FlashTranslationLayer.UNMAPPED));
      assertThat(live.stream().map(drive::physicalPage)).as("seed %d", seed).doesNotHaveDuplicates();
      FlashTranslationLayer.Counters counters = drive.counters();
      assertThat(counters.hostPages() + counters.relocatedPages() - counters.erases() * geometry.blockPages())
          .as("programmed and not erased, seed %d", seed)
          .isBetween((long) live.cardinality(), (long) geometry.physicalBlocks() * geometry.blockPages());
    });
  }

  @Test
  void refusesStreamsWhoseOpenBlocksUseUpTheSpareSpace() {
    assertThatThrownBy(() -> new FlashTranslationLayer(new FlashGeometry(256, 100, 7), 6))
        .hasMessage("6 streams need 8 spare blocks, but the drive has 7");
  }
}
