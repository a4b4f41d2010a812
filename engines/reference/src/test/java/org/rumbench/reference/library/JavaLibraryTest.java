package org.rumbench.reference.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.example.LogLibrary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.engine.Durability;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.model.Seen;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;
import org.rumbench.testkit.store.system.RealMachine;

class JavaLibraryTest {
  @TempDir
  private Path directory;

  private static void write(TestStore store, Edit... edits) {
    store.write(List.of(edits), Durability.BUFFERED, _ -> {});
  }

  @Test
  void aReplicaKeepsTheHighestVersionsAndPurgesTombstones() {
    Design design = new Design(new LogLibrary().forReplica(), new TreeMap<>());
    TestStore store = new TestStore(design, new RealMachine(directory)).open();
    Stream.of(new Edit.Put("\0", 50, 10, 0), new Edit.Delete("old", 90), new Edit.Delete("young", 200))
        .forEach(edit -> write(store, edit));
    store.purge(100);
    store.drive(store.engine().settle());
    store.close();
    write(store.open(), new Edit.Put("young", 150, 10, 0));

    assertThat(store.entries())
        .isEqualTo(Map.of("\0", new Seen(ReadOutcome.VALUE, 50, 10, 0), "young", Seen.tombstone(200)));
    assertThatThrownBy(() -> write(store, new Edit.Delete("a", 300), new Edit.Delete("b", 301)))
        .hasMessageContaining("no atomic batches");
    store.close();
  }

  @Test
  void optionsSurviveAnySeparatorAndSpacing() {
    long seed = 109;
    SplittableRandom random = new SplittableRandom(seed);
    for (int trial = 0; trial < 200; trial++) {
      Map<String, String> pairs = new TreeMap<>();
      random.ints(random.nextInt(5)).forEach(number -> pairs.put("a." + number, "x=\\ " + number));
      String text = pairs.entrySet().stream()
          .map(pair -> pair.getKey() + " ".repeat(random.nextInt(2)) + "= " + pair.getValue())
          .collect(Collectors.joining(List.of(";", " ; ", "\r\n").get(random.nextInt(3))));

      assertThat(JavaLibrary.parse(text)).as("seed %d: %s", seed, text).isEqualTo(pairs);
      assertThatThrownBy(() -> JavaLibrary.parse(text + ";bare")).hasMessageContaining("'bare'");
    }
  }
}
