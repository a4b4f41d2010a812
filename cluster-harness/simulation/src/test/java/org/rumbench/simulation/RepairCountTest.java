package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.RepairConfig;
import org.rumbench.cluster.antientropy.RepairReport;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Durability;
import org.rumbench.storage.IoPurpose;

/// Only differing records travel.
final class RepairCountTest {
  @ParameterizedTest
  @EnumSource(VersionMode.class)
  void eachDifferenceSendsOneRecord(VersionMode mode) {
    check(mode, 500, 0, 1, 100);
  }

  @Tag("deep")
  @ParameterizedTest
  @EnumSource(value = VersionMode.class, names = "LAST_WRITE_WINS")
  void amongAHundredThousandKeysTreesCostUnderFivePercentOfAListing(VersionMode mode) {
    List<Long> sentBytes = check(mode, 100_000, 0, 1, 100, 10_000);
    long listingBytes = 100_000L * RepairRig.key(0).length();
    assertThat(sentBytes.subList(0, 2)).allSatisfy(bytes -> assertThat(bytes).isBetween(1L, listingBytes / 20));
  }

  /// Nightly, because each mode writes a hundred thousand keys. The other tests here cover every mode with fewer.
  @ParameterizedTest
  @EnumSource(value = VersionMode.class, names = "LAST_WRITE_WINS", mode = EnumSource.Mode.EXCLUDE)
  @Tag("nightly")
  void soTheyDoWithOtherVersions(VersionMode mode) {
    amongAHundredThousandKeysTreesCostUnderFivePercentOfAListing(mode);
  }

  @ParameterizedTest
  @EnumSource(VersionMode.class)
  void aNodeMakesOnePassWhetherOrNotItsKeysFitInMemory(VersionMode mode) {
    for (long listingBytes : List.of(32L << 20, 8L << 10)) {
      RepairRig rig = new RepairRig(1, "leveled", 5, ClusterConfig.defaults().withVersionMode(mode)
          .withRepair(new RepairConfig(0, Long.MAX_VALUE, 512, listingBytes)), Durability.BUFFERED);
      IntStream.range(0, 3_000).forEach(key -> rig.write(key, 1, false, rig.owners(key)));
      IntStream.range(0, 30).forEach(key -> rig.write(100 * key, 2, key % 2 == 0, rig.owners(100 * key)[key % 3]));

      RepairReport report = rig.repair();

      assertThat(report.failures()).isEmpty();
      assertThat(report.records()).isEqualTo(60);
      assertThat(rig.sum(node -> node.repair().passes())).isEqualTo(5);
      assertThat(rig.sum(node -> node.ledger().row(IoPurpose.REPAIR).issuedBytes()) > 0).as("keys in a file")
          .isEqualTo(listingBytes < 1 << 20);
      assertThat(rig.repair().records()).isZero();
    }
  }

  @Test
  void aRebuildMakesOnePassOnEachSource() {
    ChangingCluster rig = new ChangingCluster(ChangingCluster.PLAIN, 5, 1);
    rig.load(1_000);
    rig.cluster.kill(4);

    rig.finish(rig.cluster.replace(4));

    assertThat(IntStream.range(0, 4).mapToLong(id -> rig.node(id).metrics().transfer().passes())).containsOnly(1L);
  }

  /// One replica, another each time, misses deletes, updates and inserts. Returns the bytes that each repair sent.
  private static List<Long> check(VersionMode mode, int keys, int... differences) {
    RepairRig rig = new RepairRig(1, "bitcask", 3, ClusterConfig.defaults().withVersionMode(mode), Durability.BUFFERED);
    IntStream.range(0, keys).forEach(key -> rig.write(key, 1, false, 0, 1, 2));
    List<Long> sentBytes = new ArrayList<>();
    int total = 0;
    for (int count : differences) {
      int stale = sentBytes.size() % 3;
      for (int key = total; key < total + count; key++) {
        rig.write(key % 3 == 2 ? keys + key : key, 2, key % 2 == 0, (stale + 1) % 3, (stale + 2) % 3);
      }
      total += count;
      long beforeBytes = rig.sum(node -> node.repair().bytesSent());

      RepairReport report = rig.repair();

      sentBytes.add(rig.sum(node -> node.repair().bytesSent()) - beforeBytes);
      assertThat(report.failures()).isEmpty();
      assertThat(report.records()).isEqualTo(count);
      long passes = rig.sum(node -> node.repair().passes());
      assertThat(rig.repair().exchanges()).hasSize(6).allMatch(exchange -> exchange.differingRoots() == 0);
      assertThat(rig.sum(node -> node.repair().passes())).as("one pass on each node").isEqualTo(passes + 3);
      assertThat(rig.sum(node -> node.repair().recordsSent())).isEqualTo(total);
      assertThat(rig.sum(node -> node.replica().accepted().row(WriteOrigin.ANTI_ENTROPY).records())).isEqualTo(total);
    }
    Map<String, String> records = rig.records(0);
    assertThat(records.equals(rig.records(1)) && records.equals(rig.records(2))).as("replicas are equal").isTrue();
    assertThat(records.values().stream().filter(record -> record.startsWith("2 ")).count()).isEqualTo(total);
    return sentBytes;
  }
}
