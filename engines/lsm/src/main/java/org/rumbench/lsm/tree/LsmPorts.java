package org.rumbench.lsm.tree;

import org.rumbench.lsm.log.CommitLog;
import org.rumbench.lsm.log.RecordCommitLog;

/// The parts a tree is opened with in place of the defaults.
///
/// @param commitLog   makes the commit log, given the context and the source of file numbers
/// @param separation  watches merges
/// @param attachment  state kept in the manifest
/// @param staysCached whether flushes and compactions put their blocks into the block cache while the tree fits there
public record LsmPorts(
    CommitLog.Factory commitLog, ValueSeparation separation, ManifestAttachment attachment, boolean staysCached) {
  /// A record log per memtable, values in place, nothing attached.
  public static LsmPorts standard() {
    return new LsmPorts(RecordCommitLog::new, ValueSeparation.NONE, ManifestAttachment.NONE, false);
  }
}
