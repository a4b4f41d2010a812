package org.rumbench.workload.trace.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.trace.TraceSummary;

/// Random commands leave the import with the records and bytes of a model, and the model with those of a real Redis.
class RedisModelTest {
  private static final int COMMANDS = 2_000;
  private static final int PREFIX_BYTES = 5;
  /// The records of both databases, and their bytes with keys, prefixes and field names.
  private static final String MEASURE = "local n, bytes = 0, 0 for db = 0, 1 do redis.call('select', db) "
      + "for _, k in ipairs(redis.call('keys', '*')) do n = n + 1 bytes = bytes + #k + 5 * db "
      + "if k:sub(1, 1) == 's' then bytes = bytes + redis.call('strlen', k) "
      + "else for _, part in ipairs(redis.call('hgetall', k)) do bytes = bytes + #part end end end end return n .. ' ' .. bytes";

  /// Keys that start with `s` are strings, whose only field is the empty one; the others are hashes.
  private static final class Model {
    private final List<Map<String, Map<String, Integer>>> databases = List.of(new HashMap<>(), new HashMap<>());
    private final RandomStream random;
    private final List<String> commands = new ArrayList<>(List.of("FLUSHALL"));
    private final StringBuilder capture = new StringBuilder("1.000000 [0 lua] \"FLUSHALL\"\n");

    Model(long seed) {
      random = new RandomStream(seed);
      for (int i = 0; i < COMMANDS; i++) {
        int database = random.nextInt(2);
        String command = next(databases.get(database), database);
        commands.addAll(List.of("SELECT " + database, command));
        capture.append("1.000000 [").append(database).append(" lua] \"").append(command.replace(" ", "\" \"")).append("\"\n");
      }
    }

    private String next(Map<String, Map<String, Integer>> keys, int database) {
      String type = random.nextBoolean() ? "s" : "h";
      String key = type + random.nextInt(30);
      String other = type + random.nextInt(30);
      Map<String, Integer> record = keys.get(key);
      return switch (random.nextInt(12)) {
        case 0 -> {
          keys.remove(key);
          yield "DEL " + key;
        }
        case 1 -> {
          boolean replaces = random.nextBoolean();
          if (record != null && (replaces || !keys.containsKey(other))) {
            keys.remove(key);
            keys.put(other, record);
          }
          yield (replaces ? "RENAME " : "RENAMENX ") + key + " " + other;
        }
        case 2 -> {
          int target = random.nextInt(2);
          boolean replaces = random.nextBoolean();
          if (record != null && (replaces || !databases.get(target).containsKey(other))) {
            databases.get(target).put(other, new HashMap<>(record));
          }
          yield "COPY " + key + " " + other + " DB " + target + (replaces ? " REPLACE" : "");
        }
        case 3 -> {
          if (record != null && databases.get(1 - database).putIfAbsent(key, record) == null) {
            keys.remove(key);
          }
          yield "MOVE " + key + " " + (1 - database);
        }
        case 4 -> {
          int choice = random.nextInt(60);
          (choice == 0 ? databases : choice == 1 ? List.of(keys) : List.<Map<String, Map<String, Integer>>>of()).forEach(Map::clear);
          yield choice == 0 ? "FLUSHALL" : choice == 1 ? "FLUSHDB" : choice < 30 ? "EXISTS " + key : "EXPIRE " + key + " 9999";
        }
        default -> {
          String value = "v".repeat(1 + random.nextInt(50));
          yield type.equals("s") ? writeString(keys, key, other, value) : writeHash(keys, key, value);
        }
      };
    }

    private String writeString(Map<String, Map<String, Integer>> keys, String key, String other, String value) {
      int length = keys.getOrDefault(key, Map.of()).getOrDefault("", 0);
      int offset = random.nextInt(100);
      int choice = random.nextInt(5);
      if (choice == 4) {
        if (!keys.containsKey(key) && !keys.containsKey(other)) {
          Stream.of(key, other).forEach(each -> keys.put(each, Map.of("", value.length())));
        }
        return String.join(" ", "MSETNX", key, value, other, value);
      }
      keys.put(key, Map.of("", List.of(value.length(), length + value.length(), Math.max(length, offset + value.length()),
          length > 0 ? length : value.length()).get(choice)));
      return List.of("SET %s ", "APPEND %s ", "SETRANGE %s " + offset + " ", "SETNX %s ").get(choice).replace("%s", key) + value;
    }

    private String writeHash(Map<String, Map<String, Integer>> keys, String key, String value) {
      Map<String, Integer> fields = keys.computeIfAbsent(key, _ -> new HashMap<>());
      String field = "f" + random.nextInt(4);
      String second = "f" + random.nextInt(4);
      int choice = random.nextInt(3);
      if (choice == 0) {
        fields.put(field, value.length());
        fields.put(second, 1);
        return String.join(" ", "HSET", key, field, value, second, "x");
      } else if (choice == 1) {
        fields.putIfAbsent(field, value.length());
        return String.join(" ", "HSETNX", key, field, value);
      }
      fields.remove(field);
      fields.remove(second);
      keys.remove(key, Map.of());
      return String.join(" ", "HDEL", key, field, second);
    }

    String live() {
      return databases.stream().mapToInt(Map::size).sum() + " " + IntStream.of(0, 1).map(database -> databases.get(database).entrySet().stream()
          .mapToInt(record -> database * PREFIX_BYTES + record.getKey().length()
              + record.getValue().entrySet().stream().mapToInt(field -> field.getKey().length() + field.getValue()).sum()).sum()).sum();
    }
  }

  private static String live(String capture) {
    TraceSummary summary = Imports.imported(capture).summary();
    assertThat(summary.warnings()).isEmpty();
    return summary.live().count() + " " + summary.live().total();
  }

  @Test
  void theImportEndsWithTheRecordsOfTheModel() {
    Seeds.of(100).forEach(seed -> {
      Model model = new Model(seed);
      assertThat(live(model.capture.toString())).as("seed %d", seed).isEqualTo(model.live());
    });
  }

  /// The server listens on a socket file only.
  @Test
  @Tag("deep")
  @Timeout(120)
  void aRealRedisEndsWithThemToo(@TempDir Path directory) throws IOException, InterruptedException {
    Assumptions.assumeTrue(Files.isExecutable(Path.of("/usr/bin/redis-server")), "Debian's redis-server is not installed");
    Function<List<String>, ProcessBuilder> program = words -> new ProcessBuilder(words).directory(directory.toFile());
    Process server = program.apply(List.of("redis-server", "--port", "0", "--unixsocket", "socket", "--save", "")).start();
    try {
      assertThat(server.inputReader().lines().anyMatch(line -> line.toLowerCase(Locale.ROOT).contains("ready to accept"))).isTrue();
      Iterator<String> monitor = program.apply(List.of("redis-cli", "-s", "socket", "monitor")).start().inputReader().lines().iterator();
      StringBuilder capture = new StringBuilder(monitor.next());
      Model model = new Model(Seeds.one(1));
      Path commands = Files.writeString(directory.resolve("commands"), String.join("\n", model.commands) + "\nECHO end\n");
      program.apply(List.of("redis-cli", "-s", "socket")).redirectInput(commands.toFile())
          .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor();
      for (String line = ""; !line.contains("ECHO"); line = monitor.next()) {
        capture.append(line).append('\n');
      }

      String held = program.apply(List.of("redis-cli", "-s", "socket", "eval", MEASURE, "0")).start().inputReader().readLine();

      assertThat(held).isEqualTo(model.live()).isEqualTo(live(capture.toString()));
    } finally {
      server.destroyForcibly().waitFor();
    }
  }
}
