package org.rumbench.ycsb;

import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.store.Store;
import org.rumbench.store.Stores;

/// The one open store of this process. YCSB makes a `DB` for each of its threads: the first to come opens the store,
/// the last to leave closes it. Any thread; those that come while it opens or closes wait.
final class SharedStore {
  private static @Nullable Store store;
  private static int users;

  private SharedStore() {}

  /// Joins the others. The properties are those of the whole client, and only the first user's are read.
  static synchronized Store join(Properties properties) {
    Store open = store;
    if (open == null) {
      open = ContactPoints.areGiven(properties) ? ContactPoints.connect(properties) : openHere(properties);
      store = open;
    }
    users++;
    return open;
  }

  private static Store openHere(Properties properties) {
    StoreSetup setup = StoreProperties.setup(properties);
    boolean isLoading = ClientArguments.isLoading(properties);
    return Stores.open(setup, DataDirectory.of(setup, isLoading).resolve(DataDirectory.FILE));
  }

  /// Leaves them, once for each [#join].
  static synchronized void leave() {
    users--;
    Store open = store;
    if (users == 0 && open != null) {
      store = null;
      open.close();
    }
  }
}
