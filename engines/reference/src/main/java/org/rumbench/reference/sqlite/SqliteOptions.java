package org.rumbench.reference.sqlite;

import static org.rumbench.engine.OptionCheck.atLeast;
import static org.rumbench.engine.OptionCheck.within;

import java.util.List;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.OptionSpec.Kind;

/// What can be set about SQLite.
///
/// @param pageBytes       `page_size`, a power of two from 512 to 65,536
/// @param cacheBytes      `cache_size` of the connection that writes and answers point reads
/// @param checkpointPages `wal_autocheckpoint`: pages in the log at which a write copies them into the tree
record SqliteOptions(int pageBytes, long cacheBytes, int checkpointPages) {
  static final List<OptionSpec> SPECS =
      List.of(
          new OptionSpec("pageBytes", Kind.LONG, "8k",
              "page_size, a power of two from 512 to 65536; records over about a quarter of it need an overflow page, "
                  + "so the default suits 1,000-byte records; larger: more write amplification"),
          new OptionSpec("cacheBytes", Kind.LONG, "24m",
              "cache_size of the connection for writes and point reads, at least 64k; the default equals the memtables "
                  + "plus block cache of the built-in LSM designs"),
          new OptionSpec("checkpointPages", Kind.LONG, "500",
              "wal_autocheckpoint: WAL pages at which a write runs a checkpoint; larger: less write amplification, a "
                  + "longer WAL"));

  SqliteOptions {
    within("pageBytes", pageBytes, 512, 65_536);
    if (Integer.bitCount(pageBytes) != 1) {
      throw new IllegalArgumentException("pageBytes is " + pageBytes + ", not a power of two");
    }
    atLeast("cacheBytes", cacheBytes, 64 * 1024);
    atLeast("checkpointPages", checkpointPages, 1);
  }

  static SqliteOptions of(EngineOptions options) {
    return new SqliteOptions(
        options.intOf("pageBytes"), options.longOf("cacheBytes"), options.intOf("checkpointPages"));
  }
}
