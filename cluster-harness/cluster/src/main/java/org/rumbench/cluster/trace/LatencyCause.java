package org.rumbench.cluster.trace;

import org.rumbench.storage.IoPurpose;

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
  /// Waiting while a modelled device served a compaction or a hash-log merge, or a real disk had a slow call of one.
  BEHIND_COMPACTION,
  /// The same for a flush or a hint file.
  BEHIND_FLUSH,
  /// The same for value-log garbage collection.
  BEHIND_VALUE_LOG_GC,
  /// The same for repair, range transfers and hinted handoff.
  BEHIND_REPAIR,
  /// The same for other reads of clients.
  BEHIND_READS,
  /// The same for the write-back of logs and metadata.
  BEHIND_LOG,
  /// Everything else.
  UNATTRIBUTED;

  /// The length of an array that is indexed by ordinal.
  public static final int COUNT = values().length;

  /// Whether only a real disk or a modelled device has this cause.
  public boolean needsDevice() {
    return compareTo(BEHIND_COMPACTION) >= 0 && compareTo(BEHIND_LOG) <= 0;
  }

  static LatencyCause behind(IoPurpose purpose) {
    return switch (purpose) {
      case FLUSH, INDEX -> BEHIND_FLUSH;
      case GARBAGE_COLLECTION, COLLECTION_LOOKUP -> BEHIND_VALUE_LOG_GC;
      case NODE_METADATA -> BEHIND_LOG;
      default -> switch (purpose.kind()) {
        case REORGANISE -> BEHIND_COMPACTION;
        case READ -> BEHIND_READS;
        case CLUSTER -> BEHIND_REPAIR;
        case COMMIT, METADATA, HARNESS -> BEHIND_LOG;
      };
    };
  }
}
