package org.rumbench.cluster.net.system;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.net.FrameHandler;
import org.rumbench.runtime.system.Failures;

/// A connection over one Netty channel.
///
/// Outgoing frames are encoded straight into a pooled direct buffer that the socket writes from; incoming ones are
/// handed up from the buffer that the socket read into. Only a frame cut by the end of a read is copied.
final class TcpConnection extends ChannelInboundHandlerAdapter implements Connection, FrameDecoder.Sink {
  private static final int LENGTH_BYTES = FrameDecoder.LENGTH_BYTES;
  private static final int TICKS_PER_IDLE_TIMEOUT = 10;
  private static final int BATCH_BYTES = 32 * 1024;

  /// A peer that has not read everything by then loses it.
  private static final int LINGER_SECONDS = 10;

  private final TcpLoop owner;
  private final Channel channel;
  private final FrameHandler handler;
  private @Nullable Object attachment;
  private boolean isOpen;
  private boolean isClosing;
  private boolean isClosed;
  private String cause = "closed";

  private final UnsafeBuffer out = new UnsafeBuffer(new byte[0]);
  private @Nullable ByteBuf batch;
  private int batchLength;
  private boolean isDirty;
  /// Whether the socket did not take all of the last flush.
  private boolean isBackedUp;

  private final UnsafeBuffer in = new UnsafeBuffer(new byte[0]);
  private final FrameDecoder decoder = new FrameDecoder(this);
  private boolean hasReceivedFrame;
  private int idleTicks;
  private @Nullable Future<?> ticks;

  TcpConnection(TcpLoop owner, Channel channel, FrameHandler handler, @Nullable Object attachment) {
    this.owner = owner;
    this.channel = channel;
    this.handler = handler;
    this.attachment = attachment;
  }

  @Override
  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public long queuedBytes() {
    ChannelOutboundBuffer outbound = channel.unsafe().outboundBuffer();
    return batchLength + (outbound == null ? 0 : outbound.totalPendingWriteBytes() - outbound.currentProgress());
  }

  @Override
  public int claim(int maxLengthBytes) {
    if (maxLengthBytes < 1 || maxLengthBytes > MAX_FRAME_BYTES) {
      throw new IllegalArgumentException("frame of " + maxLengthBytes + " bytes is outside 1 to " + MAX_FRAME_BYTES);
    }
    int needed = LENGTH_BYTES + maxLengthBytes;
    ByteBuf open = batch;
    if (open == null || open.capacity() - batchLength < needed) {
      handOver();
      open = channel.alloc().directBuffer(Math.max(BATCH_BYTES, needed));
      batch = open;
      if (open.hasMemoryAddress()) {
        out.wrap(open.memoryAddress(), open.capacity());
      } else {
        out.wrap(open.nioBuffer(0, open.capacity()));
      }
    }
    return batchLength + LENGTH_BYTES;
  }

  @Override
  public UnsafeBuffer buffer() {
    return out;
  }

  @Override
  public void commit(int lengthBytes) {
    out.putInt(batchLength, lengthBytes, ByteOrder.LITTLE_ENDIAN);
    batchLength += LENGTH_BYTES + lengthBytes;
    if (!isDirty) {
      isDirty = true;
      owner.markDirty(this);
    }
  }

  /// Gives what is encoded to the channel, without a system call.
  private void handOver() {
    ByteBuf full = batch;
    if (full != null) {
      batch = null;
      full.writerIndex(batchLength);
      batchLength = 0;
      ChannelFuture _ = channel.write(full, channel.voidPromise());
    }
  }

  void flush() {
    isDirty = false;
    if (isBackedUp && batch != null) {
      batch.capacity(batchLength); // A peer that does not read would keep a whole buffer alive for each short frame.
    }
    handOver();
    channel.flush();
    isBackedUp = queuedBytes() > 0;
  }

  @Override
  public @Nullable Object attachment() {
    return attachment;
  }

  @Override
  public void attach(@Nullable Object newAttachment) {
    attachment = newAttachment;
  }

