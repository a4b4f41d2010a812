package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.RepairConfig;
import org.rumbench.cluster.antientropy.RepairReport;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineListener;
import org.rumbench.engine.EngineOptions;
import org.rumbench.storage.IoPurpose;

/// What a repair reads after one node has missed updates to 1 % of the keys. The design is `leveled` with its default
/// options, whose pass reads every value.
final class RepairReadBytesTest {
  private static final int REPLICAS = ClusterConfig.defaults().quorums().replicas();

  @ParameterizedTest
  @CsvSource({
    "3,LAST_WRITE_WINS", "5,LAST_WRITE_WINS", "10,LAST_WRITE_WINS",
    "3,DOTTED_VERSION_VECTORS", "5,DOTTED_VERSION_VECTORS", "10,DOTTED_VERSION_VECTORS"})
  void aRepairReadsTheDataAboutOnce(int nodes, VersionMode mode) {
    int keys = 2_000;
    int valueBytes = 1_000;
    double dataBytes = (double) REPLICAS * keys * (RepairRig.key(0).length() + valueBytes);

    assertThat(readBytes(nodes, mode, keys, valueBytes, 1) / dataBytes).isBetween(1.0, 1.3);
  }

  /// The two sizes stand for 2.6 and 26 million keys under the default settings.
  @Tag("deep")
  @Test
  void readsGrowLinearlyBeyondTheSizeOfTreesAndListings() {
    double smallBytes = readBytes(3, VersionMode.LAST_WRITE_WINS, 20_000, 200, 128);
    double largeBytes = readBytes(3, VersionMode.LAST_WRITE_WINS, 200_000, 200, 128);

    assertThat(largeBytes / smallBytes).isBetween(9.0, 12.0);
  }

  /// @param scale divides the number of leaves and the size of a listing
  private static double readBytes(int nodes, VersionMode mode, int keys, int valueBytes, int scale) {
    EngineFactory factory = Designs.named("leveled");
    RepairConfig repair =
        new RepairConfig(0, Long.MAX_VALUE, RepairConfig.DEFAULT.leaves() / scale, RepairConfig.DEFAULT.listingBytes() / scale);
    RepairRig rig = new RepairRig(
        1, new ReplicaSpec(factory, EngineOptions.of(factory.options(), Map.of()), Durability.NONE, EngineListener.NONE),
        nodes, ClusterConfig.defaults().withVersionMode(mode).withRepair(repair), valueBytes);
    IntStream.range(0, keys).forEach(key -> rig.write(key, 1, false, rig.owners(key)));
    int missed = 0;
    for (int key = 0; key < keys; key += 100) {
      int[] reached = IntStream.of(rig.owners(key)).filter(id -> id != nodes - 1).toArray();
      rig.write(key, 2, false, reached);
      missed += REPLICAS - reached.length;
    }
    rig.drain();
    IntStream.range(0, nodes).forEach(id -> rig.on(id, node -> node.replica().flush()));
    rig.cluster.runtime().runFor(10 * RepairRig.SECOND);

    RepairReport report = rig.repair();

    assertThat(report.failures()).isEmpty();
    assertThat(report.records()).isPositive().isEqualTo(missed);
    long readBytes = rig.sum(node -> node.ledger().row(IoPurpose.REPAIR).requestedBytes());
    System.out.printf("%d nodes, %s, %d keys of %d B, scale %d: the repair read %d B%n", nodes, mode, keys, valueBytes, scale, readBytes);
    return (double) readBytes;
  }
}
