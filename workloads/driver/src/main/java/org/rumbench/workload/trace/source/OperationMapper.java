package org.rumbench.workload.trace.source;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.agrona.collections.IntHashSet;
import org.jspecify.annotations.Nullable;
import org.rumbench.workload.trace.KeyTable;
import org.rumbench.workload.trace.Trace;
import org.rumbench.workload.trace.TraceOperation;
import org.rumbench.workload.trace.TraceWriter;

/// What all formats share: sampling, time, preloading, conditional writes, and a count of every assumption. A reader
/// sets the time, selects a key, and then names the operations on it.
final class OperationMapper {
  /// What the sources call a scan.
  private static final Pattern SCAN_NAME = Pattern.compile("(?i)scan|.*seek.*");
  /// The largest timestamp or TTL in seconds that a reader passes on.
  static final long MAX_SECONDS = 99_999_999_999L;
  private static final long MAX_DISORDER_MICROS = 60_000_000;
  private static final int MAX_OPERATION_NAMES = 1000;
  private static final long SWEEP_BYTES = 1 << 20;
  private static final int PREFIX_BYTES = 5;
  private static final String AS_PREFIX = "it is a prefix of another key";

  private final TraceWriter writer;
  private final ImportOptions options;
  private final Map<String, Long> sourceOperations = new HashMap<>();
  private final Map<String, Long> notes = new HashMap<>();
  private final Map<String, Integer> tables = new HashMap<>();
  private final IntSummaryStatistics recordedPuts = new IntSummaryStatistics();
  private final byte[] keyBytes = new byte[TraceWriter.MAX_KEY_BYTES];
  /// Preloaded keys whose value size is not decided yet.
  private boolean[] isUnsized = new boolean[0];
  /// Keys that the source last recorded as missing. A store still has the records that a cache evicted.
  private boolean[] isEvicted = new boolean[0];
  /// Keys whose record exists only by assumption.
  private boolean[] isAssumed = new boolean[0];
  private int[] namespaces = new int[0];
  private final BitSet deletedFirst = new BitSet();
  /// Keys that are preloaded only because a scan starts there. Their size is undecided, and they may lose the record.
  private final IntHashSet scanStarts = new IntHashSet();
  /// Former [#scanStarts] that keep their record, because the trace deletes it.
  private final BitSet deletedStarts = new BitSet();
  /// Namespaces that were emptied, in which a new key is known to have no record.
  private final Set<Integer> flushed = new HashSet<>();
  /// Likewise the deleted ranges.
  private final KeyRanges deletedRanges = new KeyRanges();
  private final RangeScans rangeScans = new RangeScans();
  /// Keys that have only been the start of a scan with an end key, which says nothing about their record.
  private final IntHashSet rangeStarts = new IntHashSet();
  /// The sizes of the known fields of each hash, names included.
  private final Map<Integer, Map<String, Integer>> hashes = new HashMap<>();
  /// By namespace, the keys that may have a record; kept from the first deletion or scan of a range on.
  private @Nullable Map<Integer, NavigableMap<byte[], Integer>> sortedKeys;
  /// In a second pass, the keys that the first has preloaded.
  private @Nullable BitSet olderRecords;
  private long bytesUntilSweep;
  private int fallbackValueBytes = 100;
  private long sourceMicros;
  private long originMicros;
  private int key;
  /// The number of the key that stands for the empty one, or -1.
  private int emptyKey = -1;

  OperationMapper(TraceWriter writer, ImportOptions options) {
    this.writer = writer;
    this.options = options;
  }

  /// A mapper that knows from the start which records are older than the trace. The same rows give it the same numbers
  /// for their keys. Only CSV needs it, which has one namespace.
  OperationMapper secondPass(TraceWriter target) {
    var second = new OperationMapper(target, options);
    var older = new BitSet();
    NavigableMap<byte[], Integer> sorted = new TreeMap<>(Arrays::compareUnsigned);
    for (int each = 0; each < writer.keyCount(); each++) {
      if (writer.isPreloaded(each)) {
        older.set(each);
        sorted.put(writer.keyBytes(each), each);
      }
    }
    second.olderRecords = older;
    second.sortedKeys = new TreeMap<>(Map.of(0, sorted));
    return second;
  }

  /// Whether the lengths of scans depend on later rows, so that [#finish] has not completed the trace.
  boolean needsSecondPass() {
    return olderRecords == null && rangeScans.isOutdated();
  }

