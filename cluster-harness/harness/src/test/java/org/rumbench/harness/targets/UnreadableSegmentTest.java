package org.rumbench.harness.targets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.engine.CorruptBlocks;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.runtime.Priority;
import org.rumbench.storage.CorruptionException;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;
import org.rumbench.testkit.store.system.RealMachine;

/// The log designs stay writable beside a segment that their background work cannot read, if their owner accepts that.
class UnreadableSegmentTest {
  private static final int KEYS = 60;
  private static final int VALUE_BYTES = 200;
  private static final String BAD = "bad-key";
  private static final String DELETED = "deleted";

  @TempDir
  private Path directory;

  private final List<CorruptionException> reported = Collections.synchronizedList(new ArrayList<>());
  private final Map<String, Long> versions = new TreeMap<>();
  private long version;

  private TestStore open(Design design) {
    TestStore store = new TestStore(design, new RealMachine(directory));
    var _ = store.beginOpen();
    OpenJob job = design.factory().open(new EngineContext(
        store.environment(), store.storage(), design.engineOptions(), _ -> {}, new CorruptBlocks() {
          @Override
          public boolean keepUnreadable(CorruptionException cause) {
            return reported.add(cause);
          }
        }));
    store.drive(store.environment().scheduler().submit(job, Priority.OPEN));
    store.opened(job);
    return store;
  }

  private void put(TestStore store, String key) {
    versions.put(key, ++version);
    store.write(List.of(new Edit.Put(key, version, VALUE_BYTES, 0)), Durability.BUFFERED, _ -> {});
  }

  private void overwrite(TestStore store, int rounds) {
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < KEYS; i++) {
        put(store, "key-" + i);
      }
      store.drive(store.engine().flush());
      store.drive(store.engine().settle());
    }
  }

  private void flipBitInBadValue() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(each -> each.toString().matches(".*(data-\\d+\\.log|\\.vlog)")).toList()) {
        byte[] bytes = Files.readAllBytes(file);
        int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(BAD);
        if (at >= 0) {
          bytes[at + VALUE_BYTES / 2] ^= 1;
          Files.write(file, bytes);
        }
      }
    }
  }

  /// The deleted key's old value lies before the bad one, where a merge has passed it before it is rolled back.
  @ParameterizedTest
  @CsvSource({"bitcask, useHints, true", "wisckey, relocateInCompaction, true", "wisckey, relocateInCompaction, false"})
  void noOtherKeyIsLostAndNoDeletedOneReturns(String name, String option, String value) throws IOException {
    Design design = Design.miniature(Engines.named(name)).with(Map.of(option, value));
    TestStore store = open(design);
    Stream.of(DELETED, "kept", BAD).forEach(key -> put(store, key));
    overwrite(store, 1);
    store.close();
    flipBitInBadValue();

    TestStore damaged = open(design);
    damaged.write(List.of(new Edit.Delete(DELETED, ++version)), Durability.BUFFERED, _ -> {});
    damaged.purge(version);
    overwrite(damaged, 12);

    assertThat(reported).isNotEmpty().hasSizeLessThan(3);
    assertThat(damaged.engine().failure()).isNull();
    damaged.close();
    TestStore reopened = open(design);
    assertThatThrownBy(() -> reopened.get(BAD, 0, null)).isInstanceOf(CorruptionException.class);
    assertThat(reopened.get(DELETED, 0, null).outcome()).isNotEqualTo(ReadOutcome.VALUE);
    versions.keySet().removeAll(List.of(BAD, DELETED));
    versions.forEach((key, expected) -> assertThat(reopened.get(key, 0, null).version()).as(key).isEqualTo(expected));
    reopened.close();
  }
}
