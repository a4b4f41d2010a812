package org.rumbench.analysis.metric;

import static org.rumbench.analysis.metric.CellValues.engine;
import static org.rumbench.analysis.metric.CellValues.mebibytes;
import static org.rumbench.analysis.metric.CellValues.memory;
import static org.rumbench.analysis.metric.CellValues.optional;
import static org.rumbench.analysis.metric.CellValues.reads;
import static org.rumbench.analysis.metric.CellValues.response;
import static org.rumbench.analysis.metric.CellValues.write;
import static org.rumbench.analysis.metric.MetricWords.PER_REPLICA;
import static org.rumbench.result.Direction.HIGHER;
import static org.rumbench.result.Direction.LOWER;
import static org.rumbench.result.MetricKind.COUNT;
import static org.rumbench.result.MetricKind.LATENCY;
import static org.rumbench.result.MetricKind.TIMED;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.analysis.statistics.MedianInterval;
import org.rumbench.result.Aggregation;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.DiskReads;
import org.rumbench.result.ForecastFigure;
import org.rumbench.result.ForecastKind;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerRow;
import org.rumbench.result.MemoryOverhead;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.PairedFigure;
import org.rumbench.result.PairedStatistic;
import org.rumbench.result.PairedValue;
import org.rumbench.result.Phase;
import org.rumbench.result.Ratio;
import org.rumbench.result.ReadAmplification;
import org.rumbench.result.SpaceUse;
import org.rumbench.result.TableReads;
import org.rumbench.result.TableWrites;

/// A metric: its definition, and how to read its value from a cell. The constants are the core metrics, which any cell
/// may have; [MetricCatalogue] adds those of studies. Immutable. Metrics with equal keys and units are equal.
public final class Metric {
  /// In declaration order, which is the column order of `summary.csv`.
  private static final List<Metric> CORE = new ArrayList<>();

