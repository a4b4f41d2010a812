package org.rumbench.interfaces;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The stock YCSB client on our binding, beside [ThinRocksdb].
final class YcsbRows {
  private static final String TERMS = """
      # The stock YCSB client, workload A with as many operations as 1 KB records, by its own RunTime in a new JVM each
      # time. Ours is leveled with its defaults, as one engine or three replicas. The peer is a thin binding of one
      # RocksDB with its default sizes, a 10-bit Bloom filter and no compression. Neither fsyncs its log.
      # Opening, settling and closing are not timed. A load fits in RocksDB's memtable, but not in ours.
      """;
  private static final Pattern RUN_TIME = Pattern.compile("\\[OVERALL], RunTime\\(ms\\), (\\d+)");
  private static final Pattern SUCCESSES = Pattern.compile("\\[(?:INSERT|READ|UPDATE)], Return=OK, (\\d+)");
  private static final String PEER = "rocksdb";

  /// The rows that share the rounds of one peer.
  private record Group(int records, int threads, List<String> targets) {}

  private final Benchmark options;
  private final List<Group> groups = new ArrayList<>();

  YcsbRows(Benchmark options) {
    this.options = options;
    for (int records : IntStream.of(5000, 50_000).map(options::scaled).distinct().toArray()) {
      for (int threads : options.threadsOr(4)) {
        List<String> targets = Stream.of("engine", "cluster")
            .filter(target -> options.wants(name(target, "load", records, threads))
                || options.wants(name(target, "run", records, threads)))
            .toList();
        if (!targets.isEmpty()) {
          groups.add(new Group(records, threads, targets));
        }
      }
    }
  }

  private static String name(String target, String phase, int records, int threads) {
    return "ycsb/" + target + "/" + phase + "/" + records + "/" + threads + "t";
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
      compare(group, "load", directory);
      compare(group, "run", directory);
      Processes.delete(directory);
    }
  }

  /// Each round of a run works on what the same round of the load has left.
  private void compare(Group group, String phase, Path directory) throws Exception {
    List<Rounds.Trial> trials = Stream.concat(group.targets().stream(), Stream.of(PEER))
        .<Rounds.Trial>map(target -> round -> micros(group, target, phase, directory.resolve(target + round)))
        .toList();
    double[][] times = Rounds.alternate(0, options.rounds, trials);
    for (int index = 0; index < group.targets().size(); index++) {
      String name = name(group.targets().get(index), phase, group.records(), group.threads());
      if (options.wants(name)) {
        Rounds.print(name, "us/op", times[index], times[times.length - 1]);
      }
    }
  }

  private double micros(Group group, String target, String phase, Path data) throws Exception {
    List<String> words = new ArrayList<>(target.equals(PEER)
        ? List.of(data.toString(), "-db", ThinRocksdb.class.getName())
        : List.of("ycsb", "-p", "rumbench.data.dir=" + data, "-p", "rumbench.target=" + target));
    words.addAll(List.of(phase.equals("load") ? "-load" : "-t",
        "-P", options.ours.resolve("workloads/specs/a.properties").toString(),
        "-threads", String.valueOf(group.threads()),
        "-p", "recordcount=" + group.records(),
        "-p", "operationcount=" + group.records()));
    String output = Processes.run(target.equals(PEER)
        ? Processes.java(options.ours, ThinRocksdb.class, words)
        : Processes.rumbench(options.ours, words));
    // The client exits with 0 even if operations failed.
    Rounds.check(sum(SUCCESSES, output) == group.records() && sum(RUN_TIME, output) > 0,
        "the client did not finish every operation:\n" + output);
    return sum(RUN_TIME, output) * 1e3 / group.records();
  }

  private static long sum(Pattern pattern, String output) {
    return pattern.matcher(output).results().mapToLong(found -> Long.parseLong(found.group(1))).sum();
  }
}
