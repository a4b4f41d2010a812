package org.rumbench.cluster.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Seeds;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;
import org.rumbench.storage.sim.MemoryMedium;
import org.rumbench.storage.sim.SimulatedDisk;
import org.rumbench.storage.sim.StorageTrace;

class TracerTest {
  private long now;
  private long offCpuNanos;
  private final Tracer tracer = new Tracer(() -> now, () -> now - offCpuNanos);
  private final ThreadTimeline loop = tracer.newTimeline();
  private final TraceEndpoint coordinator = tracer.addNode(0, loop);
  private final TraceEndpoint first = tracer.addNode(1, tracer.newTimeline());
  private final TraceEndpoint second = tracer.addNode(2, tracer.newTimeline());
  private final RequestPath path = new RequestPath();
  private final long[] partNanos = new long[LatencyCause.COUNT];

  TracerTest() {
    tracer.setEnabled(true);
  }

  @Test
  void followsTheReplyThatCompletedTheQuorum() {
    quorumRequest(1 << 20);

    assertThat(parts()).isEqualTo(Map.of(
        LatencyCause.NETWORK, 10L + 20 + 101 + 30 + 40, LatencyCause.ENGINE_CPU, 1L, LatencyCause.STORAGE_READ, 500L));
  }

  @Test
  void aBatchOfReadsIsOneStorageReadOfItsRequestAndNoBackgroundCall() {
    MemoryMedium slow = new MemoryMedium(SimulatedDisk.free(), _ -> now += FileCallLog.MIN_NANOS, StorageTrace.NONE);
    Storage storage = first.timed(slow.open(new SimRuntime(1).environment("node")));
    StorageFile file = storage.create("log", IoPurpose.VALUE_LOG);
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[1]);
    file.append(bytes, 0, 1);
    long beginNanos = now;
    TaskTrace task = first.beginTask();
    task.enterEngine();
    file.readConcurrently(3, _ -> file.read(0, bytes, 0, 1, IoPurpose.SCAN), IoPurpose.SCAN);
    task.leaveEngine();

