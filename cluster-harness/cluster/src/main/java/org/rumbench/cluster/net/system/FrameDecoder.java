package org.rumbench.cluster.net.system;

import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.net.Connection;

/// Splits a byte stream into frames, each after its little-endian 32-bit length. One owner.
///
/// Only a frame that spans two reads is copied. Its buffer grows with the bytes that arrive, not with the length that
/// the sender announces.
final class FrameDecoder {
  static final int LENGTH_BYTES = Integer.BYTES;

  /// In place of a length: no frame follows, the sender is only idle.
  static final int KEEPALIVE = Integer.MIN_VALUE;

  private static final int MIN_BUFFER_BYTES = 4 * 1024;

  /// Receives what is decoded.
  interface Sink {
    /// A whole frame, valid during the call. Returns false to discard the rest of the stream.
    boolean onFrame(UnsafeBuffer buffer, int offset, int length);

    void onKeepalive();

    /// A length out of bounds; the rest of the stream is discarded.
    void onInvalidLength(int length);
  }

  private final Sink sink;
  private final UnsafeBuffer partial = new UnsafeBuffer(new byte[0]);
  private int header;
  private int headerBytes;
  private int partialBytes;
  private boolean isStopped;

  FrameDecoder(Sink sink) {
    this.sink = sink;
  }

  /// Consumes the next bytes of the stream, which fill `in`.
  void decode(UnsafeBuffer in) {
    int offset = 0;
    while (offset < in.capacity() && !isStopped) {
      offset += headerBytes < LENGTH_BYTES ? readHeader(in, offset) : readBody(in, offset);
    }
  }

  private int readHeader(UnsafeBuffer in, int offset) {
    int count = Math.min(LENGTH_BYTES - headerBytes, in.capacity() - offset);
    for (int i = 0; i < count; i++) {
      header = (header >>> Byte.SIZE) | (in.getByte(offset + i) << (Integer.SIZE - Byte.SIZE));
    }
    headerBytes += count;
    if (headerBytes == LENGTH_BYTES) {
      if (header == KEEPALIVE) {
        headerBytes = 0;
        sink.onKeepalive();
      } else if (header < 1 || header > Connection.MAX_FRAME_BYTES) {
        isStopped = true;
        sink.onInvalidLength(header);
      }
    }
    return count;
  }

  private int readBody(UnsafeBuffer in, int offset) {
    int count = Math.min(header - partialBytes, in.capacity() - offset);
    if (count == header) {
      deliver(in, offset);
      return count;
    }
    if (partial.capacity() < partialBytes + count) {
      byte[] larger = new byte[Math.clamp(2L * (partialBytes + count), MIN_BUFFER_BYTES, Connection.MAX_FRAME_BYTES)];
      partial.getBytes(0, larger, 0, partialBytes);
      partial.wrap(larger);
    }
    partial.putBytes(partialBytes, in, offset, count);
    partialBytes += count;
    if (partialBytes == header) {
      deliver(partial, 0);
    }
    return count;
  }

  private void deliver(UnsafeBuffer buffer, int offset) {
    headerBytes = 0;
    partialBytes = 0;
    isStopped = !sink.onFrame(buffer, offset, header);
  }

  /// The memory that it holds.
  int bufferBytes() {
    return partial.capacity();
  }
}
