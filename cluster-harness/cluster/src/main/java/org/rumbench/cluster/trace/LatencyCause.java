package org.rumbench.cluster.trace;

/// Where a request can spend its time. Results store these names.
public enum LatencyCause {
  /// From the intended start until the driver submitted the request, and the reply's wait for the driver.
  DRIVER_QUEUE,
  /// From sending a message, or handing a task to an event loop, until its handler ran.
  NETWORK,
  /// Waiting for a lane, or behind the engine CPU time of other requests.
  LANE_QUEUE,
  /// Computing in the request's own engine call.
  ENGINE_CPU,
  /// In, or behind, a file read of an engine call.
  STORAGE_READ,
  /// In, or behind, a file append of an engine call.
  STORAGE_WRITE,
  /// Waiting for a write to become durable.
  FSYNC,
  /// Parked by a stalled engine; or in, or behind, background work that a write had to help with.
  WRITE_STALL,
  /// Held by the coordinator after the quorum, for a lagging replica that was neither stalled nor in its engine.
  BACKPRESSURE,
  /// A stop-the-world pause of the JVM.
  GC_PAUSE,
  /// Everything else.
  UNATTRIBUTED;

  /// The length of an array that is indexed by ordinal.
  public static final int COUNT = values().length;
}
