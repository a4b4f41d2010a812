package org.rumbench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Seeds;

/// Goal: drivers in processes of their own, which know nothing of each other, do together what one would. Method: a random
/// number of them on one store, each with an oracle of its own, through phases that end somewhere.
class SharesTest extends DriverFixture {
  @ParameterizedTest
  @ValueSource(strings = {"a", "d", "f"})
  void sharesAddUpToTheStreamAndToTheStoredBytes(String workload) {
    long seed = Seeds.one(17);
    Random random = new Random(seed);
    int shards = 2 + random.nextInt(6);
    String where = workload + " shared by " + shards + ", seed " + seed;
    WorkloadSpec spec = spec(workload);
    Entropy entropy = Entropy.of(seed);
    List<LiveBytes> oracles = new ArrayList<>();
    List<Driver> drivers = new ArrayList<>();
    for (int shard = 0; shard < shards; shard++) {
      oracles.add(new LiveBytes(1_000));
      drivers.add(new Driver(
          spec, entropy, target, loop, DriverSettings.defaults().withShard(shard, shards), oracles.getLast()));
    }

    drivers.forEach(driver -> loop.run(driver, new DrivenPhase.Load("load", 4)));
    long loaded = target.liveBytes();
    drivers.forEach(Driver::onAllLoaded);
    assertThat(oracles).as(where).allMatch(each -> each.extent().highBytes() == loaded);

    for (Driver driver : drivers) {
      PhaseResult max = loop.run(driver, DrivenPhase.Max.forOperations("max", 4, 1_000 + random.nextInt(20_000)));
      assertThat(max.totals().missing()).as(where).isZero();
    }
    StreamHash sum = new StreamHash();
    drivers.forEach(driver -> sum.add(driver.shareHash()));
    StreamHash whole = Driver.streamHash(spec, entropy, StreamHash.coveredOperations(spec));
    assertThat(sum).as(where).hasToString(whole.toString());
    long added = oracles.stream().mapToLong(each -> each.extent().highBytes() - loaded).sum();
    assertThat(loaded + added).as(where).isEqualTo(target.liveBytes());
  }
}
