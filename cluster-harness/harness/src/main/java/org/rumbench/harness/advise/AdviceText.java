package org.rumbench.harness.advise;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.text.Units;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.plan.check.WorkloadWords;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.run.TextTable;
import org.rumbench.storage.sim.DeviceModel;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// The advice as text. Each table says that it is a forecast, and for which size.
final class AdviceText {
  private static final String MEMTABLE = "memtableBytes";
  /// Cached data need almost no I/O, and a higher load would say nothing.
  private static final double MAX_LOAD = 1e7;

  private AdviceText() {}

  static String question(Scale real) {
    Question question = real.question();
    boolean hasLimit =
        Double.isFinite(question.diskBytes()) || (question.device().isPresent() && question.operationsPerSecond() > 0);
    return "node      " + size(real) + "; " + space(question)
        + (hasLimit ? headroom(question, "; %s of disk space and I/O stay free") : "") + "\n" + work(real);
  }

  static String space(Question question) {
    return Double.isFinite(question.diskBytes()) ? disk(question.diskBytes()) + " of disk" : "no disk limit";
  }

  /// The `format` with the headroom in percent; empty if there is none.
  static String headroom(Question question, String format) {
    return question.headroom() == 0 ? "" : format.replace("%s", percent(question.headroom()));
  }

  /// Such as `memtable  64 MiB in leveled and size-tiered; 8 MiB in wisckey`; empty if no design has one.
  private static String memtables(Scale real) {
    Map<Long, List<String>> designsBySize = new LinkedHashMap<>();
    for (EngineFactory design : real.question().plan().designs().stream().map(Engines::named).toList()) {
      EngineOptions options = real.options(design, real.sizes(design));
      if (options.texts().containsKey(MEMTABLE)) {
        designsBySize.computeIfAbsent(options.longOf(MEMTABLE), _ -> new ArrayList<>()).add(design.name());
      }
    }
    return designsBySize.isEmpty() ? "" : designsBySize.entrySet().stream()
        .map(each -> memory((double) each.getKey()) + " in " + list(each.getValue()))
        .collect(Collectors.joining("; ", "memtable  ", " (engine.DESIGN." + MEMTABLE + ")\n"));
  }

  /// The lines of a question that a node and a cluster share.
  static String work(Scale real) {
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
    return device(real.question()) + memtables(real) + String.format(Locale.ROOT, """
        records   %,d, with keys of %,d B and values of %,d B
        workload  %s; %s%s
        work      a load%s, then writes of %.2f times the data (%s)
        """, real.records(), workload.keyBytes(), workload.valueBytes(), mix, skew,
        workload.spec().isUpdateReading() && workload.share(OperationType.UPDATE) > 0 ? "; updates read first" : "",
        workload.script().isSteady() && !workload.isLongRun() ? " and ageing" : "",
        real.writesPerRecord(), workload.isLongRun() ? "the long run" : "workload.overwrites");
  }

  private static String device(Question question) {
    return question.deployment().flatMap(deployment -> deployment.device().map(device -> {
      String reads = rates(device.readIops(), device.readBytesPerSecond());
      String writes = rates(device.writeIops(), device.writeBytesPerSecond());
      return "device    " + DeviceSettings.name(deployment.resolved()) + ": "
          + (reads.equals(writes) ? reads : reads + " for reads; " + writes + " for writes") + "\n";
    })).orElse("");
  }

  private static String rates(long iops, long bytesPerSecond) {
    return Units.number((double) iops) + " IOPS and " + Units.number((double) bytesPerSecond / 1e6) + " MB/s";
  }

