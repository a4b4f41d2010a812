package org.rumbench.harness.plan.sizing;

import java.util.List;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.coordinator.Coordinator;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PlanExtension;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.WorkloadSpec;

/// The heap that the requests in flight on our own cluster take, with their traces.
///
/// An overloaded open loop reaches its bound of operations in flight, so the heap must hold that many. Later arrivals
/// take no memory: the driver draws them from the schedule when their turn comes.
public final class RequestMemory {
  /// The objects of one request in the driver, the client and the coordinator, without its record.
  private static final int REQUEST_BYTES = 4 << 10;
  /// The driver has two buffers for a record, and the coordinator one. Each replica adds one.
  private static final int RECORD_BUFFERS = 3;
  /// The value buffer of a get in a replica's queue.
  private static final int QUEUED_READ_BYTES = 16 << 10;
  /// What the large requests of an open loop may take, unless its bound is set.
  private static final double OPEN_LOOP_BYTES = 512 << 20;

  private RequestMemory() {}

  /// The bound of an open loop whose requests are so large that the usual one would take gigabytes. It is no lower
  /// than the default of a closed loop.
  public static long openLoopBound(Configuration settings, List<PhasePlan> phases) {
    long fitting = (long) (OPEN_LOOP_BYTES / requestBytes(settings, phases));
    return fitting >= PhasePlan.run().inFlight() ? Long.MAX_VALUE : Math.max(fitting, PhasePlan.max().inFlight());
  }

  /// In the phase with the most operations in flight.
  static double bytes(Configuration settings, List<PhasePlan> phases) {
    if (!settings.target().hasOwnNodes()) {
      return 0;
    }
    double requests = phases.stream().mapToLong(phase -> Concurrency.inFlight(settings, phase)).max().orElse(0);
    double nodes = settings.target().hasNodeProcesses() ? 1 : StoreKeys.NODES.in(settings);
    double queuedReads = Math.min(requests * replicas(settings),
        nodes * ClusterConfig.defaults().limits().maxQueuedRequests());
    return requests * requestBytes(settings, phases) + queuedReads * QUEUED_READ_BYTES
        + nodes * timelineBytes(settings);
  }

  private static double requestBytes(Configuration settings, List<PhasePlan> phases) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    return REQUEST_BYTES + (RECORD_BUFFERS + replicas(settings)) * spec.greatestRecordBytes()
        + (PhaseWork.hasScans(settings, phases) ? scanBytes(spec) : 0);
  }

  /// The client collects the pages of a scan in a buffer that grows by doubling. A scan of one page ends when that
  /// arrives, and so holds nothing while it is in flight.
  private static double scanBytes(WorkloadSpec spec) {
    double longestBytes = Math.min(spec.maxScanLength(), spec.storedRecords()) * (double) spec.meanRecordBytes();
    return longestBytes > Coordinator.PAGE_BYTES ? 2 * longestBytes : 0;
  }

  private static double replicas(Configuration settings) {
    return Math.min(StoreKeys.NODES.in(settings), settings.longOf(ClusterSize.REPLICAS));
  }

  private static long timelineBytes(Configuration settings) {
    boolean isTraced = PlanExtension.ALL.stream().anyMatch(extension -> extension.needsTracing(settings));
    return isTraced
        ? TraceEndpoint.timelineBytes(StoreKeys.STORAGE_THREADS.in(settings), settings.target().hasVirtualTime())
        : 0;
  }
}
