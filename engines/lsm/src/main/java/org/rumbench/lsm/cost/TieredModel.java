package org.rumbench.lsm.cost;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.rumbench.engine.cost.Traffic;
import org.rumbench.lsm.compaction.CompactionDecision;
import org.rumbench.lsm.compaction.CompactionPolicy;
import org.rumbench.lsm.compaction.RunSummary;
import org.rumbench.lsm.compaction.TableSummary;
import org.rumbench.lsm.compaction.TreeShape;

/// Size-tiered compaction. The largest tiers never reach a steady state, so the real policy runs on their expected
/// sizes. The tiers below them are added in closed form, which bounds the number of steps. One owner.
public final class TieredModel {
  private static final int MAX_STEPS = 1_000;

  /// A table with `loaded` keys from the load and the keys of `writes` overwrites.
  private record Run(double loaded, double writes, double entries, TableSummary summary) {}

  private final CompactionPolicy policy;
  private final TreeLoad load;
  private final Traffic traffic;
  private final List<Run> runs = new ArrayList<>();
  private long fileNumber;
  private long sequence;
  private double written;
  private double peak;

  private TieredModel(CompactionPolicy policy, TreeLoad load, Traffic traffic) {
    this.policy = policy;
    this.load = load;
    this.traffic = traffic;
  }

  /// The tree of a policy that merges `fanIn` tables of similar size into one.
  public static TreeModel of(CompactionPolicy policy, int fanIn, TreeLoad load, Traffic traffic) {
    return new TieredModel(policy, load, traffic).simulate(fanIn);
  }

  private TreeModel simulate(int fanIn) {
    double runsPerTier = (fanIn - 1) / 2.0;
    double step = (double) load.bufferEntries();
    double smallWritten = 0;
    double meanRuns = 0;
    for (; (load.keys() + traffic.writes()) / step > MAX_STEPS; step *= fanIn) {
      smallWritten += traffic.popularity().distinct(step) / step;
      meanRuns += runsPerTier;
    }
    for (double left = (double) load.keys(); left > 0; left -= step) {
      flush(Math.min(left, step), 0);
    }
    written = 0;
    peak = 0;
    double meanEntries = 0;
    for (double left = traffic.writes(); left > 0; left -= step) {
      double writes = Math.min(left, step);
      meanEntries += entries() * writes / traffic.writes();
      meanRuns += runs.size() * writes / traffic.writes();
      flush(0, writes);
    }
    List<TreeModel.Level> upper = new ArrayList<>();
    double tier = (double) load.bufferEntries();
    for (; tier * fanIn < load.keys(); tier *= fanIn) {
      upper.add(new TreeModel.Level(
          runsPerTier * tier, runsPerTier * traffic.popularity().distinct(tier), fanIn * tier / 3));
    }
    return new TreeModel(
        smallWritten + written / traffic.writes(), upper, tier * fanIn, meanRuns, meanEntries, entries(), peak);
  }

  private void flush(double loaded, double writes) {
    long first = sequence + 1;
    sequence += (long) Math.ceil(loaded + writes);
    write(loaded, writes, first, sequence);
    for (Optional<CompactionDecision> due = policy.pick(shape()); due.isPresent(); due = policy.pick(shape())) {
      Set<Long> numbers = due.get().inputs().stream().map(TableSummary::number).collect(Collectors.toSet());
      List<Run> inputs = runs.stream().filter(run -> numbers.contains(run.summary().number())).toList();
      write(inputs.stream().mapToDouble(Run::loaded).sum(), inputs.stream().mapToDouble(Run::writes).sum(),
          inputs.stream().mapToLong(run -> run.summary().minVersion()).min().orElseThrow(),
          inputs.getFirst().summary().maxVersion());
      runs.removeIf(run -> numbers.contains(run.summary().number()));
    }
  }

  private void write(double loaded, double writes, long first, long last) {
    double drawn = traffic.popularity().distinct(writes) / load.keys();
    double entries = loaded + (load.keys() - loaded) * drawn;
    fileNumber++;
    SimulatedTable table = SimulatedTable.of(fileNumber, 0, fileNumber, 0, SimulatedTable.LINE, loaded / load.keys(),
        drawn, first, (first + last) / 2.0, last, entries * load.entryBytes() + load.tableBytes(), load.keys());
    runs.add(new Run(loaded, writes, entries, table.summary()));
    runs.sort(Comparator.comparingLong(run -> -run.summary().maxVersion()));
    written += entries;
    peak = Math.max(peak, entries());
  }

  private double entries() {
    return runs.stream().mapToDouble(Run::entries).sum();
  }

  private TreeShape shape() {
    return new TreeShape(
        runs.stream().map(run -> new RunSummary(0, run.summary().run(), List.of(run.summary()))).toList(),
        Long.MIN_VALUE, Long.MIN_VALUE);
  }
}