    FileCall[] calls = Stream.generate(FileCall::new).limit(4).toArray(FileCall[]::new);
    assertThat(tracer.calls.copyOverlapping(beginNanos, now, calls)).isOne();
    assertThat(calls[0].isOfRequest).isTrue();
    assertThat(calls[0].endNanos - calls[0].beginNanos).isEqualTo(3 * FileCallLog.MIN_NANOS);
  }

  private void quorumRequest(long id) {
    path.begin(now);
    RemoteTrace client = tracer.client().beginRequest(id, now);
    client.onSent(0);
    now += 10;
    RemoteTrace quorum = coordinator.beginRequest(id, now);
    quorum.onSent(1);
    quorum.onSent(2);
    now += 20;
    call(first, LatencyCause.STORAGE_WRITE, 100).deliver(0, id);
    quorum.onReply(1);
    call(second, LatencyCause.STORAGE_READ, 500).deliver(0, id);
    now += 30;
    quorum.onReply(2);
    quorum.deliver(id);
    now += 40;
    client.onReply(0);
    client.appendTo(path);
  }

  @Test
  void allocatesNothingPerRequest() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    int requests = 20_000;
    quorumRequest(1 << 20);
    long before = threads.getCurrentThreadAllocatedBytes();
    for (long i = 2; i < requests; i++) {
      quorumRequest(i << 20);
      path.split(0, now, partNanos);
    }

    assertThat((threads.getCurrentThreadAllocatedBytes() - before) / requests).isZero();
  }

  @Test
  void ignoresALateReplyToTheSlotsPreviousRequest() {
    coordinator.beginRequest(1 << 20, now).onSent(1);
    RemoteTrace next = coordinator.beginRequest(2 << 20, now);
    next.onSent(1);
    call(first, LatencyCause.STORAGE_READ, 500).deliver(0, 1 << 20);
    next.onReply(1);
    next.deliver(0);
    next.appendTo(path);

    assertThat(parts()).isEqualTo(Map.of(LatencyCause.UNATTRIBUTED, 501L));
  }

  @Test
  void chargesAMessageToItsSenderUntilTheFlushAndThenToItsReceiver() {
    now += 5;
    call(coordinator, LatencyCause.STORAGE_WRITE, 100);
    loop.onFlush();
    call(coordinator, LatencyCause.WRITE_STALL, 200);
    call(first, LatencyCause.STORAGE_READ, 400);
    path.extend(LatencyCause.NETWORK, now, first.loop, loop);

    assertThat(parts()).isEqualTo(Map.of(LatencyCause.NETWORK, 5L + 201, LatencyCause.LANE_QUEUE, 2L,
        LatencyCause.STORAGE_WRITE, 100L, LatencyCause.STORAGE_READ, 400L));
  }

  @Test
  void timeOffTheCpuIsNotEngineCpu() {
    TaskTrace task = first.beginTask();
    task.enterEngine();
    now += 5_000_000;
    offCpuNanos += 4_000_000;
    task.leaveEngine();
    task.appendTo(path);

    assertThat(parts()).isEqualTo(Map.of(LatencyCause.ENGINE_CPU, 1_000_000L, LatencyCause.UNATTRIBUTED, 4_000_000L));
  }

  @Test
  void aTimelineAgreesWithPrefixSumsAfterItsRingWraps() {
    Seeds.of(2).forEach(seed -> {
      SplittableRandom random = new SplittableRandom(seed);
      long start = now;
      int[] readNanosBefore = new int[4 * ThreadTimeline.CAPACITY];
      while (now - start < readNanosBefore.length - 20) {
        int begin = (int) (now - start);
        int readNanos = random.nextInt(8);
        call(coordinator, LatencyCause.STORAGE_READ, readNanos);
        now += random.nextInt(3);
        for (int i = 1; begin + i <= now - start; i++) {
          readNanosBefore[begin + i] = readNanosBefore[begin] + Math.min(i, readNanos);
        }
      }
      for (int i = 0; i < 2_000; i++) {
        int to = (int) (now - start) - random.nextInt(50_000);
        int from = to - random.nextInt(1 << random.nextInt(17));
        loop.measure(start + from, start + to, partNanos);
        assertThat(partNanos[LatencyCause.STORAGE_READ.ordinal()]).as("seed %d", seed)
            .isEqualTo(readNanosBefore[to] - readNanosBefore[from]);
      }
      loop.measure(start, start + 1_000, partNanos);
      assertThat(partNanos).as("overwritten, seed %d", seed).containsOnly(0);
    });
  }

  @Test
  void backgroundWorkEndsWithItsNode() {
    first.onBackgroundJobs(1, 10);
    second.onBackgroundJobs(1, 20);
    first.onBackgroundJobs(-1, 30);
    now = 40;
    second.close();
    second.onBackgroundJobs(1, 50);

    assertThat(LongStream.of(5, 15, 25, 35, 45, 55).filter(tracer.background()::wasRunningAt))
        .containsExactly(15L, 25L, 35L);
  }

  /// An engine call that spends `nanos` on `cause`, then computes for 1 ns.
  private TaskTrace call(TraceEndpoint node, LatencyCause cause, long nanos) {
    TaskTrace task = node.beginTask();
    task.enterEngine();
    ThreadTimeline caller = tracer.suspend(cause);
    now += nanos;
    Tracer.resume(caller);
    now++;
    task.leaveEngine();
    return task;
  }

  private Map<LatencyCause, Long> parts() {
    path.split(0, now, partNanos);
    Map<LatencyCause, Long> parts = new EnumMap<>(LatencyCause.class);
    Stream.of(LatencyCause.values()).filter(cause -> partNanos[cause.ordinal()] != 0)
        .forEach(cause -> parts.put(cause, partNanos[cause.ordinal()]));
    return parts;
  }
}
