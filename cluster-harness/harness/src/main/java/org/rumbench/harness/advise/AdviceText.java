package org.rumbench.harness.advise;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.Units;
import org.rumbench.harness.plan.WorkloadWords;
import org.rumbench.harness.run.TextTable;
import org.rumbench.result.MarkKind;
import org.rumbench.result.StoredRun;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// The advice as text. Each table says whether it is forecast or measured, and at which size.
final class AdviceText {
  private static final double DAY_SECONDS = 86_400;
  private static final List<Metric> TIMED =
      List.of(Metric.MAX_THROUGHPUT, Metric.READ_P99, Metric.WRITE_P99, Metric.RUN_THROUGHPUT);

  private AdviceText() {}

  static String question(Scale real) {
    WorkloadProfile workload = real.workload();
    WorkloadSpec.Requests requests = workload.spec().requests();
    String mix = Arrays.stream(OperationType.values()).filter(type -> workload.share(type) > 0)
        .map(type -> percent(workload.share(type)) + " " + type.name().toLowerCase(Locale.ROOT).replace('_', '-'))
        .collect(Collectors.joining(", "));
    String skew = switch (requests.distribution()) {
      case YCSB_COMPAT -> "YCSB's Zipfian distribution";
      case HOTSPOT -> percent(requests.hotOperations()) + " go to " + percent(requests.hotData()) + " of the keys";
      case ZIPFIAN_EXACT -> WorkloadWords.keys(requests);
      case UNIFORM, LATEST, EXPONENTIAL, SEQUENTIAL ->
          requests.distribution().settingName() + " distribution";
    };
    double diskBytes = real.question().diskBytes();
    return String.format(Locale.ROOT, """
        node      %s; %s
        records   %,d, with keys of %,d B and values of %,d B
        workload  %s; %s%s
        work      a load%s, then writes of %.2f times the data (%s)
        """, size(real), Double.isFinite(diskBytes) ? disk(diskBytes) + " of disk" : "no disk limit", real.records(),
        workload.keyBytes(), workload.valueBytes(), mix, skew,
        workload.spec().isUpdateReading() && workload.share(OperationType.UPDATE) > 0 ? "; updates read first" : "",
        workload.script().isSteady() && !workload.isLongRun() ? " and ageing" : "",
        real.writesPerRecord(), workload.isLongRun() ? "the long run" : "workload.overwrites");
  }

  static String forecasts(Scale real, List<Candidate> candidates, Set<String> corrected, String correction) {
    WorkloadProfile workload = real.workload();
    List<List<String>> rows = new ArrayList<>();
    rows.add(row("design", Quantity::title, "memory", "disk", "reads/write", "I/O, KiB/op", ""));
    for (Candidate each : candidates) {
      rows.add(row(each.design(), quantity -> number(each.forecast().get(quantity)), memory(each.memoryBytes()),
          disk(each.diskBytes()),
          workload.writeShare() == 0 ? "-" : String.format(Locale.ROOT, "%.3f", each.background().requests()),
          number(each.ioKibibytes(workload.getShare(), workload.writeShare(), workload.recordBytes())),
          (each.fits() ? "" : "ruled out")
              + (corrected.isEmpty() || corrected.contains(each.design()) ? "" : " (uncorrected)")));
    }
    List<String> lines = new ArrayList<>(Verdict.lines(candidates, real));
    Stream.of(real.question().notes(), workload.caveats(), real.question().plan().notices()).flatMap(List::stream)
        .forEach(note -> lines.add("Note: " + note));
    return "\nFORECAST for " + size(real) + ", from cost models"
        + (corrected.isEmpty() ? " alone\n" : correction + "\n") + TextTable.render(rows, 1)
        + "reads/write: read requests of compaction and garbage collection\n"
        + "memory: without the cache, which holds WiscKey's key tree and any two-level index; not compared\n\n"
        + deviceLoad(real, candidates)
        + lines.stream().map(AdviceText::wrapped).collect(Collectors.joining());
  }

