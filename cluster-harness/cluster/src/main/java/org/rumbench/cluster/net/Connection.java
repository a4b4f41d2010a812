package org.rumbench.cluster.net;

import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/// One connection to a peer, in both directions. Used only on the owner's loop.
///
/// A frame is encoded straight into the outgoing buffer: [#claim] room, write to [#buffer] from the returned index,
/// [#commit] the actual length. Nothing else may be called between the two.
public interface Connection {
  /// Longest frame that any transport carries, in bytes. Longer claims are refused; a longer frame from the peer closes
  /// the connection before anything is allocated for it.
  int MAX_FRAME_BYTES = 4 * 1024 * 1024;

  /// A connection with more than this many [#queuedBytes] is congested.
  int CONGESTED_BYTES = 32 * 1024 * 1024;

  /// Whether frames can be sent. Frames committed on a connection that is not open are dropped.
  boolean isOpen();

  /// About how many committed bytes still wait to be sent.
  long queuedBytes();

  /// Whether so many bytes wait to be sent that the peer should be treated as overloaded.
  default boolean isCongested() {
    return queuedBytes() > CONGESTED_BYTES;
  }

  /// Makes room for a frame of at most `maxLengthBytes` and returns its first index in [#buffer].
  int claim(int maxLengthBytes);

  /// The buffer in which the last [#claim] made room; valid until [#commit].
  UnsafeBuffer buffer();

  /// Ends the frame; it is sent together with the others of this turn of the loop.
  void commit(int lengthBytes);

  /// What the owner knows about the peer.
  @Nullable Object attachment();

  /// Sets [#attachment].
  void attach(@Nullable Object attachment);

  /// Sends what is committed and closes; [FrameHandler#onClosed] is called later. Idempotent.
  void close();
}
