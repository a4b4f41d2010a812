package org.example.policy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionCheck;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.OptionSpec.Kind;
import org.rumbench.lsm.LsmFactory;
import org.rumbench.lsm.compaction.CompactionDecision;
import org.rumbench.lsm.compaction.CompactionPolicy;
import org.rumbench.lsm.compaction.Purge;
import org.rumbench.lsm.compaction.RunSummary;
import org.rumbench.lsm.compaction.TableSummary;
import org.rumbench.lsm.compaction.TreeShape;

/// The design `bounded-runs`: a few tiered runs in level 0 over one sorted run in level 1.
///
/// Once compaction has caught up, a read probes at most `maxRuns` + 1 tables, however large the store is. The price is
/// a write amplification that grows faster with the data than that of leveled compaction.
public final class BoundedRuns extends LsmFactory {
  /// For the service loader.
  public BoundedRuns() {
    super(
        "bounded-runs",
        "LSM tree, example policy: a bounded number of tiered runs over one leveled run",
        List.of(
            new OptionSpec("maxRuns", Kind.LONG, "4",
                "sorted runs allowed in level 0; larger: less write, more read amplification"),
            new OptionSpec("sizeRatio", Kind.LONG, "2",
                "size of level 1 over that of level 0; larger: less space, more write amplification"),
            new OptionSpec("tableBytes", Kind.LONG, "2m", "target size of the SSTables of level 1").scaledWithBudget()),
        Map.of("maxRuns", "2", "tableBytes", "2k"));
  }

  @Override
  public List<Map<String, String>> spaceLadder() {
    return List.of(Map.of("sizeRatio", "10"), Map.of("sizeRatio", "4"), Map.of(), Map.of("sizeRatio", "1", "maxRuns", "8"));
  }

  @Override
  protected CompactionPolicy policy(EngineOptions given) {
    return new Policy(given.intOf("maxRuns"), given.intOf("sizeRatio"), given.longOf("tableBytes"));
  }

  private record Policy(int maxRuns, int sizeRatio, long tableBytes) implements CompactionPolicy {
    Policy {
      OptionCheck.within("maxRuns", maxRuns, 1, 20);
      OptionCheck.within("sizeRatio", sizeRatio, 1, 1_000);
      OptionCheck.atLeast("tableBytes", tableBytes, 1);
    }

    @Override
    public Optional<CompactionDecision> pick(TreeShape shape) {
      // One compaction at a time cannot conflict with another. The tree asks again when it has ended.
      if (shape.isAnyBusy()) {
        return Optional.empty();
      }
      List<TableSummary> expired = Purge.expired(shape);
      if (!expired.isEmpty()) {
        return Optional.of(CompactionDecision.ofDrop(expired.size() + " tables have expired", expired));
      }
      List<RunSummary> runs = shape.runs(0);
      if (runs.size() <= maxRuns) {
        return Optional.empty();
      }
      String trigger = "level 0 has " + runs.size() + " runs (limit " + maxRuns + ")";
      if (shape.bytes(0) * sizeRatio >= shape.bytes(1)) {
        String reason = trigger + " and at least 1/" + sizeRatio + " of the bytes of level 1";
        return Optional.of(CompactionDecision.intoLevel(reason, shape, shape.level(0), 1, tableBytes));
      }
      int count = runsToMerge(runs);
      List<TableSummary> inputs = runs.stream().limit(count).flatMap(run -> run.tables().stream()).toList();
      return Optional.of(
          CompactionDecision.ofRuns(trigger + "; merging the newest " + count, 0, inputs, Long.MAX_VALUE));
    }

    /// The fewest of the newest runs whose merge restores the limit and leaves every other run larger than all newer
    /// ones together. Run sizes then grow geometrically, so that large runs are rarely rewritten.
    private int runsToMerge(List<RunSummary> newestFirst) {
      int count = newestFirst.size() - maxRuns + 1;
      long newerBytes = 0;
      for (int i = 0; i < newestFirst.size(); i++) {
        long bytes = newestFirst.get(i).bytes();
        if (bytes <= newerBytes) {
          count = Math.max(count, i + 1);
        }
        newerBytes += bytes;
      }
      return count;
    }
  }
}
