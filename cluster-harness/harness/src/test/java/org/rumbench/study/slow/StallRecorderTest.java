package org.rumbench.study.slow;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.trace.CallOverlaps;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.RequestPath;
import org.rumbench.cluster.trace.TaskTrace;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.cluster.trace.Tracer;
import org.rumbench.result.PhaseStalls;
import org.rumbench.result.RequestStall;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Job;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.Scheduler;
import org.rumbench.runtime.Step;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.ForwardingFile;
import org.rumbench.storage.ForwardingStorage;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;
import org.rumbench.storage.sim.MemoryMedium;
import org.rumbench.study.TurnVerdict;
import org.rumbench.study.TurnVerdict.Round;

/// Plants stalls on two nodes that share a disk, and expects each to be named. The test moves the clock, and decides
/// when an fsync ends.
class StallRecorderTest {
  private static final long MS = 1_000_000;

  private long now;
  private long pausedNanos;
  /// What happens during the next read or release.
  private Runnable meanwhile = () -> {};
  private final SimRuntime runtime = new SimRuntime(1);
  private final Tracer tracer = new Tracer(() -> now, () -> now);
  private final TraceEndpoint reader = tracer.addNode(0, tracer.newTimeline());
  private final TraceEndpoint other = tracer.addNode(2, tracer.newTimeline());
  private final Storage otherStorage = other.timed(new PlantedStorage(storageOf("other")));
  private final StorageFile table =
      reader.timed(new PlantedStorage(storageOf("reader"))).create("7.table", IoPurpose.FLUSH);
  private final StorageFile output = otherStorage.create("9.table", IoPurpose.COMPACTION_LEVEL_1);
  private final UnsafeBuffer oneByte = new UnsafeBuffer(new byte[1]);
  private final RequestPath path = new RequestPath();
  private final GcWindows gc = new GcWindows(() -> now, () -> pausedNanos);
  private final StallRecorder recorder = new StallRecorder(new RequestCauses(gc, new CallOverlaps(tracer, true)));

  StallRecorderTest() {
    table.append(oneByte, 0, 1);
    output.append(oneByte, 0, 1);
    tracer.setEnabled(true);
  }

  @Test
  void namesASlowFsyncOfAnotherNodeThatIsStillInProgress() {
    inJob("compaction of level 0 into 1", () -> output.sync(new Completion()));
    read(() -> now += 80 * MS);

    assertThat(texts()).containsExactly("behind compaction I/O (100 %): fsync of 9.table on node 2 for 80 ms; "
        + "purpose: compaction; job: compaction of level 0 into 1");
  }

  @Test
  void namesASlowDiskAlthoughAQuickFsyncStillWaitsForItsEventLoop() {
    Completion synced = new Completion();
    output.sync(synced);
    runtime.runUntil(() -> output.syncedBytes() > 0);
    read(() -> now += 200 * MS);

    assertThat(synced.isDone()).isFalse();
    assertThat(texts()).containsExactly(
        "slow disk, not explained by a call of ours (100 %): read of 7.table on node 0 for 200 ms; "
            + "purpose: user read");
  }

  @Test
  void aBackgroundReadThatWaitsForTheSameSlowDiskIsNotBlamed() {
    meanwhile = () -> read(() -> now += 200 * MS);
    output.read(0, oneByte, 0, 1, IoPurpose.COMPACTION_LEVEL_1);

    assertThat(texts()).singleElement().asString()
        .startsWith("slow disk, not explained by a call of ours (95 %)");
  }

  @Test
  void namesAJvmPauseAlthoughItProlongsAReadAndAnFsync() {
    output.sync(new Completion());
    read(() -> {
      now += 100 * MS;
      pausedNanos += 98 * MS;
    });

    assertThat(texts()).containsExactly("JVM pause for GC (98 %)");
  }

  @Test
  void namesTheLastReleaseOfARemovedFileAsADeletion() {
    otherStorage.remove("9.table");
    meanwhile = () -> read(() -> now += 30 * MS);
    output.release();

    assertThat(texts()).singleElement().asString().contains("delete of 9.table on node 2 for 30 ms");
  }

  @Test
  void namesTheDeletionThatARequestOfAnotherNodeMakes() {
    otherStorage.remove("9.table");
    read(() -> {
      TaskTrace task = other.beginTask();
      task.enterEngine();
      meanwhile = () -> now += 30 * MS;
      output.release();
      task.leaveEngine();
    });

    assertThat(texts()).singleElement().asString().startsWith("behind compaction I/O (100 %): delete of 9.table");
  }

  @Test
  void blamesNoDiskForStorageInMemory() {
    read(() -> now += 50 * MS);

    assertThat(StallText.of(recorder.finish(0).longest().getFirst(), false, false)).startsWith("storage reads");
  }

  @Test
  void overlappingCallsShareAWaitInsteadOfCountingItTwice() {
    output.sync(new Completion());
    read(() -> {
      now += 30 * MS;
      otherStorage.create("10.table", IoPurpose.FLUSH).sync(new Completion());
      now += 30 * MS;
      runtime.runUntilIdle();
      now += 40 * MS;
    });

    assertThat(texts()).singleElement().asString().startsWith("behind compaction I/O (60 %): fsync of 9.table");
  }

