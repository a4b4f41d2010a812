package org.rumbench.testkit;

import org.junit.jupiter.api.BeforeAll;
import org.rumbench.runtime.system.JvmFlags;

/// Everything a design has to pass. A design's test class extends it and names its factory: that is all.
public abstract class EngineContract
    implements ModelContract, ReadContract, WriteContract, LifecycleContract, SliceContract, ScriptsContract,
        RegressionContract, BrokenDeviceContract, MetamorphicContract, CrashContract, DamageContract,
        FaultContract, DumpContract, KillContract, SyncContract, StressContract, GoldenContract, DiscardContract {
  /// Without them nearly every test would fail, each in another way.
  @BeforeAll
  static void theJvmHasTheFlagsItNeeds() {
    JvmFlags.check();
  }
}
