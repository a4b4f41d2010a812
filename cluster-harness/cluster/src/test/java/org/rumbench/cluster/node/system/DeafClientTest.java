package org.rumbench.cluster.node.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.TestEngine;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.ClientScan;
import org.rumbench.cluster.message.ClientWrite;
import org.rumbench.cluster.message.Hello;
import org.rumbench.cluster.message.Message;
import org.rumbench.cluster.message.MessageWriter;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.storage.sim.MemoryMedium;

/// A client on a real socket, which sends scans as fast as it can and reads nothing.
@Tag("deep")
class DeafClientTest {
  private static final long MAX_BUFFER_BYTES = 256 << 20;

  private final MessageWriter writer = new MessageWriter();

  @Test
  void itIsDroppedAndTheNodesBuffersStayBounded() throws IOException {
    List<NodeSpec> specs = List.of(new NodeSpec(new MemoryMedium()::open, new TestEngine.Factory().spec()));
    ClusterConfig config = ClusterConfig.defaults().withQuorums(1, 1, 1);
    try (SystemRuntime runtime = SystemRuntime.start(1);
        EmbeddedCluster cluster = EmbeddedCluster.start(config, specs, runtime, Entropy.of(1), 0)) {
      NodeAddress address = cluster.view().member(0).address();
      try (Socket socket = new Socket(address.host(), address.port())) {
        OutputStream out = socket.getOutputStream();
        load(out);
        ClientScan scan = new ClientScan();
        scan.count = 50;
        scan.budgetMillis = 2_000;
        byte[] request = frame(scan);
        long allowedBytes = bufferBytes() + MAX_BUFFER_BYTES;

        assertThatIOException().isThrownBy(() -> {
          while (bufferBytes() < allowedBytes) {
            out.write(request);
          }
        });
      }
      assertThat(cluster.metrics().getFirst().coordinator().scans()).isBetween(60L, 1_000L);
    }
  }

  private static long bufferBytes() {
    return PooledByteBufAllocator.DEFAULT.metric().usedDirectMemory();
  }

  private void load(OutputStream out) throws IOException {
    Hello hello = new Hello();
    hello.clusterName.wrapText("rumbench");
    hello.senderId = Hello.CLIENT_ID;
    out.write(frame(hello));
    ClientWrite write = new ClientWrite();
    write.budgetMillis = 2_000;
    write.version = 1;
    write.value.wrapText("v".repeat(10_000));
    for (int i = 0; i < 50; i++) {
      write.key.wrapText("key" + i);
      out.write(frame(write));
    }
  }

  private byte[] frame(Message message) {
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[Integer.BYTES + message.boundBytes()]);
    int length = writer.write(message, buffer, Integer.BYTES);
    buffer.putInt(0, length, ByteOrder.LITTLE_ENDIAN);
    return Arrays.copyOf(buffer.byteArray(), Integer.BYTES + length);
  }
}