  /// Counts operations under the source's name for them.
  void count(String name, long times) {
    sourceOperations.merge(name, times, Long::sum);
    if (sourceOperations.size() > MAX_OPERATION_NAMES) {
      throw new IllegalArgumentException("more than " + MAX_OPERATION_NAMES + " different commands");
    }
  }

  /// Counts one occurrence of something that was mapped, assumed or dropped.
  void note(String text) {
    notes.merge(text, 1L, Long::sum);
  }

  /// Counts something that changes the source's data in a way that the trace cannot follow.
  void warn(String what) {
    note("warning: " + what + ", so data size, memory, and write and space amplification are unreliable");
  }

  /// Sets the time of the following operations, on the source's clock.
  void at(long micros) {
    if (options.ignoresTimes()) {
      return;
    }
    if (micros % 1_000_000 != 0) {
      writer.refineTick();
    }
    if (micros < sourceMicros - MAX_DISORDER_MICROS) {
      throw new IllegalArgumentException("the time goes back by " + (sourceMicros - micros) / 1_000_000
          + " s; sort the lines and files by time, or use --no-times");
    }
    if (micros < sourceMicros) {
      note("mapped: timestamp out of order, raised to the one before it");
    }
    sourceMicros = Math.max(sourceMicros, micros);
    originMicros = isEmpty() ? sourceMicros : originMicros;
  }

  private long nowMicros() {
    return sourceMicros - originMicros;
  }

  boolean ignoresTimes() {
    return options.ignoresTimes();
  }

  /// Whether the key's record exists only because it was read before it was written.
  boolean isAssumed() {
    return isAssumed[key];
  }

  boolean isEmpty() {
    return writer.operations() == 0;
  }

  /// The namespace of a named table; the first table has 0.
  int namespace(String table) {
    return tables.computeIfAbsent(table, _ -> tables.size());
  }

  /// Selects the key of the following operations; returns false if the sample excludes it.
  ///
  /// @param namespace the database, column family or table
  /// @param keySize   the size of the real key if this one is anonymized; otherwise 0
  boolean select(int namespace, byte[] bytes, int from, int to, int keySize) {
    int length = encode(namespace, bytes, from, to);
    if (options.sample() < 1 && (KeyTable.hash(keyBytes, length) >>> 11) * 0x1p-53 >= options.sample()) {
      note("dropped: occurrence of a key outside the sample");
      return false;
    }
    key = writer.key(keyBytes, length, keySize);
    if (key == isEvicted.length) {
      isEvicted = Arrays.copyOf(isEvicted, 256 + key + key / 2);
      isUnsized = Arrays.copyOf(isUnsized, isEvicted.length);
      isAssumed = Arrays.copyOf(isAssumed, isEvicted.length);
      namespaces = Arrays.copyOf(namespaces, isEvicted.length);
    }
    if (writer.isUnused(key)) {
      namespaces[key] = namespace;
      if (namespace != 0) {
        note("mapped: key of another database, column family or table, prefixed with 5 bytes");
      } else if (from == to) {
        note("mapped: empty key to one zero byte");
        emptyKey = key;
      } else if (keySize > 0 && keySize != length) {
        note(keySize > length ? "mapped: key padded to its recorded size"
            : "mapped: key longer than its recorded size, kept whole");
      }
    }
    return true;
  }

  private int encode(int namespace, byte[] bytes, int from, int to) {
    int prefix = namespace == 0 ? 0 : PREFIX_BYTES;
    int length = Math.max(1, prefix + to - from);
    if (length > keyBytes.length) {
      throw new IllegalArgumentException("the key has " + length + " bytes; the limit is " + keyBytes.length);
    }
    keyBytes[0] = 0;
    if (prefix > 0) {
      ByteBuffer.wrap(keyBytes).put((byte) 0xff).putInt(namespace);
    }
    System.arraycopy(bytes, from, keyBytes, prefix, to - from);
    return length;
  }

  /// The number of the selected key, for [#reselect].
  int selected() {
    return key;
  }

  void reselect(int number) {
    key = number;
  }

  /// Whether the trace has shown nothing about the key yet.
  private boolean isUnknown() {
    if (!isUnnamed() || flushed.contains(namespaces[key]) || flushed.contains(-1)) {
      return false;
    }
    return deletedRanges.isEmpty() || !deletedRanges.contains(writer.keyBytes(key));
  }

  private boolean isUnnamed() {
    return writer.isUnused(key) || rangeStarts.contains(key);
  }

  /// A get whose outcome the source does not show.
  void get() {
    assumeExists();
    append(TraceOperation.GET, 0, 0);
  }

