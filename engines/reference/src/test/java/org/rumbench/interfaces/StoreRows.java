package org.rumbench.interfaces;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rumbench.store.Store;
import picocli.CommandLine;

/// `Store` beside RocksDB's Java binding. Each design has a separate JVM, which it shares with its peer.
final class StoreRows {
  static final String TERMS = """
      # Store beside RocksDB's Java binding. As far as a design has these parts, both have RocksDB's default sizes
      # (memtable and SSTables 64 MiB, base level 256 MiB, blocks 4 KiB, block cache 32 MiB), a Bloom filter of 10 bits
      # per key and no compression. These are not the default sizes of Store.
      # put fills a new store through its log, without fsync. It includes one flush, and is too short for a compaction.
      # synced-put fsyncs. get and scan (50 records) draw uniform keys of a settled store in the page cache. Values of
      # 100 B also fit in the block cache.
      """;
  private static final int SCAN_RECORDS = 50;
  private static final String PEER = "rocksdb";

  interface Contestant extends AutoCloseable {
    void put(byte[] key, byte[] value) throws RocksDBException;

    byte @Nullable [] get(byte[] key) throws RocksDBException;

    List<Map.Entry<byte[], byte[]>> scan(byte[] from, int limit);

    void settle() throws RocksDBException, InterruptedException;

    @Override
    void close();
  }

  private record Ours(Store store) implements Contestant {
    @Override
    public void put(byte[] key, byte[] value) {
      store.put(key, value);
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
      return store.get(key).orElse(null);
    }

    @Override
    public List<Map.Entry<byte[], byte[]>> scan(byte[] from, int limit) {
      return store.scan(from, limit);
    }

    @Override
    public void settle() {
      store.settle();
    }

    @Override
    public void close() {
      store.close();
    }
  }

  private record Row(String name, String operation, int threads) {}

  private final Benchmark options;
  private final String design;
  private final Set<String> warmOperations = new HashSet<>();

  private StoreRows(Benchmark options, String design) {
    this.options = options;
    this.design = design;
  }

  /// The designs that have a selected row.
  static List<String> designs(Benchmark options) {
    return Stream.of("leveled", "bitcask", "wisckey")
        .filter(design -> Arrays.stream(options.valueBytes).anyMatch(
            bytes -> !new StoreRows(options, design).rows(bytes, "put", "synced-put", "get", "scan").isEmpty()))
        .toList();
  }

  /// Takes a design, and then the benchmark's arguments.
  public static void main(String[] arguments) throws Exception {
    String[] rest = Arrays.copyOfRange(arguments, 1, arguments.length);
    StoreRows rows = new StoreRows(CommandLine.populateCommand(new Benchmark(rest), rest), arguments[0]);
    for (int bytes : rows.options.valueBytes) {
      rows.comparePuts(bytes);
      rows.compareReads(bytes);
    }
  }

  private List<Row> rows(int bytes, String... operations) {
    List<Row> rows = new ArrayList<>();
    for (String operation : operations) {
      for (int threads : options.threadsOr(1, 4)) {
        String name = "store/" + design + "/" + operation + "/" + bytes + "B/" + threads + "t";
        if (options.wants(name) && !(design.equals("bitcask") && operation.equals("scan"))) {
          rows.add(new Row(name, operation, threads));
        }
      }
    }
    return rows;
  }

  private void comparePuts(int bytes) throws Exception {
    for (Row row : rows(bytes, "put", "synced-put")) {
      int count = row.operation().equals("put") ? Math.min(80_000, 32_000_000 / bytes) : 800;
      Records records = new Records(options.scaled(count), bytes);
      compare(row, round -> timePuts(design, row, records, round), round -> timePuts(PEER, row, records, round));
    }
  }

  /// A new store makes every round the same work; in an old one, a compaction would fall into some rounds only.
  private static double timePuts(String contestant, Row row, Records records, int round) throws Exception {
    boolean isSynced = row.operation().equals("synced-put");
    List<byte[]> keys = records.shuffled(round);
    Path directory = Processes.newDirectory();
    try (Contestant store = open(contestant, directory, isSynced)) {
      double micros = Records.micros(row.threads(), keys, (_, key) -> store.put(key, records.value));
      if (!isSynced) {
        long startNanos = System.nanoTime();
        store.settle();
        micros += (System.nanoTime() - startNanos) / 1e3 / keys.size();
      }
      for (byte[] key : records.draw(100, 0, round)) {
        records.checkWhole(store.get(key));
      }
      return micros;
    } finally {
      Processes.delete(directory);
    }
  }

  private void compareReads(int bytes) throws Exception {
    List<Row> rows = rows(bytes, "get", "scan");
    if (rows.isEmpty()) {
      return;
    }
    Records records = new Records(options.scaled(Math.min(200_000, 64_000_000 / bytes)), bytes);
    Path directory = Processes.newDirectory();
    try (Contestant ours = open(design, directory.resolve(design), false);
        Contestant peer = open(PEER, directory.resolve(PEER), false)) {
      for (Contestant store : List.of(ours, peer)) {
        Records.micros(1, records.shuffled(0), (_, key) -> store.put(key, records.value));
        store.settle();
        // Fills the block cache, so that a row does not depend on those before it.
        Records.micros(1, records.shuffled(1), (_, key) -> records.checkWhole(store.get(key)));
      }
      for (Row row : rows) {
        compare(row, round -> timeReads(ours, row, records, round), round -> timeReads(peer, row, records, round));
      }
    }
    Processes.delete(directory);
  }

  private double timeReads(Contestant store, Row row, Records records, int round) throws Exception {
    if (row.operation().equals("get")) {
      List<byte[]> keys = records.draw(options.scaled(40_000), 0, round);
      return Records.micros(row.threads(), keys, (_, key) -> records.checkHit(store.get(key)));
    }
    List<byte[]> keys = records.draw(options.scaled(2000, records.value.length), SCAN_RECORDS - 1, round);
    return Records.micros(row.threads(), keys, (_, key) -> {
      List<Map.Entry<byte[], byte[]>> entries = store.scan(key, SCAN_RECORDS);
      Rounds.check(entries.size() == SCAN_RECORDS && Arrays.equals(entries.getFirst().getKey(), key),
          "a scan missed records");
      records.checkHit(entries.getLast().getValue());
    });
  }

  /// The first row of an operation also waits for the JIT compiler.
  private void compare(Row row, Rounds.Trial ours, Rounds.Trial peer) throws Exception {
    Rounds.compare(row.name(), "us/op", warmOperations.add(row.operation()) ? 6 : 1, options.rounds, ours, peer);
  }

  private static Contestant open(String contestant, Path directory, boolean isSynced) throws RocksDBException {
    if (contestant.equals(PEER)) {
      return new BareRocksdb(directory, isSynced);
    }
    Map<String, String> settings = new HashMap<>(BareRocksdb.EQUAL_SETTINGS);
    settings.put("durability", isSynced ? "synced" : "buffered");
    return new Ours(Store.open(contestant, directory, settings));
  }
}
