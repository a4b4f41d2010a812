package org.rumbench.reference.rocksdb;

import java.io.IOException;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rumbench.reference.system.NativeLocale;
import org.rumbench.reference.system.OwnFiles;
import org.rumbench.storage.DeviceException;
import org.rumbench.storage.system.TemporaryDirectory;

/// Loads RocksDB's native library and removes its unpacked copy at once. RocksDB leaves that to the end of the JVM,
/// which a killed or halted process never reaches.
final class RocksdbLoader {
  private static boolean isLoaded;

  private RocksdbLoader() {}

  static synchronized void load() {
    NativeLocale.reset();
    // With this variable, the user has chosen the directory.
    if (!isLoaded && System.getenv("ROCKSDB_SHAREDLIB_DIR") == null) {
      TemporaryDirectory.present().requireExecutable("RocksDB");
      isLoaded = OwnFiles.temporarily(RocksdbLoader::loadIn);
    }
    RocksDB.loadLibrary();
  }

  private static boolean loadIn(OwnFiles files) {
    try {
      NativeLibraryLoader.getInstance().loadLibrary(files.path());
      return true;
    } catch (IOException e) {
      throw new DeviceException("unpack RocksDB into " + files.path() + ": " + e.getMessage(), e);
    }
  }
}
