package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.cluster.client.system.RemoteCluster;
import org.rumbench.cluster.control.ControlFrame;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.Hello;
import org.rumbench.cluster.message.MessageType;
import org.rumbench.cluster.message.MessageWriter;
import org.rumbench.cluster.net.system.MutualTls;

/// A cluster with mutual TLS on loopback. The certificates come from the manual's `openssl` commands.
@Tag("deep")
class NodeTlsTest {
  private final List<String> ports = TestNodes.freePorts(2);
  @TempDir
  private Path directory;
  private TestNodes nodes;

  @BeforeEach
  void open() {
    nodes = new TestNodes(directory);
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  /// The other authority has the same name as ours, so that its certificates are offered in the handshake.
  private void issueCertificates() throws IOException {
    for (String authority : List.of("ours", "other")) {
      nodes.process(List.of("bash", "-ec", "mkdir $0; cd $0\n" + TestNodes.manual("sh", "openssl"), authority)).expect(0);
    }
    Files.copy(directory.resolve("ours/ca.pem"), directory.resolve("other/tls-client/ca.pem"),
        StandardCopyOption.REPLACE_EXISTING);
  }

  @Test
  void onlyClientsOfTheAuthorityReadWriteOrControl() throws IOException {
    issueCertificates();
    nodes.cluster(ports, " --tls ~/ours/tls-node").getFirst().stop();
    nodes.thread("node ~/n0").awaitServing();
    String client = "client -c " + ports.getFirst() + " ";
    nodes.thread(client + "status --wait 60 --tls ~/ours/tls-client").expect(0);
    nodes.thread(client + "put k v --level all --tls ~/ours/tls-client").expect(0);

    List<TestNodes.Started> refused = new ArrayList<>();
    for (String stranger : List.of("", " --tls ~/other/tls-client", " --tls ~/other/tls-node")) {
      for (String request : List.of("get k", "put k forged", "leave 1")) {
        refused.add(nodes.thread(client + request + stranger));
      }
      String join = "node ~/stranger" + refused.size() + " --listen 0 --join " + ports.getFirst();
      refused.add(nodes.thread(join + stranger));
    }
    refused.forEach(each -> each.expectOneLine(1, "TLS"));
    // The command gives up at its first control request, so the data protocol is tried directly.
    for (byte[] frame : List.of(hello(), describe())) {
      assertThat(isAnswered(sockets("ours"), frame)).isTrue();
      assertThat(isAnswered(sockets("other"), frame)).isFalse();
      assertThat(isAnswered(sockets(""), frame)).isFalse();
      assertThat(isAnswered(SocketFactory.getDefault(), frame)).isFalse();
    }

    assertThat(nodes.thread(client + "get k --level all --tls ~/ours/tls-client").expect(0)).isEqualTo("v");
    assertThat(nodes.thread(client + "status --tls ~/ours/tls-client").expect(0)).startsWith("epoch 1, nodes [0, 1]");
  }

  @Test
  void aNodeWithUnusableCredentialsDoesNotStart() throws IOException {
    issueCertificates();
    String node = "node ~/n0 --listen 0 --new 0 --tls ";
    nodes.thread("node ~/n0 --listen 127.0.0.2:0 --new 127.0.0.2:0 --tls ~/ours/tls-node")
        .expectOneLine(2, "not valid for 127.0.0.2");
    nodes.thread(node + "~/other/tls-client").expectOneLine(2, "not valid");
    Path key = directory.resolve("ours/tls-node/key.pem");
    Files.copy(directory.resolve("ours/tls-client/key.pem"), key, StandardCopyOption.REPLACE_EXISTING);
    nodes.thread(node + "~/ours/tls-node").expectOneLine(2, "not valid");
    Files.writeString(key, "none");
    nodes.thread(node + "~/ours/tls-node").expectOneLine(2, "key.pem");
  }

  @Test
  void otherKeysAreAcceptedOrRefusedWithTheirConversion() throws IOException {
    String recipe = TestNodes.manual("sh", "openssl");
    for (String kind : List.of("ed25519", "rsa:2048", "ec -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:explicit")) {
      nodes.process(List.of("bash", "-ec", "mkdir $0; cd $0\n" + recipe.replaceFirst("-newkey .* -nodes", "-newkey " + kind + " -nodes")
          + "cp -r tls-node old; openssl pkey -traditional -in tls-node/key.pem -out old/key.pem || true", kind.substring(0, 2))).expect(0);
    }
    String node = "node ~/n0 --listen 0 --new 0 --tls ";

    nodes.thread(node + "~/ec/tls-node").expectOneLine(2, "ec_param_enc:named_curve");
    nodes.thread(node + "~/rs/old").expectOneLine(2, "openssl pkcs8 -topk8 -nocrypt");
    nodes.thread(node + "~/ed/tls-node").awaitServing();
    nodes.thread(node.replace("n0", "n1") + "~/rs/tls-node").awaitServing();
  }

  /// TLS sockets that trust our nodes, and show the client certificate of an authority unless that is empty.
  private SocketFactory sockets(String authority) throws IOException {
    SslContextBuilder builder = SslContextBuilder.forClient().trustManager(directory.resolve("ours/ca.pem").toFile());
    if (!authority.isEmpty()) {
      Path files = directory.resolve(authority, "tls-client");
      builder.keyManager(files.resolve("cert.pem").toFile(), files.resolve("key.pem").toFile());
    }
    return ((JdkSslContext) builder.build()).context().getSocketFactory();
  }

  private byte[] hello() {
    Hello hello = new Hello();
    hello.senderId = Hello.CLIENT_ID;
    try (RemoteCluster cluster = RemoteCluster.connect(
        NodeAddress.parseAll(ports.getFirst()), MutualTls.load(directory.resolve("ours/tls-client")))) {
      hello.clusterName.wrapText(cluster.contact().config().name());
    }
    byte[] bytes = new byte[hello.boundBytes()];
    return Arrays.copyOf(bytes, new MessageWriter().write(hello, new UnsafeBuffer(bytes), 0));
  }

  private static byte[] describe() {
    return ByteBuffer.allocate(10).order(ByteOrder.LITTLE_ENDIAN).put((byte) MessageType.CONTROL)
        .putInt(MessageType.MAGIC).putInt(MessageType.PROTOCOL_VERSION).put((byte) ControlFrame.Kind.DESCRIBE.ordinal())
        .array();
  }

  /// Whether a frame with the protocol's magic number comes back.
  private boolean isAnswered(SocketFactory sockets, byte[] frame) throws IOException {
    try (Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), Integer.parseInt(ports.getFirst()))) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(ByteBuffer.allocate(Integer.BYTES + frame.length).order(ByteOrder.LITTLE_ENDIAN)
          .putInt(frame.length).put(frame).array());
      return new String(socket.getInputStream().readNBytes(50), StandardCharsets.ISO_8859_1).contains("RMBQ");
    } catch (SSLException | SocketException e) {
      return false;
    }
  }
}
