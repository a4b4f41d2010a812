package org.rumbench.storage.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.runtime.Seeds;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;

/// Write-back on a device that takes 1 ms per page, and so 32 ms per request.
class WriteBackDepthTest {
  private static final int PAGE = Device.PAGE_BYTES;
  private static final long REQUEST_BYTES = 128 << 10;
  private static final long REQUEST_NANOS = 32_000_000;

  private final SimRuntime runtime = new SimRuntime(Seeds.one(1));

  private SimPageCache cache(int totalDepth, long latencyNanos) {
    return io(totalDepth, latencyNanos).cache();
  }

  private DeviceIo io(int totalDepth, long latencyNanos) {
    DeviceModel device =
        new DeviceModel(DeviceModel.Cost.LINEAR, 1000 * PAGE, 1000 * PAGE, 1000, 1000, latencyNanos, 0);
    return new DeviceIo(runtime, new HostModel(device, false, 1 << 30, true, 128 << 10, 4096, 0.5, 4, 0, totalDepth));
  }

  private static Inode written(SimPageCache cache, int requests) {
    Inode file = cache.create(IoPurpose.FLUSH);
    cache.extend(file, requests * REQUEST_BYTES);
    return file;
  }

  @ParameterizedTest
  @CsvSource({"0, 60", "16, 16", "2, 2"})
  void aReadWaitsForAtMostTheDepthOfAllFilesTogether(int totalDepth, int requestsAhead) {
    SimPageCache cache = cache(totalDepth, 0);
    List<Inode> files = List.of(written(cache, 20), written(cache, 20), written(cache, 20));
    Device.Request read = cache.device().read(0, 0, 1, IoPurpose.USER_READ);
    runtime.runUntil(read::isDone);

    assertThat(runtime.nanos() / REQUEST_NANOS).isEqualTo(requestsAhead);
    runtime.runUntilIdle();
    assertThat(files).allMatch(file -> file.writtenBytes == file.lengthBytes);
  }

  /// Appends to a new file on a lane of its own, and adds the time at which that returns, in requests, to `ends`.
  private void append(Storage storage, String name, long bytes, List<Long> ends) {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[(int) bytes]);
    runtime.environment("node/" + name).scheduler().execute(() -> {
      storage.create(name, IoPurpose.FLUSH).append(buffer, 0, buffer.capacity());
      runtime.timestamp(nanos -> ends.add(nanos / REQUEST_NANOS));
    });
  }

  @ParameterizedTest
  @CsvSource({"6, 6, 0", "6, 20, 14", "2, 20, 18", "0, 20, 0"})
  void aWriterWaitsUntilItsLastRequestHasASlot(int totalDepth, int requests, long requestsWaited) {
    Storage storage = new MemoryMedium(io(totalDepth, 0), StorageTrace.NONE).open(runtime.environment("node"));
    List<Long> ends = new ArrayList<>();
    append(storage, "table", requests * REQUEST_BYTES, ends);
    runtime.runUntilIdle();

    assertThat(ends).containsExactly(requestsWaited);
  }

  @Test
  void writersTakeTurnsAndOneThatStartsNoWriteBackDoesNotWait() {
    Storage storage = new MemoryMedium(io(2, 0), StorageTrace.NONE).open(runtime.environment("node"));
    List<Long> ends = new ArrayList<>();
    append(storage, "table", 20 * REQUEST_BYTES, ends);
    runtime.runFor(REQUEST_NANOS / 2);
    append(storage, "short", REQUEST_BYTES - 1, ends);
    append(storage, "full", REQUEST_BYTES, ends);
    runtime.runUntilIdle();

    assertThat(ends).containsExactly(0L, 2L, 19L);
  }

  @Test
  void theRemovalOfItsFileReleasesAWriter() {
    SimPageCache cache = cache(2, 0);
    Inode file = written(cache, 10);
    List<Long> ends = new ArrayList<>();
    cache.awaitSlots(file, () -> ends.add(runtime.nanos()));
    assertThat(ends).isEmpty();
    cache.remove(file);

    assertThat(ends).containsExactly(0L);
  }

  @Test
  void theFsyncOfAShortFileDoesNotWaitForAllOfALongOne() {
    SimPageCache cache = cache(4, 0);
    written(cache, 50);
    List<Long> syncedNanos = new ArrayList<>();
    cache.sync(cache.create(IoPurpose.LOG), PAGE, () -> syncedNanos.add(runtime.nanos()));
    runtime.runUntilIdle();

    assertThat(syncedNanos).singleElement().matches(nanos -> nanos < 10 * REQUEST_NANOS);
  }

  @Test
  void aRemovedFileReturnsItsRequests() {
    SimPageCache cache = cache(2, 0);
    Inode removed = written(cache, 10);
    Inode kept = written(cache, 10);
    cache.remove(removed);
    runtime.runUntilIdle();

    assertThat(kept.writtenBytes).isEqualTo(kept.lengthBytes);
    assertThat(runtime.nanos() / REQUEST_NANOS).isEqualTo(12);
  }

  @Test
  void aPowerCutLeavesNoWriteBackThatWasWaitingForTheDevice() {
    SimPageCache cache = cache(1, 100 * REQUEST_NANOS);
    Inode file = written(cache, 10);
    runtime.runFor(2 * REQUEST_NANOS);
    cache.powerCut();

    assertThat(file.issuedBytes).isEqualTo(file.lengthBytes);
  }
}
