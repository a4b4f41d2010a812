package org.rumbench.bitcask;

import java.nio.file.Path;
import java.util.List;
import org.rumbench.testkit.TestedDesign;
import org.rumbench.testkit.mutant.MutantsContract;
import org.rumbench.testkit.mutant.Planted;

/// The bugs of [BitcaskMutants] under the whole testkit.
final class BitcaskMutantsTest implements MutantsContract {
  @Override
  public List<Planted> planted() {
    return BitcaskMutants.all();
  }

  @Override
  public List<Path> sourceRoots() {
    return List.of(Path.of("src/main/java"), Path.of("../api/src/main/java"), Path.of("../platform/src/main/java"));
  }

  @Override
  public List<String> packages() {
    return List.of("org.rumbench.bitcask", "org.rumbench.engine.frame", "org.rumbench.coding");
  }

  @Override
  public TestedDesign contractOf(String design) {
    return new BitcaskContractTest();
  }
}