  /// What the request rate asks of the drive; empty without a rate.
  private static String deviceLoad(Scale real, List<Candidate> candidates) {
    double rate = real.question().operationsPerSecond();
    if (rate == 0) {
      return "";
    }
    WorkloadProfile workload = real.workload();
    double driveBytes = Double.isFinite(real.question().diskBytes())
        ? real.question().diskBytes()
        : candidates.stream().mapToDouble(Candidate::diskBytes).max().orElseThrow();
    List<List<String>> rows = new ArrayList<>(List.of(List.of("design", "read IOPS", "written, MB/s", "drive writes per day")));
    for (Candidate each : candidates) {
      double bytesPerSecond = rate * workload.writeShare() * workload.recordBytes() * each.value(Quantity.WRITE);
      rows.add(List.of(each.design(),
          Units.number(rate * (workload.getShare() * each.value(Quantity.READ)
              + workload.writeShare() * each.background().requests())),
          Units.number(bytesPerSecond / 1e6),
          Units.number(bytesPerSecond * DAY_SECONDS / driveBytes)));
    }
    return wrapped("At " + Units.number(rate) + " op/s, on a drive of " + disk(driveBytes)
        + ". IOPS are those of gets and background work, without scans; the drive adds its own write amplification.")
        + TextTable.render(rows, 1) + "\n";
  }

  static String measurements(Scale model, StoredRun run) {
    List<List<String>> counts = new ArrayList<>(List.of(row("design", Quantity::title, "")));
    List<List<String>> times = new ArrayList<>(
        List.of(List.of("design", "max op/s", "read p99, ms", "update p99, ms", "at op/s", "warnings")));
    for (CellSummary summary : CellSummary.of(run.record())) {
      Map<Quantity, Double> measured = Quantity.measured(run, summary.design());
      counts.add(row(summary.design(), quantity -> number(measured.get(quantity)), ""));
      List<String> row = new ArrayList<>(List.of(summary.design()));
      TIMED.forEach(metric -> row.add(summary.estimate(metric).map(each -> Units.number(each.median())).orElse("-")));
      row.add(summary.marks().stream().map(MarkKind::name).collect(Collectors.joining(" ")));
      times.add(row);
    }
    return "\nMEASURED on a scale model with " + size(model) + ", over writes of " + number(model.writesPerRecord())
        + " times the data\n" + TextTable.render(counts, 1) + "\n" + TextTable.render(times, 1)
        + wrapped("These times hold for the scale model on this machine. Throughput and tail latency at the real size "
            + "are unknown." + (model.question().plan().base().text("storage").startsWith("direct")
                ? ""
                : " File reads did not bypass the page cache; for that, set storage=direct-reads."));
  }

  private static List<String> row(String first, Function<Quantity, String> column, String... last) {
    List<String> row = new ArrayList<>(List.of(first));
    Arrays.stream(Quantity.values()).map(column).forEach(row::add);
    row.addAll(List.of(last));
    return row;
  }

  static String wrapped(String line) {
    return line.replaceAll("(.{1,116})(?: |$)", "$1\n  ").stripTrailing() + "\n";
  }

  static String number(@Nullable Double value) {
    return value == null ? "-" : String.format(Locale.ROOT, "%.2f", value);
  }

  private static String percent(double share) {
    return Units.number(share * 100) + " %";
  }

  static String size(Scale scale) {
    return disk(scale.dataBytes()) + " of data and " + memory((double) scale.memoryBytes()) + " of memory";
  }

  static String memory(double bytes) {
    return bytes < 1 << 30 ? Units.number(bytes / (1 << 20)) + " MiB" : Units.number(bytes / (1 << 30)) + " GiB";
  }

  static String disk(double bytes) {
    return bytes < 1e9 ? Units.number(bytes / 1e6) + " MB" : Units.number(bytes / 1e9) + " GB";
  }
}
