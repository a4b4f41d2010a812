package org.rumbench.lsm;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.rumbench.engine.DataProfile;
import org.rumbench.engine.budget.BudgetOptions;
import org.rumbench.engine.cost.BackgroundReads;
import org.rumbench.engine.cost.CacheModel;
import org.rumbench.engine.cost.CacheModel.Reads;
import org.rumbench.engine.cost.Costs;
import org.rumbench.engine.cost.Traffic;
import org.rumbench.lsm.cost.TreeLoad;
import org.rumbench.lsm.cost.TreeModel;
import org.rumbench.lsm.table.Compression;
import org.rumbench.lsm.table.IndexKind;
import org.rumbench.lsm.tree.LsmOptions;
import org.rumbench.lsm.tree.MemoryTarget;

/// Converts the entries of a [TreeModel] to bytes on disk and in memory.
public final class TreeCosts {
  /// What a two-level index keeps in memory per data block: its offset.
  private static final int PAGED_INDEX_ENTRY_BYTES = 4;

  private final LsmOptions options;
  private final Traffic traffic;
  private final TreeForecast sizes;
  private final TreeLoad load;
  private final TreeModel model;
  private final MemoryTarget memory;

  /// A tree whose entries have values of `valueBytes`: the user's values, or pointers to them.
  public TreeCosts(LsmOptions options, Traffic traffic, int valueBytes, Function<TreeLoad, TreeModel> compaction) {
    this(options, traffic, valueBytes, Long.MAX_VALUE, compaction);
  }

  /// The same for a tree that flushes a memtable after `maxBufferEntries` at the latest.
  public TreeCosts(
      LsmOptions options, Traffic traffic, int valueBytes, long maxBufferEntries,
      Function<TreeLoad, TreeModel> compaction) {
    if (options.tables().index() != IndexKind.BLOCK) {
      throw new IllegalArgumentException("the cost model needs index=auto or block");
    }
    if (!options.hasModelledTables() || options.periodicCompactionMillis() > 0 || options.compactionBytesPerSecond() > 0) {
      throw new IllegalArgumentException(
          "the cost model needs alignBlocks=false, bloomBitsPerLevel=none, periodicCompactionMillis=0 and no rate limit");
    }
    DataProfile data = traffic.data();
    this.options = options;
    this.traffic = traffic;
    this.memory = new MemoryTarget(options);
    this.sizes =
        new TreeForecast(options, new DataProfile(data.records(), data.keyBytes(), valueBytes, data.overwrites()));
    TreeLoad plain = sizes.load();
    // Pointers do not compress, and neither do memtables and the WAL.
    boolean isCompressed = options.tables().compression() != Compression.NONE && valueBytes == data.valueBytes();
    this.load = new TreeLoad(plain.keys(), plain.entryBytes() - (isCompressed ? valueBytes * traffic.compressibility() : 0),
        plain.tableBytes(), Math.min(plain.bufferEntries(), maxBufferEntries), plain.falsePositives());
    this.model = compaction.apply(load);
  }

  /// The tree in entries.
  public TreeModel model() {
    return model;
  }

  /// The costs of the tree and its WAL.
  public Costs costs() {
    double fullBytes = load.bufferEntries() * sizes.logBytes();
    double peakBytes = (options.maxImmutableMemtables() + 1) * Math.max((double) options.logReserveBytes(), fullBytes);
    return costsWithLog(1, sizes.logBytes(), fullBytes / 2, peakBytes, List.of());
  }

  /// The costs of the tree and another log, if each write causes `insertsPerWrite` inserts into the tree, and a get
  /// also reads from `logZones`.
  public Costs costsWithLog(
      double insertsPerWrite, double logBytesPerWrite, double meanLogBytes, double peakLogBytes,
      List<CacheModel.Zone> logZones) {
    // In steady state, a compaction reads each byte of a table once.
    double tableBytesPerWrite = insertsPerWrite * model.writtenPerWrite() * load.entryBytes();
    double logFills =
        logZones.isEmpty() ? 0 : CacheModel.fillingReads(logBytesPerWrite, logZones.getFirst().readBytes());
    Reads reads = readsPerGet(logZones, CacheModel.fillingReads(tableBytesPerWrite, blockBytes()), logFills);
    return new Costs(logBytesPerWrite + tableBytesPerWrite, reads.count(),
        meanLogBytes + model.meanEntries() * load.entryBytes(), peakLogBytes + model.peakEntries() * load.entryBytes(),
        residentBytes(model.finalEntries()),
        memory.memtableBytes() + memory.minCacheBytes() + residentBytes(model.peakEntries()), "",
        new BackgroundReads(tableBytesPerWrite, 0), reads.bytesEach());
  }

