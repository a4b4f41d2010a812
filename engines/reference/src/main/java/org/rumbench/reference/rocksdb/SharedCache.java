package org.rumbench.reference.rocksdb;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.agrona.BitUtil;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.Cache;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.WriteBufferManager;

/// One LRU cache for blocks and blobs, to which the memtables can be charged too. One owner.
///
/// The Java binding can neither set a blob cache nor keep all table options beside a cache of ours. The C API in the
/// same library can, and its handles of options and caches have the layout of the binding's.
@SuppressWarnings("restricted")
final class SharedCache implements AutoCloseable {
  /// RocksDB charges memtables in entries of this size.
  private static final long CHARGE_BYTES = 256 << 10;
  /// Each shard has its own capacity, which those entries would overrun in a small one.
  private static final long MIN_SHARD_BYTES = 16 << 20;
  private static final int MAX_SHARD_BITS = 6;
  /// RocksDB's default, which the binding's constructors lack.
  private static final double HIGH_PRIORITY_SHARE = 0.5;

  private final Cache cache;
  private final WriteBufferManager memtables;

  /// `flushBytes` is `db_write_buffer_size`.
  SharedCache(long capacityBytes, long flushBytes) {
    int shardBits = Math.clamp(Math.getExponent(capacityBytes / (double) MIN_SHARD_BYTES), 0, MAX_SHARD_BITS);
    cache = new LRUCache(capacityBytes, shardBits, false, HIGH_PRIORITY_SHARE);
    memtables = new WriteBufferManager(flushBytes, cache);
  }

  /// What is left of the cache's `usageBytes` without the charge for the memtables.
  static long withoutMemtables(long usageBytes, long memtableBytes) {
    return Math.max(0, usageBytes - BitUtil.align(memtableBytes, CHARGE_BYTES));
  }

  /// Makes it the block cache of `options`, which keep the table options of `resolved`.
  void hold(Options options, ResolvedOptions resolved, boolean chargesMemtables, boolean holdsBlobs) {
    if (chargesMemtables) {
      options.setWriteBufferManager(memtables);
    }
    if (holdsBlobs) {
      holdBlobs(cache, options);
    }
    options.setTableFormatConfig(new BlockBasedTableConfig().setBlockCache(cache));
    String tables = resolved.written().section(OptionSection.TABLES).entrySet().stream()
        .filter(option -> !option.getKey().equals("block_cache"))
        .map(option -> option.getKey() + "=" + option.getValue())
        .collect(Collectors.joining(";", "block_based_table_factory={", "}"));
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment error = arena.allocate(ADDRESS);
      long handle = options.getNativeHandle();
      call("rocksdb_get_options_from_string", handle, arena.allocateFrom(tables).address(), handle, error.address());
      MemorySegment message = error.get(ADDRESS, 0);
      if (message.address() != 0) {
        throw refusal(message.reinterpret(Integer.MAX_VALUE).getString(0));
      }
    }
  }

  static void holdBlobs(Cache cache, Options options) {
    call("rocksdb_options_set_blob_cache", options.getNativeHandle(), cache.getNativeHandle());
  }

  private static void call(String name, Long... pointers) {
    MemorySegment symbol = SymbolLookup.loaderLookup().find(name).orElseThrow(() -> refusal("it lacks " + name));
    MemoryLayout[] parameters = Collections.nCopies(pointers.length, JAVA_LONG).toArray(MemoryLayout[]::new);
    MethodHandle function = Linker.nativeLinker().downcallHandle(symbol, FunctionDescriptor.ofVoid(parameters));
    try {
      function.invokeWithArguments(List.of(pointers));
    } catch (Throwable e) {
      throw new AssertionError("a native call throws nothing", e);
    }
  }

  private static IllegalArgumentException refusal(String reason) {
    return new IllegalArgumentException(
        "this RocksDB cannot share its cache (" + reason + "); set sharedCache=false, and a smaller blockCacheBytes");
  }

  @Override
  public void close() {
    memtables.close();
    cache.close();
  }
}
