package org.rumbench.analysis.metric;

import static org.rumbench.analysis.metric.MetricFamily.Trait.FROM_AGEING;
import static org.rumbench.analysis.metric.MetricFamily.Trait.LEDGER_WRITES;
import static org.rumbench.analysis.metric.MetricFamily.Trait.MEMORY;
import static org.rumbench.analysis.metric.MetricFamily.Trait.NEEDS_OVERWRITES;
import static org.rumbench.analysis.metric.MetricFamily.Trait.PER_WRITE;
import static org.rumbench.analysis.metric.MetricFamily.Trait.SAVED_BY_CACHE;
import static org.rumbench.analysis.metric.MetricFamily.Trait.SET_BY_ONE_COMPACTION;
import static org.rumbench.analysis.metric.MetricFamily.Trait.SPACE;

import java.util.OptionalDouble;
import java.util.Set;
import org.rumbench.result.Cell;

/// The quantity that a metric measures. Warnings, margins and intervals follow from it and not from the metric's key,
/// so two names of one value get one verdict. The numbers are those of a `Margin` between seeds.
public enum MetricFamily {
  /// Write amplification after loading, by the ledger.
  WRITE(MetricFamily.WRITE_MARGIN, 0, NEEDS_OVERWRITES, FROM_AGEING, PER_WRITE, LEDGER_WRITES),
  /// The same by the kernel's count.
  KERNEL_WRITE(MetricFamily.WRITE_MARGIN, 0, NEEDS_OVERWRITES, FROM_AGEING, PER_WRITE),
  LOAD_WRITE(MetricFamily.WRITE_MARGIN, 0, FROM_AGEING, LEDGER_WRITES),
  /// Write amplification over that of a model.
  WRITE_OVER_MODEL(NEEDS_OVERWRITES, FROM_AGEING),
  /// Bytes written during one phase.
  PHASE_WRITE(LEDGER_WRITES),

  GET_READS(0.05, 0.02, NEEDS_OVERWRITES, SAVED_BY_CACHE),
  SCAN_READS(GET_READS),
  /// Per get, or without gets per scan.
  REQUEST_READS(GET_READS),
  GET_BYTES(0.05, 80, NEEDS_OVERWRITES, SAVED_BY_CACHE),
  SCAN_BYTES(GET_BYTES),
  REQUEST_BYTES(GET_BYTES),
  /// Bytes read per byte returned.
  READ_RATIO(0.05, 0.1, NEEDS_OVERWRITES, SAVED_BY_CACHE),
  /// Sources or blocks that a get consults, cached or not.
  LOOKUPS(0.05, 0, NEEDS_OVERWRITES),
  FILTER_PROBES(0.25, 0, NEEDS_OVERWRITES, SET_BY_ONE_COMPACTION),
  READ_BEFORE_WRITE(0.05, 80),
  BACKGROUND_READ(0.5, 0.1, NEEDS_OVERWRITES, FROM_AGEING),
  /// I/O that reached the device.
  DEVICE_IO,

  MEAN_SPACE(0.05, 0, NEEDS_OVERWRITES, FROM_AGEING, SPACE),
  /// Mean space by a study's own samples and window.
  STUDY_SPACE(MetricFamily.WRITE_MARGIN, 0, NEEDS_OVERWRITES, SPACE),
  PEAK_SPACE(0.25, 0, NEEDS_OVERWRITES, FROM_AGEING, SET_BY_ONE_COMPACTION, SPACE),
  FINAL_SPACE(0.5, 0, NEEDS_OVERWRITES, FROM_AGEING, SPACE),
  RESERVED_SPACE(FROM_AGEING, SPACE),

  PEAK_MEMORY(0.05, 0, MEMORY),
  MEMORY_PER_KEY(0.15, 1, MEMORY, NEEDS_OVERWRITES),
  OTHER_MEMORY(MEMORY),

