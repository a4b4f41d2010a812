package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.runtime.Seeds;

/// Goal: a range delete leaves the same records as the point deletes of its keys, also after compaction and reopening.
/// Method: two miniature stores of each design that has range deletes get the same random writes.
@Tag("deep")
@EnabledOnOs(OS.LINUX)
final class RangeDeletesTest {
  private static final int KEYS = 400;
  private static final int LIVES = 4;
  private static final int WRITES = 500;

  @TempDir private Path directory;

  static Stream<Arguments> designsAndSeeds() {
    List<EngineFactory> designs = ServiceLoader.load(EngineFactory.class).stream().map(ServiceLoader.Provider::get)
        .filter(design -> !design.isTestEngine() && design.capabilities().contains(Capability.RANGE_DELETE)).toList();
    assertThat(designs).extracting(EngineFactory::name)
        .contains("leveled", "size-tiered", "two-component", "wisckey", "rocksdb-leveled", "sqlite");
    return designs.stream()
        .flatMap(design -> Seeds.of(1).mapToObj(seed -> Arguments.of(design.name(), seed, design.miniature())));
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @MethodSource("designsAndSeeds")
  void leavesTheSameRecordsAsPointDeletes(String design, long seed, Map<String, String> options) {
    Map<String, String> settings = new HashMap<>();
    options.forEach((name, value) -> settings.put("engine." + design + "." + name, value));
    SplittableRandom random = new SplittableRandom(seed);
    List<Map.Entry<String, String>> live = List.of();
    for (int life = 0; life <= LIVES; life++) {
      try (Store ranges = Store.open(design, directory.resolve("ranges"), settings);
          Store points = Store.open(design, directory.resolve("points"), settings)) {
        assertThat(sameRecords(ranges, points)).isEqualTo(live);
        for (int i = 0; life < LIVES && i < WRITES; i++) {
          write(random, ranges, points);
        }
        if (life % 2 == 1) {
          ranges.settle();
        }
        live = sameRecords(ranges, points);
      }
    }
    assertThat(live).isNotEmpty();
  }

  private static void write(SplittableRandom random, Store ranges, Store points) {
    int first = random.nextInt(KEYS);
    if (random.nextInt(25) > 0) {
      String value = Long.toString(random.nextLong()).repeat(1 + random.nextInt(15));
      ranges.put(key(first), value);
      points.put(key(first), value);
      return;
    }
    int end = first + 1 + random.nextInt(40);
    ranges.deleteRange(key(first), key(end));
    for (int number = first; number < end; number++) {
      points.delete(key(number));
    }
  }

  private static List<Map.Entry<String, String>> sameRecords(Store ranges, Store points) {
    for (int number = 0; number < KEYS; number++) {
      assertThat(ranges.get(key(number))).as(key(number)).isEqualTo(points.get(key(number)));
    }
    List<Map.Entry<String, String>> records = points.scan("", KEYS);
    assertThat(ranges.scan("", KEYS)).isEqualTo(records);
    return records;
  }

  private static String key(int number) {
    return "key" + (1000 + number);
  }
}
