package org.rumbench.microbench;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.rumbench.cluster.replica.LaneTask;
import org.rumbench.cluster.replica.system.ThreadLanes;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.workload.system.PreciseLoop;

/// What does `readThreads` add to a read? An empty read goes from the driver's loop to a reader thread and back. Every
/// engine pays this, so it pulls their ratios towards 1.
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@State(Scope.Thread)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class ReaderThreadBenchmark {
  private static final int READS = 8_192;

  /// Reader threads.
  @Param({"2", "16"})
  public int readThreads = 2;

  /// Reads in flight. With few, each one wakes a parked thread.
  @Param({"16", "256"})
  public int inFlight = 16;

  private final PreciseLoop loop = new PreciseLoop();
  private SystemRuntime runtime;
  private ThreadLanes lanes;
  private EmptyRead[] reads;
  private int submitted;
  private int completed;

  private final class EmptyRead implements LaneTask {
    private final int reader;

    EmptyRead(int reader) {
      this.reader = reader;
    }

    void submit() {
      if (submitted < READS) {
        submitted++;
        lanes.submit(reader, this);
      }
    }

    @Override
    public boolean isWrite() {
      return false;
    }

    @Override
    public void run() {}

    @Override
    public void onThrown(RuntimeException cause) {
      throw cause;
    }

    @Override
    public void onRan() {
      completed++;
      submit();
    }
  }

  /// No thread runs before [#start].
  @SuppressWarnings("NullAway.Init")
  public ReaderThreadBenchmark() {}

  /// Starts the reader threads, beside the idle lane for writes.
  @Setup(Level.Trial)
  public void start() {
    runtime = SystemRuntime.start(1);
    lanes = new ThreadLanes("engine", 1 + readThreads, runtime.environment("engine", loop, Entropy.of(1)).scheduler());
    reads = IntStream.range(0, inFlight).mapToObj(EmptyRead::new).toArray(EmptyRead[]::new);
  }

  /// Stops them.
  @TearDown(Level.Trial)
  public void stop() {
    lanes.close();
    runtime.close();
  }

  /// One hand-off and its completion, in a closed loop.
  @Benchmark
  @OperationsPerInvocation(READS)
  public int handOff() {
    submitted = 0;
    completed = 0;
    for (EmptyRead read : reads) {
      read.submit();
    }
    loop.runUntil(() -> completed == READS);
    return completed;
  }
}
