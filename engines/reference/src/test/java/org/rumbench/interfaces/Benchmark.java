package org.rumbench.interfaces;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The options of the benchmark, and the order of its parts.
@Command(name = "time-interfaces", sortOptions = false, showDefaultValues = true)
final class Benchmark implements Callable<Integer> {
  @Option(names = "--ours", paramLabel = "DIR", description = "The checkout to measure; default: this one.",
      showDefaultValue = CommandLine.Help.Visibility.NEVER)
  Path ours = Path.of(".");

  @Option(names = "--baseline", paramLabel = "DIR",
      description = "The checkout whose commands are the peers; default: ours, which shows the noise.")
  private @Nullable Path baseline;

  @Option(names = "--rows", paramLabel = "REGEX",
      description = "Only rows whose name has a match, such as store/leveled/get/100B/4t, ^ycsb, ^nodes/3 or ^command.")
  private Pattern rows = Pattern.compile(".*");

  @Option(names = "--value-bytes", paramLabel = "N", split = ",",
      description = "Value sizes of Store and nodes; nodes get at most 10000.")
  int[] valueBytes = {100, 1000, 16_000};

  @Option(names = "--threads", paramLabel = "N", split = ",", showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "Thread counts; default: 1,4 for Store, 4 for YCSB and 1,16 for nodes.")
  private int[] threads = {};

  @Option(names = "--rounds", paramLabel = "N", description = "Measured rounds.")
  int rounds = 3;

  @Option(names = "--scale", paramLabel = "FACTOR", description = "Multiplies the numbers of records and operations.")
  private double scale = 1;

  @Option(names = "--quickstart", description = "Add the row command/quickstart, which takes 8 minutes a round.")
  boolean hasQuickstart;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help.")
  boolean isHelp;

  private final List<String> arguments;

  Benchmark(String[] arguments) {
    this.arguments = List.of(arguments);
  }

  public static void main(String[] arguments) {
    Runtime.getRuntime().addShutdownHook(new Thread(Processes::cleanUp));
    System.exit(new CommandLine(new Benchmark(arguments))
        .setParameterExceptionHandler((mistake, _) -> refuse(mistake.getMessage() + "; see --help"))
        .execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    long startNanos = System.nanoTime();
    if (rounds < 1 || !(scale > 0) || IntStream.concat(IntStream.of(valueBytes), IntStream.of(threads))
        .anyMatch(number -> number < 1)) {
      return refuse("--rounds, --scale, --value-bytes and --threads must be positive");
    }
    if (!Files.isExecutable(baseline().resolve("rumbench"))) {
      return refuse(baseline() + " has no launcher; give --baseline the top of a checkout");
    }
    List<String> designs = StoreRows.designs(this);
    YcsbRows ycsb = new YcsbRows(this);
    NodeRows nodes = new NodeRows(this);
    CommandRows commands = new CommandRows(this);
    if (designs.isEmpty() && ycsb.isEmpty() && nodes.isEmpty() && commands.isEmpty()) {
      return refuse("no row matches --rows " + rows + "; see --help");
    }
    printConditions();
    if (!designs.isEmpty()) {
      Rounds.heading(StoreRows.TERMS);
    }
    for (String design : designs) {
      // Designs share code, which the JIT compiler would fit to all of them in one JVM.
      List<String> words = new ArrayList<>(List.of(design));
      words.addAll(arguments);
      Processes.runVisibly(Processes.java(ours, StoreRows.class, words));
    }
    ycsb.run();
    nodes.run();
    commands.run();
    IO.println("\n# Finished in " + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds() + " s.");
    return 0;
  }

  private static int refuse(String message) {
    System.err.println("time-interfaces: " + message);
    return 2;
  }

  private void printConditions() throws Exception {
    String cpu = Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
        .filter(line -> line.startsWith("model name"))
        .map(line -> line.substring(line.indexOf(':') + 1).strip())
        .findFirst().orElse(System.getProperty("os.arch"));
    RocksDB.loadLibrary();
    IO.println("# Rumbench " + commit(ours) + ", RocksDB " + RocksDB.rocksdbVersion());
    IO.println("# " + cpu + ", " + Runtime.getRuntime().availableProcessors() + " cores, "
        + Files.getFileStore(Processes.SCRATCH).type() + ", " + System.getProperty("java.vendor") + " JDK "
        + Runtime.version());
    IO.print("""
        # Measured elapsed times, as medians of %d rounds at scale %s. The ratio is our time over the peer's in the same
        # round, so lower is better: its median, lowest and highest. A name ends with the input and the threads.
        """.formatted(rounds, scale));
  }

  /// The commit of a checkout, and whether more than its results and pages has changed since.
  static String commit(Path checkout) throws Exception {
    String directory = checkout.toAbsolutePath().toString();
    String changes = Processes.run(List.of("git", "-C", directory, "--no-optional-locks", "status", "--porcelain",
        "--", ":!results/published", ":!docs"));
    return Processes.run(List.of("git", "-C", directory, "rev-parse", "--short=8", "HEAD")).strip()
        + (changes.isEmpty() ? "" : " with changes");
  }

  Path baseline() {
    return baseline == null ? ours : baseline;
  }

  boolean wants(String row) {
    return rows.matcher(row).find();
  }

  int[] threadsOr(int... usual) {
    return threads.length == 0 ? usual : threads;
  }

  /// A number of records or operations at the chosen scale.
  int scaled(int count) {
    return Math.max(100, (int) (count * scale));
  }

  /// As [#scaled], for a count that suits 1,000 B values. Larger values get fewer, so that rounds last about as long.
  int scaled(int count, int bytes) {
    return scaled((int) (count * 4000L / (3000 + bytes)));
  }
}
