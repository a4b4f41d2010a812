package org.rumbench.reference.rocksdb;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rumbench.reference.system.OwnFiles;

/// RocksDB's default options, as an empty database reports them that is opened once per process. Any thread.
final class RocksdbDefaults {
  private static final Pattern OPTION = Pattern.compile("(?m)^ +(\\w+)=(.*)$");
  private static final Pattern MEMBER = Pattern.compile("(\\w+)=([^;]*);");
  private static final Pattern LOGGED_CACHE =
      Pattern.compile("block_cache_name: (\\w+)\\s+block_cache_options:\\s+capacity : (\\d+)");
  private static final String NONE = "none";
  private static @Nullable Map<String, String> defaults;

  private RocksdbDefaults() {}

  /// An OPTIONS file, preceded by a comment for each option that differs from its default, in the form that
  /// [org.rumbench.engine.OwnAccount] describes.
  static String withDepartures(String optionsFile, RocksdbConfiguration configuration) {
    String cache = configuration.chosen.cacheText();
    return departures(values(optionsFile, configuration.options, configuration.flushing, cache), defaults())
        + optionsFile;
  }

  /// Those comments alone.
  static String departures(Map<String, String> values, Map<String, String> usual) {
    StringBuilder text = new StringBuilder();
    values.forEach((name, value) -> {
      String other = usual.getOrDefault(name, NONE);
      if (!value.equals(other)) {
        text.append(String.join("\t", "# departure", name, value, other)).append('\n');
      }
    });
    return text.toString();
  }

  /// The OPTIONS file that a database with these options writes.
  static String optionsFileOf(Options options) {
    return OwnFiles.temporarily(files -> {
      try {
        RocksDB.open(options, files.path()).closeE();
      } catch (RocksDBException e) {
        throw RocksdbFailures.of("open a database in " + files.path(), e);
      }
      return files.newestText("OPTIONS-");
    });
  }

  private static synchronized Map<String, String> defaults() {
    if (defaults == null) {
      defaults = OwnFiles.temporarily(RocksdbDefaults::read);
    }
    return defaults;
  }

  private static Map<String, String> read(OwnFiles files) {
    try (Options options = new Options().setCreateIfMissing(true); FlushOptions flushing = new FlushOptions()) {
      RocksDB.open(options, files.path()).closeE();
      Matcher cache = LOGGED_CACHE.matcher(files.newestText("LOG"));
      return values(files.newestText("OPTIONS-"), options, flushing,
          cache.find() ? cache.group(1) + ", " + cache.group(2) + " B" : "unknown");
    } catch (RocksDBException e) {
      throw RocksdbFailures.of("open a database with default options in " + files.path(), e);
    }
  }

  /// The options of the file, with a name for each member of a nested one.
  static Map<String, String> values(String optionsFile) {
    Map<String, String> values = new TreeMap<>();
    OPTION.matcher(optionsFile).results().forEach(option -> {
      if (option.group(2).startsWith("{")) {
        MEMBER.matcher(option.group(2)).results()
            .forEach(member -> values.put(option.group(1) + "." + member.group(1), member.group(2)));
      } else {
        values.put(option.group(1), option.group(2));
      }
    });
    return values;
  }

  /// The same with those that the file omits.
  private static Map<String, String> values(String optionsFile, Options options, FlushOptions flushing, String cache) {
    Map<String, String> values = values(optionsFile);
    values.put("block_cache", cache);
    try (var statistics = options.statistics()) {
      values.put("statistics", statistics == null ? NONE : statistics.statsLevel().name());
    }
    values.put("listeners", Integer.toString(options.listeners().size()));
    values.put("flush.allow_write_stall", Boolean.toString(flushing.allowWriteStall()));
    return values;
  }
}
