import java.nio.ByteBuffer;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ChecksumType;
import org.rocksdb.CompressionType;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

// Measures what RocksDB's Java binding costs: the same gets and puts through db_bench and through rocksdbjni, in turns.
// Both must be of one version. Usage: java -cp rocksdbjni-VERSION.jar results/published/BindingCost.java EMPTY_DIRECTORY

final int records = 100_000;
final int gets = 200_000;
final int puts = 100_000;
final long cacheBytes = 512L << 20;
final long memtableBytes = 16L << 20;
final int repeats = 7;

void main(String[] arguments) throws Exception {
  RocksDB.loadLibrary();
  IO.println("rocksdbjni " + RocksDB.rocksdbVersion() + ", " + dbBench("--version").strip());
  Path root = Files.createTempDirectory(Path.of(arguments[0]), "binding");
  compare(root.resolve("small"), "cached get, 100 B", 100, false);
  compare(root.resolve("large"), "cached get, 1,000 B", 1000, false);
  compare(root.resolve("written"), "buffered put, 1,000 B", 1000, true);
  Files.delete(root);
}

void compare(Path database, String name, int valueBytes, boolean isPut) throws Exception {
  int keys = isPut ? records / 5 : records;
  String common = "--db=" + database + " --num=" + keys + " --value_size=" + valueBytes + " --cache_size=" + cacheBytes
      + " --write_buffer_size=" + memtableBytes + " --max_write_buffer_number=4 --bloom_bits=10 --compression_type=none"
      + " --enable_pipelined_write=false ";
  dbBench(common + "--benchmarks=fillseq,compact");
  String benchmark = isPut ? "overwrite" : "readrandom";
  double[] own = new double[repeats];
  double[] bound = new double[repeats];
  for (int repeat = 0; repeat < repeats; repeat++) {
    // On both sides the second pass counts.
    String output = dbBench(common + "--use_existing_db --reads=" + gets + " --writes=" + puts + " --benchmarks=" + benchmark
        + "," + benchmark);
    own[repeat] = Double.parseDouble(
        Pattern.compile("([0-9.]+) micros/op").matcher(output).results().toList().getLast().group(1));
    bound[repeat] = bindingMicros(database, keys, valueBytes, isPut);
  }
  Arrays.sort(own);
  Arrays.sort(bound);
  System.out.printf(Locale.ROOT, "%s: db_bench %.2f us (%.2f to %.2f), Java %.2f us (%.2f to %.2f)%n", name,
      own[repeats / 2], own[0], own[repeats - 1], bound[repeats / 2], bound[0], bound[repeats - 1]);
  try (Options options = new Options()) {
    RocksDB.destroyDB(database.toString(), options);
  }
}

String dbBench(String flags) throws Exception {
  Process process = new ProcessBuilder(("db_bench " + flags).split(" (?=--)")).redirectErrorStream(true).start();
  String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  if (process.waitFor() != 0) {
    throw new IllegalStateException(output);
  }
  return output;
}

double bindingMicros(Path directory, int keys, int valueBytes, boolean isPut) throws RocksDBException {
  try (LRUCache cache = new LRUCache(cacheBytes);
      BloomFilter filter = new BloomFilter(10);
      Options options = new Options().setCompressionType(CompressionType.NO_COMPRESSION).setWriteBufferSize(memtableBytes)
          .setMaxWriteBufferNumber(4).setTableFormatConfig(new BlockBasedTableConfig().setBlockCache(cache).setFilterPolicy(filter)
              .setChecksumType(ChecksumType.kXXH3));
      ReadOptions reading = new ReadOptions();
      WriteOptions writing = new WriteOptions();
      RocksDB database = RocksDB.open(options, directory.toString())) {
    // A key of db_bench is a big-endian number, padded with the digit 0.
    ByteBuffer key = ByteBuffer.allocateDirect(16).putLong(8, 0x3030303030303030L);
    ByteBuffer value = ByteBuffer.allocateDirect(valueBytes);
    SplittableRandom random = new SplittableRandom(1);
    int operations = isPut ? puts : gets;
    long startNanos = 0;
    for (int done = -operations; done < operations; done++) {
      startNanos = done == 0 ? System.nanoTime() : startNanos;
      key.clear().putLong(0, random.nextInt(keys));
      if (isPut) {
        database.put(writing, key, value.clear());
      } else if (database.get(reading, key, value.clear()) != valueBytes) {
        throw new IllegalStateException("key " + key.getLong(0) + " is missing");
      }
    }
    return (System.nanoTime() - startNanos) / 1e3 / operations;
  }
}
