package org.rumbench.harness.plan.method;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.Map;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// Keeps the number of records that an experiment deletes when `deletebatch` changes. `deleteproportion` counts
/// batches, so it would otherwise make a balanced queue grow or drain.
public final class ReferenceBatch {
  public static final Key<Long> SETTING = Key.count("workload.referenceBatch", 0,
      "the deletebatch for which deleteproportion and workload.countedOperations are stated; with another, both are "
          + "scaled so that as many records are inserted and deleted; 0: off").with(Key.Trait.SWITCH);

  private static final String PROPORTION = KeyNames.YCSB_PREFIX + OperationType.DELETE.shareProperty();
  private static final int MIN_BATCHES = 40;
  private static final MathContext DIGITS = new MathContext(12);

  private ReferenceBatch() {}

  /// A `deleteproportion` of the command line stays exact, unless the command line gives its batch too.
  public static void derive(PointSettings point) {
    Configuration settings = point.current();
    boolean isExact = point.isSet(PROPORTION, Layer.COMMAND_LINE) && !point.isSet(SETTING.name(), Layer.COMMAND_LINE);
    if (!SETTING.isOn(settings) || TraceSettings.isOn(settings) || isExact) {
      return;
    }
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    OperationMix mix = spec.mix();
    if (mix.delete() == 0 || spec.queue().deleteBatch() == SETTING.in(settings)) {
      return;
    }
    double factor = (double) SETTING.in(settings) / spec.queue().deleteBatch();
    String proportion = new BigDecimal(factor * mix.delete()).round(DIGITS).stripTrailingZeros().toPlainString();
    point.replace(point.ruleOf(PROPORTION).orElse(Rule.REFERENCE_BATCH), Map.of(PROPORTION, proportion));
    if (MethodKeys.COUNTED_OPERATIONS.isOn(settings)) {
      checkBatches(settings, spec);
      double growth = 1 + (factor - 1) * mix.shareOf(OperationType.DELETE);
      long operations = (long) Math.ceil(growth * MethodKeys.COUNTED_OPERATIONS.in(settings));
      point.replace(Rule.REFERENCE_BATCH, Map.of(MethodKeys.COUNTED_OPERATIONS.name(), Long.toString(operations)));
    }
  }

  /// Batches are drawn at random, so a few large ones would delete far more or fewer records than planned.
  private static void checkBatches(Configuration settings, WorkloadSpec spec) {
    double records = spec.mix().shareOf(OperationType.DELETE) * MethodKeys.COUNTED_OPERATIONS.in(settings)
        * SETTING.in(settings);
    long maxBatch = Math.max(SETTING.in(settings), (long) (records / MIN_BATCHES));
    UserException.require(spec.queue().deleteBatch() <= maxBatch, String.format(Locale.ROOT,
        "deletebatch is %d, so chance would decide how many of about %,.0f records are deleted; use at most %d",
        spec.queue().deleteBatch(), records, maxBatch));
  }
}
