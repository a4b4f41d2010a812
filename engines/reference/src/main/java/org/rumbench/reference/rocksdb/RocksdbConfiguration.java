package org.rumbench.reference.rocksdb;

import java.util.EnumSet;
import java.util.List;
import org.rocksdb.FlushOptions;
import org.rocksdb.HistogramType;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.Statistics;
import org.rocksdb.WriteOptions;
import org.rumbench.reference.system.OwnFiles;

/// The native objects that a database is opened with and that must outlive it. One owner.
final class RocksdbConfiguration {
  final Statistics statistics = new Statistics(EnumSet.allOf(HistogramType.class));
  final NativeOptions chosen;
  final Options options;
  /// In total order, whatever prefix extractor the user has set.
  final ReadOptions reading = new ReadOptions().setTotalOrderSeek(true);
  final WriteOptions writing = new WriteOptions();
  final FlushOptions flushing = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true);
  final RocksdbEvents events;
  private final BackgroundThreads threads;
  private final String fileComments;
  private String settings = "";

  /// Takes ownership of `chosen` and `events`.
  RocksdbConfiguration(NativeOptions chosen, String fileComments, RocksdbEvents events) {
    this.chosen = chosen;
    this.fileComments = fileComments;
    this.events = events;
    options = chosen.options.setStatistics(statistics)
        .setListeners(chosen.trickle == null ? List.of(events) : List.of(events, chosen.trickle));
    threads = BackgroundThreads.reserve(options);
  }

  /// The OPTIONS file of the open database, with its departures from the defaults. Read once; any thread.
  synchronized String settings(OwnFiles files) {
    if (settings.isEmpty()) {
      settings = fileComments + RocksdbDefaults.withDepartures(files.newestText("OPTIONS-"), this);
    }
    return settings;
  }

  /// What became of the user's options, as the end of a sentence.
  String noticesText() {
    return chosen.notices.isEmpty() ? "" : "; " + String.join("; ", chosen.notices);
  }

  /// Frees everything, after the database.
  void close() {
    threads.release();
    writing.close();
    reading.close();
    flushing.close();
    chosen.close();
    events.close();
    statistics.close();
  }
}
