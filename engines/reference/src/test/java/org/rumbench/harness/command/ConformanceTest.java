package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.reference.library.LmdbFactory;
import org.rumbench.reference.library.RustExample;

/// `crash` on external engines.
@Tag("deep")
@Tag(JvmGuard.FORKS)
class ConformanceTest {
  @TempDir
  private Path directory;

  private String crash(String arguments, int status) {
    try (TestNodes commands = new TestNodes(directory)) {
      return commands.thread("crash " + arguments).expect(status);
    }
  }

  private String crash(Path library, String seeds, int status) {
    return crash("--engine native --seeds " + seeds + " --set library=" + library, status);
  }

  @Test
  void theRustExamplePassesBareAndAsAReplica() throws IOException {
    assertThat(crash(RustExample.build(), "1..2", 0)).contains("seed 1, bare", "seed 2, replica", "passed");
  }

  @Test
  void rocksdbAndLmdbPass() {
    crash("--engine rocksdb-leveled --seeds 1..2", 0);
    crash(LmdbFactory.build("lmdb", "", ""), "1..2", 0);
  }

  @Test
  void aLibraryWithoutIteratorsIsCheckedByGets() {
    assertThat(crash(LmdbFactory.withoutIterators(), "2", 0)).contains("not checked as a replica", "seed 2, bare");
  }

  @Test
  void anEngineThatDropsOverwritesFailsTheModelCheck() {
    assertThat(crash(LmdbFactory.droppingOverwrites(), "1..8", 1))
        .contains("BROKEN seed 1: step ", " instead of ", "replay ./rumbench crash --engine native --set library=")
        .hasLineCount(2);
  }

  @Test
  void anEngineThatAcknowledgesBeforeItWritesFailsAfterAKill() {
    assertThat(crash(LmdbFactory.acknowledgingEarly(), "1..8", 1)).contains("after kill -9", "no prefix of at least");
  }

  @Test
  void aCrashInNativeCodeIsOneLine() {
    Path library = LmdbFactory.build(
        "crashing", "int code = mdb_txn_begin(store->env, NULL, 0, &txn);", "int code = *(volatile int *) 8;");

    assertThat(crash(library, "1", 1)).contains("native code crashed in [libcrashing.so").hasLineCount(2);
  }

  @Test
  void optionsOfTheSimulatedDiskAreRefused() {
    assertThat(crash("--engine sqlite --cut 3", 2)).contains("--cut needs a simulated disk").hasLineCount(1);
  }
}
