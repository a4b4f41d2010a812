package org.rumbench.analysis.recorded;

import java.util.Locale;
import java.util.regex.Pattern;

/// The lines of a plan that stored no `PlannedSetup`, in the words of one.
final class PlanWords {
  private static final Pattern YCSB = Pattern.compile("(?<=^workload: )([a-f])(, modified)?: ([^;]*)");
  private static final Pattern RECORDS = Pattern.compile("loaded, (\\d{1,9}) fields? of ([\\d,]{1,11}) bytes( each)?");

  private PlanWords() {}

  static String plain(String line) {
    String named = YCSB.matcher(line).replaceFirst(
        found -> (found.group(2) == null ? "YCSB " : "Modified ") + found.group(1).toUpperCase(Locale.ROOT) + " ($3)");
    return RECORDS.matcher(named)
        .replaceFirst(found -> String.format(Locale.ROOT, "records of %,d B",
            Long.parseLong(found.group(1)) * Long.parseLong(found.group(2).replace(",", ""))))
        .replaceAll("; records chosen [a-z-]+|, storage (channel|direct-reads)$", "")
        .replaceFirst("target: a (bare|single) engine", "target: one engine without a cluster")
        .replaceFirst("N=(\\d+) R=(\\d+) W=(\\d+)", "replication factor $1, read quorum $2, write quorum $3")
        .replace(", buffered writes", ", no fsync per write");
  }
}
