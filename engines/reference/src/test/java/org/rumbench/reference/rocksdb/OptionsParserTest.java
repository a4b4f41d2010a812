package org.rumbench.reference.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

/// Seeded properties of the parsers of OPTIONS files, option strings and numbers.
class OptionsParserTest {
  private static final Path DB_BENCH = Path.of("src/test/resources/options/db_bench-7.8.3");

  private static String pick(RandomStream random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static long readByRocksdb(String number) {
    Properties properties = new Properties();
    properties.put("max_bytes_for_level_base", number);
    try (ColumnFamilyOptions options = ColumnFamilyOptions.getColumnFamilyOptionsFromProps(properties)) {
      return options.maxBytesForLevelBase();
    }
  }

  @Test
  void aNumberMeansWhatItSaysAndWhatRocksdbReadsWhereItReadsAll() {
    RocksDB.loadLibrary();
    Seeds.of(500).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      int power = random.nextInt(5);
      int whole = random.nextInt(5_000);
      boolean hasHalf = power > 0 && random.nextBoolean();
      String letter = power == 0 ? "" : pick(random, "KMGT", "kmgt").substring(power - 1, power);
      String space = power == 0 ? "" : pick(random, "", " ");
      String text = whole + (hasHalf ? ".5" : "") + space + letter + (power == 0 ? "" : pick(random, "", "B", "iB"));
      long meant = ((2L * whole + (hasHalf ? 1 : 0)) << (10 * power)) / 2;

      assertThat(readByRocksdb(OptionNumbers.whole(new OptionEntry("size", text, "extra")))).as("seed %d", seed)
          .isEqualTo(meant);
      if (!hasHalf && space.isEmpty()) {
        assertThat(readByRocksdb(text)).as("seed %d", seed).isEqualTo(meant);
      }
      String damaged = text + pick(random, "x", "*2", ",000", "e3", " 1", "..");
      assertThatThrownBy(() -> OptionNumbers.whole(new OptionEntry("size", damaged, "extra"))).as("seed %d", seed)
          .hasMessageContaining(damaged);
    });
  }

  @Test
  @Tag("deep")
  void anOptionStringAppliesAsRocksdbItselfReadsIt() {
    RocksDB.loadLibrary();
    Seeds.of(30).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      Properties given = new Properties();
      given.putAll(Map.of(
          "write_buffer_size", random.nextInt(64, 999) + pick(random, "K", "m", "MB"),
          "target_file_size_base", random.nextInt(1, 99) + pick(random, "", "k", "G"),
          "max_bytes_for_level_multiplier", random.nextInt(2, 20) + pick(random, "", ".25", "e0"),
          "paranoid_file_checks", pick(random, "0", "1", "true", "false"),
          "compaction_options_universal", "{size_ratio=" + random.nextInt(50) + pick(random, "", ";") + "}"));
      String extra = given.entrySet().stream().map(each -> each.getKey() + pick(random, "=", " = ") + each.getValue())
          .collect(Collectors.joining(pick(random, ";", " ; ", ",", "\n", ";\r\n")));

      OptionsText ours = WrittenOptions.of(Map.of("extra", extra));

      try (ColumnFamilyOptions family = ColumnFamilyOptions.getColumnFamilyOptionsFromProps(given);
          DBOptions database = new DBOptions();
          Options options = new Options(database, family).setCreateIfMissing(true)) {
        OptionsText theirs = OptionsText.of(RocksdbDefaults.optionsFileOf(options));
        for (String name : given.stringPropertyNames()) {
          assertThat(ours.get(name, "ours")).as("%s, seed %d", name, seed).isEqualTo(theirs.get(name, "theirs"));
        }
      }
    });
  }

  @Test
  void aDamagedFileIsRefusedInOneLineOrLosesNoOption() throws IOException {
    String file = Files.readString(DB_BENCH);
    Seeds.of(300).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      StringBuilder damaged = new StringBuilder(file);
      for (int edits = random.nextInt(1, 8); edits > 0; edits--) {
        int at = random.nextInt(damaged.length() - 3);
        damaged.replace(at, at + random.nextInt(3), String.valueOf("[]{}=;#\" \tx\n".charAt(random.nextInt(12))));
      }
      List<OptionEntry> entries;
      try {
        entries = OptionsFile.parse(damaged.toString(), "default").entries();
      } catch (IllegalArgumentException refusal) {
        assertThat(refusal.getMessage()).as("seed %d", seed).contains("optionsFile").hasLineCount(1);
        return;
      }
      assertThat(entries).as("seed %d", seed).hasSize((int) damaged.toString().lines()
          .filter(line -> line.matches("[^#]*=.*") && !line.matches("(?i)\\s*(rocksdb|options_file)_version\\s*=.*"))
          .filter(line -> !line.matches("\\s*\\w+_version=\\d+\\.[\\d.]+")) // A fork's version is no option.
          .count());
    });
  }

  @Test
  void anOptionStringReadsBackAsItWasBuilt() {
    Seeds.of(300).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      List<OptionEntry> options = IntStream.range(0, random.nextInt(6))
          .mapToObj(i -> new OptionEntry("option_" + i,
              pick(random, "1", "64M", "{a=1;b={c=2;};}", "x:y", "1,5"), "extra"))
          .toList();
      String text = options.stream().map(each -> each.name() + pick(random, "=", " =") + each.value())
          .collect(Collectors.joining(pick(random, ";", " ; ", ", ", "\n")));
      assertThat(OptionString.parse(text, "extra")).as("seed %d", seed).isEqualTo(options);
    });
  }
}