  /// A get that says nothing about whether the key has a record.
  void lookUp() {
    append(TraceOperation.GET, 0, 0);
  }

  /// A get that returned a value of this size in the source.
  void hit(int valueBytes) {
    scanStarts.remove(key);
    if (isUnnamed()) {
      rangeScans.onOlderRecord();
      preload(valueBytes);
    } else if (!isStored()) {
      note("differs: recorded hit that misses in the replay");
    }
    resolveSize(valueBytes, "assumed: key read first exists, with the size of a later hit");
    isEvicted[key] = false;
    append(TraceOperation.GET, 0, 0);
  }

  /// A get that found nothing in the source.
  void miss() {
    if (scanStarts.contains(key)) {
      makePosition("a get misses it");
    }
    if (isStored()) {
      note("differs: recorded miss that hits in the replay");
    }
    isEvicted[key] = true;
    append(TraceOperation.GET, 0, 0);
  }

  void put(int valueBytes, long ttlMillis) {
    if (scanStarts.contains(key)) {
      note("warning: start keys that a scan names before their first put are preloaded, so data size, amplification "
          + "and the cost of scans are unreliable unless they are records (in CSV, a row get,KEY,0 marks a key "
          + "without one)");
    }
    resolveGivenSize();
    resolveSize(valueBytes, "assumed: key read first exists, with the size of its first put");
    recordedPuts.accept(valueBytes);
    hashes.remove(key);
    store(valueBytes, ttlMillis);
  }

  /// The known fields of the key's hash, to be changed and given to [#putHash]; none if it has no record.
  Map<String, Integer> fields() {
    return exists() && hashes.containsKey(key) ? hashes.get(key) : new HashMap<>();
  }

  void putHash(Map<String, Integer> fields, int valueBytes, long ttlMillis) {
    put(valueBytes, ttlMillis);
    if (!fields.isEmpty()) {
      hashes.put(key, fields);
      // Forget expired hashes, after about as much work as that takes.
      bytesUntilSweep -= valueBytes;
      if (bytesUntilSweep < 0) {
        hashes.keySet().removeIf(each -> writer.valueBytes(each, nowMicros()) == Trace.ABSENT);
        bytesUntilSweep = SWEEP_BYTES + 100L * hashes.size();
      }
    }
  }

  /// A put of the present value with another TTL. Its size may be a guess, so it stays out of later guesses.
  void rewrite(long ttlMillis) {
    int valueBytes = valueBytes(typicalValueBytes());
    resolveSize(valueBytes, "assumed: a TTL change rewrites a value of unknown size, guessed from earlier puts "
        + "(--value-bytes)");
    store(valueBytes, ttlMillis);
  }

  private void store(int valueBytes, long ttlMillis) {
    if (ttlMillis > TraceWriter.MAX_MILLIS) {
      note("mapped: TTL shortened to 100 years");
    }
    isEvicted[key] = false;
    isAssumed[key] = false;
    index();
    append(TraceOperation.PUT, valueBytes, Math.min(ttlMillis, TraceWriter.MAX_MILLIS));
  }

  /// Whether a write that needs the record to exist, or not to exist, takes place. If that is unknown, it does.
  boolean allows(boolean mustExist) {
    return isUnknown() || isAssumed[key] || exists() == mustExist;
  }

  /// A conditional write: a put if its condition holds, otherwise a get.
  void putIf(String name, boolean mustExist, int valueBytes, long ttlMillis) {
    if (allows(mustExist)) {
      note("mapped: " + name + " to put (condition holds)");
      put(valueBytes, ttlMillis);
    } else {
      note("mapped: " + name + " to get (condition fails)");
      get();
    }
  }

  /// A read-modify-write that creates a missing record and keeps the TTL. A new key starts without a record.
  void update(String name, int valueBytes) {
    update(name, Map.of(), valueBytes);
  }

  /// The same for a hash that now has these fields.
  void update(String name, Map<String, Integer> fields, int valueBytes) {
    note("mapped: " + name + " to get and put");
    lookUp();
    putHash(fields, valueBytes, remainingTtlMillis());
  }

  void delete() {
    if (scanStarts.contains(key)) {
      scanStarts.remove(key);
      deletedStarts.set(key);
      resolveGivenSize();
    }
    isAssumed[key] = false;
    hashes.remove(key);
    append(TraceOperation.DELETE, 0, 0);
  }

