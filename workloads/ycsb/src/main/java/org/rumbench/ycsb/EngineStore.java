package org.rumbench.ycsb;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.engine.Capability;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineListener;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.StorageEngine;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteCompletion;
import org.rumbench.engine.WriteStatus;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import site.ycsb.Status;

/// One bare engine, called on the threads of the client.
///
/// Reads and scans run side by side. Writes take turns, as an engine demands; a turn also lasts while writes stall.
/// They wait for their sync after it, so that one sync serves all that wait. Versions come from a counter.
final class EngineStore implements Store {
  private static final int USUAL_VALUE_BYTES = 4096;

  private final StoreSetup setup;
  private final SystemRuntime runtime;
  private final Environment environment;
  private final Storage storage;
  private final StorageEngine engine;
  private final ThreadLocal<ReadResult> results =
      ThreadLocal.withInitial(() -> new ReadResult(new UnsafeBuffer(new byte[USUAL_VALUE_BYTES])));
  private final Object turn = new Object();
  /// Guarded by the turn, as is the version.
  private final WriteBatch batch = new WriteBatch();
  private long version;

  private EngineStore(
      StoreSetup setup, SystemRuntime runtime, Environment environment, Storage storage, StorageEngine engine) {
    this.setup = setup;
    this.runtime = runtime;
    this.environment = environment;
    this.storage = storage;
    this.engine = engine;
    this.version = Math.max(0, engine.highestVersion());
    engine.setPurgeVersion(version);
  }

  /// Opens the engine that has its data below `directory`, or makes a new one there.
  static EngineStore open(StoreSetup setup, Path directory) {
    SystemRuntime runtime = SystemRuntime.start(setup.settings().intOf("cluster.backgroundThreads"));
    try {
      Environment environment = runtime.environmentWithOwnLoop("engine", Entropy.of(1));
      Storage storage = setup.storage(directory.resolve("engine"), environment);
      try {
        return new EngineStore(setup, runtime, environment, storage, opened(setup, environment, storage));
      } catch (RuntimeException | Error e) {
        storage.close();
        throw e;
      }
    } catch (RuntimeException | Error e) {
      runtime.close();
      throw e;
    }
  }

  static StorageEngine opened(StoreSetup setup, Environment environment, Storage storage) {
    OpenJob opening = setup.factory()
        .open(new EngineContext(environment, storage.sub("engine"), setup.options(), EngineListener.NONE));
    join(environment, environment.scheduler().submit(opening, Priority.OPEN));
    return opening.engine();
  }

  private static void join(Environment environment, JobHandle job) {
    while (!environment.scheduler().runOrJoin(job)) {
      // Each round runs or awaits one slice.
    }
    job.completion().throwIfFailed();
  }

  @Override
  public Answer get(byte[] key) {
    ReadResult result = results.get();
    read(key, result);
    while (result.outcome() == ReadOutcome.VALUE && !result.isCopied()) {
      result.buffer().wrap(new byte[result.valueLength()]);
      read(key, result);
    }
    return result.outcome() == ReadOutcome.VALUE
        ? Answer.found(List.of(Answer.value(result.buffer(), 0, result.valueLength())))
        : Answer.NOT_FOUND;
  }

  private void read(byte[] key, ReadResult result) {
    engine.get(new UnsafeBuffer(key), 0, key.length, IoPurpose.USER_READ, environment.clock().wallMillis(), result);
  }

  @Override
  public Answer scan(byte[] key, int count) {
    if (!setup.factory().capabilities().contains(Capability.ORDERED_SCAN)) {
      return Answer.failed(Status.NOT_IMPLEMENTED, setup.factory().name() + " has no ordered scans");
    }
    List<byte[]> values = new ArrayList<>();
    long nowMillis = environment.clock().wallMillis();
    try (Cursor cursor = engine.scan(new UnsafeBuffer(key), null, IoPurpose.SCAN, nowMillis, null)) {
      while (values.size() < count && cursor.next()) {
        if (cursor.outcome() == ReadOutcome.VALUE) {
          values.add(Answer.value(cursor.valueBuffer(), cursor.valueOffset(), cursor.valueLength()));
        }
      }
    }
    return Answer.found(values);
  }

  @Override
  public Answer put(byte[] key, byte[] value) {
    CompletableFuture<Answer> synced = new CompletableFuture<>();
    synchronized (turn) {
      batch.clear()
          .put(new UnsafeBuffer(key), 0, key.length, version + 1, 0, new UnsafeBuffer(value), 0, value.length);
      write(synced);
    }
    return synced.join();
  }

  @Override
  public Answer delete(byte[] key) {
    CompletableFuture<Answer> synced = new CompletableFuture<>();
    synchronized (turn) {
      batch.clear().delete(new UnsafeBuffer(key), 0, key.length, version + 1);
      write(synced);
    }
    return synced.join();
  }

  /// Writes the batch, in the caller's turn; `synced` has its answer once it is as durable as asked.
  private void write(CompletableFuture<Answer> synced) {
    WriteCompletion completion =
        failure -> synced.complete(failure == null ? Answer.DONE : Answer.failed(failure));
    WriteStatus status = engine.write(batch, setup.durability(), completion);
    while (status == WriteStatus.STALLED) {
      CompletableFuture<Answer> writable = new CompletableFuture<>();
      engine.onWritable(() -> writable.complete(Answer.DONE));
      writable.join();
      status = engine.write(batch, setup.durability(), completion);
    }
    version++;
    if (status == WriteStatus.DONE) {
      synced.complete(Answer.DONE);
    }
  }

  @Override
  public void close() {
    try (runtime; storage; engine) {
      if (setup.durability() == Durability.NONE) {
        join(environment, engine.flush());
      }
    }
  }
}
