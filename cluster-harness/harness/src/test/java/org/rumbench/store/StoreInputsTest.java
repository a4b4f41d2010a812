package org.rumbench.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.runtime.Seeds;

/// Text, settings, interrupts and class paths as the programs of users have them.
final class StoreInputsTest {
  private static final String EMOJI = Character.toString(0x1F600);

  @TempDir
  private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey", "cluster"})
  void malformedTextIsRefusedInEveryCall(String design) {
    String cut = "tag" + EMOJI.charAt(0);
    try (Store store = StoreFixture.open(design, directory)) {
      store.put("tag?", EMOJI);
      List<ThrowingCallable> calls = List.of(() -> store.put(cut, "second"), () -> store.put("tag?", cut),
          () -> store.get(cut), () -> store.delete(cut), () -> store.scan(cut, 1));

      calls.forEach(call -> assertThatIllegalArgumentException().isThrownBy(call).withMessageContaining("index 3"));
      assertThat(store.get("tag?")).contains(EMOJI);
    }
  }

  @Test
  void bytesThatAreNoTextAreNotReadAsText() {
    try (Store store = Store.open("leveled", directory)) {
      store.put(new byte[] {'a'}, new byte[] {-1});
      store.put(new byte[] {'b', -1}, new byte[0]);

      assertThatIllegalArgumentException().isThrownBy(() -> store.get("a")).withMessageContaining("value is not");
      assertThatIllegalArgumentException().isThrownBy(() -> store.scan("a", 1)).withMessageContaining("value is not");
      assertThatIllegalArgumentException().isThrownBy(() -> store.scan("b", 1)).withMessageContaining("key is not");
    }
  }

  @Test
  void exactlyTheStringsThatUtf8HasComeBack() {
    String alphabet = "a?é\0" + Character.toString(0xFFFD) + EMOJI + EMOJI;
    Seeds.of(5_000).forEach(seed -> {
      String text = new Random(seed).ints(seed & 7, 0, alphabet.length())
          .mapToObj(index -> alphabet.substring(index, index + 1)).collect(Collectors.joining());

      if (UTF_8.newEncoder().canEncode(text)) {
        assertThat(Utf8.decode(Utf8.encode(text, "it"), "it")).as("seed %d", seed).isEqualTo(text);
      } else {
        assertThatIllegalArgumentException().as("seed %d", seed).isThrownBy(() -> Utf8.encode(text, "it"));
      }
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey"})
  void anInterruptedThreadOpensWritesAndClosesAndStaysInterrupted(String design) {
    Thread.currentThread().interrupt();
    try (Store store = Store.open(design, directory)) {
      StoreFixture.fill(store, 0, 2);
    }
    long found = StoreFixture.found(design, directory, 2);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(found).isEqualTo(2);
    assertThat(directory.resolve(StoreDirectory.INVENTORY)).exists();
  }

  @ParameterizedTest
  @CsvSource({"leveled, 0", "size-tiered, 1", "bitcask, 1", "wisckey, 1"})
  void theOptionOfAnotherDesignGetsAWarning(String design, int count) {
    List<String> warnings = new ArrayList<>();
    Logger logger = Logger.getLogger(Store.class.getName());
    logger.setFilter(record -> warnings.add(record.getMessage()));
    try {
      Store.open(design, directory, Map.of("engine.leveled.memtableBytes", "64k")).close();
    } finally {
      logger.setFilter(null);
    }

    assertThat(warnings).hasSize(count).allMatch(line -> line.startsWith("engine.leveled.memtableBytes has no effect"));
  }

  @Test
  void aJarWithOnlyOneServiceFileIsExplained() {
    ClassLoader all = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(new ClassLoader(all) {
      @Override
      public Enumeration<URL> getResources(String name) throws IOException {
        return Collections.enumeration(Collections.list(all.getResources(name)).stream()
            .filter(file -> !name.endsWith("EngineFactory") || file.toString().matches(".*[/-]api/.*")).toList());
      }
    });
    try {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> Store.open("leveled", directory, Map.of("engine.leveled.memtableBytes", "64k")))
          .withMessageContaining("unknown engine 'leveled'").withMessageContaining("META-INF/services");
    } finally {
      Thread.currentThread().setContextClassLoader(all);
    }
  }
}
