package org.rumbench.storage.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Seeds;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;

/// Storage calls of simulated tasks, on a device that takes 1 ms per page and 5 ms per fsync, with 256 pages of cache.
class DeviceIoTest {
  private static final int PAGE = Device.PAGE_BYTES;
  private static final long MILLI = 1_000_000;

  private final SimRuntime runtime = new SimRuntime(Seeds.one(1));
  private final DeviceIo io = new DeviceIo(runtime, HostModel.of(
      new DeviceModel(DeviceModel.Cost.LINEAR, 1000 * PAGE, 1000 * PAGE, 1000, 1000, 0, 5 * MILLI), 256 * PAGE));
  private final Device device = io.cache().device();
  private final Storage storage = new MemoryMedium(io, StorageTrace.NONE).open(runtime.environment("node"));
  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512 * PAGE]);
  private final StorageFile cold = coldFile();
  private int lanes;

  @Test
  void aGetWaitsForAtMostOneRequestOfALongSlice() {
    start(() -> {
      for (int page = 0; page < 100; page++) {
        read(page, 1, IoPurpose.COMPACTION);
      }
    });
    runtime.runFor(10 * MILLI + MILLI / 2);

    assertThat(millis(() -> read(200, 1, IoPurpose.USER_READ))).isBetween(1.1, 2.0);
  }

  @Test
  void concurrentReadsShareTheBandwidthInRequestsOf256KiB() {
    start(() -> read(0, 128, IoPurpose.SCAN));
    runtime.runFor(MILLI);

    assertThat(millis(() -> read(128, 128, IoPurpose.SCAN))).isCloseTo(255, within(0.1));
    assertThat(device.reads(IoPurpose.SCAN)).isEqualTo(4);
  }

  @Test
  void aLongDirectReadTakesCallsOf128KiBOneAfterAnother() {
    DeviceModel slow = new DeviceModel(DeviceModel.Cost.LINEAR, 1000 * PAGE, 1000 * PAGE, 1000, 1000, 100 * MILLI, 0);
    DeviceIo direct = new DeviceIo(runtime, new HostModel(slow, false, 256 * PAGE, true, 128 << 10, 4096, 0.5, 4, 0));
    StorageFile file =
        new MemoryMedium(direct, StorageTrace.NONE).open(runtime.environment("direct")).create("f", IoPurpose.FLUSH);
    start(() -> file.append(buffer, 0, 128 * PAGE));
    runtime.runUntilIdle();

    assertThat(millis(() -> file.read(0, buffer, 0, 128 * PAGE, IoPurpose.SCAN))).isCloseTo(4 * 132, within(1.0));
    assertThat(direct.cache().device().reads(IoPurpose.SCAN)).isEqualTo(4);
  }

  @Test
  void aSecondReaderWaitsForThePageThatIsBeingFetched() {
    start(() -> read(0, 1, IoPurpose.USER_READ));
    runtime.runFor(MILLI / 4);

    assertThat(millis(() -> read(0, 1, IoPurpose.USER_READ))).isCloseTo(0.75, within(0.01));
    assertThat(device.reads(IoPurpose.USER_READ)).isEqualTo(1);
  }

  @Test
  void evictsTheLeastRecentlyUsedPageWhateverTheFileIsCalled() {
    io.cache().resize(2 * PAGE);
    millis(() -> List.of(0, 1, 0, 2).forEach(page -> read(page, 1, IoPurpose.USER_READ)));
    storage.publish("cold", "renamed");

    assertThat(millis(() -> read(0, 1, IoPurpose.USER_READ))).isLessThan(0.01);
    assertThat(millis(() -> read(1, 1, IoPurpose.USER_READ))).isGreaterThan(1);
  }

  @Test
  void prefetchingQueuesAndIsBoundByTheCache() {
    assertThat(millis(() -> cold.adviseWillNeed(0, 512 * PAGE))).isZero();
    assertThat(millis(() -> read(300, 1, IoPurpose.USER_READ))).isCloseTo(257, within(0.1));
  }

  @Test
  void aWriterWaitsOnlyAtTheDirtyLimit() {
    long before = io.cache().throttledAppends();
    StorageFile log = storage.create("log", IoPurpose.LOG);

    assertThat(millis(() -> log.append(buffer, 0, 128 * PAGE))).isLessThan(0.1);
    assertThat(millis(() -> log.append(buffer, 0, 1))).isCloseTo(64, within(0.1));
    assertThat(io.cache().throttledAppends()).isEqualTo(before + 1);
  }

  @Test
  void manyShortFilesAreWrittenBackAtTheDirtyLimit() {
    assertThat(millis(() -> {
      for (int i = 0; i < 13; i++) {
        storage.create("log-" + i, IoPurpose.LOG).append(buffer, 0, 10 * PAGE);
      }
    })).isCloseTo(10, within(0.1));
  }

  @Test
  void anFsyncWaitsForItsOwnFileAndARemovedFileIsNeverWritten() {
    storage.create("other", IoPurpose.MERGE).append(buffer, 0, 50 * PAGE);
    StorageFile log = storage.create("log", IoPurpose.LOG);
    log.append(buffer, 0, 2 * PAGE + 1);
    assertThat(syncMillis(log)).isCloseTo(3 + 5, within(0.01));

    device.setSlowness(10);
    log.append(buffer, 0, 1);
    assertThat(syncMillis(log)).isCloseTo(10 + 50, within(0.01));

    storage.remove("other");
    runtime.runUntilIdle();
    assertThat(device.busyNanos(IoPurpose.MERGE)).isZero();
    assertThat(io.cache().resize(256 * PAGE)).isEqualTo(3 * PAGE);
  }

  @Test
  void onlyBackgroundWorkPaysCpuTimePerByte() {
    assertThat(millis(() -> read(0, 250, IoPurpose.HARNESS))).isZero();
    millis(() -> read(0, 250, IoPurpose.SCAN));

    assertThat(millis(() -> read(0, 250, IoPurpose.MERGE)) - millis(() -> read(0, 250, IoPurpose.SCAN)))
        .isCloseTo(1.024, within(1e-6));
  }

  @Test
  void aPowerCutEmptiesTheQueueAndTheCache() {
    millis(() -> read(0, 1, IoPurpose.USER_READ));
    Completion lost = start(() -> read(1, 200, IoPurpose.SCAN));
    runtime.runFor(MILLI);
    runtime.kill("node");
    io.powerCut();

    assertThat(millis(() -> read(0, 1, IoPurpose.USER_READ))).isCloseTo(1, within(0.01));
    runtime.runUntilIdle();
    assertThat(lost.isDone()).isFalse();
  }

  @Test
  void reservingSpaceCostsNoTransferWithoutADevice() {
    StorageFile log = new MemoryMedium(SimulatedDisk.solidState(), runtime::charge, StorageTrace.NONE)
        .open(runtime.environment("plain")).create("log", IoPurpose.LOG);

    assertThat(millis(() -> log.reserve(8 << 20))).isLessThan(0.01);
  }

  private StorageFile coldFile() {
    StorageFile file = storage.create("cold", IoPurpose.FLUSH);
    file.append(buffer, 0, buffer.capacity());
    runtime.runUntilIdle();
    io.cache().drop();
    return file;
  }

  private void read(long page, int pages, IoPurpose purpose) {
    cold.read(page * PAGE, buffer, 0, pages * PAGE, purpose);
  }

  /// Runs a task on a new lane; the completion comes when what the task sent has left.
  private Completion start(Runnable task) {
    Completion ended = new Completion();
    runtime.environment("node/lane-" + lanes++).scheduler().execute(() -> {
      task.run();
      runtime.schedule(0, "ended", ended::complete);
    });
    return ended;
  }

  private double millis(Runnable task) {
    return millisUntil(start(task));
  }

  private double syncMillis(StorageFile file) {
    Completion synced = new Completion();
    file.sync(synced);
    return millisUntil(synced);
  }

  private double millisUntil(Completion completion) {
    long beginNanos = runtime.nanos();
    assertThat(runtime.runUntil(completion::isDone)).isTrue();
    return (double) (runtime.nanos() - beginNanos) / MILLI;
  }
}
