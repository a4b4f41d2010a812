package org.rumbench.lsm;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.rumbench.engine.DataProfile;
import org.rumbench.engine.cost.BackgroundReads;
import org.rumbench.engine.cost.CacheModel;
import org.rumbench.engine.cost.Costs;
import org.rumbench.engine.cost.Traffic;
import org.rumbench.lsm.cost.TreeLoad;
import org.rumbench.lsm.cost.TreeModel;
import org.rumbench.lsm.table.Compression;
import org.rumbench.lsm.table.IndexKind;
import org.rumbench.lsm.tree.LsmOptions;

/// Converts the entries of a [TreeModel] to bytes on disk and in memory.
public final class TreeCosts {
  /// Per data block, besides its last key: the key's offset and prefix, and the block's offset.
  private static final int INDEX_ENTRY_BYTES = 20;

  private final LsmOptions options;
  private final Traffic traffic;
  private final TreeForecast sizes;
  private final TreeLoad load;
  private final TreeModel model;

  /// A tree whose entries have values of `valueBytes`: the user's values, or pointers to them.
  public TreeCosts(LsmOptions options, Traffic traffic, int valueBytes, Function<TreeLoad, TreeModel> compaction) {
    if (options.tables().index() != IndexKind.BLOCK) {
      throw new IllegalArgumentException("the cost model needs index=block");
    }
    if (!options.hasModelledTables() || options.periodicCompactionMillis() > 0 || options.compactionBytesPerSecond() > 0) {
      throw new IllegalArgumentException(
          "the cost model needs alignBlocks=false, bloomBitsPerLevel=none, periodicCompactionMillis=0 and no rate limit");
    }
    DataProfile data = traffic.data();
    this.options = options;
    this.traffic = traffic;
    this.sizes =
        new TreeForecast(options, new DataProfile(data.records(), data.keyBytes(), valueBytes, data.overwrites()));
    TreeLoad plain = sizes.load();
    // Pointers do not compress, and neither do memtables and the WAL.
    boolean isCompressed = options.tables().compression() != Compression.NONE && valueBytes == data.valueBytes();
    this.load = new TreeLoad(plain.keys(), plain.entryBytes() - (isCompressed ? valueBytes * traffic.compressibility() : 0),
        plain.tableBytes(), plain.bufferEntries(), plain.falsePositives());
    this.model = compaction.apply(load);
  }

  /// The tree in entries.
  public TreeModel model() {
    return model;
  }

  /// The costs of the tree and its WAL.
  public Costs costs() {
    double walBytes = Math.max((double) options.logReserveBytes(), load.bufferEntries() * sizes.logBytes());
    return costsWithLog(1, sizes.logBytes(), walBytes, (options.maxImmutableMemtables() + 1) * walBytes, List.of());
  }

  /// The costs of the tree and another log, if each write causes `insertsPerWrite` inserts into the tree, and a get
  /// also reads from `logZones`.
  public Costs costsWithLog(
      double insertsPerWrite, double logBytesPerWrite, double meanLogBytes, double peakLogBytes,
      List<CacheModel.Zone> logZones) {
    double indexBytesPerEntry =
        (INDEX_ENTRY_BYTES + traffic.data().keyBytes()) / sizes.blockEntries() + sizes.filterBits() / Byte.SIZE;
    double bufferBytes = (options.maxImmutableMemtables() + 2.0) * options.memtableBytes();
    double fileReads = CacheModel.fileReadsPerGet(traffic, Stream.concat(zones().stream(), logZones.stream()).toList(),
        bufferBytes + model.meanEntries() * indexBytesPerEntry,
        (model.runs() - 1 + traffic.absentShare()) * load.falsePositives());
    // In steady state, a compaction reads each byte of a table once.
    double tableBytesPerWrite = insertsPerWrite * model.writtenPerWrite() * load.entryBytes();
    return new Costs(logBytesPerWrite + tableBytesPerWrite, fileReads,
        meanLogBytes + model.meanEntries() * load.entryBytes(), peakLogBytes + model.peakEntries() * load.entryBytes(),
        model.finalEntries() * indexBytesPerEntry,
        bufferBytes + options.blockCacheBytes() + model.peakEntries() * indexBytesPerEntry, "",
        new BackgroundReads(tableBytesPerWrite, 0));
  }

  /// The size of all tables, on average.
  public double meanTableBytes() {
    return model.meanEntries() * load.entryBytes();
  }

  private List<CacheModel.Zone> zones() {
    double entryBytes = load.entryBytes();
    double blockBytes = sizes.blockEntries() * entryBytes;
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
