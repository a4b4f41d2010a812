package org.rumbench.cluster.trace;

import org.jspecify.annotations.Nullable;
import org.rumbench.storage.IoPurpose;

/// One call of an engine to its storage. Reusable; one owner at a time.
public final class FileCall {
  /// What a call does. Results store these names. Of overlapping calls, the earlier kind explains a wait.
  public enum Kind {
    FSYNC,
    DIRECTORY_FSYNC,
    /// An unlink, or closing an unlinked file, which frees its blocks.
    DELETE,
    TRUNCATE,
    ALLOCATE,
    CREATE,
    RENAME,
    CLOSE,
    WRITE,
    OPEN,
    READ;

    boolean isTransfer() {
      return this == WRITE || this == OPEN || this == READ;
    }
  }

  static final long IN_PROGRESS = Long.MAX_VALUE;

  Kind kind = Kind.READ;
  int node;
  String file = "";
  @Nullable IoPurpose purpose;
  @Nullable String job;
  /// Whether it blocked the engine call of a request, which an fsync never does.
  boolean isOfRequest;
  long beginNanos;
  long endNanos;

  /// An empty call.
  public FileCall() {}

  void describe(Kind callKind, int nodeId, String fileName, @Nullable IoPurpose callPurpose) {
    kind = callKind;
    node = nodeId;
    file = fileName;
    purpose = callPurpose;
  }

  /// Makes this call a copy of another.
  public void copyFrom(FileCall other) {
    describe(other.kind, other.node, other.file, other.purpose);
    job = other.job;
    isOfRequest = other.isOfRequest;
    beginNanos = other.beginNanos;
    endNanos = other.endNanos;
  }

  /// What it does.
  public Kind kind() {
    return kind;
  }

  /// The id of its node.
  public int node() {
    return node;
  }

  /// The file's name; empty for a directory fsync.
  public String file() {
    return file;
  }

  /// The purpose of a read, else that of the file; null for a directory and for a file of an earlier incarnation.
  public @Nullable IoPurpose purpose() {
    return purpose;
  }

  /// The name of the background job that made it, if one did.
  public @Nullable String job() {
    return job;
  }

  /// How much of an interval it covers.
  public long overlapNanos(long fromNanos, long toNanos) {
    return Math.max(0, Math.min(toNanos, endNanos) - Math.max(fromNanos, beginNanos));
  }

  /// The cause of waiting for the disk during this call. A deletion counts for the work that makes such files obsolete.
  LatencyCause behind() {
    if (purpose == null) {
      return LatencyCause.BEHIND_LOG;
    }
    if (kind != Kind.DELETE) {
      return LatencyCause.behind(purpose);
    }
    return switch (purpose) {
      case FLUSH, INDEX, DATA_LOG -> LatencyCause.BEHIND_COMPACTION;
      case VALUE_LOG -> LatencyCause.BEHIND_VALUE_LOG_GC;
      default -> LatencyCause.behind(purpose);
    };
  }

  /// The cause that a call of this kind is to the request that makes it.
  static LatencyCause ownCause(Kind kind) {
    return switch (kind) {
      case FSYNC, DIRECTORY_FSYNC -> LatencyCause.FSYNC;
      case OPEN, READ -> LatencyCause.STORAGE_READ;
      case DELETE, TRUNCATE, ALLOCATE, CREATE, RENAME, CLOSE, WRITE -> LatencyCause.STORAGE_WRITE;
    };
  }
}
