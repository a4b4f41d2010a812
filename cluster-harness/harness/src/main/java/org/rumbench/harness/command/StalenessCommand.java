package org.rumbench.harness.command;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.simulation.staleness.Comparison;
import org.rumbench.simulation.staleness.MessageTimes;
import org.rumbench.simulation.staleness.Setting;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `staleness`: how long until a write is seen, from the WARS model and from a simulated cluster.
@Command(name = "staleness",
    description = "Show the probability that a read sees a write, by the time between them, in the WARS model and in a "
        + "simulated cluster.",
    footer = {"", "Exit code: 0, or 1 if they differ significantly and by over two percentage points."},
    mixinStandardHelpOptions = true, sortOptions = false)
final class StalenessCommand implements Callable<Integer> {
  private static final int MOST_REPLICAS = 5;
  private static final int MOST_SAMPLES = 1_000_000;
  private static final long[] AFTER_MILLIS = {0, 1, 2, 5, 10, 20, 50, 100};
  private static final long NANOS_PER_MILLI = 1_000_000;
  /// Keeps keys and small values; no figure depends on it.
  private static final String DESIGN = "bitcask";

  @Spec
  @SuppressWarnings("NullAway.Init") // picocli sets it before call
  private CommandSpec spec;

  @Option(names = "--fit", paramLabel = "ssd|disk|ymmr|wan",
      description = "Message delay distribution, fitted to a production system; default: all.")
  private @Nullable String fit;

  @Option(names = "--replicas", paramLabel = "N", defaultValue = "3",
      description = "Replication factor, 1 to 5 (default: ${DEFAULT-VALUE}).")
  private int replicas;

  @Option(names = "--read-quorum", paramLabel = "R",
      description = "Replies that a read waits for; default: each of 1 to N.")
  private @Nullable Integer readQuorum;

  @Option(names = "--write-quorum", paramLabel = "W",
      description = "Acknowledgements that a write waits for; default: each of 1 to N.")
  private @Nullable Integer writeQuorum;

  @Option(names = "--samples", paramLabel = "K", defaultValue = "10000",
      description = "Writes to simulate for each R and W, with a read at each time (default: ${DEFAULT-VALUE}).")
  private int samples;

  @Option(names = "--seed", paramLabel = "S", defaultValue = "1",
      description = "Random seed (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Override
  public Integer call() {
    between("--replicas", replicas, 1, MOST_REPLICAS);
    between("--samples", samples, 1, MOST_SAMPLES);
    List<Setting> settings = settings();
    EngineFactory design = Engines.named(DESIGN);
    long[] afterNanos = Arrays.stream(AFTER_MILLIS).map(millis -> millis * NANOS_PER_MILLI).toArray();
    printHead();
    List<Comparison> compared = new ArrayList<>();
    Iterator<Callable<Comparison>> runs = settings.stream().<Callable<Comparison>>map(
        setting -> () -> Comparison.of(setting, afterNanos, samples, design, seed)).iterator();
    SeedRunner.run(runs, comparison -> {
      compared.add(comparison);
      print(comparison);
    });
    return conclude(compared) ? 0 : 1;
  }

  private void printHead() {
    PrintWriter out = spec.commandLine().getOut();
    out.printf("Reads that see a write, in percent, by the time from its acknowledgement to the read; N=%d, seed %d%n",
        replicas, seed);
    String times = cells(Arrays.stream(AFTER_MILLIS).mapToObj(Long::toString).toList());
    out.printf("%nfit   R  W            %s ms%n", times);
    out.flush();
  }

  /// Prints how well the two agree; returns whether they do.
  private boolean conclude(List<Comparison> compared) {
    PrintWriter out = spec.commandLine().getOut();
    double greatest = compared.stream().mapToDouble(Comparison::difference).max().orElse(0);
    out.printf(Locale.ROOT, "%nModel and simulation differ by %.1f points at most.%n", 100 * greatest);
    List<Comparison> unlike = compared.stream().filter(each -> !each.isAlike()).toList();
    unlike.forEach(each -> out.println("  UNLIKE " + replayCommand(each.setting())));
    out.flush();
    return unlike.isEmpty();
  }

  private List<Setting> settings() {
    List<Setting> settings = new ArrayList<>();
    for (MessageTimes times : fit == null ? List.of(MessageTimes.values()) : List.of(times(fit))) {
      for (int r : quorums("--read-quorum", readQuorum)) {
        for (int w : quorums("--write-quorum", writeQuorum)) {
          settings.add(new Setting(times, replicas, r, w));
        }
      }
    }
    return settings;
  }

  private static MessageTimes times(String name) {
    return Arrays.stream(MessageTimes.values()).filter(times -> nameOf(times).equals(name)).findFirst()
        .orElseThrow(() -> new UserException("--fit " + name + ": one of "
            + Arrays.stream(MessageTimes.values()).map(StalenessCommand::nameOf).collect(Collectors.joining(", "))));
  }

  private static String nameOf(MessageTimes times) {
    return times.name().toLowerCase(Locale.ROOT);
  }

  private int[] quorums(String option, @Nullable Integer given) {
    if (given == null) {
      return IntStream.rangeClosed(1, replicas).toArray();
    }
    between(option, given, 1, replicas);
    return new int[] {given};
  }

  private static void between(String option, int given, int least, int most) {
    if (given < least || given > most) {
      throw new UserException(option + " " + given + ": " + least + " to " + most + " are possible");
    }
  }

  private void print(Comparison comparison) {
    PrintWriter out = spec.commandLine().getOut();
    Setting setting = comparison.setting();
    out.printf("%-5s %d  %d  model    %s%n", nameOf(setting.times()), setting.readQuorum(), setting.writeQuorum(),
        cells(percent(comparison.modelled())));
    out.printf("            simulated%s%n", cells(percent(comparison.simulated())));
    out.flush();
  }

  private static List<String> percent(List<Double> shares) {
    return shares.stream().map(share -> String.format(Locale.ROOT, "%.1f", 100 * share)).toList();
  }

  private static String cells(List<String> texts) {
    return texts.stream().map(text -> String.format("%7s", text)).collect(Collectors.joining());
  }

  private String replayCommand(Setting setting) {
    return "./rumbench staleness --fit " + nameOf(setting.times()) + " --replicas " + setting.replicas()
        + " --read-quorum " + setting.readQuorum() + " --write-quorum " + setting.writeQuorum()
        + " --samples " + samples + " --seed " + seed;
  }
}
