package org.rumbench.harness.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

class NodeFileTest {
  private static String golden() throws IOException {
    return Files.readString(Path.of("src/test/resources/golden/node-v1.properties"));
  }

  @Test
  void readsFormatOne() throws IOException {
    NodeFile file = NodeFile.decode(golden());

    assertThat(file.member()).isEqualTo(Member.of(3, NodeAddress.parse("7003")));
    assertThat(file.seeds()).containsExactly(NodeAddress.parse("7000"));
    assertThat(file.replacedId()).isEqualTo(2);
    assertThat(file.expected()).containsExactly("node", "engine");
    assertThat(file.settings().engine()).isEqualTo("wisckey");
    assertThat(file.settings().effective().texts())
        .containsAllEntriesOf(Map.of("cluster.nodes", "3", "cluster.writeQuorum", "2", "durability", "synced"));
  }

  @Test
  void anAlteredFileIsRefusedOrSurvivesRewriting() throws IOException {
    String golden = golden();
    String alphabet = "\\u=:,#-9 é\r\n";
    for (long seed : Seeds.of(500).toArray()) {
      RandomStream random = new RandomStream(seed);
      StringBuilder text = new StringBuilder(golden);
      for (int i = 0; i < 3; i++) {
        text.setCharAt(random.nextInt(text.length()), alphabet.charAt(random.nextInt(alphabet.length())));
      }
      NodeFile file;
      try {
        file = NodeFile.decode(text.toString());
      } catch (IllegalArgumentException e) {
        continue;
      }
      assertThat(NodeFile.decode(file.encode())).as("seed %d", seed).isEqualTo(file);
    }
  }
}
