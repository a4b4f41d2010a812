package org.rumbench.result;

/// Why a replica was written to.
public enum AcceptedOrigin {
  /// A client's write.
  CLIENT,
  /// A write that another node kept while the replica was away.
  HINT,
  /// Read repair.
  REPAIR,
  /// A range of keys moved here.
  TRANSFER,
  /// A round of anti-entropy; the row is left out where none wrote.
  ANTI_ENTROPY
}
