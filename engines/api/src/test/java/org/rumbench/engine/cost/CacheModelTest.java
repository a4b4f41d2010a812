package org.rumbench.engine.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.engine.cost.CacheModel.PAGE_BYTES;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.rumbench.engine.DataProfile;
import org.rumbench.engine.cost.CacheModel.Misses;
import org.rumbench.engine.cost.CacheModel.Reads;
import org.rumbench.engine.cost.CacheModel.Zone;
import org.rumbench.runtime.Seeds;

/// Goal: what the model computes ahead changes no result. Method: the plain sum over zones, periods and groups.
class CacheModelTest {
  @Test
  void missesEqualThePlainSum() {
    Seeds.of(200).forEach(seed -> {
      SplittableRandom random = new SplittableRandom(seed);
      long records = (long) upTo(1e10, random);
      Popularity popularity = random.nextBoolean()
          ? Popularity.zipfian((double) records, upTo(1e10, random), random.nextDouble(1.5))
          : Popularity.hotspot((double) records, random.nextDouble(), random.nextDouble());
      DataProfile data = new DataProfile(records, 16, 100, (long) upTo(1e11, random) - 1);
      Traffic traffic = new Traffic(data, popularity, upTo(1e11, random) - 1, 0, 0);
      List<Zone> zones = Stream.generate(() -> zone(random)).limit(random.nextInt(6)).toList();
      CacheModel model = new CacheModel(traffic, zones);
      for (double gets : List.of(0.0, upTo(1e6, random), upTo(1e11, random), traffic.gets())) {
        assertThat(model.misses(gets)).as("seed %d", seed).isEqualTo(plain(traffic, zones, gets));
      }
    });
  }

  private static double upTo(double most, SplittableRandom random) {
    return Math.pow(most, random.nextDouble());
  }

  private static Zone zone(SplittableRandom random) {
    double fromAge = upTo(1e9, random) - 1;
    double toAge = random.nextBoolean() ? Double.POSITIVE_INFINITY : fromAge + upTo(1e9, random);
    return new Zone(fromAge, toAge, upTo(1e12, random), upTo(1e10, random), upTo(1e4, random), upTo(1e5, random));
  }

  private static Misses plain(Traffic traffic, List<Zone> zones, double gets) {
    double[] periods = CacheModel.LIFE_PERIODS;
    double reads = 0;
    double bytes = 0;
    double pages = 0;
    for (Zone zone : zones) {
      double pageAgeGets = traffic.gets() * Math.min(0.5, zone.pageAge() / traffic.writes());
      double neighbourBytes = Math.max(0, PAGE_BYTES + zone.readBytes() - 2 * zone.entryBytes());
      double extraPages = zone.readBytes() / PAGE_BYTES;
      for (int i = 1; i < periods.length; i++) {
        double window = Math.min(gets, (periods[i - 1] + periods[i]) * pageAgeGets);
        double unread = 0;
        double readKeys = 0;
        for (Popularity.Group group : traffic.popularity().groups()) {
          double keys = group.keys() * zone.share(group);
          unread += keys * group.probability() * (1 - group.chosen(window));
          readKeys += keys * group.chosen(window);
        }
        double readKeysPerByte = readKeys / Math.max(PAGE_BYTES, zone.bytes());
        double first = (periods[i] - periods[i - 1]) * unread * Math.exp(-readKeysPerByte * neighbourBytes);
        double onlySecond = -first * Math.expm1(-readKeysPerByte * Math.min(PAGE_BYTES, neighbourBytes));
        double missed = first + Math.min(1, extraPages) * onlySecond;
        reads += missed;
        bytes += missed * zone.readBytes();
        pages += first * (1 + extraPages);
      }
    }
    return new Misses(new Reads(reads, bytes), pages);
  }
}
