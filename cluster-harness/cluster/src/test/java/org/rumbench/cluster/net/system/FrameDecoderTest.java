package org.rumbench.cluster.net.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.net.Connection;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

class FrameDecoderTest {
  private static final class Recorder implements FrameDecoder.Sink {
    final List<Object> events = new ArrayList<>();

    @Override
    public boolean onFrame(UnsafeBuffer buffer, int offset, int length) {
      byte[] frame = new byte[length];
      buffer.getBytes(offset, frame);
      return events.add(ByteBuffer.wrap(frame));
    }

    @Override
    public void onKeepalive() {
      events.add("keepalive");
    }

    @Override
    public void onInvalidLength(int length) {
      events.add(length);
    }
  }

  /// Valid and corrupted streams, in reads of random sizes, against a decoder that sees the whole stream.
  @Test
  void agreesWithAPlainDecoderOnFuzzedStreams() {
    for (long seed : Seeds.of(1_000).toArray()) {
      RandomStream random = new RandomStream(seed);
      byte[] stream = stream(random);
      Recorder recorder = new Recorder();
      FrameDecoder decoder = new FrameDecoder(recorder);
      int offset = 0;
      while (offset < stream.length) {
        int length = Math.min(stream.length - offset, random.nextInt(1, random.nextInt(8) == 0 ? 8_000 : 9));
        decoder.decode(new UnsafeBuffer(stream, offset, length));
        offset += length;
      }
      assertThat(recorder.events).as("seed %d", seed).isEqualTo(expected(stream));
      assertThat(decoder.bufferBytes()).as("seed %d", seed).isLessThanOrEqualTo(4_096 + 2 * stream.length);
    }
  }

  private static byte[] stream(RandomStream random) {
    int[] edges = {0, -1, Integer.MAX_VALUE, Connection.MAX_FRAME_BYTES, Connection.MAX_FRAME_BYTES + 1};
    ByteBuffer stream = ByteBuffer.allocate(250_000).order(ByteOrder.LITTLE_ENDIAN);
    for (int i = 0; i < 20; i++) {
      byte[] body = new byte[random.nextInt(1, random.nextInt(10) == 0 ? 12_000 : 20)];
      random.nextBytes(body);
      switch (random.nextInt(50)) {
        case 0 -> stream.putInt(edges[random.nextInt(edges.length)]);
        case 1 -> stream.putInt(body.length ^ (1 << random.nextInt(Integer.SIZE))).put(body);
        case 2 -> stream.put(body);
        case 3, 4, 5 -> stream.putInt(FrameDecoder.KEEPALIVE);
        default -> stream.putInt(body.length).put(body);
      }
    }
    return Arrays.copyOf(stream.array(), stream.position() - random.nextInt(8));
  }

  private static List<Object> expected(byte[] bytes) {
    ByteBuffer stream = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    List<Object> events = new ArrayList<>();
    while (stream.remaining() >= Integer.BYTES) {
      int length = stream.getInt();
      if (length == FrameDecoder.KEEPALIVE) {
        events.add("keepalive");
      } else if (length < 1 || length > Connection.MAX_FRAME_BYTES) {
        events.add(length);
        break;
      } else if (length > stream.remaining()) {
        break;
      } else {
        events.add(stream.slice(stream.position(), length));
        stream.position(stream.position() + length);
      }
    }
    return events;
  }
}