  /// Closed-loop rate.
  public static final Metric MAX_THROUGHPUT = paired(
      MetricSpec.of("max-throughput", "Throughput, max phase", "op/s", HIGHER, TIMED).inPhase(Phase.MAX),
      PairedFigure.THROUGHPUT, 1)
      .titled("Throughput").about(Topic.THROUGHPUT);
  /// Rate of loading, background work included.
  public static final Metric LOAD_THROUGHPUT = core("load-throughput", MetricFamily.LOAD_THROUGHPUT,
      "Throughput, load phase", "op/s", HIGHER, TIMED, Phase.LOAD,
      CellValues::settledRate)
      .titled("Load throughput");
  /// The offered rate of the open loop, as far as it was answered.
  public static final Metric RUN_THROUGHPUT = core("run-throughput", MetricFamily.OPEN_LOOP_THROUGHPUT,
      "Offered rate that was answered, run phase", "op/s", HIGHER, TIMED, Phase.RUN,
      phase -> OptionalDouble.of(phase.answeredOperationsPerSecond()))
      .titled("Offered rate").withUnits("op/s answered", "op/s answered");
  /// Median response of reads: read, else scan.
  public static final Metric READ_P50 =
      percentile("read-p50", "Read response p50", OperationGroup.READS, PairedStatistic.P50);
  /// 99th percentile of the response of reads: read, else scan.
  public static final Metric READ_P99 =
      percentile("read-p99", "Read response p99", OperationGroup.READS, PairedStatistic.P99);
  /// 99.9th percentile of the response of reads: read, else scan.
  public static final Metric READ_P999 =
      percentile("read-p999", "Read response p99.9", OperationGroup.READS, PairedStatistic.P999);
  /// Largest response of reads: read, else scan.
  public static final Metric READ_MAX = core("read-max", MetricFamily.OTHER,
      "Read response max", "ms", LOWER, LATENCY, Phase.RUN,
      phase -> response(phase, OperationGroup.READS, 0, LatencySummary::maxNanos));
  /// Median response of updates, else inserts or other writes. An update of one field reads first.
  public static final Metric WRITE_P50 =
      percentile("write-p50", "Update response p50", OperationGroup.WRITES, PairedStatistic.P50);
  /// 99th percentile of the response of updates, else inserts or other writes. An update of one field reads first.
  public static final Metric WRITE_P99 =
      percentile("write-p99", "Update response p99", OperationGroup.WRITES, PairedStatistic.P99);
  /// 99.9th percentile of the response of updates, else inserts or other writes. An update of one field reads first.
  public static final Metric WRITE_P999 =
      percentile("write-p999", "Update response p99.9", OperationGroup.WRITES, PairedStatistic.P999);
  /// Largest response of updates, else inserts or other writes. An update of one field reads first.
  public static final Metric WRITE_MAX = core("write-max", MetricFamily.OTHER,
      "Update response max", "ms", LOWER, LATENCY, Phase.RUN,
      phase -> response(phase, OperationGroup.WRITES, 0, LatencySummary::maxNanos));
  /// 99th percentile of the put alone of updates that read first, from when it was sent.
  public static final Metric PUT_P99 = core("put-p99", MetricFamily.OTHER,
      "Put p99", "ms", LOWER, LATENCY, Phase.RUN,
      phase -> CellValues.millis(phase.latency("UPDATE_PUT", LatencyKind.PROBE).filter(put -> put.supports(0.99)),
          LatencySummary::p99Nanos));
  /// Share of reads that returned less than had been acknowledged before they began: of the open loop, where all designs
  /// have the same rate, else of all measured phases together.
  public static final Metric STALE_READS = core("stale-reads", MetricFamily.OTHER,
      "Stale reads", "%", LOWER, TIMED, CellValues::stalePercent)
      .withUnits("%", "% of reads");
  /// Updates of the measured phases that another one overwrote without having read them; empty where none reads first.
  public static final Metric LOST_UPDATES = core("lost-updates", MetricFamily.OTHER,
      "Lost updates", "updates", LOWER, TIMED, CellValues::lostUpdates);
  /// Write amplification of the engines at the end of the run.
  public static final Metric ENGINE_WRITE_BURST = core("engine-write-burst", MetricFamily.WRITE,
      "Write amplification, engine, burst", "×", LOWER, COUNT,
      cell -> write(cell, cell.amplification(Layer.ENGINE, Amplification.BURST)));
  /// Write amplification of the engines for the work that is the same for every design, background work included.
  public static final Metric ENGINE_WRITE = core("engine-write", MetricFamily.WRITE,
      "Write amplification, engine", "×", LOWER, COUNT,
      cell -> write(cell, cell.comparable(Layer.ENGINE)))
      .titled("Write amplification").withUnits("per client byte", "file bytes per byte written" + PER_REPLICA)
      .about(Topic.WRITES);
  /// What synced writes cost storage, by the kernel's count.
  public static final Metric STORAGE_WRITE = core("storage-write", MetricFamily.KERNEL_WRITE,
      "Write amplification, storage, synced writes, upper bound", "×", LOWER, COUNT, SyncedWrites::perClientByte);
  /// Write amplification of the engines while loading, background work until settled included.
  public static final Metric ENGINE_WRITE_LOAD = core("engine-write-load", MetricFamily.LOAD_WRITE,
      "Write amplification, engine, loading", "×", LOWER, COUNT,
      LedgerValues::loadWrites)
      .titled("Write amplification of the load");
  /// The same of the cluster.
  public static final Metric CLUSTER_WRITE = core("cluster-write", MetricFamily.WRITE,
      "Write amplification, cluster", "×", LOWER, COUNT,
      cell -> write(cell, cell.comparable(Layer.CLUSTER)))
      .titled("Cluster write amplification").withUnits("per client byte", "file bytes of all replicas per byte written")
      .about(Topic.CLUSTER_WRITES);
  /// What each replica of a store flushed and compacted, of stores whose commit log nobody counts.
  public static final Metric TABLE_WRITE = core("table-write", MetricFamily.WRITE,
      "Write amplification without WAL, engine", "×", LOWER, COUNT,
      cell -> optional(cell.comparable(Layer.ENGINE).filter(_ -> !cell.lacksWriteAmplification())
          .map(Amplification::tableWrites).map(TableWrites::writtenOverClientRatio).orElse(null)))
      .titled("Write amplification without WAL").withUnits("×", "file bytes per byte written" + PER_REPLICA);
  /// Tables that a replica looks into for a point read, of the same stores.
  public static final Metric TABLE_READ = core("table-read", MetricFamily.OTHER_AMPLIFICATION,
      "Read amplification without memtables, engine: SSTables per read", "per read", LOWER, COUNT,
      cell -> optional(cell.comparable(Layer.ENGINE).map(Amplification::tableReads)
          .map(TableReads::tablesPerRead).orElse(null)))
      .titled("SSTables per read");
  /// Reads of files by a point read of an engine; what memory answers costs none.
  public static final Metric FILE_READS = core("file-reads", MetricFamily.GET_READS,
      "Read amplification, engine: file reads per get", "per read", LOWER, COUNT,
      cell -> FileReads.perGet(cell, LedgerRow::readCalls))
      .titled("Read amplification").withUnits("file reads per get", "file reads per get").about(Topic.GETS);
  /// File bytes read by a point read of an engine.
  public static final Metric FILE_BYTES = core("file-bytes", MetricFamily.GET_BYTES,
      "Read amplification, engine: file bytes per get", "B", LOWER, COUNT,
      cell -> FileReads.omitAlignment(cell)
          ? OptionalDouble.empty()
          : FileReads.perGet(cell, LedgerRow::readRequestedBytes))
      .titled("File bytes per get");
  /// File bytes that an engine reads before it takes a write; 0 where writes are blind.
  public static final Metric READ_BEFORE_WRITE = core("read-before-write", MetricFamily.READ_BEFORE_WRITE,
      "Read before write, engine: file bytes per write", "B", LOWER, COUNT,
      cell -> ReadsBeforeWrites.of(cell, Layer.ENGINE).map(ReadsBeforeWrites::bytesPerWrite).map(OptionalDouble::of)
          .orElse(OptionalDouble.empty()))
      .titled("Read before write").withUnits("B", "file bytes per write" + PER_REPLICA);
  /// Memtables, tables and logs consulted by a point read of an engine.
  public static final Metric READ_SOURCES = core("read-sources", MetricFamily.LOOKUPS,
      "Read amplification, engine: sources per read", "per read", LOWER, COUNT,
      cell -> reads(cell, ReadAmplification::sourcesPerRead))
      .titled("Sources per read");
  /// Blocks touched by a point read of an engine, cached ones included.
  public static final Metric READ_BLOCKS = core("read-blocks", MetricFamily.LOOKUPS,
      "Read amplification in blocks", "per read", LOWER, COUNT,
      cell -> reads(cell, ReadAmplification::blocksPerRead));
  /// File bytes read per byte returned by an engine.
  public static final Metric READ_BYTES = core("read-bytes", MetricFamily.READ_RATIO,
      "Read amplification, engine: bytes read per byte returned", "×", LOWER, COUNT,
      cell -> FileReads.omitAlignment(cell)
          ? OptionalDouble.empty()
          : reads(cell, ReadAmplification::transferredOverReturnedRatio))
      .titled("Read amplification in bytes").withUnits("×", "file bytes per byte returned");
  /// Space amplification of the engines after the work that is the same for every design: one point of a sawtooth.
  public static final Metric ENGINE_SPACE = core("engine-space", MetricFamily.FINAL_SPACE,
      "Space amplification, engine, final", "×", LOWER, COUNT,
      cell -> engine(cell, each -> each.space().allocatedOverLiveRatio()))
      .titled("Final space amplification").withUnits("×", "disk bytes per live byte" + PER_REPLICA)
      .about(Topic.FINAL_SPACE);
  /// Largest space amplification of any replica, in the window of [#ENGINE_SPACE_MEAN].
  public static final Metric ENGINE_SPACE_PEAK = core("engine-space-peak", MetricFamily.PEAK_SPACE,
      "Space amplification, engine, peak", "×", LOWER, COUNT,
      cell -> CellValues.peakSpace(cell, SpaceUse::peakOfReplica))
      .titled("Peak space amplification").withUnits("×", "allocated bytes per live byte" + PER_REPLICA);
  /// Space amplification of the cluster for the same work.
  public static final Metric CLUSTER_SPACE = core("cluster-space", MetricFamily.FINAL_SPACE,
      "Space amplification, cluster", "×", LOWER, COUNT,
      cell -> optional(cell.comparable(Layer.CLUSTER)
          .map(each -> each.space().allocatedOverLiveRatio()).orElse(null)))
      .titled("Final cluster space amplification").withUnits("×", "bytes of all replicas per live byte");
  /// Resident engine bytes per live byte.
  public static final Metric ENGINE_MEMORY = core("engine-memory", MetricFamily.OTHER_MEMORY,
      "Memory overhead, engine", "×", LOWER, COUNT,
      cell -> memory(cell, MemoryOverhead::residentOverLiveRatio));
  /// Resident engine bytes per record loaded.
  public static final Metric MEMORY_PER_RECORD = core("memory-per-record", MetricFamily.OTHER_MEMORY,
      "Memory per record, engine", "B", LOWER, COUNT,
      cell -> memory(cell, each -> Ratio.of(each.totalBytes(), cell.workload().records())));
  /// Largest resident bytes of the engines after loading.
  public static final Metric MEMORY_PEAK = core("memory-peak", MetricFamily.PEAK_MEMORY,
      "Memory, engines, peak", "MiB", LOWER, COUNT,
      cell -> cell.memory() == null || cell.lacksMemory() ? OptionalDouble.empty() : mebibytes(cell.memory().peakBytes()));
  /// Time to open the store again.
  public static final Metric OPEN_TIME = register(new Metric(
      MetricSpec.of("open-time", "Recovery time", "s", LOWER, TIMED), MetricFamily.OTHER,
      cell -> CellValues.openSeconds(cell.phases().stream()),
      (cell, phase) -> CellValues.openSeconds(cell.phase(phase).stream()), _ -> OptionalDouble.empty(), null));
  /// Bytes read by opening the store again.
  public static final Metric OPEN_BYTES = core("open-bytes", MetricFamily.OTHER,
      "Bytes read by recovery", "MiB", LOWER, COUNT, CellValues::openMebibytes);
  /// Background work owed at the end of the run: what draining then wrote.
  public static final Metric DEBT = core("debt", MetricFamily.OTHER,
      "Compaction backlog at end of run", "MiB", LOWER, COUNT, CellValues::debt);
  /// Time to pay the debt.
  public static final Metric DRAIN_TIME = core("drain-time", MetricFamily.OTHER,
      "Drain time", "s", LOWER, TIMED,
      cell -> cell.drain() == null ? OptionalDouble.empty() : OptionalDouble.of(cell.drain().drainSeconds()));
  /// Fsync calls per write of the open loop.
  public static final Metric SYNCS_PER_WRITE = register(new Metric(
      MetricSpec.of("syncs-per-write", "Fsyncs per write", "", LOWER, TIMED).inPhase(Phase.RUN),
      MetricFamily.OTHER, LedgerValues::syncsPerWrite));
  /// Measured write amplification over what the design's own cost model said.
  public static final Metric WRITE_OVER_FORECAST = core("write-over-forecast", MetricFamily.WRITE_OVER_MODEL,
      "Write amplification, measured over forecast", "×", Direction.NONE, COUNT,
      LedgerValues::writeOverForecast);
  /// Bytes of log and merges over those of the log, times 1 - u, where u is the share of what merges read that they
  /// wrote again: 1 where a log is cleaned at the cost 1/(1-u) (Rosenblum and Ousterhout, TOCS 1992), hints and
  /// manifests left aside.
  public static final Metric WRITE_OVER_CLEANING_COST = core("write-over-cleaning-cost",
      MetricFamily.WRITE_OVER_MODEL, "Write amplification over log cleaning cost", "×", Direction.NONE, COUNT,
      LedgerValues::writeOverCleaningCost);

