package org.rumbench.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: what was saved is there for whoever tidies up, and nothing that belongs to another. Method: runs that are dropped
/// without being published.
class AbandonedRunTest {
  @TempDir
  private Path root;

  @Test
  void aRunThatCouldNotBePublishedIsFoundWithItsCells() throws IOException {
    RunStore store = new RunStore(root.resolve("runs"));
    StoredRun measured = RunFixture.write(new RunStore(root.resolve("other")), RunFixture.Plan.small());
    try (PendingRun pending = store.create("lost")) {
      pending.save(measured.record(), measured.timeline());
      assertThat(store.abandoned()).as("while it is worked on").isEmpty();
    }
    List<AbandonedRun> abandoned = store.abandoned();
    assertThat(abandoned).hasSize(1);
    try (PendingRun taken = abandoned.getFirst().take()) {
      StoredRun published = taken.publishSaved();
      assertThat(published.directory()).isEqualTo(root.resolve("runs/lost"));
      assertThat(published.record().id()).isEqualTo("lost");
      assertThat(published.record().cells()).isEqualTo(measured.record().cells());
    }
    assertThat(store.abandoned()).isEmpty();
  }

  @Test
  void ofRunsThatClaimOneNameTogetherOneGetsIt() throws Exception {
    int threads = 4;
    RunStore store = new RunStore(root);
    CyclicBarrier together = new CyclicBarrier(threads);
    try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
      for (int round = 0; round < 30; round++) {
        String name = "run" + round;
        Callable<PendingRun> claim = () -> {
          together.await();
          return store.createNumbered(name);
        };
        List<String> names = new ArrayList<>();
        for (Future<PendingRun> each : pool.invokeAll(Collections.nCopies(threads, claim))) {
          try (PendingRun pending = each.get()) {
            names.add(pending.target().getFileName().toString());
          }
        }
        assertThat(names).doesNotHaveDuplicates().contains(name);
      }
    }
  }

  /// Data lie where the user said, and so may those of the next run.
  @Test
  void dataOfARunThatCameAfterAreNotItsOwn() throws IOException {
    RunStore store = new RunStore(root.resolve("runs"));
    StoredRun measured = RunFixture.write(new RunStore(root.resolve("other")), RunFixture.Plan.small());
    Path data = Files.createDirectories(root.resolve("data/leveled_r1"));
    try (PendingRun pending = store.create("first")) {
      pending.note(data);
      pending.save(measured.record(), measured.timeline());
    }
    assertThat(store.abandoned().getFirst().data()).containsExactly(data);
    try (PendingRun next = store.create("second")) {
      next.note(data);
      assertThat(store.abandoned().getFirst().data()).isEmpty();
    }
    Directories.delete(data);
    Files.createDirectories(data);
    assertThat(store.abandoned().getFirst().data()).as("kept by a run that noted nothing").isEmpty();
  }
}
