package org.rumbench.simulation;

import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.trace.ThreadTimeline;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.cluster.trace.Tracer;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.fault.CrashStorage;
import org.rumbench.storage.fault.FaultPlan;
import org.rumbench.storage.fault.FaultStorage;
import org.rumbench.storage.fault.StorageCall;
import org.rumbench.storage.sim.DeviceIo;
import org.rumbench.storage.sim.HostModel;
import org.rumbench.storage.sim.MemoryMedium;
import org.rumbench.storage.sim.SimPageCache;
import org.rumbench.storage.sim.SimulatedDisk;

/// A node's disk: charges the time of its calls to its owner's tasks, feeds every call into the trace, and outlives the
/// node's lives, except for what a power cut takes.
final class SimDisk {
  private final SimRuntime runtime;
  private final String owner;
  private final MemoryMedium medium;
  private final CrashStorage disk;
  private final RandomStream powerCuts;
  private final @Nullable DeviceIo io;
  private long slowness = 1;
  private boolean isFailingSyncs;
  private boolean isFull;

  /// A `host` replaces `model`.
  SimDisk(SimRuntime runtime, String owner, SimulatedDisk model, @Nullable HostModel host) {
    this.runtime = runtime;
    this.owner = owner;
    this.powerCuts = runtime.entropy().child("disks").child(owner).stream("power-cuts");
    this.io = host == null ? null : new DeviceIo(runtime, host);
    this.medium = io == null
        ? MemoryMedium.sparse(model, this::charge, this::trace)
        : new MemoryMedium(io, this::trace);
    this.disk = new CrashStorage(medium::open);
    if (host != null) {
      runtime.setCores(owner, host.cores());
    }
  }

  MemoryMedium medium() {
    return medium;
  }

  @Nullable SimPageCache pageCache() {
    return io == null ? null : io.cache();
  }

  /// Reports whose I/O the node's requests wait behind, if there is a device.
  void traceWaits(Tracer tracer, TraceEndpoint node) {
    if (io != null) {
      ThreadTimeline device = node.addDevice();
      io.cache().device().observe(device::setServing);
      io.observe(() -> {
        ThreadTimeline caller = tracer.storageCaller();
        return caller == null ? null : (fromNanos, toNanos) -> caller.onQueued(device, fromNanos, toNanos);
      });
    }
  }

  /// What the power cut itself does on the medium takes no time.
  private void charge(long nanos) {
    if (disk.isAlive()) {
      runtime.charge(nanos); // The cached call is CPU time; only a slow disk makes it wait.
      runtime.block(nanos * (slowness - 1));
    }
  }

  /// Makes every read and write take `times` as long from now on; on a modelled device, every fsync too.
  void setSlowness(long times) {
    slowness = times;
    if (io != null) {
      io.cache().device().setSlowness(times);
    }
  }

  /// Whether syncs fail from now on: what they should have written stays in view, and is gone after the next power cut.
  /// Hints are spared, for which nobody waits.
  void setFailingSyncs(boolean isFailing) {
    isFailingSyncs = isFailing;
  }

  /// Whether calls that need space fail from now on; an append may leave a part of its bytes.
  void setFull(boolean isOn) {
    isFull = isOn;
  }

  /// As [MemoryMedium#setQuota].
  void setQuota(double share) {
    medium.setQuota(share);
  }

  private FaultPlan.Fate fate(StorageCall call, IoPurpose purpose) {
    if (isFull && (call == StorageCall.APPEND || call == StorageCall.CREATE || call == StorageCall.RESERVE)) {
      return FaultPlan.Fate.SHORT_FULL;
    }
    boolean isFailed = isFailingSyncs && call == StorageCall.SYNC && purpose != IoPurpose.HINTED_HANDOFF;
    return isFailed ? FaultPlan.Fate.DEVICE_ERROR : FaultPlan.Fate.PASS;
  }

  private void trace(String call, String file, long offsetBytes, long lengthBytes) {
    runtime.trace(owner);
    runtime.trace(call);
    runtime.trace(file);
    runtime.trace(offsetBytes);
    runtime.trace(lengthBytes);
  }

  /// The files as a new life of the node finds them.
  Storage open(Environment environment) {
    return new FaultStorage(disk.open(environment), environment, (call, file, purpose) -> fate(call, purpose));
  }

  /// Ends the life that has the disk open; nothing that was handed over is lost.
  void kill() {
    disk.kill();
  }

  /// Ends the life that has the disk open; what was not synced may be lost, torn or reordered.
  void powerCut() {
    medium.ignoringQuota(() -> disk.powerCut(powerCuts));
    if (io != null) {
      io.powerCut();
    }
  }
}