  /// A delete in a source whose clients delete what they have stored, perhaps before the trace began.
  void deleteExisting() {
    deletedFirst.set(key, deletedFirst.get(key) || isUnknown());
    assumeExists();
    delete();
  }

  /// Deletes each record of a namespace, or of all if that is negative.
  void flush(int namespace) {
    sortedKeys().forEach((each, keys) -> {
      if (namespace < 0 || namespace == each) {
        deleteAll(keys);
      }
    });
    flushed.add(namespace);
  }

  /// Deletes each known record from one key of `bytes` up to, but without, another.
  void deleteRange(int namespace, byte[] bytes, int from, int fromEnd, int to, int toEnd) {
    byte[] first = Arrays.copyOf(keyBytes, encode(namespace, bytes, from, fromEnd));
    byte[] end = Arrays.copyOf(keyBytes, encode(namespace, bytes, to, toEnd));
    if (Arrays.compareUnsigned(first, end) >= 0) {
      return;
    }
    if (sortedKeys().containsKey(namespace)) {
      deleteAll(sortedKeys().get(namespace).subMap(first, end));
    }
    deletedRanges.add(first, end);
  }

  private void deleteAll(Map<byte[], Integer> keys) {
    for (int each : keys.values()) {
      key = each;
      // A range does not name its keys, and the delete of a start key could not be taken back later.
      if (scanStarts.contains(key) && isPrefixOfNextRecord()) {
        makePosition(AS_PREFIX);
      }
      if (isStored()) {
        delete();
      }
    }
    keys.clear();
  }

  private boolean isPrefixOfNextRecord() {
    byte[] start = writer.keyBytes(key);
    NavigableMap<byte[], Integer> keys = Objects.requireNonNull(sortedKeys().get(namespaces[key]));
    return key == emptyKey || ScanStarts.isPrefixOfAny(start, keys);
  }

  private Map<Integer, NavigableMap<byte[], Integer>> sortedKeys() {
    if (sortedKeys == null) {
      sortedKeys = new TreeMap<>();
      for (key = 0; key < writer.keyCount(); key++) {
        index();
      }
    }
    return sortedKeys;
  }

  private void index() {
    if (sortedKeys != null) {
      sortedKeys.computeIfAbsent(namespaces[key], _ -> new TreeMap<>(Arrays::compareUnsigned)).put(writer.keyBytes(key), key);
    }
  }

  /// A scan from a key that may be a record or only a position; the rest of the trace decides.
  void scan(int records) {
    if (isUnknown()) {
      preloadUnsized();
      scanStarts.add(key);
    }
    append(TraceOperation.SCAN, records, 0);
  }

  /// A scan of the records from the selected key, which `bytes` has too, up to but without another; at most `limit`.
  void scanRange(byte[] bytes, int from, int fromEnd, int to, int toEnd, int limit) {
    int start = key;
    int namespace = namespaces[start];
    byte[] first = Arrays.copyOf(keyBytes, encode(namespace, bytes, from, fromEnd));
    byte[] end = Arrays.copyOf(keyBytes, encode(namespace, bytes, to, toEnd));
    NavigableMap<byte[], Integer> keys = Objects.requireNonNull(sortedKeys().get(namespace));
    int count = rangeScans.count(keys, first, end, limit, this::isLive);
    if (olderRecords != null) {
      note("warning: the source had records before the trace, but a scan with an end key counts only the records that "
          + "a row names, so scans may be too short (a column scan_length gives their lengths)");
    }
    note(count == 0 ? "mapped: scan of a range without a known record to a scan of 1 record"
        : "mapped: end key of a scan to the number of known records before it");
    key = start;
    boolean isUnnamed = isUnnamed();
    int longest = Math.min(limit, ImportOptions.MAX_SCAN_LENGTH);
    append(TraceOperation.SCAN, Math.clamp(Math.round(count / options.sample()), 1, longest), 0);
    if (isUnnamed) {
      rangeStarts.add(key);
    }
  }

  private boolean isLive(int number) {
    if (olderRecords != null && !writer.isWritten(number)) {
      return olderRecords.get(number);
    }
    return writer.valueBytes(number, nowMicros()) != Trace.ABSENT;
  }

  /// A scan in a source whose clients start at a record.
  void scanFromRecord(int records) {
    assumeExists();
    append(TraceOperation.SCAN, records, 0);
  }

  /// A scan whose length the source does not show.
  void seek(String name) {
    note("mapped: " + name + " to a forward scan of " + options.scanLength() + " records (--scan-length)");
    scan(options.scanLength());
  }

  void preload(int valueBytes) {
    writer.preload(key, valueBytes);
    index();
  }

