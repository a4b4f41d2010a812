package org.rumbench.cluster.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.ring.Replication;
import org.rumbench.cluster.topology.ChangeRequest;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.LayoutCodec;
import org.rumbench.cluster.topology.Transitions;
import org.rumbench.cluster.version.Fence;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.storage.ByteSource;
import org.rumbench.storage.CorruptionException;

/// The stored view: its golden file, damage, and layouts that are malformed behind a good checksum.
class ViewFileTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/view/v1");
  private static final Fence FENCE = new Fence(3, 1, 600, 60, 500, 50, true);

  private static Member member(int id) {
    return new Member(id, new NodeAddress("node-" + id, 40_000 + id), "rack-" + id % 2, "Zürich", id == 3 ? 1.5 : 1);
  }

  /// Node 4 has replaced node 0, and node 5 is replacing node 1; the end of that is being voted on.
  private static ViewFile example() {
    ClusterConfig config = ClusterConfig.defaults().withVirtualNodes(2).withVersionMode(VersionMode.VECTOR_CLOCKS)
        .withReplicasPerDataCentre(Map.of("Zürich", 3));
    Layout layout = Layout.initial(config, new ClusterView(1, List.of(member(0), member(1), member(2), member(3))));
    layout = Objects.requireNonNull(Transitions.towards(layout, ChangeRequest.join(member(4), 44, 0)));
    layout = Transitions.end(layout, true);
    layout = layout.withFence(FENCE);
    layout = Objects.requireNonNull(Transitions.towards(layout, ChangeRequest.join(member(5), 55, 1)));
    ViewFile file = new ViewFile(44, layout);
    file.isAdmitted = true;
    file.hasLeftovers = true;
    file.lives.addAll(List.of(7L, 8L));
    file.peerLives.put(2, 9L);
    file.promisedBallot = 2_050;
    file.acceptedBallot = 1_027;
    file.accepted = Transitions.end(layout, true);
    return file;
  }

  /// `-Dgolden.write=v2` writes the file of a new format.
  @Test
  void theGoldenFileIsReadAndWrittenBackUnchanged() throws IOException {
    String generation = System.getProperty("golden.write");
    if (generation != null) {
      Files.write(GOLDEN.resolveSibling(generation), example().encode(), StandardOpenOption.CREATE_NEW);
    }
    byte[] bytes = Files.readAllBytes(GOLDEN);
    ViewFile file = ViewFile.read(ByteSource.of("view", bytes));
    Layout layout = file.layout();
    assertThat(layout.describe())
        .isEqualTo("epoch 5, nodes [2, 3, 4, 5], lost [1], node 5 is joining, node 1 is leaving");
    assertThat(layout.view()).isEqualTo(example().layout().view());
    assertThat(layout.history()).isEqualTo(new Layout.History(5, Set.of(1), Set.of(0), Map.of(4, 44L, 5, 55L), 1, 0));
    assertThat(layout.replication()).isEqualTo(Replication.of(Map.of("Zürich", 3)));
    assertThat(layout.versionMode()).isEqualTo(VersionMode.VECTOR_CLOCKS);
    assertThat(layout.ring().table()).hasDimensions(8, 3);
    assertThat(List.of(file.directoryId, file.promisedBallot, file.acceptedBallot)).containsExactly(44L, 2_050L, 1_027L);
    assertThat(layout.fence()).isEqualTo(FENCE);
    assertThat(file.hasLeftovers).isTrue();
    assertThat(file.lives).containsExactly(7L, 8L);
    assertThat(file.peerLives).isEqualTo(Map.of(2, 9L));
    assertThat(Objects.requireNonNull(file.accepted).ring().table()).isDeepEqualTo(layout.next().table());
    assertThat(file.encode()).isEqualTo(bytes);
  }

  @Test
  void everyTruncationAndFlippedByteIsCorruption() {
    byte[] bytes = example().encode();
    for (int at = 0; at < bytes.length; at++) {
      byte[] flipped = bytes.clone();
      flipped[at] ^= 0x10;
      for (byte[] damaged : List.of(flipped, Arrays.copyOf(bytes, at))) {
        assertThatThrownBy(() -> ViewFile.read(ByteSource.of("view", damaged))).isInstanceOf(CorruptionException.class);
      }
    }
  }

  @Test
  void aMutatedLayoutIsRejectedOrHasDistinctMembersAsOwners() {
    byte[] bytes = LayoutCodec.encode(example().layout());
    Seeds.of(1_000).forEach(seed -> {
      RandomStream random = Entropy.of(seed).stream("mutation");
      byte[] mutated = bytes.clone();
      mutated[random.nextInt(bytes.length)] = (byte) random.nextInt(random.nextBoolean() ? 8 : 256);
      Layout layout = LayoutCodec.decode(mutated);
      for (int partition = 0; layout != null && partition < layout.ring().partitionCount(); partition++) {
        assertThat(IntStream.of(layout.owners(partition))).as("seed %d", seed)
            .doesNotHaveDuplicates().allMatch(layout.view()::contains);
      }
    });
  }
}
