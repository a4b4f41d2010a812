package org.rumbench.microbench;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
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
import org.rumbench.runtime.RandomStream;

/// How much more does a get of Bitcask cost than the minimum: one positional read (or one copy out of a mapping) of as
/// many bytes at a random place of a cached file of the same size, and their CRC? Records of 1,000 B.
///
/// Two rows lie in between. One is that read after a lookup in the smallest possible index, which shows what waiting
/// for memory once costs before anything is computed. The other is a get of the smallest possible engine
/// ([StaticStore]), which reads and checks what every engine must and can do nothing else. All but the get of Bitcask
/// read the same file.
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@State(Scope.Thread)
@Fork(1)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
public class BareReadBenchmark {
  private static final int VALUE_BYTES = 1_000;

  /// How files are read.
  @Param({"channel", "mapped"})
  public String storage = "channel";

  /// Records in the store; a few thousand stay in the processor's caches and show the cost of computing alone.
  @Param("1000000")
  public int records = 1_000_000;

  private final RandomStream random = new RandomStream(1);
  private final Arena arena = Arena.ofShared();
  private OpenedEngine engine;
  private StaticStore least;
  private MemorySegment index;
  private long last;
  /// Zero, but the compiler does not know that.
  private int nothing;

  /// Nothing is open before [#open].
  @SuppressWarnings("NullAway.Init")
  public BareReadBenchmark() {}

  /// Writes both stores and reads both once.
  @Setup(Level.Trial)
  public void open() throws IOException {
    engine = new OpenedEngine(
        "bitcask", Map.of("engine.bitcask.segmentBytes", "64m", "storage", storage, "mappedLog", "false"), VALUE_BYTES);
    engine.load(records);
    least = new StaticStore(records, VALUE_BYTES, storage);
    index = arena.allocate((long) records * Long.BYTES, Long.BYTES);
    for (int i = 0; i < records; i++) {
      index.setAtIndex(ValueLayout.JAVA_LONG, i, random.nextInt(records));
    }
    for (int i = 0; i < records; i++) {
      engine.get(i);
      least.get(i);
    }
  }

  /// Removes both.
  @TearDown(Level.Trial)
  public void close() throws IOException {
    engine.close();
    least.close();
    arena.close();
  }

  /// One get of the engine: the key directory, one read, the checksum, the value copied out.
  @Benchmark
  public long get() {
    engine.get(next());
    last = engine.lastLong();
    return last;
  }

  /// One read of as many bytes and their CRC32C.
  @Benchmark
  public long bare() throws IOException {
    last = least.readBare(next());
    return last;
  }

  /// The same read at a place that is looked up first: no hash, no key to compare, eight bytes for each key.
  @Benchmark
  public long indexed() throws IOException {
    last = least.readBare(index.getAtIndex(ValueLayout.JAVA_LONG, next()));
    return last;
  }

  /// One get of the smallest possible engine: a table that never changes, one read, the checksum, the value copied out.
  @Benchmark
  public long least() {
    last = least.get(next());
    return last;
  }

  /// A random record that cannot be known before the answer to the previous one, as with a client that waits for its
  /// answers: if calls overlapped, this would measure throughput.
  private int next() {
    return random.nextInt(records) ^ ((int) last & nothing);
  }
}
