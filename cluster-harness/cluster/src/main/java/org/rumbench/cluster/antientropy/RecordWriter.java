package org.rumbench.cluster.antientropy;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.replica.AnswerSink;
import org.rumbench.cluster.replica.KeyRange;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.runtime.Scheduler;
import org.rumbench.runtime.Timer;
import org.rumbench.storage.StorageException;

/// Writes pulled records through the replica's ordinary write path, in windows that leave its queue to the clients.
///
/// A write that finds the replica busy is retried. One that is refused makes the pull fail at its end, so that a single
/// bad record does not keep the others from being repaired. But a record that both nodes' clocks place in the future, and that
/// only one source has, was never acknowledged by a quorum: it is left out and named.
final class RecordWriter implements AnswerSink {
  private static final int MAX_WINDOW = 64;
  private static final int MAX_REFUSALS = 1_000;
  private static final long RETRY_NANOS = 50_000_000;
  private static final long STALL_SECONDS = 60;
  private static final int MAX_LEFT_OUT = 100;

  private final Session session;
  private final Replica replica;
  private final ClusterConfig config;
  private final Scheduler scheduler;
  private final Consumer<String> onFailure;
  /// The request ids that are still to be submitted.
  private final ArrayDeque<Integer> waiting = new ArrayDeque<>();
  private IntConsumer submit = _ -> {};
  private Runnable then = () -> {};
  private @Nullable Timer watchdog;
  private int inFlight;
  private int refusals;
  private int leftOutCount;
  private String refusal = "";
  private String note = "";
  private UnsafeBuffer written = new UnsafeBuffer(new byte[0]);
  private int sourceId;
  private long sourceWallMillis = Long.MAX_VALUE;
  private boolean isStream;
  private boolean hasProgress;
  private boolean isBusy;
  private boolean isClosed;

  /// `onFailure` gets a reason of which the local node is the subject.
  RecordWriter(Session session, Consumer<String> onFailure) {
    this.session = session;
    this.replica = session.context.replica();
    this.config = session.context.config();
    this.scheduler = session.context.environment().scheduler();
    this.onFailure = onFailure;
  }

  /// Says where the next records come from.
  void from(int nodeId, long wallMillis, boolean areStreamed) {
    sourceId = nodeId;
    sourceWallMillis = wallMillis;
    isStream = areStreamed;
  }

  int leftOutCount() {
    return leftOutCount;
  }

  /// Names a record that was left out; empty if none was.
  String note() {
    return note;
  }

  /// Writes the records of a [RecordPage], then runs `done`.
  void write(UnsafeBuffer page, int[] offsets, Runnable done) {
    ReplicaWrite write = new ReplicaWrite();
    write.origin = session.id.isTransfer() ? WriteOrigin.TRANSFER : WriteOrigin.ANTI_ENTROPY;
    write.versionMode = config.versionMode().code();
    write.budgetMillis = config.limits().requestTimeoutMillis();
    written = page;
    try {
      for (int offset : offsets) {
        RecordPage.read(page, offset, write);
        // One that will be refused must not be listed to the next source.
        if (!replica.isBeyond(write.version)) {
          session.add(write, isStream);
        }
      }
    } catch (StorageException e) {
      fail(String.valueOf(e.getMessage()));
      return;
    }
    start(offsets, offset -> {
      RecordPage.read(page, offset, write);
      write.requestId = offset;
      write.isBackfill = session.fence.purges() >= session.context.topology().layout().fence().purges();
      replica.write(write, this);
    }, done);
  }

  /// Fsyncs the replica, and runs `done` if that succeeded.
  void sync(Runnable done) {
    start(new int[1], id -> replica.sync(id, config.limits().requestTimeoutMillis(), this), () -> finish(done));
  }

  /// Runs `done` if every write succeeded, and fails otherwise.
  void finish(Runnable done) {
    if (refusals == 0) {
      done.run();
    } else {
      fail(refusal);
    }
  }

  private void start(int[] requestIds, IntConsumer submitter, Runnable done) {
    IntStream.of(requestIds).forEach(waiting::add);
    submit = submitter;
    then = done;
    watch();
    nextWindow();
  }

  private void watch() {
    hasProgress = false;
    watchdog = scheduler.schedule(STALL_SECONDS * 1_000_000_000, () -> {
      if (hasProgress) {
        watch();
      } else {
        fail("its engine has taken no write for " + STALL_SECONDS + " s");
      }
    });
  }

  private void nextWindow() {
    if (isClosed) {
      return;
    }
    if (refusals >= MAX_REFUSALS) {
      fail(refusal);
    } else if (waiting.isEmpty()) {
      cancelWatchdog();
      then.run();
    } else {
      isBusy = false;
      int share = config.limits().maxQueuedRequests() / 4 / Math.max(1, session.runningPulls());
      inFlight = Math.min(waiting.size(), Math.clamp(share, 1, MAX_WINDOW));
      for (int left = inFlight; left > 0; left--) {
        submit.accept(waiting.remove());
      }
    }
  }

  @Override
  public void onAck(ReplicaAck ack) {
    switch (ack.status) {
      case OK -> hasProgress = true;
      case OVERLOADED, EXPIRED -> {
        isBusy = true;
        waiting.add((int) ack.requestId);
      }
      case CLOCK_AHEAD -> onAhead((int) ack.requestId, ack.text.text());
      default -> {
        refusals++;
        refusal = ack.text.length() > 0 ? ack.text.text() : ack.status.name();
      }
    }
    if (--inFlight == 0) {
      scheduler.schedule(isBusy ? RETRY_NANOS : 0, this::nextWindow);
    }
  }

  private void onAhead(int offset, String reason) {
    ReplicaWrite write = new ReplicaWrite();
    RecordPage.read(written, offset, write);
    UnsafeBuffer key = Session.copyOf(write.key);
    String record = "key " + KeyRange.quote(key.byteArray()) + " on node " + sourceId + " is dated "
        + Instant.ofEpochMilli(HybridTime.millisOf(write.version));
    // Other sources may have the same.
    Arrays.fill(session.pulledHashes, 0);
    if (config.quorums().writeQuorum() > 1 && sourceWallMillis != Long.MAX_VALUE && HybridTime.isTooFarAhead(write.version, sourceWallMillis)
        && session.leftOut.size() < MAX_LEFT_OUT && session.leftOut.computeIfAbsent(key, _ -> sourceId) == sourceId) {
      hasProgress = true;
      leftOutCount++;
      note = record + " and was left out; replace that node to drop it";
    } else {
      refusals++;
      refusal = record + ", and " + reason + "; correct the clocks, or replace the nodes that have it";
    }
  }

  @Override
  public void onValue(ReplicaValue message) {}

  @Override
  public void onPage(ReplicaPage message) {}

  private void fail(String reason) {
    close();
    onFailure.accept("cannot write: " + reason);
  }

  void close() {
    isClosed = true;
    cancelWatchdog();
  }

  private void cancelWatchdog() {
    if (watchdog != null) {
      watchdog.cancel();
    }
  }
}
