package org.rumbench.cluster.net.fault;

import java.util.ArrayDeque;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.net.FrameHandler;
import org.rumbench.runtime.Scheduler;

/// One end of a connection over links that can be cut. On its owner's loop, but for [#breakLater] and [#release].
final class CuttableConnection implements Connection {
  private final String owner;
  private final String other;
  private final CuttableLinks.Link there;
  private final CuttableLinks.Link back;
  private final FrameHandler handler;
  private final Scheduler scheduler;
  private final long breakNanos;
  private final long latencyNanos;
  private final ArrayDeque<byte[]> held = new ArrayDeque<>();
  private final UnsafeBuffer holding = new UnsafeBuffer(new byte[0]);
  private @Nullable Connection below;
  private @Nullable Object attachment;
  private long heldBytes;
  /// How many of the newest held frames still wait for the latency to pass.
  private int inTransit;
  private boolean isHolding;
  private boolean isOpen;
  private boolean isEnded;

  CuttableConnection(
      String owner, String other, CuttableLinks.Link there, CuttableLinks.Link back, FrameHandler handler,
      Scheduler scheduler, long breakNanos, long latencyNanos) {
    this.owner = owner;
    this.other = other;
    this.there = there;
    this.back = back;
    this.handler = handler;
    this.scheduler = scheduler;
    this.breakNanos = breakNanos;
    this.latencyNanos = latencyNanos;
  }

  boolean isBetween(String one, String another) {
    return (owner.equals(one) && other.equals(another)) || (owner.equals(another) && other.equals(one));
  }

  boolean isCut() {
    return there.isCut() || back.isCut();
  }

  void over(Connection connection) {
    below = connection;
  }

  void open() {
    if (!isEnded) {
      isOpen = true;
      handler.onOpened(this);
    }
  }

  void receive(UnsafeBuffer buffer, int offset, int length) {
    if (!isEnded) {
      handler.onFrame(this, buffer, offset, length);
    }
  }

  /// Tells the owner that the connection is gone, once.
  void end(String cause) {
    if (!isEnded) {
      isEnded = true;
      isOpen = false;
      held.clear();
      handler.onClosed(this, cause);
    }
  }

  /// A link is cut: this end gives up when that lasts. What is below stays open, or the other end would hear of it.
  void breakLater() {
    scheduler.schedule(breakNanos, () -> {
      if (isCut()) {
        end(other + " acknowledges nothing");
      }
    });
  }

  /// A link is whole again.
  void release() {
    scheduler.execute(() -> sendAllBut(inTransit));
  }

  private void sendAllBut(int keptFrames) {
    Connection sending = below;
    if (sending == null || there.isCut()) {
      return;
    }
    while (held.size() > keptFrames) {
      byte[] frame = held.remove();
      heldBytes -= frame.length;
      int index = sending.claim(frame.length);
      sending.buffer().putBytes(index, frame);
      sending.commit(frame.length);
    }
    if (isEnded) {
      sending.close();
    }
  }

  private Connection opened() {
    Connection opened = below;
    if (opened == null) {
      throw new IllegalStateException("the connection to " + other + " does not stand");
    }
    return opened;
  }

  @Override
  public boolean isOpen() {
    return isOpen && opened().isOpen();
  }

  @Override
  public long queuedBytes() {
    return heldBytes + (below == null ? 0 : opened().queuedBytes());
  }

  @Override
  public int claim(int maxLengthBytes) {
    isHolding = below == null || isEnded || there.isCut() || !held.isEmpty() || latencyNanos > 0;
    if (isHolding) {
      holding.wrap(new byte[maxLengthBytes]);
      return 0;
    }
    return opened().claim(maxLengthBytes);
  }

  @Override
  public UnsafeBuffer buffer() {
    return isHolding ? holding : opened().buffer();
  }

  @Override
  public void commit(int lengthBytes) {
    if (!isHolding) {
      opened().commit(lengthBytes);
    } else if (isOpen) {
      byte[] frame = new byte[lengthBytes];
      holding.getBytes(0, frame);
      held.add(frame);
      heldBytes += lengthBytes;
      if (latencyNanos > 0) {
        inTransit++;
        scheduler.schedule(latencyNanos, () -> sendAllBut(--inTransit));
      }
    }
  }

  @Override
  public @Nullable Object attachment() {
    return attachment;
  }

  @Override
  public void attach(@Nullable Object attachment) {
    this.attachment = attachment;
  }

  /// Over a cut link the other end hears of it when the link is whole again.
  @Override
  public void close() {
    if (below != null && !there.isCut()) {
      sendAllBut(0);
      opened().close();
    }
    scheduler.execute(() -> end("closed here"));
  }
}
