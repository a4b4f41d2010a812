package org.rumbench.harness.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.change.ViewFile;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineListener;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.engine.ReadResult;
import org.rumbench.engine.StorageEngine;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.JobHandle;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;

/// Reads the directories of standalone nodes of an earlier release, without starting them. Of their 500 keys every
/// fifth was deleted, and every seventh has a TTL of 50 years.
public final class GoldenNodes {
  private static final int KEYS = 500;

  private GoldenNodes() {}

  /// Unpacks an archive of `src/test/resources/golden` of the module under test.
  public static void unpack(String name, Path directory) throws IOException {
    try (ZipFile zip = new ZipFile("src/test/resources/golden/" + name + ".zip")) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        Path file = directory.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip.getInputStream(entry), file);
      }
    }
  }

  /// Checks that every owner has its records and no deleted one, and returns the nodes' designs by their names.
  /// `name` is that of an archive in `src/test/resources/golden` of the module under test.
  public static Set<String> check(String name, int nodes, boolean isPurged, Path directory) throws IOException {
    unpack(name, directory);
    Set<String> designs = new TreeSet<>();
    int copies = 0;
    for (int id = 0; id < nodes; id++) {
      try (NodeDirectory node = new NodeDirectory(directory.resolve(Integer.toString(id)));
          SystemRuntime runtime = SystemRuntime.start(1)) {
        NodeFile file = node.read().orElseThrow();
        designs.add(file.settings().engine());
        StoreSetup setup = StoreSetup.of(file.settings().engine(), file.settings().effective());
        copies += check(id, nodes, isPurged, setup, node.data(),
            runtime.environmentWithOwnLoop("node", Entropy.of(1)));
      }
    }

    assertThat(copies).isEqualTo(3 * KEYS * 4 / 5);
    return designs;
  }

  private static int check(int id, int nodes, boolean isPurged, StoreSetup setup, Path data, Environment environment) {
    try (Storage storage = setup.storage(data, environment)) {
      Layout layout = Objects.requireNonNull(ViewFile.layoutIn(storage));
      assertThat(layout.activeIds()).containsExactlyElementsOf(IntStream.range(0, nodes).boxed().toList());
      assertThat(layout.fence().purges() > 0).isEqualTo(isPurged);
      assertThat(layout.conflictWith(setup.cluster())).isEmpty();
      OpenJob opening = setup.factory()
          .open(new EngineContext(environment, storage.sub("engine"), setup.options(), EngineListener.NONE));
      JobHandle job = environment.scheduler().submit(opening, Priority.OPEN);
      while (!environment.scheduler().runOrJoin(job)) {
        // Each round runs or awaits one slice.
      }
      job.completion().throwIfFailed();
      int copies = 0;
      try (StorageEngine engine = opening.engine()) {
        for (int i = 0; i < KEYS; i++) {
          UnsafeBuffer key = new UnsafeBuffer(("key-" + i).getBytes(StandardCharsets.UTF_8));
          ReadResult result = new ReadResult(new UnsafeBuffer(new byte[1024]));
          engine.get(key, 0, key.capacity(), IoPurpose.HARNESS, environment.clock().wallMillis(), result);
          if (i % 5 == 0) {
            assertThat(result.outcome()).as("key-%d on node %d", i, id).isNotEqualTo(ReadOutcome.VALUE);
          } else if (layout.ring().rankOf(layout.ring().partitionOf(KeyHash.of(key, 0, key.capacity())), id) >= 0) {
            assertThat(result.outcome()).as("key-%d on node %d", i, id).isEqualTo(ReadOutcome.VALUE);
            assertThat(result.buffer().getStringWithoutLengthAscii(
                StoredValue.HEADER_BYTES, result.valueLength() - StoredValue.HEADER_BYTES))
                .isEqualTo(("value-" + i + "-").repeat(1 + i % 9));
            copies++;
          }
        }
      }
      return copies;
    }
  }
}