  /// Memory of one engine that its options bound: memtables, write buffers and caches.
  public static final Metric MEMORY_FIXED = core("memory-fixed", MetricFamily.OTHER_MEMORY,
      "Fixed memory per node", "MiB", LOWER, COUNT, Footprint::fixedMebibytes)
      .titled("Fixed memory").withUnits("MiB", "MiB per node: memtables, caches");
  /// Memory that grows with the data, per stored copy of a key: indexes, filters and key directory.
  public static final Metric MEMORY_PER_KEY = core("memory-per-key", MetricFamily.MEMORY_PER_KEY,
      "Memory per key", "B", LOWER, COUNT, Footprint::bytesPerKey)
      .withUnits("B", "bytes, without any index in a cache");
  /// Live key and value bytes of one engine.
  public static final Metric DATA_PER_NODE = core("data-per-node", MetricFamily.OTHER,
      "Live data per node", "MiB", Direction.NONE, COUNT, Footprint::dataMebibytes);
  /// What the kernel read from the device during the measured phases.
  public static final Metric DEVICE_READ = core("device-read", MetricFamily.DEVICE_IO,
      "Read from the device", "MiB", Direction.NONE, TIMED, Footprint::deviceReadMebibytes);

  /// Mean space of the engines over mean live bytes, in the window of [#ENGINE_WRITE], without reserved space.
  public static final Metric ENGINE_SPACE_MEAN = core("engine-space-mean", MetricFamily.MEAN_SPACE,
      "Space amplification, engine, mean", "×", LOWER, COUNT,
      cell -> optional(cell.sampledSpace().map(each -> Ratio.of(each.meanUsedBytes(), each.meanLiveBytes()))
          .orElse(null)))
      .titled("Mean space amplification").withUnits("per live byte", "used bytes per live byte" + PER_REPLICA)
      .about(Topic.SPACE);
  /// Mean of what one engine had preallocated and not yet written, in the same window.
  public static final Metric ENGINE_SPACE_RESERVED = core("engine-space-reserved", MetricFamily.RESERVED_SPACE,
      "Reserved space per node", "MiB", LOWER, COUNT, Footprint::reservedMebibytes);
  /// [#MEMORY_PEAK] of one engine.
  public static final Metric MEMORY_PEAK_PER_NODE = core("memory-peak-per-node", MetricFamily.PEAK_MEMORY,
      "Peak memory per node", "MiB", LOWER, COUNT, Footprint::peakMebibytes)
      .titled("Peak memory").withUnits("MiB", "MiB per node");
  /// Bytes read by compaction, merges, value-log GC and repair, per byte that clients wrote to an engine.
  public static final Metric BACKGROUND_READ = core("background-read", MetricFamily.BACKGROUND_READ,
      "Background bytes read per byte written", "×", LOWER, COUNT, FileReads::inBackground)
      .titled("Background reads");
  /// Filters probed by a point read of an engine: one for each sorted run that may hold the key.
  public static final Metric FILTERS_PROBED = core("filters-probed", MetricFamily.FILTER_PROBES,
      "Filters probed per get", "per read", LOWER, COUNT,
      cell -> reads(cell, each -> each.filtersProbed() == 0 ? null : each.filtersPerRead()));
  /// False positives of filters per get, where no get found a value: engines do not count them by the get's outcome.
  public static final Metric FALSE_POSITIVES = core("false-positives", MetricFamily.OTHER_AMPLIFICATION,
      "False positives per get of an absent key", "per read", LOWER, COUNT,
      cell -> reads(cell,
          each -> each.filtersProbed() == 0 || each.returnedBytes() > 0 ? null : each.filterFalsePositivesPerRead()))
      .titled("False positives");
  /// Time for which one engine stalled writes after loading.
  public static final Metric STALL_TIME = core("stall-time", MetricFamily.OTHER,
      "Write stall time per node", "s", LOWER, TIMED, CellValues::stallSeconds);
  /// CPU time of the driver and the nodes per successful operation.
  public static final Metric CPU_PER_OPERATION = register(new Metric(
      MetricSpec.of("cpu-per-operation", "CPU time per operation", "µs", LOWER, TIMED).inPhase(Phase.MAX),
      MetricFamily.OTHER, CellValues::cpuMicros));
  /// The p50 of the local latency of point reads at the replicas.
  public static final Metric REPLICA_READ_P50 =
      atReplica("read", "p50", Phase.REPLICA_READ, 0.5, LatencySummary::p50Nanos);
  /// The p99 of the local latency of point reads at the replicas.
  public static final Metric REPLICA_READ_P99 =
      atReplica("read", "p99", Phase.REPLICA_READ, 0.99, LatencySummary::p99Nanos);
  /// The p99.9 of the local latency of point reads at the replicas.
  public static final Metric REPLICA_READ_P999 =
      atReplica("read", "p99.9", Phase.REPLICA_READ, 0.999, LatencySummary::p999Nanos);
  /// The p50 of the local latency of client writes at the replicas.
  public static final Metric REPLICA_WRITE_P50 =
      atReplica("write", "p50", Phase.REPLICA_WRITE, 0.5, LatencySummary::p50Nanos);
  /// The p99 of the local latency of client writes at the replicas.
  public static final Metric REPLICA_WRITE_P99 =
      atReplica("write", "p99", Phase.REPLICA_WRITE, 0.99, LatencySummary::p99Nanos);
  /// The p99.9 of the local latency of client writes at the replicas.
  public static final Metric REPLICA_WRITE_P999 =
      atReplica("write", "p99.9", Phase.REPLICA_WRITE, 0.999, LatencySummary::p999Nanos);
  /// The p50 of the local latency of pages of scans at the replicas.
  public static final Metric REPLICA_SCAN_P50 =
      atReplica("scan", "p50", Phase.REPLICA_SCAN, 0.5, LatencySummary::p50Nanos);
  /// The p99 of the local latency of pages of scans at the replicas.
  public static final Metric REPLICA_SCAN_P99 =
      atReplica("scan", "p99", Phase.REPLICA_SCAN, 0.99, LatencySummary::p99Nanos);
  /// The p99.9 of the local latency of pages of scans at the replicas.
  public static final Metric REPLICA_SCAN_P999 =
      atReplica("scan", "p99.9", Phase.REPLICA_SCAN, 0.999, LatencySummary::p999Nanos);
  /// How many of the design's largest compactions a node began in the phase.
  public static final Metric COMPACTION_CYCLES = register(new Metric(
      MetricSpec.of("compaction-cycles", "Largest compactions per node", "", Direction.NONE, TIMED).inPhase(Phase.RUN),
      MetricFamily.OTHER, CompactionCycles::of));
  /// The rate of a closed loop if its settling or drain counts as part of it, so that no design ends with a backlog.
  public static final Metric DRAINED_THROUGHPUT = register(new Metric(
      MetricSpec.of("drained-throughput", "Throughput including pending compaction", "op/s", HIGHER, TIMED)
          .inPhase(Phase.MAX),
      MetricFamily.DRAINED_THROUGHPUT, DrainedThroughput::of))
      .about(Topic.THROUGHPUT);
  /// Reads of files by a scan, on all replicas; what memory answers costs none.
  public static final Metric SCAN_FILE_READS = core("scan-file-reads", MetricFamily.SCAN_READS,
      "Read amplification, engine: file reads per scan, on all replicas", "per scan", LOWER, COUNT,
      FileReads::perScan)
      .titled("Read amplification of scans").withUnits("file reads per scan", "file reads per scan").about(Topic.SCANS);
  /// File bytes read by a scan.
  public static final Metric SCAN_FILE_BYTES = core("scan-file-bytes", MetricFamily.SCAN_BYTES,
      "Read amplification, engine: file bytes per scan, on all replicas", "B", LOWER, COUNT,
      FileReads::bytesPerScan)
      .titled("File bytes per scan").about(Topic.SCAN_BYTES);
  /// Median service time of scans in the closed loop, for scans too slow to be offered at a common rate.
  public static final Metric SCAN_P50 = core("scan-p50", MetricFamily.MEDIAN_LATENCY,
      "Time per scan p50, closed loop", "ms", LOWER, TIMED, Phase.MAX,
      phase -> CellValues.millis(phase.latency("SCAN", LatencyKind.SERVICE).filter(scans -> scans.supports(0.5)),
          LatencySummary::p50Nanos));
  /// CPU time of the JIT compiler's threads.
  public static final Metric JIT_CPU = core("jit-cpu", MetricFamily.OTHER,
      "JIT compiler CPU time", "s", Direction.NONE, TIMED, Phase.RUN, CellValues::compilerSeconds);
  /// 95th percentile of the response of reads, where designs took turns.
  public static final Metric READ_P95 =
      percentile("read-p95", "Read response p95", OperationGroup.READS, PairedStatistic.P95);
  /// 95th percentile of the response of updates, where designs took turns.
  public static final Metric WRITE_P95 =
      percentile("write-p95", "Update response p95", OperationGroup.WRITES, PairedStatistic.P95);
  /// [#FILE_READS], or without gets those of a scan at one replica, so that workloads of both kinds share a chart.
  public static final Metric REQUEST_FILE_READS = core("request-file-reads", MetricFamily.REQUEST_READS,
      "Read amplification, engine: file reads per get, or else per scan, at one replica", "per read", LOWER, COUNT,
      cell -> FILE_READS.of(cell).isPresent()
          ? FILE_READS.of(cell)
          : FileReads.perReplicaScan(cell, SCAN_FILE_READS.of(cell)))
      .titled("Read amplification").withUnits("per get or scan", "file reads per get or scan, at one replica")
      .about(Topic.REQUESTS);
  /// 99th percentile of the time from the actual start of a read to its end.
  public static final Metric READ_SERVICE_P99 = core("read-service-p99", MetricFamily.SERVICE_TAIL,
      "Read service p99", "ms", LOWER, LATENCY, Phase.RUN,
      phase -> CellValues.service(phase, OperationGroup.READS, 0.99, LatencySummary::p99Nanos));
  /// The same of updates.
  public static final Metric WRITE_SERVICE_P99 = core("write-service-p99", MetricFamily.SERVICE_TAIL,
      "Update service p99", "ms", LOWER, LATENCY, Phase.RUN,
      phase -> CellValues.service(phase, OperationGroup.WRITES, 0.99, LatencySummary::p99Nanos));
  /// Its 99.9th percentile.
  public static final Metric WRITE_SERVICE_P999 = core("write-service-p999", MetricFamily.SERVICE_TAIL,
      "Update service p99.9", "ms", LOWER, LATENCY, Phase.RUN,
      phase -> CellValues.service(phase, OperationGroup.WRITES, 0.999, LatencySummary::p999Nanos));
  /// Reads of files on all replicas for a get of the client.
  public static final Metric CLUSTER_FILE_READS = core("cluster-file-reads", MetricFamily.GET_READS,
      "Read amplification, cluster: file reads of all replicas per get", "per read", LOWER, COUNT,
      FileReads::perClientGet)
      .titled("Cluster read amplification").withUnits("file reads per client get", "file reads of all replicas per get")
      .about(Topic.CLUSTER_GETS);
  /// Mean space of all replicas over the live bytes of one copy.
  public static final Metric CLUSTER_SPACE_MEAN = core("cluster-space-mean", MetricFamily.MEAN_SPACE,
      "Space amplification, cluster, mean", "×", LOWER, COUNT,
      cell -> CellValues.ofAllCopies(cell, ENGINE_SPACE_MEAN.of(cell)))
      .titled("Cluster space amplification").withUnits("per live byte", "bytes of all replicas per live byte")
      .about(Topic.CLUSTER_SPACE);
  /// Peak of the sum of all replicas over the live bytes of one copy.
  public static final Metric CLUSTER_SPACE_PEAK = core("cluster-space-peak", MetricFamily.PEAK_SPACE,
      "Space amplification, cluster, peak", "×", LOWER, COUNT,
      cell -> CellValues.ofAllCopies(cell, CellValues.peakOfSum(cell)))
      .titled("Peak cluster space amplification").withUnits("×", "allocated bytes of all replicas per live byte");
  /// Those of [#FILE_READS] that reach a simulated disk.
  public static final Metric DISK_READS = core("disk-reads", MetricFamily.GET_READS,
      "Read amplification, engine: reads of the simulated disk per get", "per read", LOWER, COUNT,
      cell -> SimulatedDisks.reads(cell, DiskReads::ofGets, (double) FileReads.gets(cell)))
      .titled("Disk reads").withUnits("per get", "per get").about(Topic.GETS);
  /// The same of [#SCAN_FILE_READS].
  public static final Metric SCAN_DISK_READS = core("scan-disk-reads", MetricFamily.SCAN_READS,
      "Read amplification, engine: reads of simulated disks per scan, on all replicas", "per scan", LOWER, COUNT,
      cell -> SimulatedDisks.reads(cell, DiskReads::ofScans, (double) FileReads.scans(cell)))
      .titled("Disk reads of scans").withUnits("per scan", "per scan").about(Topic.SCANS);
  /// The same of [#REQUEST_FILE_READS].
  public static final Metric REQUEST_DISK_READS = core("request-disk-reads", MetricFamily.REQUEST_READS,
      "Read amplification, engine: reads of the simulated disk per get, or else per scan, at one replica", "per read",
      LOWER, COUNT, cell -> DISK_READS.of(cell).isPresent()
          ? DISK_READS.of(cell)
          : FileReads.perReplicaScan(cell, SCAN_DISK_READS.of(cell)))
      .titled("Disk reads").withUnits("per get or scan", "per get or scan, at one replica").about(Topic.REQUESTS);
  /// The same of [#CLUSTER_FILE_READS].
  public static final Metric CLUSTER_DISK_READS = core("cluster-disk-reads", MetricFamily.GET_READS,
      "Read amplification, cluster: reads of all simulated disks per get", "per read", LOWER, COUNT,
      cell -> SimulatedDisks.reads(cell, DiskReads::ofGets, (double) FileReads.clientGets(cell)))
      .titled("Cluster disk reads").withUnits("per client get", "of all replicas per get").about(Topic.CLUSTER_GETS);

