package org.rumbench.storage.sim;

import java.util.ArrayDeque;

/// The chunks of deleted files, for new ones. Files live too long to die young, so without reuse the garbage collector
/// would copy every byte that a simulation writes. One owner.
final class ChunkPool {

  private final ArrayDeque<byte[]> free = new ArrayDeque<>();

  /// A full chunk, with any content.
  byte[] take() {
    return free.isEmpty() ? new byte[MemoryBytes.CHUNK_BYTES] : free.pop();
  }

  /// Takes over a chunk that nobody reads any more.
  void release(byte[] chunk) {
    if (chunk.length == MemoryBytes.CHUNK_BYTES) {
      free.push(chunk);
    }
  }
}