  /// The socket takes what it has room for, so the rest must be waited for: closing the channel would drop it. Then only
  /// this direction ends, and arrivals are read and dropped until the peer closes too: a socket closed with unread
  /// arrivals resets the connection, and the peer would lose what it has not read yet.
  @Override
  public void close() {
    if (isClosing) {
      return;
    }
    isClosing = true;
    if (!isOpen) {
      ChannelFuture _ = channel.close();
      return;
    }
    flush();
    isOpen = false;
    ChannelFuture _ = channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> {
      if (sent.isSuccess() && channel instanceof DuplexChannel duplex) {
        ChannelFuture _ = duplex.shutdownOutput();
      } else {
        ChannelFuture _ = channel.close();
      }
    });
    Future<?> _ =
        channel.eventLoop().schedule(() -> Failures.reportFrom(this::closeNow), LINGER_SECONDS, TimeUnit.SECONDS);
  }

  private void closeNow() {
    ChannelFuture _ = channel.close();
  }

  void onConnectFailed(String message) {
    cause = message;
    end();
  }

  private void end() {
    isOpen = false;
    if (isClosed) {
      return;
    }
    isClosed = true;
    if (ticks != null) {
      ticks.cancel(false);
    }
    ByteBuf unsent = batch;
    if (unsent != null) {
      batch = null;
      batchLength = 0;
      unsent.release();
    }
    handler.onClosed(this, cause);
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    long tickMicros = owner.options().idleTimeoutMillis() * 1_000L / TICKS_PER_IDLE_TIMEOUT;
    if (tickMicros > 0) {
      ticks = channel.eventLoop().scheduleWithFixedDelay(
          () -> Failures.reportFrom(this::tick), tickMicros, tickMicros, TimeUnit.MICROSECONDS);
    }
    if (owner.options().tls() == null) {
      open();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake) {
      if (handshake.isSuccess()) {
        open();
      } else {
        cause = "TLS handshake failed: " + describe(handshake.cause());
      }
    }
  }

  private void open() {
    if (!isClosing && !isClosed) {
      isOpen = true;
      handler.onOpened(this);
    }
  }

  /// Idle time is counted in ticks, so that a pause of this process is not blamed on the peer.
  private void tick() {
    if (++idleTicks > TICKS_PER_IDLE_TIMEOUT) {
      abort("no response for " + owner.options().idleTimeoutMillis() + " ms");
    } else if (isOpen) {
      ByteBuf keepalive = channel.alloc().directBuffer(LENGTH_BYTES).writeIntLE(FrameDecoder.KEEPALIVE);
      ChannelFuture _ = channel.writeAndFlush(keepalive, channel.voidPromise());
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    end();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
    Throwable failure = thrown instanceof DecoderException && thrown.getCause() != null ? thrown.getCause() : thrown;
    if (!(failure instanceof ClosedChannelException)) {
      cause = (failure instanceof SSLException ? "TLS failed: " : "") + describe(failure);
    }
    if (!(failure instanceof IOException)) {
      Failures.report(failure);
    }
    ChannelFuture _ = channel.close();
  }

  /// The innermost cause in one line.
  static String describe(Throwable failure) {
    if (failure.getCause() != null) {
      return describe(failure.getCause());
    }
    if (failure instanceof ClosedChannelException) {
      return "closed by the other end";
    }
    return Objects.requireNonNullElse(failure.getMessage(), failure.getClass().getSimpleName());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    try {
      if (!isOpen) {
        return;
      }
      ByteBuffer view = bytes.internalNioBuffer(bytes.readerIndex(), bytes.readableBytes());
      in.wrap(view, view.position(), view.remaining());
      decoder.decode(in);
    } finally {
      bytes.release();
    }
  }

  @Override
  public boolean onFrame(UnsafeBuffer buffer, int offset, int length) {
    hasReceivedFrame = true;
    idleTicks = 0;
    handler.onFrame(this, buffer, offset, length);
    return !isClosed && !isClosing;
  }

  /// Keepalives do not extend an accepted connection's time for its first frame. On a dialled one that may be a reply.
  @Override
  public void onKeepalive() {
    if (hasReceivedFrame || channel.parent() == null) {
      idleTicks = 0;
    }
  }

  @Override
  public void onInvalidLength(int length) {
    abort("a frame of " + length + " bytes");
  }

  private void abort(String reason) {
    cause = reason;
    isOpen = false;
    closeNow();
  }
}
