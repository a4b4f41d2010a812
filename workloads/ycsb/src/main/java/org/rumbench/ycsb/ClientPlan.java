package org.rumbench.ycsb;

import static org.rumbench.ycsb.StoreProperties.PREFIX;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Levels;
import org.rumbench.workload.KnownProperties;
import org.rumbench.workload.WorkloadSpec;
import site.ycsb.DB;
import site.ycsb.Workload;
import site.ycsb.measurements.Measurements;
import site.ycsb.measurements.exporter.MeasurementsExporter;
import site.ycsb.measurements.exporter.TextMeasurementsExporter;
import site.ycsb.workloads.CoreWorkload;

/// What the stock client is to do. It is checked beforehand, because the client answers its own errors with a stack
/// trace and exit status 0.
///
/// @param properties all properties of the client, in the form that it understands
/// @param workload   the workload as `run` reads it; null for a class other than CoreWorkload
record ClientPlan(Properties properties, @Nullable WorkloadSpec workload) {
  static final String EXPORTER = "exporter";

  private static final String CORE = CoreWorkload.class.getName();
  private static final String OPERATIONS = "operationcount";
  private static final String TIME_LIMIT = "maxexecutiontime";

  /// Checks and translates the properties, which came from `files` and from options.
  static ClientPlan of(Properties properties, List<Path> files) {
    resolveClasses(properties);
    boolean isCore = properties.getProperty("workload").equals(CORE);
    ClientPlan plan = new ClientPlan(properties, isCore ? StockWorkload.read(properties, files) : null);
    plan.boundOperations();
    plan.checkRate();
    plan.checkOutput();
    if (plan.workload != null) {
      StockWorkload.translate(plan.workload, properties);
    }
    return plan;
  }

  private static void resolveClasses(Properties properties) {
    String workload = properties.getProperty("workload", "core");
    boolean exists = ClientPlan.class.getResource("/" + workload.replace('.', '/') + ".class") != null;
    if (!exists && workload.matches("(?i)(.*\\.)?core(workload)?")) {
      properties.setProperty("workload", CORE);
    }
    properties.putIfAbsent(EXPORTER, TextMeasurementsExporter.class.getName());
    resolveClass(properties, "workload", Workload.class, "use " + CORE);
    resolveClass(properties, "db", DB.class, "leave out -db to drive a Rumbench store");
    resolveClass(properties, EXPORTER, MeasurementsExporter.class, "leave it out to get text");
  }

  private static void resolveClass(Properties properties, String name, Class<?> kind, String remedy) {
    String given = properties.getProperty(name);
    String className = given.strip().replaceFirst("^com\\.yahoo\\.ycsb\\.", "site.ycsb.");
    try {
      Class<?> found = Class.forName(className, false, ClientPlan.class.getClassLoader());
      UserException.require(kind.isAssignableFrom(found),
          name + " is " + given + ", which is no " + kind.getSimpleName() + "; " + remedy);
    } catch (ClassNotFoundException e) {
      throw new UserException(name + " is " + given + ", but there is no such class; " + remedy);
    }
    properties.setProperty(name, className);
  }

  /// The client counts in an `int`, and starts no more threads than it has operations: none for a count of 0.
  private void boundOperations() {
    if (timeLimitMillis() > 0 && !isLoading()) {
      String count = properties.getProperty(OPERATIONS, "0");
      if (count.matches("0+") || (count.matches("[0-9]+") && Double.parseDouble(count) > Integer.MAX_VALUE)) {
        properties.setProperty(OPERATIONS, Integer.toString(Integer.MAX_VALUE));
      }
    }
    UserException.require(operations() > 0, countName() + " is missing or 0, so the client would do nothing; add -p "
        + countName() + "=N" + (isLoading() ? "" : " or -p " + TIME_LIMIT + "=SECONDS"));
  }

