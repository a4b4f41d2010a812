package org.rumbench.analysis.warning;

/// Why a design has no value of a metric, in a few words that fit into the value's place.
public enum Absence {
  CANNOT_RUN("cannot run", true),
  FAILED("failed", true),
  STOPPED("stopped", true),
  NOT_RUN("not run", false),
  SIDE_BY_SIDE("ran side by side", true),
  BACKLOG_GROWS("backlog grows", true),
  RATE_TOO_HIGH("rate too high", true),
  FEW_SAMPLES("few samples", true),
  FEW_WRITES("too few writes", true),
  NOT_COUNTED("not counted", true),
  /// The modelled CPU or network would saturate before the disk, and their costs are the same for all designs.
  NO_DISK_LIMIT("disk is no limit", true),
  /// The index shares the cache with the values, so the memory per key would leave it out.
  CACHED_TREE("tree is cached", true),
  /// The ageing of a prepared store has the value, or the cells that start from that store have it.
  ELSEWHERE("prepared store", false),
  NO_FILTERS("no filters", true),
  NO_READS("no reads", false),
  NO_GETS("no gets", false),
  NO_SCANS("no scans", false),
  NO_WRITES("no writes", false),
  NO_LATENCY_PHASE("no latency phase", false),
  NOT_MEASURED("not measured", false);

  private final String words;
  private final boolean isUnexpected;

  Absence(String words, boolean isUnexpected) {
    this.words = words;
    this.isUnexpected = isUnexpected;
  }

  /// What a reader sees.
  public String words() {
    return words;
  }

  /// Whether the metric applies at the design's point, so that a reader would look for the value.
  public boolean isUnexpected() {
    return isUnexpected;
  }
}
