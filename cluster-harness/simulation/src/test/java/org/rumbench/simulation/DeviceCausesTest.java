package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.cluster.trace.LatencyCause.BEHIND_COMPACTION;
import static org.rumbench.cluster.trace.LatencyCause.BEHIND_FLUSH;
import static org.rumbench.cluster.trace.LatencyCause.BEHIND_READS;
import static org.rumbench.cluster.trace.LatencyCause.BEHIND_REPAIR;
import static org.rumbench.cluster.trace.LatencyCause.BEHIND_VALUE_LOG_GC;
import static org.rumbench.cluster.trace.LatencyCause.FSYNC;
import static org.rumbench.cluster.trace.LatencyCause.LANE_QUEUE;
import static org.rumbench.cluster.trace.LatencyCause.STORAGE_READ;
import static org.rumbench.cluster.trace.LatencyCause.UNATTRIBUTED;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.RequestPath;
import org.rumbench.cluster.trace.TaskTrace;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.cluster.trace.Tracer;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Seeds;
import org.rumbench.runtime.sim.SimOptions;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.StorageFile;
import org.rumbench.storage.sim.Device;
import org.rumbench.storage.sim.DeviceModel;
import org.rumbench.storage.sim.HostModel;
import org.rumbench.storage.sim.SimulatedDisk;

/// The causes of a request on a device that takes 1 ms per page, to the nanosecond.
class DeviceCausesTest {
  private static final long MILLI = 1_000_000;
  /// The CPU time of a call that reads one byte.
  private static final long CALL_NANOS = 1_000;

  private final SimRuntime runtime = new SimRuntime(Seeds.one(1));
  private final SimDisk disk = new SimDisk(runtime, "node", SimulatedDisk.free(),
      HostModel.of(new DeviceModel(DeviceModel.Cost.LINEAR, 4_096_000, 4_096_000, 1000, 1000, 0, 0), 0));
  private final Tracer tracer = new Tracer(runtime::nanos, runtime::nanos, runtime::timestamp);
  private final TraceEndpoint node = tracer.addNode(0, tracer.newTimeline());
  private final UnsafeBuffer oneByte = new UnsafeBuffer(new byte[1]);
  private final StorageFile file = node.timed(disk.open(runtime.environment("node"))).create("log", IoPurpose.LOG);

  @BeforeEach
  void fillTheQueue() {
    disk.traceWaits(tracer, node);
    tracer.setEnabled(true);
    file.append(oneByte, 0, 1);
    file.sync(new Completion());
    runtime.runUntilIdle();
    Device device = Objects.requireNonNull(disk.pageCache()).device();
    device.write(9, 0, 5, IoPurpose.COMPACTION_LEVEL_1);
    device.write(9, 0, 4, IoPurpose.FLUSH);
    device.read(9, 0, 3, IoPurpose.GARBAGE_COLLECTION);
    device.read(9, 0, 2, IoPurpose.REPAIR);
    device.read(9, 0, 1, IoPurpose.USER_READ);
  }

  @Test
  void aReadAndTheOneBehindItOnItsLaneNameWhoseIoTheyWaitedFor() {
    TaskTrace first = read();
    runtime.runFor(10 * MILLI);
    TaskTrace second = read();
    runtime.runUntilIdle();

    assertThat(causes(first)).isEqualTo(Map.of(BEHIND_COMPACTION, 5 * MILLI - CALL_NANOS, BEHIND_FLUSH, 4 * MILLI,
        BEHIND_VALUE_LOG_GC, 3 * MILLI, BEHIND_REPAIR, 2 * MILLI, BEHIND_READS, MILLI,
        STORAGE_READ, MILLI + CALL_NANOS));
    assertThat(causes(second)).isEqualTo(Map.of(BEHIND_VALUE_LOG_GC, 2 * MILLI, BEHIND_REPAIR, 2 * MILLI,
        BEHIND_READS, MILLI, STORAGE_READ, 2 * MILLI + CALL_NANOS, LANE_QUEUE, SimOptions.DEFAULT.taskNanos()));
  }

  @Test
  void anFsyncKeepsOnlyTheTimeOfItsLog() {
    TaskTrace write = node.beginTask();
    Completion synced = new Completion();
    synced.onDone(failure -> write.onWaited(FSYNC));
    file.append(oneByte, 0, 1);
    file.sync(synced);
    runtime.runUntilIdle();

    Map<LatencyCause, Long> causes = causes(write);
    assertThat(causes).containsEntry(BEHIND_COMPACTION, 5 * MILLI).containsEntry(BEHIND_READS, MILLI);
    assertThat(causes.get(FSYNC)).isBetween(MILLI, MILLI + 1_000);
  }

  private TaskTrace read() {
    TaskTrace trace = node.beginTask();
    trace.onTaken(0);
    runtime.environment("node/lane-0").scheduler().execute(() -> {
      trace.enterEngine();
      file.read(0, oneByte, 0, 1, IoPurpose.USER_READ);
      trace.leaveEngine();
    });
    return trace;
  }

  /// Without the time before the request began, which is unattributed.
  private Map<LatencyCause, Long> causes(TaskTrace trace) {
    RequestPath path = new RequestPath();
    trace.appendTo(path);
    long[] nanos = new long[LatencyCause.COUNT];
    path.split(0, runtime.nanos(), nanos);
    return Stream.of(LatencyCause.values()).filter(cause -> cause != UNATTRIBUTED && nanos[cause.ordinal()] != 0)
        .collect(Collectors.toMap(cause -> cause, cause -> nanos[cause.ordinal()]));
  }
}
