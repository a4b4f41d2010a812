package org.rumbench.result;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The RUM overheads of one layer over one window; every ratio stands beside its two terms.
///
/// @param layer boundary.
/// @param point warmUp (after the same work for every design), burst (end of the last phase) or settled (after draining).
/// @param write update overhead; absent where the store does not count all that it writes.
/// @param read read overhead; absent where the store does not count what its reads do.
/// @param space space overhead.
/// @param memory memory overhead; absent where the store does not tell it. At the point warmUp of an ageing, it is the
///     mean over the counted overwrites, except in older runs.
/// @param tableWrites update overhead without the commit log, of stores that do not count theirs; absent for all others.
/// @param tableReads read overhead without memtables, of the same stores; absent for all others.
/// @param steady the counted part of the window; only at the engines and the point warmUp, of an aged store.
/// @param scanCycles the counted scans; only at the engines and the point warmUp, of an aged store that is scanned and
///     hardly written.
/// @param diskReads the reads that reached a disk; only at the engines of a simulation with a modelled device, and
///     absent in older runs.
public record Amplification(
    Layer layer,
    String point,
    @Nullable WriteAmplification write,
    @Nullable ReadAmplification read,
    SpaceAmplification space,
    @Nullable MemoryOverhead memory,
    @Nullable TableWrites tableWrites,
    @Nullable TableReads tableReads,
    @Nullable SteadyWindow steady,
    @Nullable ScanCycles scanCycles,
    @Nullable DiskReads diskReads) {

  /// Without a steady window.
  public Amplification(
      Layer layer, String point, @Nullable WriteAmplification write, @Nullable ReadAmplification read,
      SpaceAmplification space, @Nullable MemoryOverhead memory, @Nullable TableWrites tableWrites,
      @Nullable TableReads tableReads) {
    this(layer, point, write, read, space, memory, tableWrites, tableReads, null, null, null);
  }

  /// Point at the end of the last phase, background work still owed.
  public static final String BURST = "burst";

  /// Point after all background work owed was done.
  public static final String SETTLED = "settled";

  /// Returns the amplification whose write part comes from the ledger sections of this layer and point.
  public static Amplification of(
      Layer layer, String point, List<LedgerSection> ledger, ReadAmplification read, SpaceAmplification space,
      MemoryOverhead memory) {
    return new Amplification(layer, point, WriteAmplification.of(layer, point, ledger), read, space, memory, null, null);
  }

  /// Returns the amplification of a store that counts only what it does with its tables.
  public static Amplification ofTables(
      Layer layer, String point, TableWrites writes, TableReads reads, SpaceAmplification space) {
    return new Amplification(layer, point, null, null, space, null, writes, reads);
  }

  /// Returns this with the space that was sampled during its window.
  public Amplification withSampled(@Nullable SampledSpace sampled) {
    return new Amplification(layer, point, write, read, new SpaceAmplification(space.allocatedBytes(),
        space.liveBytes(), space.indeterminateBytes(), space.allocatedOverLiveRatio(), sampled), memory, tableWrites,
        tableReads, steady, scanCycles, diskReads);
  }

  /// Returns this with the scans that were counted between overwrites.
  public Amplification withScanCycles(ScanCycles cycles) {
    return new Amplification(
        layer, point, write, read, space, memory, tableWrites, tableReads, steady, cycles, diskReads);
  }

  /// Returns this with another memory overhead.
  public Amplification withMemory(MemoryOverhead mean) {
    return new Amplification(
        layer, point, write, read, space, mean, tableWrites, tableReads, steady, scanCycles, diskReads);
  }

  /// Returns this with the reads that reached a disk.
  public Amplification withDiskReads(@Nullable DiskReads reads) {
    return new Amplification(
        layer, point, write, read, space, memory, tableWrites, tableReads, steady, scanCycles, reads);
  }

  /// Returns this with the write amplification and the mean space of a steady window.
  public Amplification withSteady(SteadyWindow window, List<LedgerSection> ledger) {
    WriteAmplification steadyWrite =
        write == null ? null : write.withSteady(window, WriteAmplification.of(Layer.ENGINE, point, ledger));
    Amplification result = new Amplification(layer, point, steadyWrite, read, space, memory, tableWrites, tableReads,
        layer == Layer.ENGINE ? window : null, scanCycles, diskReads);
    SampledSpace sampled = space.sampled();
    WindowBlock whole = window.whole();
    return sampled == null ? result : result.withSampled(new SampledSpace(
        sampled.samples(), whole.usedBytes().mean(), sampled.meanReservedBytes(), whole.liveBytes().mean()));
  }

  /// The write amplification by which designs are compared ([WriteAmplification#perClientByte]); null where it was not
  /// counted.
  public @Nullable Double writtenPerClientByte() {
    return write == null ? null : write.perClientByte();
  }
}
