package org.rumbench.reference.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.OwnAccount;
import org.rumbench.lsm.LeveledFactory;
import org.rumbench.lsm.UniversalFactory;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.ForecastFixture;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;
import org.rumbench.testkit.store.system.RealMachine;

/// `leveled` and `universal` cost what RocksDB does under equal options, at three sizes and two shapes each. Writes wait
/// for compaction, so both sides sustain the rate on any machine.
@Tag("deep")
final class RocksdbAgreementTest {
  private static final int KEY_BYTES = 16;
  private static final int VALUE_BYTES = 1_000;
  /// A third of a memtable, and no divisor of it, so that the samples of space cover all its fill levels.
  private static final int WRITES_PER_SETTLE = 19;

  @TempDir
  private Path directory;

  private record Amplification(double write, double meanSpace) {}

  @ParameterizedTest
  @CsvSource({"600, 256k, 10", "1800, 256k, 10", "5400, 256k, 10", "600, 128k, 4", "1800, 128k, 4", "5400, 128k, 4"})
  void leveledAgrees(int records, String baseLevelBytes, String levelMultiplier) {
    Map<String, String> shape = Map.of("baseLevelBytes", baseLevelBytes, "levelMultiplier", levelMultiplier);
    assertAgreement(
        List.of(ratios(records, 2, design(new LeveledFactory(), shape), design(new RocksdbLeveledFactory(), shape))));
  }

  /// The first shape is the default of both sides. Which runs count as similar turns on a percent of their size, so
  /// another seed moves either side's writes by up to 10 %; the sizes are therefore judged by their mean. A full
  /// compaction comes about every two overwrites, and mean space needs several.
  ///
  /// Nightly, because it overwrites two stores many times. `leveledAgrees` makes the same comparison.
  @ParameterizedTest
  @ValueSource(strings = {"4", "8"})
  @Tag("nightly")
  void universalAgrees(String sortedRuns) {
    assertAgreement(Stream.of(300, 900, 2_000)
        .map(records -> ratios(records, 10, design(new UniversalFactory(), Map.of("runTrigger", sortedRuns)),
            design(new RocksdbUniversalFactory(), Map.of("l0CompactionTrigger", sortedRuns))))
        .toList());
  }

  private static void assertAgreement(List<Amplification> ratios) {
    assertThat(ratios.stream().mapToDouble(Amplification::write).average().orElseThrow())
        .as("%s", ratios).isBetween(0.85, 1.15);
    assertThat(ratios.stream().mapToDouble(Amplification::meanSpace).average().orElseThrow())
        .as("%s", ratios).isLessThanOrEqualTo(1.1);
  }

  private static Design design(EngineFactory factory, Map<String, String> shape) {
    SortedMap<String, String> options = new TreeMap<>(shape);
    options.putAll(Map.of("memtableBytes", "64k", "tableBytes", "64k"));
    return new Design(factory, options);
  }

  /// Ours over RocksDB's.
  private Amplification ratios(int records, int overwrites, Design design, Design reference) {
    Amplification ours =
        measure(new TestStore(design.with(Map.of("logReserveBytes", "0")), new SimRuntime(1)), records, overwrites);
    RealMachine machine = new RealMachine(directory.resolve(Integer.toString(records)));
    Amplification theirs = measure(new TestStore(reference, machine), records, overwrites);
    System.out.printf(Locale.ROOT, "%s, %d records: writes %.2f against %.2f, mean space %.2f against %.2f%n",
        design, records, ours.write(), theirs.write(), ours.meanSpace(), theirs.meanSpace());
    return new Amplification(ours.write() / theirs.write(), ours.meanSpace() / theirs.meanSpace());
  }

  /// Loads the records in random order, then measures uniform overwrites.
  private static Amplification measure(TestStore store, int records, int overwrites) {
    Random random = new Random(1);
    List<Integer> keys = new ArrayList<>(IntStream.range(0, records).boxed().toList());
    Collections.shuffle(keys, random);
    var _ = write(store.open(), keys, 1);
    LedgerSnapshot loaded = ledger(store);
    double meanBytes = write(store, random.ints((long) overwrites * records, 0, records).boxed().toList(), records + 1);
    double writtenBytes = (double) ForecastFixture.issuedBytes(ledger(store).since(loaded));
    store.close();
    double liveBytes = (double) records * (KEY_BYTES + VALUE_BYTES);
    return new Amplification(writtenBytes / overwrites / liveBytes, meanBytes / liveBytes);
  }

  /// Writes, flushes and settles; returns the mean length of all files meanwhile.
  private static double write(TestStore store, List<Integer> keys, long firstVersion) {
    DoubleSummaryStatistics bytes = new DoubleSummaryStatistics();
    for (int i = 0; i < keys.size(); i++) {
      Edit put = new Edit.Put(HexFormat.of().toHexDigits(keys.get(i).longValue()), firstVersion + i, VALUE_BYTES, 0);
      store.write(List.of(put), Durability.BUFFERED, failure -> {});
      if (i % WRITES_PER_SETTLE == 0) {
        store.drive(store.engine().settle());
        bytes.accept((double) ledger(store).space().live().logicalBytes());
      }
    }
    store.drive(store.engine().flush());
    store.drive(store.engine().settle());
    return bytes.getAverage();
  }

  private static LedgerSnapshot ledger(TestStore store) {
    OwnAccount account = store.engine().account();
    return account == null ? store.storage().ledger().snapshot() : account.ledger();
  }
}
