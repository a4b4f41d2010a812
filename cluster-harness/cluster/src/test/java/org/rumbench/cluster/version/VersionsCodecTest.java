package org.rumbench.cluster.version;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

class VersionsCodecTest {
  private static final VersionMode MODE = VersionMode.DOTTED_VERSION_VECTORS;

  private static DottedVersions drawn(RandomStream random) {
    DottedVersions state = DottedVersions.NONE;
    int events = random.nextInt(12);
    for (int event = 0; event < events; event++) {
      Actor actor = new Actor(random.nextInt(300), random.nextLong() >>> (1 + random.nextInt(62)));
      VectorClock context = random.nextInt(3) == 0 ? state.context() : VectorClock.NONE;
      long version = random.nextLong() >>> 1;
      byte[] value = "v".repeat(random.nextInt(200)).getBytes(StandardCharsets.UTF_8);
      int nonce = random.nextInt();
      Sibling written = random.nextInt(4) == 0
          ? Sibling.delete(version, nonce)
          : Sibling.put(version, nonce, new UnsafeBuffer(value));
      state = state.put(MODE, actor, context, written);
    }
    return state;
  }

  @Test
  void whatIsEncodedIsDecoded() {
    Seeds.of(500).forEach(seed -> {
      DottedVersions state = drawn(new RandomStream(seed));
      UnsafeBuffer bytes = VersionsCodec.encode(MODE, state);
      assertThat(VersionsCodec.decode(MODE, bytes, 0, bytes.capacity())).as("seed %d", seed).isEqualTo(state);
      UnsafeBuffer context = VersionsCodec.encode(state.context());
      assertThat(VersionsCodec.decodeClock(context, 0, context.capacity())).as("seed %d", seed)
          .isEqualTo(state.context());
    });
  }

  /// Milk, replaced by eggs, which were sent again, and a deletion by a client that had read neither, as they were
  /// written before there were nonces.
  @Test
  void theFormerFormatIsRead() {
    byte[] former = HexFormat.of().parseHex(
        "030200010200006000adfc793101010100004000adfc793100000380808083d095ffbc3101008080800121798080800128240180808082"
            + "d095ffbc312179020000004000adfc793101010104656767730100006000adfc793101000200");
    DottedVersions state =
        Objects.requireNonNull(VersionsCodec.decode(MODE, new UnsafeBuffer(former), 0, former.length));
    assertThat(state).hasToString("([0,2],[1,1])[eggs, deleted]");
    long moment = 1_700_000_000_000L << (HybridTime.TAG_BITS + HybridTime.COUNTER_BITS);
    long milli = 1L << (HybridTime.TAG_BITS + HybridTime.COUNTER_BITS);
    Sibling eggs = state.siblings().getFirst();
    assertThat(eggs.version()).isEqualTo(moment + 2 * milli);
    UnsafeBuffer bytes = VersionsCodec.encode(MODE, state);
    assertThat(bytes.getByte(0)).isNotEqualTo(former[0]);
    assertThat(VersionsCodec.decode(MODE, bytes, 0, bytes.capacity())).isEqualTo(state);
  }

  @Test
  void anotherModeIsRefused() {
    UnsafeBuffer bytes = VersionsCodec.encode(MODE, DottedVersions.NONE);
    assertThat(VersionsCodec.decode(VersionMode.VECTOR_CLOCKS, bytes, 0, bytes.capacity())).isNull();
  }

  /// Damaged bytes are refused, or they are another state that can be encoded again: nothing is thrown.
  @Test
  void damagedBytesAreRefusedOrAreAnotherState() {
    Seeds.of(5_000).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      UnsafeBuffer bytes = VersionsCodec.encode(MODE, drawn(random));
      int length = random.nextInt(4) == 0 ? random.nextInt(bytes.capacity() + 1) : bytes.capacity();
      for (int i = random.nextInt(4); i > 0; i--) {
        bytes.putByte(random.nextInt(bytes.capacity()), (byte) random.nextInt());
      }
      DottedVersions state = VersionsCodec.decode(MODE, bytes, 0, length);
      VersionsCodec.decodeClock(bytes, 0, length);
      if (state != null) {
        UnsafeBuffer again = VersionsCodec.encode(MODE, state);
        assertThat(VersionsCodec.decode(MODE, again, 0, again.capacity())).as("seed %d", seed).isEqualTo(state);
        assertThat(state.merge(DottedVersions.NONE)).as("seed %d", seed).isEqualTo(state);
      }
    });
  }

  @Test
  void bytesThatAreCutShortAreRefused() {
    DottedVersions state = drawn(new RandomStream(3));
    UnsafeBuffer bytes = VersionsCodec.encode(MODE, state);
    for (int length = 0; length < bytes.capacity(); length++) {
      assertThat(VersionsCodec.decode(MODE, bytes, 0, length)).as("%d bytes", length).isNull();
    }
  }
}
