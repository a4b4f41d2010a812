package org.rumbench.harness.plan.sizing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rumbench.engine.DataProfile;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.RateSource;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.method.MethodChoice;
import org.rumbench.harness.plan.method.PhaseLength;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.workload.MeasuredPhase;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// The least memory in which the designs of a run hold the keys that its cells end with. Points that load equally many
/// records get the need of the one that grows most, so that the workloads of a suite keep equal memory. One owner.
public final class KeyMemory {
  /// Assumed throughput of a closed loop, whose inserts depend on it. A cluster's is divided by its replicas.
  private static final double ENGINE_RATE = 250_000;
  private static final double READING_ENGINE_RATE = 50_000;
  private static final double REPLICA_RATE = 60_000;
  /// Bloom filters, which are never paged, with the older versions of each key.
  private static final int FILTER_BYTES = 5;
  /// Bitcask's hint entry, without the key.
  private static final int HINT_BYTES = 30;
  /// A merge holds a tombstone's hint twice, in buffers of up to twice their content.
  private static final int TOMBSTONE_HINT_FACTOR = 4;
  /// That design has Bitcask's key directory, in this share of its budget.
  private static final String MEMORY = "memory";
  private static final double MEMORY_TABLE_SHARE = 0.75;
  private static final String SEGMENT = "segmentBytes";
  private static final double MIB = 1 << 20;

  /// The keys of the whole store, the tombstones among them, and whether a design has them all in memory.
  private record Need(double keys, double tombstones, boolean hasDirectory) {
    Need max(Need other) {
      return new Need(
          Math.max(keys, other.keys), Math.max(tombstones, other.tombstones), hasDirectory || other.hasDirectory);
    }
  }

  private final Map<Long, Need> byLoadedRecords = new HashMap<>();
  private boolean hasRisen;

  /// Takes a point into account, whose settings have their final warm-up and operation limits.
  public void add(Configuration settings, List<PhasePlan> phases, List<EngineFactory> designs) {
    boolean hasDirectory = designs.stream().anyMatch(KeyMemory::holdsAllKeys) && !PhaseWork.hasScans(settings, phases);
    byLoadedRecords.merge(WorkloadSettings.workload(settings).insertCount(),
        needOf(settings, phases, hasDirectory), (known, own) -> {
          hasRisen |= !known.max(own).equals(known);
          return known.max(own);
        });
  }

  private static boolean holdsAllKeys(EngineFactory design) {
    String base = Engines.baseOf(design).name();
    return JvmMemory.hasDirectory(base) || base.equals(MEMORY);
  }

  /// Whether a point has raised the need of an earlier one, which must then be planned again.
  public boolean hasRisen() {
    return hasRisen;
  }

