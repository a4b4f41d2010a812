package org.rumbench.harness.advise;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.rumbench.engine.DataProfile;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.cost.CostModel;
import org.rumbench.engine.cost.Costs;
import org.rumbench.engine.cost.Popularity;
import org.rumbench.engine.cost.Traffic;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.CellScript.Kind;
import org.rumbench.harness.plan.method.MethodChoice;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// A workload in the terms of the cost models. The work is that of a run's warm-up, over which amplification is
/// measured, or with `isLongRun` that of a node's life.
///
/// @param getWeight the part of the gets that a node serves, over its part of the writes
record WorkloadProfile(WorkloadSpec spec, CellScript script, boolean isLongRun, double getWeight) {
  /// The overwrites per record of the long run, and the most that the cost models resolve.
  static final int MAX_OVERWRITES = 20;

  /// The long run of a workload without writes has so many gets per record that the cold start does not count.
  private static final double READ_ONLY_GETS = 10_000;
  private static final double ZIPF_EXPONENT = 0.99;
  private static final double YCSB_RANKS = 1e10;

  /// For the warm-up of a cell with these settings, scaled to any number of records.
  static WorkloadProfile of(Configuration settings) {
    CellScript script = new MethodChoice(settings, List.of()).script();
    return new WorkloadProfile(WorkloadSettings.workload(settings), script, false, 1);
  }

  WorkloadProfile weighted(double weight) {
    return new WorkloadProfile(spec, script, isLongRun, weight);
  }

  /// The models start from a fresh load, so writes and mean space are taken without the ageing.
  Costs costs(CostModel model, EngineOptions options, long records, double memoryBytes) {
    Traffic counted = traffic(records, memoryBytes);
    double agedWrites = scale(records) * CellScript.writes(script.steps(Kind.AGEING, Kind.PRECONDITIONING));
    if (isLongRun || agedWrites == 0 || writeShare() == 0) {
      return model.costs(options, counted);
    }
    Costs aged = model.costs(options, traffic(records, memoryBytes, agedWrites / writeShare()));
    Costs all = model.costs(options, traffic(records, memoryBytes, (agedWrites + counted.writes()) / writeShare()));
    double weight = script.ageingReplacesWrites(spec) ? 0 : agedWrites / counted.writes();
    return new Costs(all.bytesPerWrite() + weight * (all.bytesPerWrite() - aged.bytesPerWrite()), all.fileReadsPerGet(),
        all.meanDiskBytes() + weight * (all.meanDiskBytes() - aged.meanDiskBytes()), all.peakDiskBytes(),
        all.indexBytes(), all.peakMemoryBytes(), all.obstacle(), all.backgroundReads(), all.bytesPerFileRead());
  }

  private double scale(long records) {
    return loadedRecords(records) / (double) spec.records();
  }

  Traffic traffic(long records, double memoryBytes) {
    List<CellScript.Step> steps = script.steps(Kind.COUNTED, Kind.READS, Kind.SCANS);
    double operations = scale(records)
        * (writeShare() > 0 ? CellScript.writes(steps) / writeShare() : (double) CellScript.operations(steps));
    if (isLongRun && writeShare() == 0) {
      operations = records * READ_ONLY_GETS;
    } else if (isLongRun) {
      // Inserts leave no garbage, so they do not age the store.
      double writes = (double) records * MAX_OVERWRITES * overwriteShare() / writeShare();
      operations = Math.max(operations, writes / writeShare());
    }
    return traffic(records, memoryBytes, operations);
  }

  private Traffic traffic(long records, double memoryBytes, double operations) {
    return new Traffic(new DataProfile(records, keyBytes(), valueBytes(), Math.round(operations * writeShare())),
        popularity((double) records), operations * getShare() * getWeight,
        getShare() == 0 ? 0 : spec.absentShare() * share(OperationType.READ) / getShare(), memoryBytes,
        spec.shape().reachedCompressibility());
  }

