package org.rumbench.lsm.table;

import java.util.function.Consumer;
import org.rumbench.lsm.record.Candidate;
import org.rumbench.lsm.record.ReadCounters;

/// Describes one point read, source by source. It infers each step from how the lookup changed the read's counters and
/// its candidate, so the lookups themselves need no tracing code.
public final class ReadPath {
  private final Consumer<String> steps;
  private final Candidate candidate;
  private final ReadCounters counters;
  private ReadCounters before = new ReadCounters();
  private long foundSequence = -1;

  /// Describes the read that uses `scratch` to `steps`.
  public ReadPath(Consumer<String> steps, ReadScratch scratch) {
    this.steps = steps;
    this.candidate = scratch.candidate();
    this.counters = scratch.counters();
    before.add(counters);
  }

  /// The read has passed a source, whether it searched it or not.
  public void passed(String source) {
    steps.accept(source + ": " + step());
    before = new ReadCounters();
    before.add(counters);
    foundSequence = candidate.isFound() ? candidate.sequence() : -1;
  }

  private String step() {
    boolean isProbed = counters.filtersProbed > before.filtersProbed;
    if (counters.runsOutOfRange > before.runsOutOfRange) {
      return "no table's key range covers the key";
    }
    if (counters.sourcesConsulted == before.sourcesConsulted) {
      return isProbed ? "Bloom filter says no" : "skipped, all its records are older";
    }
    long blocks = counters.blocksTouched - before.blocksTouched;
    long misses = blocks - (counters.cacheHits - before.cacheHits);
    return (isProbed ? "Bloom filter says maybe; " : "")
        + (blocks == 0 ? "" : "index and data blocks: " + blocks + ", " + misses + " from disk; ") + outcome();
  }

  private String outcome() {
    if (candidate.isFound() && candidate.sequence() != foundSequence) {
      return "found a " + (candidate.isTombstone() ? "tombstone" : candidate.isPointer() ? "value pointer" : "value");
    }
    if (counters.filterFalsePositives > before.filterFalsePositives) {
      return "not found (a false positive)";
    }
    return candidate.isFound() ? "nothing newer" : "not found";
  }
}