  private static final List<Metric> RATE_DEPENDENT =
      List.of(DEBT, ENGINE_WRITE_BURST, MEMORY_PEAK, MEMORY_PEAK_PER_NODE);

  private final MetricSpec spec;
  private final MetricWords words;
  private final MetricFamily family;
  private final Function<Cell, OptionalDouble> value;
  private final @Nullable BiFunction<Cell, String, OptionalDouble> phaseValue;
  /// Reads the value from a phase that belongs to no cell, such as the floor's.
  private final Function<Phase, OptionalDouble> barePhaseValue;
  private final @Nullable PairedFigure pairedFigure;

  public Metric(MetricSpec spec, MetricFamily family, Function<Cell, OptionalDouble> value) {
    this(spec, family, value, null, _ -> OptionalDouble.empty(), null);
  }

  /// A metric that every phase has; the spec names its default phase.
  private Metric(MetricSpec spec, MetricFamily family, BiFunction<Cell, String, OptionalDouble> phaseValue) {
    this(spec, family, cell -> phaseValue.apply(cell, Objects.requireNonNull(spec.phase())), phaseValue,
        _ -> OptionalDouble.empty(), null);
  }

  private Metric(
      MetricSpec spec, MetricFamily family, Function<Cell, OptionalDouble> value,
      @Nullable BiFunction<Cell, String, OptionalDouble> phaseValue, Function<Phase, OptionalDouble> barePhaseValue,
      @Nullable PairedFigure pairedFigure) {
    this.pairedFigure = pairedFigure;
    this.spec = spec;
    this.words = MetricWords.of(spec);
    this.family = family;
    this.value = value;
    this.phaseValue = phaseValue;
    this.barePhaseValue = barePhaseValue;
  }

