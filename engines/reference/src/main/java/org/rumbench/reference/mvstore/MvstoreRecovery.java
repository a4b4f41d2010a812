package org.rumbench.reference.mvstore;

import java.util.function.Supplier;
import org.h2.mvstore.MVStore;

/// Opens an MVStore at its last commit.
///
/// After an unclean shutdown, MVStore follows a chain of chunks from the file's header. Where space was reused, the
/// chain can end before the last chunks, and their commits are then dropped in silence. Its recovery mode scans the
/// whole file and finds them, but also reads a corrupt page as empty, so it only serves to correct the header.
final class MvstoreRecovery {
  private MvstoreRecovery() {}

  /// @param builders gives a new builder for the file at each call
  static MVStore open(Supplier<MVStore.Builder> builders) {
    MVStore chained = builders.get().open();
    long chainedVersion = chained.getCurrentVersion();
    chained.closeImmediately();

    MVStore scanned = builders.get().recoveryMode().open();
    if (scanned.getCurrentVersion() > chainedVersion) {
      scanned.close(0);
    } else {
      scanned.closeImmediately();
    }
    return builders.get().open();
  }
}