  /// What the forecasts assume or leave out, a line each.
  static List<String> notes(Scale real) {
    Question question = real.question();
    List<String> notes = new ArrayList<>();
    Stream.of(question.notes(), real.workload().caveats(), question.plan().notices()).forEach(notes::addAll);
    if (question.device().isPresent()) {
      notes.add("Throughputs assume direct reads, leave out CPU, network and fsyncs, and say nothing of latency.");
    } else if (question.deployment().flatMap(Deployment::device).isPresent()) {
      notes.add("The I/O of scans is not forecast. For the saturation throughput, run tail-latency.");
    }
    List<String> ignored =
        Stream.concat(question.ignoredSettings().stream(), IgnoredOptions.of(real).stream()).sorted().toList();
    if (!ignored.isEmpty()) {
      notes.add("The forecasts ignore " + list(ignored) + ".");
    }
    return notes.stream().map(note -> "Note: " + note).toList();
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
    BlindUpdates.ofNode(real.question()).ifPresent(lines::add);
    lines.addAll(notes(real));
    return "\nFORECAST for " + size(real) + ", from cost models"
        + (corrected.isEmpty() ? " alone\n" : correction + "\n") + TextTable.render(rows, 1)
        + "reads/write: read requests of compaction and garbage collection\n"
        + "memory: without the cache, which holds WiscKey's key tree and any two-level index; not compared\n\n"
        + deviceLoad(real, candidates)
        + lines.stream().map(AdviceText::wrapped).collect(Collectors.joining());
  }

  /// The load that fills the device, and what the request rate asks of it; empty without either.
  private static String deviceLoad(Scale real, List<Candidate> candidates) {
    double rate = real.question().operationsPerSecond();
    Optional<DeviceModel> device = real.question().device();
    if (rate == 0 && device.isEmpty()) {
      return "";
    }
    WorkloadProfile workload = real.workload();
    double driveBytes = Double.isFinite(real.question().diskBytes())
        ? real.question().diskBytes()
        : candidates.stream().mapToDouble(Candidate::diskBytes).max().orElseThrow();
    double acceptedBytes = rate * workload.writeShare() * workload.recordBytes();
    Map<String, Function<Candidate, String>> columns = new LinkedHashMap<>(Map.of("design", Candidate::design));
    String title = "";
    if (device.isPresent()) {
      title = "Saturation throughput: the rate at which the disk is fully busy. ";
      columns.put("throughput, op/s", each -> load(each.demand(workload).on(device.get())));
      columns.put("limited by", each -> each.demand(workload).on(device.get()).limit().words());
    }
    if (rate > 0 && device.isPresent()) {
      title += "The other columns are at " + Units.number(rate) + " op/s, on a drive of " + disk(driveBytes) + ".";
      columns.put("IOPS", each -> Units.number(rate * each.demand(workload).count()));
      columns.put("MB/s", each -> Units.number(rate * each.demand(workload).bytes() / 1e6));
    } else if (rate > 0) {
      title = "At " + Units.number(rate) + " op/s, on a drive of " + disk(driveBytes) + ". IOPS are those of gets and "
          + "background work, without scans; the drive adds its own write amplification.";
      columns.put("read IOPS", each -> Units.number(rate * (workload.getShare() * each.value(Quantity.READ)
          + workload.writeShare() * each.background().requests())));
      columns.put("written, MB/s", each -> Units.number(acceptedBytes * each.value(Quantity.WRITE) / 1e6));
    }
    if (acceptedBytes > 0) {
      columns.put(Wear.COLUMN, each -> Units.number(Wear.driveWritesPerDay(each, acceptedBytes, driveBytes)));
    }
    return wrapped(title) + table(columns, candidates) + "\n";
  }

  static <T> String table(Map<String, Function<T, String>> columns, List<T> items) {
    List<List<String>> rows = new ArrayList<>(List.of(List.copyOf(columns.keySet())));
    items.forEach(item -> rows.add(columns.values().stream().map(column -> column.apply(item)).toList()));
    return TextTable.render(rows, 1);
  }

  /// The load that fills a disk with this utilisation at 1 op/s.
  static String load(Utilisation perOperation) {
    double load = perOperation.fillingLoad(1);
    return load > MAX_LOAD ? "over " + Units.number(MAX_LOAD) : Units.number(load);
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

  static String list(List<String> names) {
    return String.join(", ", names).replaceFirst(", ([^,]*)$", " and $1");
  }

  static String number(@Nullable Double value) {
    return value == null ? "-" : String.format(Locale.ROOT, "%.2f", value);
  }

  static String percent(double share) {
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