  private Metric(Metric other, MetricWords words) {
    this.pairedFigure = other.pairedFigure;
    this.spec = other.spec;
    this.words = words;
    this.family = other.family;
    this.value = other.value;
    this.phaseValue = other.phaseValue;
    this.barePhaseValue = other.barePhaseValue;
  }

  private Metric titled(String title) {
    return declare(new MetricWords(title, words.unit(), words.chartUnit(), words.topic()));
  }

  private Metric withUnits(String unit, String chartUnit) {
    return declare(new MetricWords(words.title(), unit, chartUnit, words.topic()));
  }

  private Metric about(Topic topic) {
    return declare(new MetricWords(words.title(), words.unit(), words.chartUnit(), topic));
  }

  /// Replaces this core metric by one with other words.
  private Metric declare(MetricWords others) {
    Metric worded = new Metric(this, others);
    CORE.set(CORE.indexOf(this), worded);
    return worded;
  }

  private static Metric core(
      String key, MetricFamily family, String title, String unit, Direction direction, MetricKind kind,
      Function<Cell, OptionalDouble> value) {
    return register(new Metric(MetricSpec.of(key, title, unit, direction, kind), family, value));
  }

  private static Metric core(
      String key, MetricFamily family, String title, String unit, Direction direction, MetricKind kind, String phase,
      Function<Phase, OptionalDouble> value) {
    return ofEveryPhase(MetricSpec.of(key, title, unit, direction, kind).inPhase(phase), family, value, null);
  }

