package org.rumbench.reference.rocksdb;

import org.rocksdb.Env;
import org.rocksdb.Options;
import org.rocksdb.Priority;

/// One database's share of RocksDB's thread pools. The pools belong to the process, and opening a database only raises
/// them to its own limits, so replicas in one JVM would wait for each other. Any thread.
///
/// @param flushes     threads of the high-priority pool
/// @param compactions threads of the low-priority pool
record BackgroundThreads(int flushes, int compactions) {
  private static int allFlushes;
  private static int allCompactions;

  /// Adds the threads that a database with these options would have alone.
  @SuppressWarnings("deprecation") // RocksDB still prefers the old limits where a file sets them.
  static BackgroundThreads reserve(Options options) {
    int flushes = options.maxBackgroundFlushes();
    int compactions = options.maxBackgroundCompactions();
    if (flushes == -1 && compactions == -1) {
      flushes = Math.max(1, options.maxBackgroundJobs() / 4);
      compactions = options.maxBackgroundJobs() - flushes;
    }
    BackgroundThreads share = new BackgroundThreads(Math.max(1, flushes), Math.max(1, compactions));
    resize(share.flushes, share.compactions);
    return share;
  }

  /// The pools keep their size for the next database.
  void release() {
    resize(-flushes, -compactions);
  }

  private static synchronized void resize(int moreFlushes, int moreCompactions) {
    allFlushes += moreFlushes;
    allCompactions += moreCompactions;
    Env.getDefault().incBackgroundThreadsIfNeeded(allFlushes, Priority.HIGH)
        .incBackgroundThreadsIfNeeded(allCompactions, Priority.LOW);
  }
}
