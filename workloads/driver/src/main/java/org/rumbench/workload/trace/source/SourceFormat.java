package org.rumbench.workload.trace.source;

import java.util.Arrays;
import java.util.Locale;

/// The formats that can be imported, in the order in which detection tries them.
public enum SourceFormat {
  /// The output of `redis-cli monitor`.
  REDIS,
  /// The output of RocksDB's `trace_analyzer -convert_to_human_readable_trace`.
  ROCKSDB,
  /// The output of YCSB with `-db site.ycsb.BasicDB`.
  YCSB,
  /// CacheLib's key-value CSV traces.
  CACHELIB,
  /// Twitter's cache traces.
  TWITTER,
  /// CSV with a header, for every other source.
  CSV;

  /// The format with this name, in any letter case.
  public static SourceFormat parse(String name) {
    return Arrays.stream(values()).filter(format -> format.name().equalsIgnoreCase(name)).findFirst().orElseThrow(
        () -> new IllegalArgumentException("unknown format " + name + "; use one of " + Arrays.toString(values())));
  }

  static SourceFormat detect(String firstLine) {
    return Arrays.stream(values()).filter(format -> format.recognizes(firstLine)).findFirst().orElseThrow(
        () -> new IllegalArgumentException("not the start of a trace in one of the formats "
            + Arrays.toString(values()) + "; remove any text above the trace, or " + OtherFormats.CONVERT));
  }

  private boolean recognizes(String firstLine) {
    return switch (this) {
      case REDIS -> RedisReader.recognizes(firstLine);
      case ROCKSDB -> RocksDbReader.recognizes(firstLine);
      case YCSB -> YcsbReader.recognizes(firstLine);
      case CACHELIB -> CsvReader.isCacheLib(firstLine);
      case CSV -> CsvReader.recognizes(firstLine);
      case TWITTER -> TwitterReader.recognizes(firstLine);
    };
  }

  SourceReader reader(String firstLine, boolean isLastFile) {
    return switch (this) {
      case REDIS -> new RedisReader();
      case ROCKSDB -> new RocksDbReader();
      case YCSB -> new YcsbReader(isLastFile);
      case CACHELIB, CSV -> new CsvReader(firstLine, this == CACHELIB);
      case TWITTER -> new TwitterReader(firstLine);
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