  private static Metric ofEveryPhase(
      MetricSpec spec, MetricFamily family, Function<Phase, OptionalDouble> value, @Nullable PairedFigure figure) {
    BiFunction<Cell, String, OptionalDouble> inPhase =
        (cell, name) -> cell.phase(name).map(value).orElse(OptionalDouble.empty());
    return register(new Metric(
        spec, family, cell -> inPhase.apply(cell, Objects.requireNonNull(spec.phase())), inPhase, value, figure));
  }

  /// `divisor` converts the figure to the metric's unit.
  private static Metric paired(MetricSpec spec, PairedFigure figure, double divisor) {
    MetricFamily family = figure.statistic() == PairedStatistic.P50 ? MetricFamily.MEDIAN_LATENCY : MetricFamily.OTHER;
    return ofEveryPhase(
        spec, family, phase -> figure.in(phase).stream().map(value -> value / divisor).findFirst(), figure);
  }

  private static Metric percentile(String key, String title, OperationGroup group, PairedStatistic statistic) {
    return paired(MetricSpec.of(key, title, "ms", LOWER, LATENCY).inPhase(Phase.RUN),
        new PairedFigure(statistic, group.operations()), 1e6);
  }

  private static Metric atReplica(
      String request, String name, String operation, double percentile, Function<LatencySummary, Long> figure) {
    MetricFamily family = percentile == 0.5 ? MetricFamily.MEDIAN_LATENCY : MetricFamily.OTHER;
    return core("replica-" + request + "-" + name.replace(".", ""), family, "Replica " + request + " latency " + name,
        "ms", LOWER, LATENCY, Phase.RUN, phase -> CellValues.millis(
            phase.latency(operation, LatencyKind.PROBE).filter(latency -> latency.supports(percentile)), figure));
  }

