package org.rumbench.bitcask;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.testkit.system.Allocations;

@Tag("optimised")
class AllocationTest {
  @Test
  void putsAndGetsAllocateNothing(@TempDir Path directory) {
    Allocations.checkPutsAndGets(new BitcaskFactory(), directory);
  }
}
