package org.rumbench.report;

import java.util.Locale;

/// Why bytes were written, as charts show it: purposes of the ledger that are the same thing to a reader share one
/// colour, which is the same on every page. In the order of a bar.
enum WriteCause {
  /// Commit log, value log or the log of a hash store: the first durable copy.
  LOG,
  /// Memtables written to tables.
  FLUSH,
  /// Compaction into any level.
  COMPACTION,
  /// Pages of a tree on disk.
  PAGES,
  /// Segments of a hash log merged.
  MERGE,
  /// Live values moved out of a value log.
  COLLECTION,
  /// Repair, transfer and hints.
  CLUSTER,
  /// Indexes, manifests and whatever else there is.
  REST;

  /// The cause to which a purpose of the ledger belongs, given its stored name.
  static WriteCause of(String purpose) {
    return switch (purpose) {
      case "LOG", "VALUE_LOG", "DATA_LOG" -> LOG;
      case "FLUSH" -> FLUSH;
      case "PAGES" -> PAGES;
      case "MERGE" -> MERGE;
      case "GARBAGE_COLLECTION", "COLLECTION_LOOKUP" -> COLLECTION;
      case "REPAIR", "TRANSFER", "HINTED_HANDOFF" -> CLUSTER;
      default -> purpose.startsWith("COMPACTION") ? COMPACTION : REST;
    };
  }

  /// For people.
  String title() {
    return switch (this) {
      case REST -> "index and manifest";
      case CLUSTER -> "repair and hints";
      case COLLECTION -> "value-log GC";
      case LOG -> "WAL or data log";
      default -> name().toLowerCase(Locale.ROOT);
    };
  }

  /// Class of the page's style sheet.
  String style() {
    return "cause-" + name().toLowerCase(Locale.ROOT);
  }
}
