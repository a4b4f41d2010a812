package org.rumbench.analysis.metric;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// The one list of metrics that cards, findings, the terminal, the index and `compare` show first, and their short names.
public final class Headlines {
  /// More phases than this are left to the summary table.
  private static final int MOST_PHASES = 3;

  /// The note for [#hasBinding].
  public static final String BINDING = "RocksDB's timings include its Java binding.";
  /// Unless the experiment names others.
  public static final List<Metric> DEFAULT = List.of(
      Metric.MAX_THROUGHPUT, Metric.READ_P99, Metric.WRITE_P99, Metric.ENGINE_WRITE, Metric.TABLE_WRITE,
      Metric.ENGINE_SPACE_MEAN, Metric.ENGINE_SPACE_PEAK, Metric.FILE_READS, Metric.SCAN_FILE_READS,
      Metric.MEMORY_PEAK_PER_NODE, Metric.MEMORY_PER_KEY);

  /// The keys of the metrics whose title names an amplification and nothing else.
  private static final Set<String> AMPLIFICATIONS = Set.of("engine-write", "file-reads", "engine-space",
      "engine-space-mean", "engine-space-peak", "flash.device-write", "ladder.space", "ladder.disk-load-space",
      "cluster-write", "cluster-space", "cluster-space-mean", "cluster-space-peak", "engine-write-load");
  private static final Metric THROUGHPUT_OF_RUN = Metric.MAX_THROUGHPUT.in(Phase.RUN);

  private Headlines() {}

  /// The headline metrics of a run. Without a phase called `run`, each other phase has its own latencies.
  public static List<Metric> of(RunRecord run) {
    List<String> phases = run.cells().stream().flatMap(cell -> cell.phases().stream()).filter(Phase::isMeasured)
        .map(Phase::name).filter(name -> !name.equals(Phase.MAX)).distinct().toList();
    Set<Metric> metrics = new LinkedHashSet<>();
    List<Metric> requested = MetricCatalogue.requested(run);
    List<Metric> withoutScans = DEFAULT.stream().filter(each -> !each.equals(Metric.SCAN_FILE_READS)).toList();
    for (Metric metric : requested.isEmpty() ? withoutScans : requested) {
      if (!metric.isLatency() || !metric.isPerPhase() || phases.contains(Phase.RUN)) {
        metrics.add(shown(run, metric));
      } else if (phases.size() <= MOST_PHASES) {
        phases.forEach(phase -> metrics.add(metric.in(phase)));
      }
    }
    return SimulatedDisks.shown(run, withScans(run, List.copyOf(metrics)));
  }

  /// Adds the file reads per scan, after those per get or else last, if some cell scans and no metric has that cost.
  public static List<Metric> withScans(RunRecord run, List<Metric> metrics) {
    boolean lacksScans = run.cells().stream()
        .filter(cell -> Metric.SCAN_FILE_READS.of(cell).isPresent())
        .anyMatch(cell -> metrics.stream().noneMatch(metric -> metric.family().isOfScans(cell)));
    if (!lacksScans) {
      return metrics;
    }
    List<Metric> all = new ArrayList<>(metrics);
    int index = all.contains(Metric.FILE_READS) ? all.indexOf(Metric.FILE_READS) + 1 : all.size();
    all.add(index, Metric.SCAN_FILE_READS);
    return List.copyOf(all);
  }

  /// The metric itself; but a run that stored no mean space shows the space at the end, under that name, and one whose
  /// only closed loop is the phase `run` shows the throughput of that. A [Saturation] replaces a closed loop.
  public static Metric shown(RunRecord run, Metric metric) {
    if (metric.equals(Metric.MAX_THROUGHPUT) && isClosedInRun(run)) {
      return THROUGHPUT_OF_RUN;
    }
    return metric.equals(Metric.ENGINE_SPACE_MEAN) && !hasMeanSpace(run)
        ? Metric.ENGINE_SPACE
        : Saturation.shown(run.cells(), metric);
  }

  private static boolean isClosedInRun(RunRecord run) {
    return run.cells().stream().flatMap(cell -> cell.closedLoop().stream()).map(Phase::name).distinct().toList()
        .equals(List.of(Phase.RUN));
  }

  public static boolean hasMeanSpace(RunRecord run) {
    return run.cells().stream().anyMatch(cell -> cell.sampledSpace().isPresent());
  }

  /// The title of a metric's card.
  public static String title(Metric metric) {
    return switch (metric.key()) {
      case "max-throughput", "run.throughput" -> "Throughput";
      case "engine-write" -> "Write amplification";
      case "cluster-write" -> "Cluster write amplification";
      case "cluster-space" -> "Final cluster space amplification";
      case "cluster-space-mean" -> "Cluster space amplification";
      case "cluster-space-peak" -> "Peak cluster space amplification";
      case "cluster-file-reads" -> "Cluster read amplification";
      case "engine-write-load" -> "Write amplification of the load";
      case "table-write" -> "Write amplification without WAL";
      case "table-read" -> "SSTables per read";
      case "file-reads", "request-file-reads" -> "Read amplification";
      case "disk-reads", "request-disk-reads" -> "Disk reads";
      case "scan-disk-reads" -> "Disk reads of scans";
      case "cluster-disk-reads" -> "Cluster disk reads";
      case "load-throughput" -> "Load throughput";
      case "run-throughput" -> "Throughput in the latency phase";
      case "scan-file-reads" -> "Read amplification of scans";
      case "scan-file-bytes" -> "File bytes per scan";
      case "read-bytes" -> "Read amplification in bytes";
      case "file-bytes" -> "File bytes per get";
      case "read-sources" -> "Sources per read";
      case "read-before-write" -> "Read before write";
      case "engine-space" -> "Final space amplification";
      case "engine-space-mean" -> "Mean space amplification";
      case "engine-space-peak" -> "Peak space amplification";
      case "memory-peak-per-node" -> "Peak memory";
      case "background-read" -> "Background reads";
      case "false-positives" -> "False positives";
      case "memory-fixed" -> "Fixed memory";
      default -> metric.title().replace(" response ", " latency ").replace("Throughput, ", "Throughput in phase ");
    };
  }

  /// Whether the title of a metric says enough without its unit.
  public static boolean impliesUnit(Metric metric) {
    return AMPLIFICATIONS.contains(metric.key());
  }

  /// The name of a design beside its value of a metric.
  public static String design(Metric metric, String design) {
    return metric.isTimed() ? timed(design) : design;
  }

  /// The name of a design beside a timing. RocksDB is slower through its Java binding than in `db_bench`.
  public static String timed(String design) {
    return design.replaceFirst("^rocksdb-(leveled|universal|blobdb)(?= |$)", "$0 (Java binding)");
  }

  /// Whether a timing of RocksDB is among these values.
  public static boolean hasBinding(List<CellSummary> designs, List<Metric> metrics) {
    return metrics.stream().anyMatch(Metric::isTimed)
        && designs.stream().map(CellSummary::baseDesign).anyMatch(Headlines::hasBinding);
  }

  public static boolean hasBinding(String design) {
    return !timed(design).equals(design);
  }

  /// The title within a sentence.
  public static String noun(Metric metric) {
    String title = title(metric);
    return title.matches("[A-Z][a-z].*") ? Character.toLowerCase(title.charAt(0)) + title.substring(1) : title;
  }
}
