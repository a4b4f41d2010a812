package org.rumbench.cluster.handoff;

import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.Completion;
import org.rumbench.storage.ForwardingFile;
import org.rumbench.storage.StorageFile;

/// A file whose fsyncs all fail once one has: the kernel may have dropped the dirty pages, and reports that only once.
/// Belongs to the node's loop.
final class FailStopFile extends ForwardingFile {
  private @Nullable RuntimeException firstFailure;

  FailStopFile(StorageFile file) {
    super(file);
  }

  boolean hasFailed() {
    return firstFailure != null;
  }

  @Override
  public void sync(Completion completion) {
    Completion synced = new Completion();
    synced.onDone(failure -> {
      firstFailure = firstFailure == null ? failure : firstFailure;
      if (firstFailure == null) {
        completion.complete();
      } else {
        completion.fail(firstFailure);
      }
    });
    file.sync(synced);
  }
}
