package org.rumbench.storage.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class SyncWorkersTest {
  @Test
  void onlyItsSubmitterRunsAWaitingSyncAndOnlyOnce() throws InterruptedException {
    SyncWorkers workers = new SyncWorkers();
    CompletableFuture<Boolean> device = new CompletableFuture<>();
    for (int i = 0; i < SyncWorkers.THREADS; i++) {
      workers.execute(device::join);
    }
    List<Thread> syncing = new CopyOnWriteArrayList<>();
    workers.execute(() -> syncing.add(Thread.currentThread()));

    Thread.ofPlatform().start(workers::runOwn).join();
    assertThat(syncing).isEmpty();
    assertThat(workers.runOwn()).isTrue();
    assertThat(workers.runOwn()).isFalse();
    device.complete(true);
    workers.close();

    assertThat(syncing).containsExactly(Thread.currentThread());
  }
}
