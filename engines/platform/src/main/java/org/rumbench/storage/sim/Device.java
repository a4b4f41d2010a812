package org.rumbench.storage.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.IoPurpose;

/// A block device in virtual time: one queue and one server, without preemption. It moves no data.
///
/// If its model has a burst, a request occupies the server only while it waits for tokens, so that nothing queues
/// below the limits. Reads and writes share both buckets.
///
/// Call it outside tasks or from their steps ([SimRuntime#defer]), so that it sees requests in the order of time.
public final class Device {
  /// The unit of requests.
  public static final int PAGE_BYTES = 4096;
  /// Callers split longer requests.
  public static final int MAX_REQUEST_PAGES = 64;

  /// One read or write.
  public static final class Request {
    private final boolean isWrite;
    private final int fileId;
    private final long firstPage;
    private final int pages;
    private final IoPurpose purpose;
    private @Nullable List<Runnable> waiters = new ArrayList<>(1);
    private long startNanos;

    private Request(boolean isWrite, int fileId, long firstPage, int pages, IoPurpose purpose) {
      this.isWrite = isWrite;
      this.fileId = fileId;
      this.firstPage = firstPage;
      this.pages = pages;
      this.purpose = purpose;
    }

    /// Runs `waiter` when the request is done; at once if it is.
    public void onDone(Runnable waiter) {
      if (waiters == null) {
        waiter.run();
      } else {
        waiters.add(waiter);
      }
    }

    boolean isDone() {
      return waiters == null;
    }

    /// When it left the queue.
    long startNanos() {
      return startNanos;
    }

    private void complete() {
      List<Runnable> waiting = waiters;
      waiters = null;
      if (waiting != null) {
        waiting.forEach(Runnable::run);
      }
    }
  }

  private final SimRuntime runtime;
  private final DeviceModel model;
  private final boolean isReadsFirst;
  private final ArrayDeque<Request> urgent = new ArrayDeque<>();
  private final ArrayDeque<Request> queue = new ArrayDeque<>();
  private final long[] busyNanos = new long[IoPurpose.values().length];
  private final long[] reads = new long[busyNanos.length];
  private final long[] readBytes = new long[busyNanos.length];
  private final TokenBucket iops;
  private final TokenBucket bandwidth;
  private Consumer<@Nullable IoPurpose> onServing = purpose -> {};
  private @Nullable Request serving;
  private int headFileId = -1;
  private long headPage;
  private long slowness = 1;

  /// An idle device. It serves in arrival order, but with `isReadsFirst` reads for clients pass all other requests.
  public Device(SimRuntime runtime, DeviceModel model, boolean isReadsFirst) {
    this.runtime = runtime;
    this.model = model;
    this.isReadsFirst = isReadsFirst;
    this.iops = new TokenBucket(model.burstNanos());
    this.bandwidth = new TokenBucket(model.byteBurstNanos());
  }

  /// Queues a read.
  public Request read(int fileId, long firstPage, int pages, IoPurpose purpose) {
    reads[purpose.ordinal()]++;
    readBytes[purpose.ordinal()] += (long) pages * PAGE_BYTES;
    return submit(new Request(false, fileId, firstPage, pages, purpose));
  }

  /// Queues a write.
  public Request write(int fileId, long firstPage, int pages, IoPurpose purpose) {
    return submit(new Request(true, fileId, firstPage, pages, purpose));
  }

  private Request submit(Request request) {
    (isReadsFirst && request.purpose.kind() == IoPurpose.Kind.READ ? urgent : queue).add(request);
    if (serving == null) {
      serveNext();
    }
    return request;
  }

  /// Ends the present service, if any, and starts the next.
  private void serveNext() {
    if (serving != null) {
      busyNanos[serving.purpose.ordinal()] += runtime.nanos() - serving.startNanos;
    }
    Request next = urgent.isEmpty() ? queue.poll() : urgent.poll();
    serving = next;
    onServing.accept(next == null ? null : next.purpose);
    if (next == null) {
      return;
    }
    boolean isAdjacent = next.fileId == headFileId && next.firstPage == headPage;
    headFileId = next.fileId;
    headPage = next.firstPage + next.pages;
    next.startNanos = runtime.nanos();
    if (model.hasBurst()) {
      awaitTokens(next);
      return;
    }
    runtime.at(next.startNanos + slowness * model.serviceNanos(next.isWrite, next.pages, isAdjacent), () -> {
      if (!next.isDone()) {
        runtime.at(runtime.nanos() + slowness * model.latencyNanos(next.isWrite, isAdjacent), next::complete);
        serveNext();
      }
    });
  }

  /// Takes the tokens at the end of the wait, so that an aborted request leaves no debt.
  private void awaitTokens(Request request) {
    long iopsNanos = slowness * Math.round(model.requestNanos(request.isWrite));
    long bandwidthNanos = slowness * Math.round(request.pages * model.pageNanos(request.isWrite));
    long latencyNanos =
        model.latencyNanos(request.isWrite, false) + (request.pages - 1) * DeviceModel.PAGE_LATENCY_NANOS;
    long nowNanos = request.startNanos;
    long readyNanos =
        Math.max(iops.readyAtNanos(nowNanos, iopsNanos), bandwidth.readyAtNanos(nowNanos, bandwidthNanos));
    runtime.at(readyNanos, () -> {
      if (!request.isDone()) {
        iops.take(iopsNanos, request.purpose);
        bandwidth.take(bandwidthNanos, request.purpose);
        runtime.at(runtime.nanos() + slowness * latencyNanos, request::complete);
        serveNext();
      }
    });
  }

  /// Runs `onDone` after the fixed time of an fsync.
  void flush(Runnable onDone) {
    runtime.at(runtime.nanos() + slowness * model.syncNanos(), onDone);
  }

  /// Ends all requests now, including those that their waiters submit.
  void abortAll() {
    for (Request aborted = serving; aborted != null; aborted = serving) {
      serveNext();
      aborted.complete();
    }
  }

  /// Multiplies the times of the requests and fsyncs that start from now on.
  public void setSlowness(long times) {
    slowness = times;
  }

  /// Reports the purpose of each request as its service starts, and null when the device becomes idle.
  public void observe(Consumer<@Nullable IoPurpose> observer) {
    onServing = observer;
  }

  /// For how long requests of a purpose have occupied the device.
  public long busyNanos(IoPurpose purpose) {
    return busyNanos[purpose.ordinal()]
        + (serving != null && serving.purpose == purpose ? runtime.nanos() - serving.startNanos : 0);
  }

  /// The time that the requests of a purpose so far take at the IOPS limit. Without a burst, [#busyNanos].
  public long usedIopsNanos(IoPurpose purpose) {
    return model.hasBurst() ? iops.takenNanos(purpose) : busyNanos(purpose);
  }

  /// As [#usedIopsNanos], at the bandwidth limit.
  public long usedBandwidthNanos(IoPurpose purpose) {
    return model.hasBurst() ? bandwidth.takenNanos(purpose) : busyNanos(purpose);
  }

  /// Read requests of a purpose so far.
  public long reads(IoPurpose purpose) {
    return reads[purpose.ordinal()];
  }

  /// The bytes of [#reads].
  public long readBytes(IoPurpose purpose) {
    return readBytes[purpose.ordinal()];
  }
}
