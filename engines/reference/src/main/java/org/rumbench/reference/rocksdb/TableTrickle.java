package org.rumbench.reference.rocksdb;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.CompactionStyle;
import org.rocksdb.Options;
import org.rocksdb.TableFileCreationBriefInfo;
import org.rocksdb.TableFileCreationInfo;
import org.rumbench.reference.system.OwnFiles;
import org.rumbench.storage.system.TrickleFsync;

/// Gives RocksDB's SSTables the [TrickleFsync] that ours get. Called on RocksDB's own threads.
final class TableTrickle extends AbstractEventListener {
  private final Map<String, Integer> jobByPath = new ConcurrentHashMap<>();

  TableTrickle() {
    super(EnabledEventCallback.ON_TABLE_FILE_CREATION_STARTED, EnabledEventCallback.ON_TABLE_FILE_CREATED);
  }

  /// Whether an SSTable may be large enough. The callbacks have a cost.
  static boolean isNeeded(Options options) {
    return Math.max(options.writeBufferSize(), options.targetFileSizeBase()) > TrickleFsync.INTERVAL_BYTES
        || options.compactionStyle() != CompactionStyle.LEVEL;
  }

  @Override
  public void onTableFileCreationStarted(TableFileCreationBriefInfo table) {
    jobByPath.put(table.getFilePath(), table.getJobId());
    OwnFiles.setTrickled(table.getFilePath(), true);
  }

  /// RocksDB does not name an SSTable that turned out empty, so then all of its job end.
  @Override
  public void onTableFileCreated(TableFileCreationInfo table) {
    boolean isNamed = jobByPath.containsKey(table.getFilePath());
    jobByPath.forEach((path, job) -> {
      if (isNamed ? path.equals(table.getFilePath()) : job == table.getJobId()) {
        jobByPath.remove(path);
        OwnFiles.setTrickled(path, false);
      }
    });
  }
}
