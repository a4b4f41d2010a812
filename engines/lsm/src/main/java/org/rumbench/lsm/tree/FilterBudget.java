package org.rumbench.lsm.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.rumbench.lsm.table.FilterAllocation;
import org.rumbench.lsm.table.Table;
import org.rumbench.lsm.table.TableOptions;

/// Chooses the filter bits per key for the outputs of a merge, from the sizes that the tree's runs will have when it is
/// done.
///
/// The current runs stand in for the sizes that a policy aims at: whatever the policy, a run that is small compared
/// with the rest of the tree gets more bits, and the largest gets slightly fewer than the average.
final class FilterBudget {
  private FilterBudget() {}

  /// How the outputs of `plan` are written, over a tree with these tables.
  static TableOptions optionsFor(LsmOptions options, MergePlan plan, TableSet tables) {
    TableOptions given = options.tables();
    List<Double> perLevel = options.bloomBitsPerLevel();
    if (!perLevel.isEmpty()) {
      return given.withBloomBitsPerKey(perLevel.get(Math.min(plan.tier(), perLevel.size() - 1)));
    }
    if (options.filterAllocation() == FilterAllocation.UNIFORM) {
      return given;
    }
    Set<Table> inputs = Set.copyOf(plan.inputs());
    long output = plan.expectedRecords();
    List<Long> runs = new ArrayList<>();
    for (TableRun run : tables.runs()) {
      long records = 0;
      for (Table table : run.tables()) {
        records += inputs.contains(table) ? 0 : table.metadata().records();
      }
      if (plan.joinsRun() && run.level() == plan.outputLevel()) {
        output += records;
      } else if (records > 0) {
        runs.add(records);
      }
    }
    runs.addFirst(Math.max(1, output));
    long[] sizes = runs.stream().mapToLong(Long::longValue).toArray();
    return given.withBloomBitsPerKey(
        options.filterAllocation().bitsPerKey(given.bloomBitsPerKey(), sizes, 0));
  }
}