  @Test
  void forgetsTheFsyncOfANodeThatHasStopped() {
    output.sync(new Completion());
    other.close();
    read(() -> now += 50 * MS);

    assertThat(texts()).singleElement().asString().startsWith("slow disk");
  }

  @Test
  void joinsOverlappingSlowRequests() {
    waitForCpu(1_000, 1_040);
    waitForCpu(1_036, 1_041);
    waitForCpu(1_030, 1_050);
    waitForCpu(1_051, 1_062);

    assertThat(recorder.finish(500 * MS).longest()).containsExactly(
        new RequestStall(0.5, 0.55, 2, 40 * MS, "NETWORK", 1, null),
        new RequestStall(0.551, 0.562, 1, 11 * MS, "NETWORK", 1, null));
  }

  @Test
  void keepsTheLongestStallsAndCountsAll() {
    for (int i = 0; i < 301; i++) {
      waitForCpu(1_000L * i, 1_000L * i + 10 + i * 100 % 301);
    }
    PhaseStalls stalls = recorder.finish(0);

    assertThat(stalls.count()).isEqualTo(301);
    assertThat(stalls.longest()).hasSize(100).allMatch(stall -> stall.longestNanos() > 210 * MS);
    assertThat(stalls.longest()).map(RequestStall::beginSeconds).isSorted();
  }

  @Test
  void allocatesNothingPerRequestOrBackgroundCall() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    Runnable slowDisk = () -> now += 12 * MS;
    Runnable request = () -> read(slowDisk);
    long allocatedBytes = 0;
    for (int i = 0; i < 3_000; i++) {
      long before = threads.getCurrentThreadAllocatedBytes();
      meanwhile = request;
      output.read(0, oneByte, 0, 1, IoPurpose.COMPACTION_LEVEL_1);
      now += MS;
      allocatedBytes += i < 1_000 ? 0 : threads.getCurrentThreadAllocatedBytes() - before;
    }

    assertThat(recorder.finish(0).count()).isEqualTo(3_000);
    assertThat(allocatedBytes / 2_000).isZero();
  }

  @Test
  void theStallsOfADroppedRoundDisplaceNoOther() {
    waitForCpu(0, 12);
    recorder.endTurn(new TurnVerdict(Round.CLEAN, Round.CLEAN));
    for (int i = 1; i <= StallRecorder.CAPACITY; i++) {
      waitForCpu(100L * i, 100L * i + 50);
    }
    recorder.endTurn(new TurnVerdict(Round.DISTURBED, Round.CLEAN));

    PhaseStalls stalls = recorder.finish(0);

    assertThat(stalls.count()).isEqualTo(1);
    assertThat(stalls.longest()).map(RequestStall::longestNanos).containsExactly(12 * MS);
  }

  private void read(Runnable during) {
    long beginNanos = now;
    path.begin(beginNanos);
    TaskTrace task = reader.beginTask();
    task.enterEngine();
    meanwhile = during;
    table.read(0, oneByte, 0, 1, IoPurpose.USER_READ);
    task.leaveEngine();
    task.appendTo(path);
    gc.poll(now);
    recorder.onEnded(path, beginNanos, now);
  }

  private void waitForCpu(long beginMillis, long endMillis) {
    path.begin(beginMillis * MS);
    path.extend(LatencyCause.NETWORK, endMillis * MS, null);
    recorder.onEnded(path, beginMillis * MS, endMillis * MS);
  }

  private void inJob(String name, Runnable work) {
    Scheduler scheduler = other.timed(runtime.environment("other")).scheduler();
    JobHandle handle = scheduler.submit(new Job() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public Step step(long budgetBytes) {
        work.run();
        return Step.DONE;
      }
    }, Priority.BACKGROUND);
    assertThat(scheduler.runOrJoin(handle)).isTrue();
  }

  private List<String> texts() {
    return recorder.finish(0).longest().stream().map(stall -> StallText.of(stall, false, true)).toList();
  }

  private Storage storageOf(String owner) {
    return new MemoryMedium().open(runtime.environment(owner));
  }

  private final class PlantedStorage extends ForwardingStorage {
    PlantedStorage(Storage storage) {
      super(storage);
    }

    @Override
    public StorageFile create(String name, IoPurpose purpose) {
      return new ForwardingFile(storage.create(name, purpose)) {
        @Override
        public void read(long offsetBytes, MutableDirectBuffer target, int offset, int lengthBytes, IoPurpose why) {
          meanwhile.run();
          file.read(offsetBytes, target, offset, lengthBytes, why);
        }

        @Override
        public void release() {
          meanwhile.run();
          file.release();
        }
      };
    }

    @Override
    public StorageFile open(String name, IoPurpose purpose) {
      return storage.open(name, purpose);
    }

    @Override
    public Storage sub(String name) {
      return storage.sub(name);
    }
  }
}
