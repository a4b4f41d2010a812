package org.rumbench.interfaces;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The stock YCSB client on our binding, beside [ThinRocksdb].
final class YcsbRows {
  private static final int RUN_SECONDS = 12;
  private static final String TERMS = """
      # The stock YCSB client with workload A and 1 KB records, in a new JVM each time. Ours is leveled, and the peer
      # is a thin binding of one RocksDB. Both have the sizes of the rows of Store, and neither fsyncs its log. A row
      # times the second half of the operations of a load, or of a run of %d s, by the client's own status lines.
      # The row cluster has three replicas against one RocksDB, so it shows the cost of replication.
      # The row cold has our default sizes, as many operations as records, and the whole RunTime of a cold JVM.
      """.formatted(RUN_SECONDS);
  private static final int FEW_RECORDS = 50_000;
  private static final int MANY_RECORDS = 500_000;
  private static final Pattern RUN_TIME = Pattern.compile("\\[OVERALL], RunTime\\(ms\\), (\\d+)");
  private static final Pattern SUCCESSES = Pattern.compile("\\[(?:INSERT|READ|UPDATE)], Return=OK, (\\d+)");
  private static final String PEER = "rocksdb";
  private static final String COLD = "cold";
  private static final String LOAD = "load";
  private static final String RUN = "run";

  /// The rows that share the rounds of one peer.
  private record Group(int records, int threads, List<String> targets, List<String> phases) {
    boolean isCold() {
      return targets.contains(COLD);
    }

    String name(String target, String phase) {
      return "ycsb/" + target + "/" + phase + "/" + records + "/" + threads + "t";
    }
  }

  private final Benchmark options;
  private final List<Group> groups = new ArrayList<>();

  /// A load of few records ends before the JVM is warm.
  YcsbRows(Benchmark options) {
    this.options = options;
    for (int threads : options.threadsOr(4)) {
      add(new Group(options.scaled(FEW_RECORDS), threads, List.of("engine", "cluster"), List.of(RUN)));
      add(new Group(options.scaled(MANY_RECORDS), threads, List.of("engine"), List.of(LOAD, RUN)));
      add(new Group(options.scaled(FEW_RECORDS), threads, List.of(COLD), List.of(RUN)));
    }
  }

  private void add(Group all) {
    List<String> targets = all.targets().stream()
        .filter(target -> all.phases().stream().anyMatch(phase -> options.wants(all.name(target, phase)))).toList();
    if (!targets.isEmpty()) {
      groups.add(new Group(all.records(), all.threads(), targets, all.phases()));
    }
  }

  boolean isEmpty() {
    return groups.isEmpty();
  }

  void run() throws Exception {
    if (!isEmpty()) {
      Rounds.heading(TERMS);
    }
    for (Group group : groups) {
      Path directory = Processes.newDirectory();
      compare(group, LOAD, directory);
      compare(group, RUN, directory);
      Processes.delete(directory);
    }
  }

  /// Each round of a run works on what the same round of the load has left.
  private void compare(Group group, String phase, Path directory) throws Exception {
    List<Rounds.Trial> trials = Stream.concat(group.targets().stream(), Stream.of(PEER))
        .<Rounds.Trial>map(target -> round -> micros(group, target, phase, directory.resolve(target + round)))
        .toList();
    double[][] times = Rounds.alternate(0, options.rounds, trials);
    IntStream.range(0, group.targets().size()).forEach(index -> {
      String name = group.name(group.targets().get(index), phase);
      if (group.phases().contains(phase) && options.wants(name)) {
        Rounds.print(name, "us/op", times[index], times[times.length - 1]);
      }
    });
  }

  private double micros(Group group, String target, String phase, Path data) throws Exception {
    boolean isTimeLimited = phase.equals(RUN) && !group.isCold();
    List<String> words = new ArrayList<>(binding(target, data));
    words.addAll(List.of(phase.equals(LOAD) ? "-load" : "-t",
        "-P", options.ours.resolve("workloads/specs/a.properties").toString(),
        "-threads", String.valueOf(group.threads()),
        "-p", "recordcount=" + group.records(),
        "-p", "operationcount=" + (isTimeLimited ? Integer.MAX_VALUE : group.records())));
    words.addAll(group.isCold() ? List.of() : List.of("-s", "-p", "status.interval=1"));
    words.addAll(isTimeLimited ? List.of("-p", "maxexecutiontime=" + RUN_SECONDS) : List.of());
    String output = Processes.run(target.equals(PEER)
        ? Processes.java(options.ours, ThinRocksdb.class, words)
        : Processes.rumbench(options.ours, words));
    // The client exits with 0 even if operations failed.
    long expected = isTimeLimited ? StatusLines.of(output).operations() : group.records();
    Rounds.check(sum(SUCCESSES, output) == expected && sum(RUN_TIME, output) > 0,
        "the client did not finish every operation:\n" + output);
    return group.isCold() ? sum(RUN_TIME, output) * 1e3 / expected : StatusLines.of(output).microsInSecondHalf();
  }

  private static List<String> binding(String target, Path data) {
    if (target.equals(PEER)) {
      return List.of(data.toString(), "-db", ThinRocksdb.class.getName());
    }
    List<String> words = new ArrayList<>(List.of("ycsb", "-p", "rumbench.data.dir=" + data));
    words.addAll(List.of("-p", "rumbench.target=" + (target.equals(COLD) ? "engine" : target)));
    if (!target.equals(COLD)) {
      BareRocksdb.EQUAL_SETTINGS.forEach(
          (key, text) -> words.addAll(List.of("-p", "rumbench." + key.replace("*", "leveled") + "=" + text)));
    }
    return List.copyOf(words);
  }

  private static long sum(Pattern pattern, String output) {
    return pattern.matcher(output).results().mapToLong(found -> Long.parseLong(found.group(1))).sum();
  }
}
