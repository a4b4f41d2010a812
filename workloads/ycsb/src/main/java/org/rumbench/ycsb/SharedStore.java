package org.rumbench.ycsb;

import java.util.Properties;
import org.jspecify.annotations.Nullable;

/// The one open store of this process. YCSB makes a `DB` for each of its threads: the first to come opens the store,
/// the last to leave closes it. Any thread; those that come while it opens or closes wait.
final class SharedStore {
  private static @Nullable OpenStore store;
  private static int users;
  private static boolean isExiting;

  private SharedStore() {}

  /// Joins the others. The properties are those of the whole client, and only the first user's arguments are read.
  static synchronized OpenStore join(Properties properties, Demands demands) {
    blockIfExiting();
    OpenStore open = store;
    if (open == null) {
      open = OpenStore.of(properties, demands);
      store = open;
    }
    users++;
    return open;
  }

  /// Leaves them, once for each [#join].
  static synchronized void leave() {
    users--;
    if (users == 0) {
      close();
    }
  }

  /// Closes the store whoever still uses it, so that it keeps every acknowledged write. The process must then exit.
  static synchronized void closeForExit() {
    isExiting = true;
    close();
  }

  private static void close() {
    OpenStore open = store;
    store = null;
    if (open != null) {
      open.store().close();
    }
  }

  /// Never returns after [#closeForExit]. The client would count the requests to the closed store as throughput.
  static synchronized void blockIfExiting() {
    while (isExiting) {
      try {
        SharedStore.class.wait();
      } catch (InterruptedException e) {
        // Only the exit ends the wait.
      }
    }
  }
}
