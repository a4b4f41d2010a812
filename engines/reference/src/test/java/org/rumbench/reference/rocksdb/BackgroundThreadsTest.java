package org.rumbench.reference.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Env;
import org.rocksdb.Priority;
import org.rocksdb.RocksDB;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.EngineListener;
import org.rumbench.engine.EngineOptions;
import org.rumbench.runtime.sim.SimRuntime;

class BackgroundThreadsTest {
  private static final int REPLICAS = 3;

  /// Each compaction keeps its thread until all three have begun.
  @Test
  void threeReplicasInOneJvmCompactAtOnce(@TempDir Path directory) throws Exception {
    RocksDB.loadLibrary();
    // Other tests have enlarged the pool.
    Env.getDefault().setBackgroundThreads(1, Priority.LOW);
    Phaser compactions = new Phaser(REPLICAS);
    EngineListener listener = event -> {
      if (event instanceof EngineEvent.CompactionBegan) {
        compactions.arriveAndAwaitAdvance();
      }
    };
    Deque<AutoCloseable> opened = new ArrayDeque<>();
    try {
      for (int replica = 0; replica < REPLICAS; replica++) {
        RocksdbConfiguration configuration = configuration(listener);
        opened.push(configuration::close);
        RocksDB database = RocksDB.open(configuration.options, directory.resolve("replica-" + replica).toString());
        opened.push(database);
        for (byte table = 0; table < 4; table++) {
          database.put(new byte[] {1}, new byte[] {table});
          database.flush(configuration.flushing);
        }
      }
      assertThat(compactions.awaitAdvanceInterruptibly(0, 30, TimeUnit.SECONDS)).isEqualTo(1);
    } finally {
      compactions.forceTermination();
      opened.forEach(RocksdbFailures::closed);
    }
  }

  private static RocksdbConfiguration configuration(EngineListener listener) {
    RocksdbFactory design = new RocksdbLeveledFactory();
    EngineOptions options = EngineOptions.of(design.options(), Map.of());
    return new RocksdbConfiguration(
        new NativeOptions(design.name(), RocksdbOptions.of(options), design.shape(options),
            RocksdbOverrides.of(options)),
        "", new RocksdbEvents(listener, new SimRuntime(1).environment("replica").clock()));
  }
}
