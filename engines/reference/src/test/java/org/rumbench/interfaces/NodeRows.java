package org.rumbench.interfaces;

import static java.util.stream.Collectors.joining;
import static org.rumbench.cluster.ConsistencyLevel.QUORUM;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.rumbench.cluster.client.system.RemoteCluster;

/// Standalone nodes with the Java client, beside one [Redis].
final class NodeRows {
  static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
  private static final Pattern VERSION = Pattern.compile("v=(\\S+)");
  private static final int LOAD_THREADS = 16;
  /// The JIT compiler of each node needs this long, with flushes and compactions among its work.
  private static final Duration WARM_UP = Duration.ofSeconds(20);
  /// A get of one node becomes faster until about the seventh round.
  private static final int WARM_UP_ROUNDS = 8;
  /// With its key, such a value is within the default of `cluster.maxRecordBytes`.
  private static final int MAX_VALUE_BYTES = 10_000;

  private record Row(String name, int nodes, int bytes, boolean isPut, int threads) {}

  private final Benchmark options;
  private final List<Row> selected = new ArrayList<>();

  NodeRows(Benchmark options) {
    this.options = options;
    int[] sizes = IntStream.of(options.valueBytes).map(bytes -> Math.min(bytes, MAX_VALUE_BYTES)).distinct().toArray();
    for (int nodes : new int[] {1, 3}) {
      for (int bytes : sizes) {
        for (String operation : List.of("get", "put")) {
          for (int threads : options.threadsOr(1, 16)) {
            String name = "nodes/" + nodes + "/" + operation + "/" + bytes + "B/" + threads + "t";
            if (options.wants(name)) {
              selected.add(new Row(name, nodes, bytes, operation.equals("put"), threads));
            }
          }
        }
      }
    }
  }

  boolean isEmpty() {
    return selected.isEmpty();
  }

  void run() throws Exception {
    if (isEmpty()) {
      return;
    }
    String version = Processes.run(List.of("redis-server", "--version"));
    Rounds.heading("""
        # One or three nodes of leveled and the Java client at QUORUM, beside one Redis %s with a connection per thread.
        # The nodes have the sizes of the rows of Store, as Redis rewrites its log from 64 MB on.
        # Both fsync each write before they answer. Keys are uniform; all is on loopback.
        # The nodes' compactions can last into the turn of Redis.
        # The rows nodes/3 have three replicas against one Redis, so they show the cost of replication.
        """.formatted(VERSION.matcher(version).results().findFirst().orElseThrow().group(1)));
    for (int nodes : selected.stream().map(Row::nodes).distinct().toList()) {
      List<Row> rows = selected.stream().filter(row -> row.nodes() == nodes).toList();
      int threads = rows.stream().mapToInt(Row::threads).reduce(LOAD_THREADS, Math::max);
      Path directory = Processes.newDirectory();
      List<Integer> ports = freePorts(nodes + 1);
      try (Redis redis = new Redis(directory, ports.getLast(), threads);
          RemoteCluster cluster = start(directory, ports.subList(0, nodes))) {
        compare(rows, cluster, redis);
      }
      Processes.killAll();
      Processes.delete(directory);
    }
  }

  private static List<Integer> freePorts(int count) throws IOException {
    List<ServerSocket> sockets = new ArrayList<>();
    while (sockets.size() < count) {
      sockets.add(new ServerSocket(0, 1, LOOPBACK));
    }
    for (ServerSocket socket : sockets) {
      socket.close();
    }
    return sockets.stream().map(ServerSocket::getLocalPort).toList();
  }

  private RemoteCluster start(Path directory, List<Integer> ports) throws Exception {
    String founders = ports.stream().map(port -> "127.0.0.1:" + port).collect(joining(","));
    for (int port : ports) {
      List<String> words = new ArrayList<>(List.of(
          "node", directory.resolve("node" + port).toString(), "--listen", "127.0.0.1:" + port, "--new", founders));
      BareRocksdb.EQUAL_SETTINGS.forEach(
          (key, text) -> words.addAll(List.of("--set", key.replace("*", "leveled") + "=" + text)));
      Processes.start(Processes.rumbench(options.ours, words), directory.resolve(port + ".log"));
    }
    Processes.run(Processes.rumbench(options.ours, List.of("client", "-c", founders, "status", "--wait", "120")));
    return RemoteCluster.connect(founders);
  }

  private void compare(List<Row> rows, RemoteCluster cluster, Redis redis) throws Exception {
    Records small = new Records(options.scaled(2000), 100);
    Records large = new Records(options.scaled(2000, MAX_VALUE_BYTES), MAX_VALUE_BYTES);
    long warmNanos = System.nanoTime() + WARM_UP.toNanos() * rows.getFirst().nodes();
    while (System.nanoTime() < warmNanos) {
      load(small, cluster, redis);
      load(large, cluster, redis);
    }
    for (int bytes : rows.stream().map(Row::bytes).distinct().toList()) {
      Records records = new Records(options.scaled(2000, bytes), bytes);
      load(records, cluster, redis);
      for (Row row : rows.stream().filter(each -> each.bytes() == bytes).toList()) {
        int count = options.scaled((row.isPut() ? 500 : 1500) * (row.threads() == 1 ? 1 : 4), bytes);
        Records.Call ours = call(cluster, records, row.isPut());
        Records.Call peer = call(redis, records, row.isPut());
        Rounds.compare(row.name(), "us/op", WARM_UP_ROUNDS, options.rounds,
            round -> Records.micros(row.threads(), records.draw(count, 0, round), ours),
            round -> Records.micros(row.threads(), records.draw(count, 0, round), peer));
      }
    }
  }

  /// Puts every record into both, and reads it back.
  private static void load(Records records, RemoteCluster cluster, Redis redis) throws Exception {
    for (boolean isPut : List.of(true, false)) {
      Records.micros(LOAD_THREADS, records.shuffled(0), call(cluster, records, isPut));
      Records.micros(LOAD_THREADS, records.shuffled(0), call(redis, records, isPut));
    }
  }

  private static Records.Call call(RemoteCluster cluster, Records records, boolean isPut) {
    return isPut
        ? (_, key) -> cluster.put(key, records.value, QUORUM)
        : (_, key) -> records.checkHit(cluster.get(key, QUORUM).orElse(null));
  }

  private static Records.Call call(Redis redis, Records records, boolean isPut) {
    return isPut
        ? (thread, key) -> redis.put(thread, key, records.value)
        : (thread, key) -> records.checkHit(redis.get(thread, key));
  }
}