  /// What the cost model says, without the quantities that the workload does not have.
  Map<Quantity, Double> quantities(Costs costs, long records) {
    double liveBytes = (double) records * recordBytes();
    Map<Quantity, Double> values = new EnumMap<>(Quantity.class);
    if (writeShare() > 0) {
      values.put(Quantity.WRITE, costs.bytesPerWrite() / recordBytes());
    }
    if (getShare() > 0) {
      values.put(Quantity.READ, costs.fileReadsPerGet());
    }
    values.put(Quantity.SPACE, costs.meanDiskBytes() / liveBytes);
    values.put(Quantity.PEAK_SPACE, costs.peakDiskBytes() / liveBytes);
    values.put(Quantity.MEMORY, costs.indexBytes() / records);
    return values;
  }

  /// A warm-up can end before the largest compaction, which decides whether a design fits, or before the cache
  /// is warm.
  WorkloadProfile longRun() {
    return new WorkloadProfile(spec, script, overwriteShare() > 0 || writeShare() == 0, getWeight);
  }

  /// The records to load so that the inserts of the warm-up bring them to `records`.
  long loadedRecords(long records) {
    return Math.round(records / (1 + Math.max(0, script.growth(spec))));
  }

  private Popularity popularity(double keys) {
    WorkloadSpec.Requests requests = spec.requests();
    return switch (requests.distribution()) {
      case UNIFORM, SEQUENTIAL -> Popularity.uniform(keys);
      case YCSB_COMPAT -> Popularity.zipfian(keys, YCSB_RANKS, ZIPF_EXPONENT);
      case ZIPFIAN_EXACT -> Popularity.zipfian(keys, keys, requests.zipfExponent());
      case LATEST -> Popularity.zipfian(keys, keys, ZIPF_EXPONENT);
      case HOTSPOT -> Popularity.hotspot(keys, requests.hotData(), requests.hotOperations());
      case EXPONENTIAL ->
          Popularity.hotspot(keys, requests.exponentialFraction(), requests.exponentialPercentile() / 100);
    };
  }

  double share(OperationType type) {
    return spec.mix().shareOf(type);
  }

  /// Gets per operation, including those of updates that read first.
  double getShare() {
    return share(OperationType.READ) + share(OperationType.READ_MODIFY_WRITE)
        + (spec.isUpdateReading() ? share(OperationType.UPDATE) : 0);
  }

  double writeShare() {
    return overwriteShare() + share(OperationType.INSERT);
  }

  private double overwriteShare() {
    return share(OperationType.UPDATE) + share(OperationType.READ_MODIFY_WRITE);
  }

  /// Whether scans are too frequent to be left out of a comparison.
  boolean hasScans() {
    return share(OperationType.SCAN) > getShare() / 100;
  }

  boolean hasFixedKeys() {
    return share(OperationType.INSERT) + share(OperationType.DELETE) == 0 && spec.ttlMillis() == 0;
  }

  int recordBytes() {
    return keyBytes() + valueBytes();
  }

  int keyBytes() {
    return (int) (spec.meanRecordBytes() - valueBytes());
  }

  int valueBytes() {
    return spec.shape().meanValueBytes();
  }

  /// Where this workload differs from what the cost models assume.
  List<String> caveats() {
    List<String> caveats = new ArrayList<>();
    if (!isLongRun && overwriteShare() > 0) {
      caveats.add("The forecasts end after this work; later a design can need much more disk space and memory. For "
          + "the long run, leave out workload.overwrites.");
    } else if (!isLongRun && writeShare() > 0) {
      caveats.add("The forecasts end after these inserts, which may miss the largest compaction. While it runs, "
          + "size-tiered needs about twice its data on disk.");
    }
    if (!hasFixedKeys()) {
      caveats.add("The cost models keep the data size constant: an insert counts as an overwrite, and deletes and "
          + "TTLs are left out. A scale model corrects write and read amplification for that, but not space.");
    }
    boolean hasLocality = switch (spec.requests().distribution()) {
      case SEQUENTIAL, LATEST, EXPONENTIAL -> true;
      case UNIFORM, YCSB_COMPAT, ZIPFIAN_EXACT, HOTSPOT -> spec.isOrdered();
    };
    if (hasLocality) {
      caveats.add("The cost models assume random key order and fixed popularity; only a scale model sees this "
          + "workload's locality.");
    }
    return caveats;
  }
}