  /// The core metrics.
  public static List<Metric> core() {
    return Collections.unmodifiableList(CORE);
  }

  private static Metric register(Metric metric) {
    CORE.add(metric);
    return metric;
  }

  /// A study's metric, whose values are stored in the cells.
  public static Metric stored(MetricSpec spec) {
    return new Metric(spec, MetricFamily.ofStudy(spec.key()), cell -> cell.studyResults().values().stream()
        .flatMap(study -> study.metrics().stream())
        .filter(each -> each.metric().key().equals(spec.key()) && each.metric().unit().equals(spec.unit()))
        .mapToDouble(MetricValue::value).findFirst());
  }

  /// Its definition.
  public MetricSpec spec() {
    return spec;
  }

  /// Its short title, its unit in words and its topic.
  public MetricWords words() {
    return words;
  }

  public MetricFamily family() {
    return family;
  }

  /// Name in tables and charts.
  public String title() {
    return spec.title();
  }

  /// Name in experiment files and `summary.csv`: `engine-write`.
  public String key() {
    return spec.key();
  }

  /// Unit of its values.
  public String unit() {
    return spec.unit();
  }

  /// Whether higher is better.
  public boolean isMoreBetter() {
    return spec.direction() == HIGHER;
  }

  /// Whether overload makes the value meaningless.
  public boolean isLatency() {
    return spec.kind() == LATENCY;
  }

  /// Whether it is a count that includes the work of a cell's open-loop phases.
  public boolean isRateDependent(Cell cell) {
    boolean hasCountedPeak =
        cell.phase(Phase.WARM_UP).isPresent() && cell.space() != null && cell.space().countedPeakBytes() != null;
    return RATE_DEPENDENT.contains(this) || (family == MetricFamily.PEAK_SPACE && !hasCountedPeak);
  }

  /// Whether other load on the machine changes it.
  public boolean isTimed() {
    return spec.kind() != COUNT;
  }

  /// Whether a cell that runs beside others has no value: for a time, for anything of one phase, and for a count
  /// that follows from a throughput or from the page cache.
  public boolean needsMachineAlone() {
    return isTimed() || spec.phase() != null || equals(DEBT) || equals(ENGINE_WRITE_BURST)
        || family == MetricFamily.DEVICE_IO;
  }