  LOAD_THROUGHPUT(0.1, 0, FROM_AGEING),
  OPEN_LOOP_THROUGHPUT(0.1, 0),
  DRAINED_THROUGHPUT(0.5, 0),
  /// A rate that a ladder finds.
  LADDER_RATE,
  /// The load that fills a modelled disk.
  DISK_LOAD,
  /// The same in place of a closed loop.
  SATURATION,
  /// The mean space of a step.
  STEP_SPACE(MetricFamily.WRITE_MARGIN, 0, SPACE),
  MEDIAN_LATENCY,
  /// A tail that is timed from the actual start of a request.
  SERVICE_TAIL,

  /// Any other count that depends on the age of the store.
  OTHER_AMPLIFICATION(NEEDS_OVERWRITES),
  /// A metric whose kind and direction say all that is known.
  OTHER;

  /// The margin of write amplification from one repeat.
  public static final double WRITE_MARGIN = 0.15;

  /// What several families have in common.
  public enum Trait {
    /// It settles only after the data have been overwritten several times.
    NEEDS_OVERWRITES,
    /// For a prepared store, the cell that aged it measures this.
    FROM_AGEING,
    /// It has no value if the workload hardly writes.
    PER_WRITE,
    /// It is too low if an engine writes more than it counts.
    LEDGER_WRITES,
    /// A cache hit does not count in it.
    SAVED_BY_CACHE,
    /// On the real clock, one late compaction decides it.
    SET_BY_ONE_COMPACTION,
    /// It is disk space per live byte.
    SPACE,
    /// It is an amount of memory.
    MEMORY
  }

  private final double marginFraction;
  private final double negligible;
  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
  private final Set<Trait> traits;

  MetricFamily(double marginFraction, double negligible, Trait... traits) {
    this.marginFraction = marginFraction;
    this.negligible = negligible;
    this.traits = Set.of(traits);
  }

  MetricFamily(Trait... traits) {
    this(Double.NaN, 0, traits);
  }

  MetricFamily(MetricFamily like) {
    this(like.marginFraction, like.negligible, like.traits.toArray(Trait[]::new));
  }

  /// The family of a study's metric. Runs store no family, so it is declared here; a plugin's follows from its name.
  static MetricFamily ofStudy(String key) {
    return switch (key) {
      case "frontier.write", "parity.table-write" -> WRITE;
      case "frontier.space", "parity.mean-space" -> STUDY_SPACE;
      case "parity.write-per-flush", "memory.file-reads" -> OTHER_AMPLIFICATION;
      case "reads.per-request" -> REQUEST_READS;
      case "reads.bytes-per-request" -> REQUEST_BYTES;
      case "ladder.space", "ladder.disk-load-space" -> STEP_SPACE;
      case LoadInterval.KEY -> DISK_LOAD;
      case "saturation.throughput" -> SATURATION;
      case "saturation.load-throughput" -> LOAD_THROUGHPUT;
      case String _ when key.matches("ladder\\..*rate.*") -> LADDER_RATE;
      case String _ when key.contains("device-") -> DEVICE_IO;
      case String _ when key.contains("memory") -> OTHER_MEMORY;
      case String _ when key.endsWith("-p50") -> MEDIAN_LATENCY;
      default -> OTHER;
    };
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /// Empty if the spread between seeds is unknown, or too wide for a margin.
  public OptionalDouble marginFraction() {
    return Double.isNaN(marginFraction) ? OptionalDouble.empty() : OptionalDouble.of(marginFraction);
  }

  public double negligible() {
    return negligible;
  }

  /// Whether its value in this cell is the cost of a scan.
  public boolean isOfScans(Cell cell) {
    return switch (this) {
      case SCAN_READS, SCAN_BYTES -> Metric.SCAN_FILE_READS.of(cell).isPresent();
      case REQUEST_READS, REQUEST_BYTES -> Metric.FILE_READS.of(cell).isEmpty() && SCAN_READS.isOfScans(cell);
      default -> false;
    };
  }
}
