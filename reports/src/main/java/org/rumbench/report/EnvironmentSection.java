package org.rumbench.report;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.NetCpuTime;
import org.rumbench.analysis.statistics.MedianInterval;
import org.rumbench.analysis.text.PhaseNames;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Cell;
import org.rumbench.result.Floor;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Phase;
import org.rumbench.result.Provenance;

/// What the figures depend on: floor, machine and configuration.
final class EnvironmentSection {
  private EnvironmentSection() {}

  /// The cost without an engine.
  static String floor(View view) {
    Floor floor = view.run().floor();
    Table rates = new Table("Throughput without an engine", List.of("measurement", "value"));
    SortedMap<String, String> point = floor.sweep();
    String at = point == null ? "" : ", at " + View.name(point);
    rate(rates, "same target with the no-op engine" + at, floor.noopOperationsPerSecond(), " op/s");
    rate(rates, "network exchange of the same messages alone", floor.bareExchangeOperationsPerSecond(), " op/s");
    rate(rates, "ratio of the two", floor.noopShareOfBareExchangeRatio(), "");
    Table latencies = new Table("Latencies of the no-op engine, ms",
        List.of("probe", "kind", "count", "mean", "p50", "p99", "p99.9", "max"));
    for (LatencySummary each : floor.latencies()) {
      latencies.row(each.operation(), List.of(each.kind().name().toLowerCase(Locale.ROOT), Text.count(each.count()),
          Text.millis(each.meanNanos()), Text.percentile(each.count(), 0.5, each.p50Nanos()),
          Text.percentile(each.count(), 0.99, each.p99Nanos()),
          Text.percentile(each.count(), 0.999, each.p999Nanos()), Text.millis(each.maxNanos())));
    }
    StringBuilder html = new StringBuilder();
    for (Table table : List.of(rates, netCpuTime(view), compilerTime(view), latencies)) {
      html.append(table.isEmpty() ? "" : table.html());
    }
    return html.isEmpty()
        ? ""
        : Page.paragraph("note", "The harness's own overhead: driver, network and machine without an engine.") + html;
  }

  private static Table netCpuTime(View view) {
    Table table = new Table("CPU time per operation of the driver and all nodes, µs; medians of the repeats. "
        + "A net time below a fifth of the whole is noise",
        List.of("design", "phase", "in all", "net of the no-op engine"));
    for (CellSummary summary : view.summaries()) {
      for (Phase phase : summary.shown().phases()) {
        List<Cell> cells = summary.cells().stream().filter(Cell::isComplete).toList();
        double[] net = cells.stream().flatMapToDouble(cell -> cell.phase(phase.name()).stream()
            .flatMapToDouble(own -> NetCpuTime.micros(view.run().floor(), cell, own).stream())).toArray();
        double[] all = cells.stream()
            .flatMapToDouble(cell -> Metric.CPU_PER_OPERATION.of(cell, phase.name()).stream()).toArray();
        if (net.length > 0) {
          table.row(summary.name(), List.of(
              PhaseNames.of(phase), Text.number(MedianInterval.median(all)), Text.number(MedianInterval.median(net))));
        }
      }
    }
    return table;
  }

  private static Table compilerTime(View view) {
    List<String> phases = view.run().cells().stream()
        .flatMap(cell -> cell.phases().stream().map(Phase::name)
            .filter(phase -> Metric.JIT_CPU.of(cell, phase).isPresent()))
        .distinct().toList();
    Table table = new Table("CPU time of the JIT compiler by phase, s; medians of the repeats",
        Stream.concat(Stream.of("design"), phases.stream().map(PhaseNames::of)).toList());
    for (CellSummary summary : phases.isEmpty() ? List.<CellSummary>of() : view.summaries()) {
      table.row(summary.name(), phases.stream()
          .map(phase -> summary.estimate(Metric.JIT_CPU.in(phase)).map(each -> Text.number(each.median())).orElse("–"))
          .toList());
    }
    return table;
  }

  /// Machine, source and configuration.
  static String environment(View view) {
    Provenance p = view.run().provenance();
    Table table = new Table("Environment", List.of("property", "value"));
    table.row("source commit", List.of(p.commit() + (p.isDirty() ? " with uncommitted changes" : "")))
        .row("started", List.of(p.startTime()))
        .row("command line", List.of(p.commandLine()))
        .row("seed", List.of(Long.toString(p.seed())));
    String machines = p.configuration().get("nodes.machines");
    List<String> hosts = machines == null ? List.of() : List.of(machines.split("; ", -1));
    hosts.forEach(host -> table.row("host of a node", List.of(host)));
    table.row(hosts.isEmpty() ? "host" : "host of the driver, described below", List.of(p.host()))
        .row("CPU", List.of(p.cpu() + ", " + p.cores() + " available"))
        .row("memory", List.of(Text.bytes(p.memoryBytes())))
        .row("kernel", List.of(p.kernel()))
        .row("file system", List.of(p.filesystem()))
        .row("Java", List.of(p.javaVersion()))
        .row("JVM flags", List.of(String.join(" ", p.jvmFlags())))
        .row("page cache at start", List.of(p.cache().name().toLowerCase(Locale.ROOT)))
        .row("order of cells", List.of(String.join(", ", p.cellOrder())));
    Table set = new Table("Settings of the experiment and the command line", List.of("key", "value"));
    Table points = new Table("What each point or alias sets", List.of("name", "settings"));
    Table others = new Table("Effective values", List.of("key", "value"));
    List<String> explicit = Objects.requireNonNullElse(p.explicitKeys(), List.of());
    p.configuration().forEach((key, value) -> {
      String[] parts = key.split("\\.", 3);
      if (parts.length < 3 || !parts[0].equals("engine") || parts[1].equals("*") || view.designs().contains(parts[1])) {
        (key.matches("(point|alias)\\..*") ? points : explicit.contains(key) ? set : others).row(key, List.of(value));
      }
    });
    return (set.isEmpty() ? "" : "<div class=\"settings\">" + set.unfolded() + "</div>")
        + Page.folded("Settings of the points", points.isEmpty() ? "" : points.unfolded())
        + Page.folded(set.isEmpty() ? "All settings" : "Other settings", others.unfolded())
        + Page.folded("Machine and build", table.unfolded());
  }

  private static void rate(Table table, String name, @Nullable Double value, String unit) {
    if (value != null) {
      table.row(name, List.of(Text.number(value) + unit));
    }
  }

  /// A file name as part of an address.
  static String link(String name) {
    return name.replace("%", "%25").replace("#", "%23").replace("?", "%3F");
  }
}
