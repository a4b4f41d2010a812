package org.rumbench.bitcask;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.testkit.system.Allocations;

@Tag("optimised")
class AllocationTest {
  /// Gets are not checked: they allocate 64 or 104 B in those JVMs whose escape analysis misses the view of the
  /// checksum's buffer, or the errno segment of `pread`.
  @Test
  void putsAllocateNothing(@TempDir Path directory) {
    Allocations.checkPuts(new BitcaskFactory(), directory);
  }
}