  /// A tombstone is a key until it is purged. A bare engine's merges keep those to about the number of its records.
  private static Need needOf(Configuration settings, List<PhasePlan> phases, boolean hasDirectory) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    if (spec.replay() != null) {
      return new Need((double) spec.records(), Math.min((double) spec.records(), spec.mix().delete()), hasDirectory);
    }
    double inserts = operations(settings, phases, OperationType.INSERT);
    double deletes = operations(settings, phases, OperationType.DELETE) * spec.queue().deleteBatch();
    double purged = settings.target().isBare() && spec.mix().isDeleteOldest()
        ? Math.clamp(deletes - spec.insertCount(), 0, inserts)
        : 0;
    double keys = spec.insertCount() + inserts - purged;
    return new Need(keys, Math.min(keys, deletes - purged), hasDirectory);
  }

  private static double operations(Configuration settings, List<PhasePlan> phases, OperationType type) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    if (spec.mix().of(type) == 0) {
      return 0;
    }
    double operations = new MethodChoice(settings, phases).script().inWarmUp(type);
    double engineRate = spec.mix().read() > 0 ? READING_ENGINE_RATE : ENGINE_RATE;
    double peakRate = settings.target().isBare() ? engineRate : REPLICA_RATE / settings.doubleOf(ClusterSize.REPLICAS);
    peakRate = StudyPlan.choosesRates(settings) ? 0 : peakRate; // Such a plan has its own notice on inserts.
    double closedRate = 0;
    for (MeasuredPhase phase : MeasuredPhase.of(settings, phases)) {
      String name = phase.plan().name();
      OperationMix mix = phase.ownMix().orElse(spec.mix());
      boolean isClosed = phase.plan().isClosed(settings);
      closedRate = isClosed ? peakRate / PhaseWork.costInGets(spec, mix) : closedRate;
      double rate = switch (phase.rate()) {
        case RateSource.Closed _, RateSource.Recorded _ -> closedRate;
        case RateSource.Fixed fixed -> fixed.operationsPerSecond();
        case RateSource.OfBase base -> base.share() * closedRate;
        case RateSource.OfPhase own -> own.share() * closedRate;
      };
      long extraSeconds = isClosed ? settings.longOf(name + PhasePlan.EXTRA) : 0;
      long seconds = PhaseLength.seconds(settings, name, rate) + extraSeconds;
      long limit = settings.longOf(name + ".operations");
      operations += mix.shareOf(type) * (limit > 0 ? Math.min((double) limit, rate * seconds) : rate * seconds);
    }
    return operations;
  }

  /// For a point that was added, with the size options of a budget of `sizesMib`. Write buffers take half of that.
  long leastMib(PointSettings point, long sizesMib, List<EngineFactory> designs) {
    Configuration settings = point.current();
    double bytes = keysPerNode(settings) * FILTER_BYTES + sizesMib * MIB / 2;
    for (EngineFactory design : designs) {
      if (holdsAllKeys(design) && hasDirectory(settings)) {
        double share = design.name().equals(MEMORY) ? MEMORY_TABLE_SHARE : 1;
        bytes = Math.max(bytes, directoryBytes(settings, design, options(point, design, sizesMib)) / share);
      }
    }
    return (long) Math.ceil(bytes / MIB);
  }

  private static EngineOptions options(PointSettings point, EngineFactory design, long sizesMib) {
    SortedMap<String, String> options = new TreeMap<>(design.optionsForBudget(sizesMib << 20));
    for (OptionSpec option : design.options()) {
      String key = KeyNames.ENGINE_PREFIX + design.name() + "." + option.name();
      if (point.isSet(key)) {
        options.put(option.name(), point.current().text(key));
      }
    }
    return EngineOptions.of(design.options(), options);
  }

  private double directoryBytes(Configuration settings, EngineFactory design, EngineOptions options) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    double keyBytes = spec.replay() != null
        ? spec.replay().trace().summary().keys().mean()
        : (double) (spec.meanRecordBytes() - spec.shape().meanValueBytes());
    double hintBytes = HINT_BYTES + keyBytes;
    // A trace never pauses for compaction, so a merge may find any of its puts.
    double merged = keysPerNode(settings) + (spec.replay() == null ? 0 : spec.mix().update());
    DataProfile data = new DataProfile(
        Math.max(1, (long) merged), (int) Math.max(1, Math.round(keyBytes)), spec.shape().meanValueBytes(), 0);
    double segmentBytes = DataSize.bytesOf(options, SEGMENT);
    // Merges gather tombstones in a few segments, whose hints are about as large as they are.
    double tombstoneHintBytes =
        Math.min(2 * segmentBytes, need(settings).tombstones / MemoryBudget.nodesPerCopy(settings) * hintBytes);
    return keysPerNode(settings) * (JvmMemory.DIRECTORY_BYTES + keyBytes)
        + design.indexBufferBytes(options, data) + TOMBSTONE_HINT_FACTOR * tombstoneHintBytes;
  }

  /// False if the point's records were chosen after its budget, and from it.
  boolean knows(Configuration settings) {
    return byLoadedRecords.containsKey(WorkloadSettings.workload(settings).insertCount());
  }

  double keysPerNode(Configuration settings) {
    return need(settings).keys / MemoryBudget.nodesPerCopy(settings);
  }

  boolean hasDirectory(Configuration settings) {
    return need(settings).hasDirectory;
  }

  private Need need(Configuration settings) {
    return Objects.requireNonNull(byLoadedRecords.get(WorkloadSettings.workload(settings).insertCount()));
  }
}
