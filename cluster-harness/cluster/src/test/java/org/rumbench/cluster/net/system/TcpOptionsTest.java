package org.rumbench.cluster.net.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

class TcpOptionsTest {
  /// The addresses are literals and are only parsed: nothing is looked up, bound or dialled.
  @Test
  void plainTcpIsConfinedToLoopback() {
    for (String text : List.of("192.0.2.1:7000", "0.0.0.0:7000", "[::]:7000", "[2001:db8::1]:7000")) {
      assertThatThrownBy(() -> TcpOptions.of(null).resolve(NodeAddress.parse(text)))
          .hasMessageStartingWith(text + " is not a loopback address, so it needs mutual TLS");
    }
    for (String text : List.of("7000", "127.0.0.2:7000", "[::1]:7000")) {
      assertThat(TcpOptions.of(null).resolve(NodeAddress.parse(text)).getAddress().isLoopbackAddress()).isTrue();
    }
  }

  @Test
  void anAddressIsRefusedOrSurvivesPrinting() {
    String[] parts = {"7", "7000", "99999", ":", ":80", "Host", "[::1]", "[", "]", ".", " ", "-", "é"};
    for (long seed : Seeds.of(2_000).toArray()) {
      RandomStream random = new RandomStream(seed);
      StringBuilder text = new StringBuilder();
      for (int i = random.nextInt(5); i > 0; i--) {
        text.append(parts[random.nextInt(parts.length)]);
      }
      NodeAddress address;
      try {
        address = NodeAddress.parse(text.toString());
      } catch (IllegalArgumentException e) {
        assertThat(e).as("seed %d", seed).hasMessageMatching(".* is (not an address|outside).*");
        continue;
      }
      assertThat(NodeAddress.parse(address.toString())).as("seed %d", seed).isEqualTo(address);
    }
  }
}
