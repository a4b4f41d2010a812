package org.rumbench.microbench;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.rumbench.cluster.trace.RequestPath;
import org.rumbench.cluster.trace.TaskTrace;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.cluster.trace.Tracer;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.runtime.system.ProcessClock;
import org.rumbench.storage.ForwardingStorage;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;
import org.rumbench.storage.sim.MemoryMedium;

/// What does timing and logging one file call cost? The file does nothing. Times the calls of an operation, the budget
/// is 2 % of that operation's CPU time, without allocation.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 5, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Fork(1)
public class FileCallLogBenchmark {
  private static final int CALLS_PER_REQUEST = 64;

  private final UnsafeBuffer record = new UnsafeBuffer(new byte[100]);
  private final RequestPath path = new RequestPath();
  private final StorageFile bare = new ForgetfulFile();
  private final TraceEndpoint node;
  private final StorageFile timed;

  /// Traces with the clocks of a real cell.
  public FileCallLogBenchmark() {
    Tracer tracer = new Tracer(ProcessClock::nanos, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
    node = tracer.addNode(0, tracer.newTimeline());
    timed = node.timed(new ForgetfulStorage()).create("file", IoPurpose.LOG);
    tracer.setEnabled(true);
  }

  /// The call alone.
  @Benchmark
  public long baseline() {
    return bare.append(record, 0, record.capacity());
  }

  /// A call of a request: two entries in its thread's timeline, and the test whether it was slow.
  @Benchmark
  @OperationsPerInvocation(CALLS_PER_REQUEST)
  public void ofRequest() {
    TaskTrace task = node.beginTask();
    task.enterEngine();
    for (int i = 0; i < CALLS_PER_REQUEST; i++) {
      timed.append(record, 0, record.capacity());
    }
    task.leaveEngine();
    path.begin(0);
    task.appendTo(path);
  }

  /// A call of background work, which is listed while it is in progress.
  @Benchmark
  public long ofBackgroundWork() {
    return timed.append(record, 0, record.capacity());
  }

  private static final class ForgetfulStorage extends ForwardingStorage {
    ForgetfulStorage() {
      super(new MemoryMedium().open(new SimRuntime(1).environment("node")));
    }

    @Override
    public StorageFile create(String name, IoPurpose purpose) {
      return new ForgetfulFile();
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
