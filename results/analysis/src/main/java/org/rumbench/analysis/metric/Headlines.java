package org.rumbench.analysis.metric;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.rumbench.analysis.metric.MetricFamily.Trait;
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
        metrics.add(metric);
      } else if (phases.size() <= MOST_PHASES) {
        phases.forEach(phase -> metrics.add(metric.in(phase)));
      }
    }
    return MetricChoice.of(run, withScans(run, List.copyOf(metrics)));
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

  public static boolean hasMeanSpace(RunRecord run) {
    return run.cells().stream().anyMatch(cell -> cell.sampledSpace().isPresent());
  }

  /// The title of a metric's card.
  public static String title(Metric metric) {
    return metric.words().title();
  }

  /// Whether the title of a metric says enough without its unit, as that of a write or space amplification does.
  public static boolean impliesUnit(Metric metric) {
    MetricFamily family = metric.family();
    return metric.unit().equals("×")
        && (family.has(Trait.LEDGER_WRITES) || family.has(Trait.SPACE) || family == MetricFamily.DEVICE_IO);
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