  private Reads readsPerGet(List<CacheModel.Zone> logZones, double treeFills, double logFills) {
    double falsePositives = (model.runs() - 1 + traffic.absentShare()) * load.falsePositives();
    double usedBytes = memory.memtableBytes() + residentBytes(model.meanEntries());
    if (logZones.isEmpty() || blockCacheBytes() <= BudgetOptions.MIN_BLOCK_CACHE_BYTES) {
      List<CacheModel.Zone> zones = Stream.concat(zones().stream(), logZones.stream()).toList();
      // A paged index misses about as often as the data block behind it.
      double indexReads = pagedShare() == 0
          ? 0
          : pagedShare() * CacheModel.reads(traffic, zones(), usedBytes, falsePositives, treeFills).count();
      return CacheModel.reads(traffic, zones, usedBytes, falsePositives, treeFills + logFills)
          .plus(new Reads(indexReads, indexReads * CacheModel.PAGE_BYTES));
    }
    // The tree has the block cache, and the log the memory that is left.
    double besideLogBytes = usedBytes + Math.min(blockCacheBytes(), meanTableBytes());
    return CacheModel.reads(traffic, zones(), traffic.memoryBytes() - blockCacheBytes(), falsePositives, treeFills)
        .plus(CacheModel.reads(traffic, logZones, besideLogBytes, 0, logFills));
  }

  /// The size of a data block in its file.
  public double blockBytes() {
    return sizes.blockEntries() * load.entryBytes();
  }

  /// The share of the tree's blocks that are in no cache, if nothing but the tree is read.
  public double uncachedShare() {
    double freeBytes = traffic.memoryBytes() - memory.memtableBytes() - residentBytes(model.meanEntries());
    return Math.clamp(1 - freeBytes / meanTableBytes(), 0, 1);
  }

  private double blockCacheBytes() {
    return (double) memory.cacheBytes((long) residentBytes(model.meanEntries()));
  }

  private double meanTableBytes() {
    return model.meanEntries() * load.entryBytes();
  }

  /// The indexes and filters in memory.
  private double residentBytes(double entries) {
    return Math.clamp((double) memory.maxResidentBytes(),
        bytesWith(PAGED_INDEX_ENTRY_BYTES, entries), bytesWith(MemoryTarget.BLOCK_INDEX_ENTRY_BYTES, entries));
  }

  /// The share of the blocks that have a two-level index.
  private double pagedShare() {
    double entries = model.meanEntries();
    double wholeBytes = bytesWith(MemoryTarget.BLOCK_INDEX_ENTRY_BYTES, entries);
    double pageableBytes = wholeBytes - bytesWith(PAGED_INDEX_ENTRY_BYTES, entries);
    return (wholeBytes - residentBytes(entries)) / Math.max(1, pageableBytes);
  }

  private double bytesWith(int indexEntryBytes, double entries) {
    return entries * (indexEntryBytes / sizes.blockEntries() + sizes.filterBits() / Byte.SIZE);
  }

  private List<CacheModel.Zone> zones() {
    double entryBytes = load.entryBytes();
    double blockBytes = blockBytes();
    List<CacheModel.Zone> zones = new ArrayList<>();
    double age = Math.min((double) load.bufferEntries(), traffic.writes()) / 2;
    for (TreeModel.Level level : model.upper()) {
      double end = Math.min(age + level.writes(), traffic.writes() / 2);
      zones.add(new CacheModel.Zone(age, end, level.entries() * entryBytes, level.tableAge(), entryBytes, blockBytes));
      age = end;
    }
    zones.add(new CacheModel.Zone(
        age, Double.POSITIVE_INFINITY, load.keys() * entryBytes, model.sweepWrites() / 2, entryBytes, blockBytes));
    return zones;
  }
}
