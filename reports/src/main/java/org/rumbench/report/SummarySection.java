package org.rumbench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.PairedFinding;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.FileReads;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.analysis.recorded.MarkWords;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.text.Units;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;

/// The answer first: one row per design and sweep point, the marks with their reasons, and what may be claimed.
final class SummarySection {
  private static final List<Metric> SPEED = List.of(
      Metric.MAX_THROUGHPUT, Metric.DRAINED_THROUGHPUT, Metric.RUN_THROUGHPUT, Metric.READ_P50, Metric.READ_P99,
      Metric.READ_P999, Metric.READ_MAX, Metric.WRITE_P50, Metric.WRITE_P99, Metric.WRITE_P999, Metric.WRITE_MAX,
      Metric.PUT_P99, Metric.DRAIN_TIME);
  private static final List<Metric> AT_REPLICA = List.of(
      Metric.REPLICA_READ_P50, Metric.REPLICA_READ_P99, Metric.REPLICA_READ_P999, Metric.REPLICA_WRITE_P50,
      Metric.REPLICA_WRITE_P99, Metric.REPLICA_WRITE_P999, Metric.REPLICA_SCAN_P50, Metric.REPLICA_SCAN_P99,
      Metric.REPLICA_SCAN_P999);
  private static final List<Metric> COST = List.of(
      Metric.ENGINE_WRITE, Metric.CLUSTER_WRITE, Metric.FILE_READS, Metric.FILE_BYTES, Metric.ENGINE_SPACE_MEAN,
      Metric.ENGINE_SPACE_PEAK, Metric.ENGINE_SPACE_RESERVED, Metric.MEMORY_PEAK_PER_NODE, Metric.MEMORY_PER_KEY,
      Metric.DEBT);

  private SummarySection() {}

  static String html(View view) {
    Table speed = new Table("Throughput and latency. Median of the repeats, with its confidence interval or range; * flags the values "
        + "that a warning affects. With backlog: throughput including pending compaction. Drain: the time to "
        + "clear the backlog after the last phase.", List.of("design", "errors", "max", "with backlog", "run",
        "p50", "p99", "p99.9", "max", "p50", "p99", "p99.9", "max", "put p99", "drain, s"))
        .groups(List.of("", "", "throughput, op/s", "read latency, ms", "update latency, ms", ""),
            List.of(1, 1, 3, 4, 5, 1));
    List<Metric> costs = COST.stream().map(metric -> Headlines.shown(view.run(), metric)).toList();
    Table cost = new Table("Amplification and memory. They cover the amplification phase "
        + "(equal work for every design), or the whole run "
        + "without one. Storage: synced writes by the kernel's count. Peaks cover all phases after loading. Reserved space is "
        + "preallocated and not yet written; it counts in every space amplification except the mean.",
        List.of("design", "engine", "cluster", "file reads", "bytes",
            costs.contains(Metric.ENGINE_SPACE) ? "final" : "mean", "peak", "reserved, MiB per node",
            "peak, MiB per node", "per key, B", "MiB"))
        .groups(List.of("", "write amplification", "read amplification, per get", "space amplification", "memory",
            "backlog"), List.of(1, 2, 2, 3, 2, 1));
    for (CellSummary summary : view.summaries()) {
      speed.rowOf(rowName(summary, SPEED),
          Stream.concat(Stream.of(errors(summary)), values(summary, SPEED).stream()).toList());
      cost.rowOf(rowName(summary, costs), values(summary, costs));
    }
    return view.run().experiment().showsTimings()
        ? cost.html() + scans(view) + speed.html() + Page.paragraph("note", PairedFinding.droppedRounds(view.run()))
            + replicas(view) + phases(view) + consistency(view) + marks(view)
        : cost.html() + scans(view) + consistency(view) + marks(view);
  }

  private static String scans(View view) {
    List<Metric> metrics = List.of(Metric.SCAN_FILE_READS, Metric.SCAN_FILE_BYTES);
    Table table = new Table("Read amplification per scan, on all replicas", List.of("design", "file reads", "bytes"));
    view.summaries().stream().filter(summary -> summary.estimate(Metric.SCAN_FILE_READS).isPresent())
        .forEach(summary -> table.rowOf(rowName(summary, metrics), values(summary, metrics)));
    List<String> uncounted = view.summaries().stream().filter(summary -> FileReads.omitScans(summary.shown()))
        .map(CellSummary::design).distinct().toList();
    String note = uncounted.isEmpty() ? ""
        : Page.paragraph("note", "No reads of scans were counted by " + String.join(", ", uncounted) + ".");
    return table.isEmpty() ? "" : table.html() + note;
  }

  private static String replicas(View view) {
    List<Metric> metrics = AT_REPLICA.stream()
        .filter(metric -> view.run().cells().stream().anyMatch(cell -> metric.of(cell).isPresent())).toList();
    Table table = new Table("Latency at the replica, ms: from a request's arrival to its reply, with the wait for the "
        + "engine, write stalls and fsync, but without network and quorum",
        Stream.concat(Stream.of("design"), metrics.stream().map(metric -> metric.title().replaceAll("Replica | latency", "")))
            .toList());
    view.summaries().forEach(summary -> table.rowOf(rowName(summary, metrics), values(summary, metrics)));
    return metrics.isEmpty() ? "" : Page.folded("Latency at the replica", table.unfolded());
  }

