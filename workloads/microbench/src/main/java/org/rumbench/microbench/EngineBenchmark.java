package org.rumbench.microbench;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.ThreadParams;
import org.rumbench.engine.WriteStatus;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.runtime.RandomStream;

/// Gets, puts and scans of whole engines with their [DesignOptions], on real files, with uniform keys of 16 B. All
/// threads share one store. Background work runs alongside; what it allocates is counted too, spread over the
/// operations.
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@State(Scope.Benchmark)
@Fork(1)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 10, time = 500, timeUnit = TimeUnit.MILLISECONDS)
public class EngineBenchmark {
  /// The mean length of the scans of YCSB E.
  private static final int SCANNED_RECORDS = 50;
  private static final int CHECKED_RECORDS = 1_000;

  /// The design; `./rumbench micro` passes all that it finds.
  @Param({"leveled", "bitcask", "wisckey", "memory"})
  public String design = "leveled";

  /// Records in the store.
  @Param("50000")
  public int records = 50_000;

  /// The size of each value.
  @Param("100")
  public int valueBytes = 100;

  private OpenedEngine engine;

  /// The keys and buffers of one thread.
  @State(Scope.Thread)
  public static class Client {
    private RandomStream random;
    private OpenedEngine.Reader reader;

    /// Nothing is allocated before [#prepare].
    @SuppressWarnings("NullAway.Init")
    public Client() {}

    /// Gives each thread its own sequence of keys.
    @Setup(Level.Trial)
    public void prepare(BenchmarkParams benchmark, ThreadParams thread) {
      random = new RandomStream(1L + thread.getThreadIndex());
      reader = new OpenedEngine.Reader(Integer.parseInt(benchmark.getParam(MicroArguments.VALUE_BYTES)));
    }
  }

  /// Nothing is open before [#open].
  @SuppressWarnings("NullAway.Init")
  public EngineBenchmark() {}

  /// Loads the records and does all background work.
  @Setup(Level.Trial)
  public void open() throws IOException {
    Map<String, String> options = DesignOptions.of(design);
    engine = new OpenedEngine(design, options, valueBytes);
    engine.load(records);
    if (!Engines.named(design, options).isTestEngine()) {
      checkLoaded();
    }
  }

  /// An engine that loses its records would have the fastest gets.
  private void checkLoaded() {
    OpenedEngine.Reader reader = new OpenedEngine.Reader(valueBytes);
    for (long record = 0; record < records; record += Math.max(1, records / CHECKED_RECORDS)) {
      if (!engine.get(reader, record)) {
        throw new IllegalStateException(design + " does not return record " + record + ", which was just written");
      }
    }
  }

  /// Closes it and removes its files.
  @TearDown(Level.Trial)
  public void close() throws IOException {
    engine.close();
  }

  /// Overwrites a record, which is handed to the operating system. The backlog of background work takes longer to
  /// become steady than the JIT compiler does, and each iteration has to span its swings.
  @Benchmark
  @Warmup(iterations = 10, time = 1)
  @Measurement(iterations = 5, time = 2)
  public WriteStatus put(Client client) {
    return engine.put(client.random.nextInt(records));
  }

  /// Reads a key that exists.
  @Benchmark
  public boolean present(Client client) {
    return engine.get(client.reader, client.random.nextInt(records));
  }

  /// Reads a key that does not exist.
  @Benchmark
  public boolean absent(Client client) {
    return engine.get(client.reader, records + (long) client.random.nextInt(records));
  }

  /// Reads 50 records with their values, in key order from one that exists.
  @Benchmark
  public int scan(Client client) {
    return engine.scan(client.reader, client.random.nextInt(records), SCANNED_RECORDS);
  }
}
