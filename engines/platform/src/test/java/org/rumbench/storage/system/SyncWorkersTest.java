package org.rumbench.storage.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class SyncWorkersTest {
  @Test
  void aKeptSyncRunsOnceOnItsThreadAndAnyOtherOnAWorker() {
    SyncWorkers workers = new SyncWorkers();
    List<String> onThisThread = new CopyOnWriteArrayList<>();
    List<String> onWorkers = new CopyOnWriteArrayList<>();
    Thread thread = Thread.currentThread();
    Consumer<String> ask =
        name -> workers.execute(() -> (thread.equals(Thread.currentThread()) ? onThisThread : onWorkers).add(name));
    OwnSync own = OwnSync.ofThisThread();

    own.keepNext();
    ask.accept("kept");
    ask.accept("second");
    assertThat(own.run()).isTrue();
    assertThat(own.run()).isFalse();
    own.keepNext();
    ask.accept("released");
    own.release();
    ask.accept("later");
    workers.close();

    assertThat(onThisThread).containsExactly("kept");
    assertThat(onWorkers).containsExactlyInAnyOrder("second", "released", "later");
  }
}
