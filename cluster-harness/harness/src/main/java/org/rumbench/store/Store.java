package org.rumbench.store;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A key-value store of one design on a directory: a single engine, or a cluster inside this JVM.
///
/// ```java
/// try (Store store = Store.open("leveled", Path.of("data"))) {
///   store.put("portugal", "Lisbon");
///   IO.println(store.get("portugal").orElseThrow());
/// }
/// ```
///
/// **Threads.** Any thread, also virtual; every call blocks until it is done. Arrays are copied, and stay the
/// caller's.
///
/// **Records.** A key has 1 to 65,535 bytes, and keys are ordered as unsigned bytes. A value has up to 64 MiB; in a
/// cluster, both together are limited by `cluster.maxRecordBytes`. Strings are stored as UTF-8; one with an unpaired
/// surrogate is refused, and so is reading other bytes as a string.
///
/// **Durability.** By default a write survives `kill -9` once it returns, but not a power cut; see the setting
/// `durability`.
///
/// **Full disk.** A store that has filled its disk can be reopened and read, and deletes free its space. A put is
/// refused unless the disk has room for the reserve that this takes: 8 MiB, the memtables and two segments or subtrees,
/// for each engine. A delete is refused if the design cannot reclaim space before the tombstones use up that room.
/// With records larger than `memtableBytes`, an opening can need more room, and its error then says how much to free.
///
/// | Exception | Cause |
/// |---|---|
/// | [IllegalArgumentException] | A wrong design, setting, key or value; a foreign or incomplete directory |
/// | [IllegalStateException] | The store is closed or already open, or the JVM lacks flags, which the message names |
/// | [UnsupportedOperationException] | A scan or a range delete that the design or a cluster lacks |
/// | [org.rumbench.storage.StorageException] | An engine met corruption, a full disk or an I/O error |
/// | [org.rumbench.cluster.client.system.ClusterException] | A request to a cluster failed or timed out |
public sealed interface Store extends AutoCloseable permits EngineStore, ClusterStore {
  /// Opens a single engine with the default settings; see [#open(String, Path, Map)].
  static Store open(String design, Path directory) {
    return open(design, directory, Map.of());
  }

  /// Opens a single engine, and recovers its data. A directory that is absent or empty gets a new store; one that
  /// holds other files, or another design, is refused. So is a store that has lost files, without a change on disk.
  ///
  /// @param design   the name of a design on the class path, as `./rumbench engines` lists them. The test engines are
  ///                 accepted but are no stores: `noop` discards every write; `stall` and `crash` keep nothing on disk.
  /// @param settings as for `--set`: `durability`, `storage`, `mappedLog`, `data.limitMiB`, `memory.budgetMiB`,
  ///                 `engine.DESIGN.OPTION`, and `engine.*.OPTION`, which is ignored if this design lacks the option.
  ///                 Options of other designs are ignored with a warning, so that one map can serve several designs.
  static Store open(String design, Path directory, Map<String, String> settings) {
    return Stores.open(design, "engine", directory, settings);
  }

  /// Starts three nodes with N=3, R=2 and W=2; see [#startCluster(String, Path, Map)].
  static Store startCluster(String design, Path directory) {
    return startCluster(design, directory, Map.of());
  }

  /// Starts a cluster of the design, whose nodes talk over loopback TCP and have their files below `directory`. As
  /// [#open(String, Path, Map)], with the further settings `cluster.*` and `version.mode`. Where keys have siblings, a
  /// get returns the newest and a write replaces all older ones. Throws [IllegalStateException] if the clock is about a
  /// minute or more behind the newest record.
  static Store startCluster(String design, Path directory, Map<String, String> settings) {
    return Stores.open(design, "embedded", directory, settings);
  }

  /// Sets the value of a key. Waits while writes stall.
  void put(byte[] key, byte[] value);

  /// Sets the value of a key.
  default void put(String key, String value) {
    put(Utf8.encode(key, "the key"), Utf8.encode(value, "the value"));
  }

  /// The value of a key; empty if it has none.
  Optional<byte[]> get(byte[] key);

  /// The value of a key; empty if it has none.
  default Optional<String> get(String key) {
    return get(Utf8.encode(key, "the key")).map(value -> Utf8.decode(value, "the stored value"));
  }

  /// Deletes a key, whether it exists or not.
  void delete(byte[] key);

  /// Deletes a key, whether it exists or not.
  default void delete(String key) {
    delete(Utf8.encode(key, "the key"));
  }

  /// Deletes all keys from `from`, or from the first key if that is empty, to before `to`, as one write. Equal bounds
  /// delete nothing, and `to` must not be below `from`. Only a single engine of a design with range deletes has it.
  void deleteRange(byte[] from, byte[] to);

  /// Deletes all keys from `from` to before `to`, in the order of their UTF-8 bytes.
  default void deleteRange(String from, String to) {
    deleteRange(Utf8.encode(from, "the start key"), Utf8.encode(to, "the end key"));
  }

  /// Up to `limit` keys with their values in key order, starting at `from`, or at the first key if that is empty.
  List<Map.Entry<byte[], byte[]>> scan(byte[] from, int limit);

  /// Up to `limit` keys with their values in the order of their UTF-8 bytes, starting at `from`.
  default List<Map.Entry<String, String>> scan(String from, int limit) {
    return scan(Utf8.encode(from, "the start key"), limit).stream()
        .map(entry -> Map.entry(
            Utf8.decode(entry.getKey(), "a stored key"), Utf8.decode(entry.getValue(), "a stored value")))
        .toList();
  }

  /// Flushes, and finishes the compactions, merges and value-log GC that are due, so that [#bytes] includes their cost.
  /// Calls of other threads may wait meanwhile.
  void settle();

  /// What the store has written and read since it was opened; of a cluster, the sum over its nodes.
  ///
  /// A single `sqlite`, `mvstore` or `native` engine without counters of its own reports the kernel's count for the
  /// whole process. That includes all other I/O of this JVM, also that of other stores.
  ByteCounts bytes();

  /// Closes it and fsyncs its files: the next opening finds every write that has returned, whatever the durability.
  /// Idempotent.
  @Override
  void close();
}