  /// The design, with its point, the warnings that affect these metrics, and its repeats.
  private static Table.Value rowName(CellSummary summary, List<Metric> metrics) {
    List<MarkKind> warnings = metrics.stream().flatMap(metric -> summary.warnings(metric).stream()).toList();
    boolean hasTimings = metrics.stream().anyMatch(Metric::isTimed);
    String design = hasTimings ? Headlines.timed(summary.design()) : summary.design();
    return new Table.Value(design, Stream.of(summary.pointName(), Warnings.words(warnings),
        warnings.contains(MarkKind.NOT_APPLICABLE) ? "" : summary.kind())
        .filter(text -> !text.isEmpty()).collect(Collectors.joining("; ")), "");
  }

  /// Phases that the columns above do not have, each by its own name.
  private static String phases(View view) {
    Table table = new Table("Other phases. Median of the repeats, with its confidence interval or range",
        List.of("design", "phase", "op/s", "p50", "p99", "p99.9", "max", "p50", "p99", "p99.9", "max"))
        .groups(List.of("", "", "throughput", "read latency, ms", "update latency, ms"), List.of(1, 1, 1, 4, 4));
    for (CellSummary summary : view.summaries()) {
      for (String phase : summary.otherPhases()) {
        List<Table.Value> values = new ArrayList<>(List.of(Table.Value.of(phase)));
        for (Metric metric : Metric.ofPhases()) {
          values.add(value(summary, metric.in(phase)));
        }
        table.rowOf(Table.Value.of(Headlines.timed(summary.name())), values);
      }
    }
    return table.isEmpty() ? "" : table.html();
  }

  /// What is no error and yet worth a look, a fact a line.
  private static String besides(long notFound, CellSummary summary) {
    List<String> parts = new ArrayList<>();
    if (notFound > 0) {
      parts.add(Text.count(notFound) + " not found");
    }
    long early = summary.earlyReads();
    if (early > 0) {
      parts.add(Text.count(early) + " read during their insert");
    }
    return String.join("\n", parts);
  }

  private static Table.Value errors(CellSummary summary) {
    long errors = summary.errors();
    return new Table.Value(summary.marks().contains(MarkKind.NOT_APPLICABLE) ? "n/a" : Text.count(errors),
        besides(summary.notFound(), summary), errors > 0 ? "facts bad" : "facts");
  }

  private static List<Table.Value> values(CellSummary summary, List<Metric> metrics) {
    List<Table.Value> values = new ArrayList<>();
    for (Metric metric : metrics) {
      Table.Value value = value(summary, metric);
      values.add(
          metric.equals(Metric.ENGINE_WRITE) ? with(value, "storage", summary.estimate(Metric.STORAGE_WRITE)) : value);
    }
    return values;
  }

  /// Stale reads and overwritten updates, if there were any. They follow from the consistency settings, not from errors.
  private static String consistency(View view) {
    Table table = new Table("Consistency anomalies, which are not errors. A stale read missed an acknowledged write. "
        + "When two read-modify-writes of one record overlap, one overwrites the other (metric lost-updates): the "
        + "store has no transactions. This is not data lost by an engine.",
        List.of("design", "stale reads, %", "updates overwritten by a concurrent one"));
    boolean hasAny = false;
    for (CellSummary summary : view.summaries()) {
      List<Optional<Double>> values = Stream.of(Metric.STALE_READS, Metric.LOST_UPDATES)
          .map(metric -> summary.estimate(metric).map(Estimate::median)).toList();
      hasAny |= values.stream().anyMatch(value -> value.orElse(0.0) > 0);
      table.row(summary.name(), values.stream().map(value -> value.map(Units::number).orElse("–")).toList());
    }
    return hasAny ? table.html() : "";
  }

  /// Adds another figure below it, if there is one.
  private static Table.Value with(Table.Value value, String name, Optional<Estimate> other) {
    return other.map(each -> new Table.Value(value.text(),
        value.detail() + (value.detail().isEmpty() ? "" : "; ") + name + " " + Text.number(each.median()), value.style()))
        .orElse(value);
  }

  /// The estimate of a metric, or why there is none.
  static Table.Value value(CellSummary summary, Metric metric) {
    List<MarkKind> warnings = summary.warnings(metric);
    return summary.estimate(metric).map(each -> value(summary, metric, each))
        .orElseGet(() -> new Table.Value(warnings.contains(MarkKind.NOT_APPLICABLE) ? "n/a" : "–",
            warnings.contains(MarkKind.OVERLOADED) ? "overloaded" : "", "grey"));
  }

  /// A median with its ends; if it has fewer repeats than the others in its row, it says so.
  static Table.Value value(CellSummary summary, Metric metric, Estimate estimate) {
    String ends = interval(estimate);
    boolean isInDoubt = !summary.doubts(metric).isEmpty();
    boolean isOfAll = estimate.count() == summary.measured().size();
    return new Table.Value(Text.number(estimate.median()) + (isInDoubt ? "*" : ""),
        isOfAll ? ends : ends + (ends.isEmpty() ? "" : ", ") + estimate.kind(),
        isInDoubt ? "grey" : "");
  }

  /// Name of a mark for people.
  static String name(MarkKind mark) {
    return Warnings.words(List.of(mark));
  }

  /// The two ends of an estimate; empty when it has none.
  static String interval(Estimate estimate) {
    Double low = estimate.low();
    Double high = estimate.high();
    if (low == null || high == null) {
      return "";
    }
    String first = Text.number(low);
    String last = Text.number(high);
    return low.equals(high) ? "±0" : first + " to " + last;
  }

  private static String marks(View view) {
    Table table = new Table("Warnings", List.of("cell", "warning", "reason"));
    for (Cell cell : view.run().cells()) {
      for (Mark mark : Warnings.shown(view.run(), cell)) {
        table.row(cell.id(), List.of(name(mark.kind()), MarkWords.plain(mark)));
      }
    }
    return table.isEmpty() ? "" : Page.folded("Warnings by cell", table.unfolded());
  }
}
