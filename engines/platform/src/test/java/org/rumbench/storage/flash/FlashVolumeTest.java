package org.rumbench.storage.flash;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.flash.PageAllocator.Policy;

class FlashVolumeTest {
  private static final FlashGeometry GEOMETRY = new FlashGeometry(16, 200, 14);

  @Test
  void interleavedLogsRelocateUnlessTrimmedOrSeparated() {
    assertThat(twoLogs(false, false)).isGreaterThan(1.2);
    assertThat(twoLogs(true, false)).isEqualTo(1);
    assertThat(twoLogs(false, true)).isEqualTo(1);
  }

  /// Two logs grow page by page; the segments of one live 30 times as long as those of the other.
  private static double twoLogs(boolean hasTrim, boolean hasStreams) {
    FlashVolume volume = new FlashVolume(GEOMETRY, new FlashVolume.Options(Policy.FIRST_FIT, hasTrim, hasStreams));
    for (long segment = 0; segment < 600; segment++) {
      for (int page = 0; page < 32; page++) {
        volume.write(2 * segment, IoPurpose.LOG, page, 1);
        volume.write(2 * segment + 1, IoPurpose.VALUE_LOG, page, 1);
      }
      volume.free(2 * segment, 0);
      volume.free(2 * (segment - 29) + 1, 0);
    }
    return volume.drive().counters().writeAmplification();
  }

  @ParameterizedTest
  @EnumSource(Policy.class)
  void allocatesByItsPolicy(Policy policy) {
    PageAllocator allocator = new PageAllocator(policy, 5);
    IntStream.range(0, 3).forEach(_ -> allocator.allocate());
    allocator.free(1);

    assertThat(IntStream.generate(allocator::allocate).limit(3).toArray())
        .isEqualTo(policy == Policy.FIRST_FIT ? new int[] {1, 3, 4} : new int[] {3, 4, 1});
  }

  @ParameterizedTest
  @EnumSource(Policy.class)
  void overflowsOnlyWhenDistinctLivePagesExceedTheCapacity(Policy policy) {
    FlashVolume volume = new FlashVolume(GEOMETRY, new FlashVolume.Options(policy, true, false));
    volume.write(1, IoPurpose.LOG, 10, 3_200);
    volume.write(1, IoPurpose.LOG, 3_209, 1);
    volume.free(1, 3_110);
    volume.write(2, IoPurpose.LOG, 0, 100);
    assertThat(volume.hasOverflowed()).isFalse();
    assertThat(volume.drive().counters().hostPages()).isEqualTo(3_301);

    volume.write(3, IoPurpose.LOG, 0, 50);
    volume.free(3, 0);
    volume.free(1, 0);

    assertThat(volume.hasOverflowed()).isTrue();
    assertThat(volume.peakPages()).isEqualTo(3_250);
  }
}