  /// Whether the cell has no value because it ran beside others.
  public boolean isSpoiltIn(Cell cell) {
    return needsMachineAlone() && cell.ranSideBySide();
  }

  /// Whether it can be read from any phase.
  public boolean isPerPhase() {
    return phaseValue != null;
  }

  /// Returns the value of a cell, empty where it was not measured.
  public OptionalDouble of(Cell cell) {
    boolean isMissing = Ageings.isLeftToAgeing(this, cell) || isUncountedIn(cell) || isSpoiltIn(cell);
    return isMissing ? OptionalDouble.empty() : value.apply(cell);
  }

  /// Whether it is a cost that the cell's engine has hidden from the ledger.
  public boolean isUncountedIn(Cell cell) {
    return (!isTimed() || equals(STALL_TIME)) && spec.direction() == Direction.LOWER && cell.hasUncountedFiles();
  }

  /// Returns the value in one phase of a cell; empty where it was not measured, and unless [#isPerPhase].
  public OptionalDouble of(Cell cell, String phase) {
    return phaseValue == null || isSpoiltIn(cell) ? OptionalDouble.empty() : phaseValue.apply(cell, phase);
  }

  /// Returns a throughput or latency of a phase; empty for other metrics.
  public OptionalDouble ofPhase(Phase phase) {
    return barePhaseValue.apply(phase);
  }

  /// The throughput and latencies that every phase has: of reads, then of updates.
  public static List<Metric> ofPhases() {
    return List.of(MAX_THROUGHPUT, READ_P50, READ_P99, READ_P999, READ_MAX, WRITE_P50, WRITE_P99, WRITE_P999, WRITE_MAX);
  }

  /// This metric in another phase, with a key such as `rush.read-p99`.
  public Metric in(String phase) {
    boolean isThroughput = equals(MAX_THROUGHPUT);
    String subject = isThroughput ? "Throughput" : equals(SCAN_P50) ? "Time per scan p50" : title();
    Metric inPhase = new Metric(new MetricSpec(phase + "." + (isThroughput ? "throughput" : key()),
        subject + ", " + phase, unit(), spec.direction(), spec.aggregation(),
        spec.kind(), phase), family, cell -> of(cell, phase), null, barePhaseValue, pairedFigure);
    return isThroughput && phase.equals(Phase.RUN) ? new Metric(inPhase, words) : inPhase;
  }

  /// This percentile for one operation type, or for an [OperationGroup]. Throws [IllegalArgumentException] for a metric
  /// that is no percentile of response times.
  public Metric ofOperation(String operation) {
    if (pairedFigure == null || !isLatency()) {
      throw new IllegalArgumentException("the metric " + key() + " takes no operation");
    }
    PairedFigure figure = new PairedFigure(pairedFigure.statistic(), OperationGroup.named(operation));
    if (figure.equals(pairedFigure)) {
      return this;
    }
    String phase = Objects.requireNonNull(spec.phase());
    Function<Phase, OptionalDouble> millis = each -> figure.in(each).stream().map(nanos -> nanos / 1e6).findFirst();
    String title = operation + " " + figure.statistic().name().replace("P999", "P99.9").replace('P', 'p');
    String key = key() + MetricSpec.LABEL + operation;
    return new Metric(MetricSpec.of(key, title + ", " + phase, unit(), LOWER, LATENCY).inPhase(phase), family,
        cell -> cell.phase(phase).map(millis).orElse(OptionalDouble.empty()), null, millis, figure);
  }

  /// What it is of, if turns can measure it.
  public Optional<PairedFigure> pairedFigure() {
    return Optional.ofNullable(pairedFigure);
  }

  /// What the turns of a cell measured of it.
  public Optional<PairedValue> pairedValue(Cell cell) {
    String phase = spec.phase();
    return pairedFigure == null || phase == null ? Optional.empty() : cell.phase(phase).flatMap(pairedFigure::paired);
  }

  /// Aggregates the values of one or more repeats by this metric's rule. The worst repeat has no interval.
  public Estimate aggregate(double[] values) {
    if (spec.aggregation() == Aggregation.MEDIAN) {
      return MedianInterval.estimate(values);
    }
    OptionalDouble worst = isMoreBetter() ? Arrays.stream(values).min() : Arrays.stream(values).max();
    return new Estimate(worst.orElseThrow(), null, null, values.length);
  }

  /// What the design's cost model said of it in a cell, empty where it says nothing.
  public OptionalDouble forecast(Cell cell) {
    @Nullable ForecastKind kind = switch (key()) {
      case "engine-write" -> ForecastKind.WRITE_AMPLIFICATION;
      case "read-sources" -> ForecastKind.SOURCES_PER_READ;
      case "engine-space" -> ForecastKind.SETTLED_SPACE;
      case "engine-space-mean" -> ForecastKind.AVERAGE_SPACE;
      case "engine-space-peak" -> ForecastKind.PEAK_SPACE;
      default -> null;
    };
    List<ForecastFigure> figures = cell.forecasts();
    return kind == null || figures == null
        ? OptionalDouble.empty()
        : figures.stream().filter(each -> each.kind() == kind).mapToDouble(ForecastFigure::forecast).findFirst();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Metric metric && key().equals(metric.key()) && unit().equals(metric.unit());
  }

  @Override
  public int hashCode() {
    return key().hashCode();
  }

  @Override
  public String toString() {
    return key();
  }
}