  private void append(TraceOperation operation, int size, long ttlMillis) {
    rangeStarts.remove(key);
    writer.append(nowMicros(), operation, key, size, ttlMillis);
  }

  /// Whether the source has a record of the key, as far as the trace shows.
  boolean exists() {
    return isStored() && !isEvicted[key];
  }

  private boolean isStored() {
    return writer.valueBytes(key, nowMicros()) != Trace.ABSENT;
  }

  /// The size of the key's value, or `fallback` if it has none or the size is unknown.
  int valueBytes(int fallback) {
    return exists() && !isUnsized[key] ? writer.valueBytes(key, nowMicros()) : fallback;
  }

  /// The best guess so far for a value size that the source does not show.
  int typicalValueBytes() {
    return Objects.requireNonNullElse(options.valueBytes(),
        recordedPuts.getCount() == 0 ? fallbackValueBytes : (int) Math.round(recordedPuts.getAverage()));
  }

  /// Sets that guess for a trace without puts.
  void fallbackValueBytes(int valueBytes) {
    fallbackValueBytes = valueBytes;
  }

  long remainingTtlMillis() {
    return writer.remainingTtlMillis(key, nowMicros());
  }

  /// The size of the key's value, guessed if the source has not shown it.
  int assumedValueBytes() {
    resolveTypicalSize();
    return valueBytes(0);
  }

  private void assumeExists() {
    if (isUnknown()) {
      preloadUnsized();
    }
    scanStarts.remove(key);
    resolveGivenSize();
  }

  private void preloadUnsized() {
    rangeScans.onOlderRecord();
    preload(0);
    isUnsized[key] = true;
    isAssumed[key] = true;
  }

  /// Takes back the record that was assumed for a start key.
  private void makePosition(String reason) {
    rangeScans.onOlderRecord();
    writer.cancelPreload(key);
    scanStarts.remove(key);
    isUnsized[key] = false;
    isAssumed[key] = false;
    note("mapped: start key of a scan to a position, as " + reason);
  }

  private void resolveGivenSize() {
    if (isUnsized[key] && options.valueBytes() != null) {
      resolveTypicalSize();
    }
  }

  private void resolveTypicalSize() {
    int bytes = typicalValueBytes();
    resolveSize(bytes, "assumed: key read first exists, with a value of " + bytes + " B (--value-bytes)");
  }

  private void resolveSize(int valueBytes, String assumption) {
    if (isUnsized[key]) {
      isUnsized[key] = false;
      preload(valueBytes);
      String subject = scanStarts.contains(key) || deletedStarts.get(key) ? "start key of a scan"
          : deletedFirst.get(key) ? "key deleted first" : "key read first";
      note(assumption.replace("key read first", subject));
      scanStarts.remove(key);
    }
  }

  /// Decides about the start keys that no get, put or delete has named.
  private void resolveScanStarts() {
    BitSet prefixes = ScanStarts.prefixes(scanStarts, writer);
    if (emptyKey >= 0 && scanStarts.contains(emptyKey)) {
      prefixes.set(emptyKey);
    }
    for (key = prefixes.nextSetBit(0); key >= 0; key = prefixes.nextSetBit(key + 1)) {
      makePosition(AS_PREFIX);
    }
    // Without puts, the start keys are the only sign of the source's records.
    if (!scanStarts.isEmpty() && recordedPuts.getCount() > 0) {
      notes.put("warning: start keys that only scans name are preloaded, so data size, amplification and the cost of "
          + "scans are unreliable unless they are records (in CSV, a row get,KEY,0 marks a key without one)",
          scanStarts.stream().mapToLong(writer::uses).sum());
    }
  }

  void finish(String fileName) {
    if (isEmpty()) {
      throw new IllegalArgumentException(fileName + ": no get, put, delete or scan"
          + (options.sample() < 1 ? " in the sample; raise --sample" : " to import"));
    }
    resolveScanStarts();
    if (needsSecondPass()) {
      return;
    }
    rangeScans.finish(fileName);
    if (options.sample() < 1 && sourceOperations.keySet().stream().anyMatch(SCAN_NAME.asMatchPredicate())) {
      note("warning: a sample keeps a scan only with its start key, and at its full length, so the number and the "
          + "cost of scans are unreliable");
    }
    for (key = 0; key < isUnsized.length; key++) {
      if (isUnsized[key]) {
        resolveTypicalSize();
      }
    }
    writer.finish(options.sample(), sourceOperations, notes);
  }
}
