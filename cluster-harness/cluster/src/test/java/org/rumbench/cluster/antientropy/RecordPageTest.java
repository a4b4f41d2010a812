package org.rumbench.cluster.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.message.WireWriter;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Seeds;

final class RecordPageTest {
  @Test
  void aDamagedPageIsRefusedOrReadWithinItsBounds() {
    Seeds.of(20).forEach(seed -> {
      RandomGenerator random = Entropy.of(seed).stream("pages");
      byte[] bytes = new byte[4_000];
      WireWriter out = new WireWriter().wrap(new UnsafeBuffer(bytes), 0);
      List<Integer> borders = new ArrayList<>(List.of(0));
      for (int i = 0; i < 5; i++) {
        ByteRegion text = new ByteRegion().wrapText("x".repeat(random.nextInt(1, 300)));
        borders.add(out.putByte(0).putLong(random.nextLong()).putBytes(text).putBytes(text).position());
      }
      for (int length = 0; length <= out.position(); length++) {
        int[] offsets = RecordPage.offsets(new UnsafeBuffer(bytes, 0, length));
        assertThat(offsets == null ? -1 : offsets.length).as("seed %d", seed).isEqualTo(borders.indexOf(length));
      }
      for (int i = 0; i < 50; i++) {
        UnsafeBuffer page = new UnsafeBuffer(Arrays.copyOf(bytes, out.position()));
        page.putByte(borders.get(random.nextInt(5)) + random.nextInt(12), (byte) random.nextInt());
        ReplicaWrite record = new ReplicaWrite();
        for (int offset : Objects.requireNonNullElse(RecordPage.offsets(page), new int[0])) {
          RecordPage.read(page, offset, record);
          assertThat(record.value.offset() + record.value.length()).as("seed %d", seed)
              .isBetween(offset + 1, page.capacity());
        }
      }
    });
  }
}