  private void checkRate() {
    int threads = whole("threadcount", 1);
    UserException.require(threads > 0, "threadcount is 0, so the client would do nothing; add -threads N");
    int rate = whole("target", 0);
    if (rate > 0) {
      // A thread of the client dies if its pause in nanoseconds is negative as an int.
      UserException.require((int) (1_000_000_000L * threads / rate) > 0 || rate / threads > 0,
          "the client cannot pace " + threads + " threads at " + rate + " op/s; add -threads " + 2 * rate);
      // By default the client times a request from its actual start, which hides stalls.
      properties.putIfAbsent(Measurements.MEASUREMENT_INTERVAL, "both");
    }
  }

  private void checkOutput() {
    var _ = whole("status.interval", 0);
    var _ = switch (properties.getProperty("measurementtype", "")) {
      case "timeseries" -> whole("timeseries.granularity", 0);
      case "histogram", "hdrhistogram+histogram" -> whole("histogram.buckets", 0);
      default -> 0;
    };
    // Refuses an unknown type or interval.
    var _ = new Measurements(properties);
    checkDirectory("exportfile", "");
    checkDirectory("measurement.raw.output_file", "");
    if (Boolean.parseBoolean(properties.getProperty("hdrhistogram.fileoutput"))) {
      checkDirectory("hdrhistogram.output.path", "READ.hdr");
    }
  }

  private void checkDirectory(String name, String suffix) {
    String path = properties.getProperty(name, "");
    if (!path.isEmpty()) {
      Path file = Path.of(path + suffix).toAbsolutePath();
      Path directory = file.resolveSibling("");
      UserException.require(Files.isDirectory(directory), name + " needs the directory " + directory + "; create it");
      UserException.require(!Files.isDirectory(file) && Files.isWritable(Files.exists(file) ? file : directory),
          name + ": " + file + " cannot be written; give another file");
    }
  }

  /// None if the user has set our own level.
  private ForeignLevels levels() {
    if (Stream.of(Levels.KEY, Levels.READ, Levels.WRITE).anyMatch(key -> properties.containsKey(PREFIX + key))) {
      return ForeignLevels.NONE;
    }
    SortedMap<String, String> levels = new TreeMap<>();
    properties.stringPropertyNames().stream().filter(KnownProperties::isConsistencyLevel)
        .filter(name -> ignored().contains(name.toLowerCase(Locale.ROOT)))
        .forEach(name -> levels.put(name, properties.getProperty(name)));
    return new ForeignLevels(levels);
  }

  /// Names the properties without an effect, if there are any.
  Optional<String> notice() {
    List<String> names = ignored();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(String.join(", ", names) + (names.size() == 1 ? " has" : " have") + " no effect here");
  }

  /// Another binding may read any property that is not YCSB's.
  private List<String> ignored() {
    boolean isOurs = ClientArguments.usesOurBinding(properties);
    return workload == null
        ? List.of()
        : StockWorkload.ignored(workload).stream().filter(name -> isOurs || KnownProperties.contains(name)).toList();
  }

  Demands demands() {
    return workload == null ? Demands.UNKNOWN : Demands.of(workload, properties, levels());
  }

  boolean isLoading() {
    return ClientArguments.isLoading(properties);
  }

  /// 0 without a limit.
  long timeLimitMillis() {
    return 1_000L * whole(TIME_LIMIT, 0);
  }

  /// The operations, or the inserts of a load, after which the client stops.
  int operations() {
    return whole(countName(), 0);
  }

  private String countName() {
    if (!isLoading()) {
      return OPERATIONS;
    }
    return properties.containsKey("insertcount") ? "insertcount" : "recordcount";
  }

  private int whole(String name, int fallback) {
    String text = properties.getProperty(name, Integer.toString(fallback));
    UserException.require(text.matches("[0-9]{1,10}") && Long.parseLong(text) <= Integer.MAX_VALUE,
        name + " is '" + text + "', but must be a whole number up to " + Integer.MAX_VALUE);
    return Integer.parseInt(text);
  }
}
