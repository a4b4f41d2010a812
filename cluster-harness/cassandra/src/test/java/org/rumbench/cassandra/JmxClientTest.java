package org.rumbench.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.rmi.server.RMIServerSocketFactory;
import java.rmi.server.UnicastRemoteObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.management.MBeanServerConnection;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.remote.JMXAuthenticator;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXServiceURL;
import javax.management.remote.rmi.RMIConnectorServer;
import javax.management.remote.rmi.RMIJRMPServerImpl;
import javax.security.auth.Subject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.UserException;

/// Runs against a real JMX server on loopback, which the test stops, restarts and stalls.
final class JmxClientTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final List<JMXConnectorServer> servers = new ArrayList<>();
  private final List<Integer> ports = new CopyOnWriteArrayList<>();
  private final RMIServerSocketFactory loopback = port -> {
    ServerSocket socket = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
    ports.add(socket.getLocalPort());
    return socket;
  };
  private final Registry registry;
  private final JmxClient client;

  JmxClientTest() throws IOException {
    String host = InetAddress.getLoopbackAddress().getHostAddress();
    System.setProperty("java.rmi.server.hostname", host);
    registry = LocateRegistry.createRegistry(0, null, loopback);
    client = new JmxClient(new InetSocketAddress(host, ports.getFirst()), List.of("user", "made-up"), false);
  }

  @AfterEach
  void stop() throws IOException {
    released.complete(true);
    client.close();
    for (JMXConnectorServer server : servers) {
      server.stop();
    }
    UnicastRemoteObject.unexportObject(registry, true);
  }

  @Test
  void reconnectsAfterARestart() throws IOException {
    start("first", Map.of());
    assertThat(domain(TIMEOUT)).isEqualTo("first");
    servers.getFirst().stop();
    assertThatThrownBy(() -> domain(TIMEOUT)).isInstanceOf(IllegalStateException.class);

    start("second", Map.of());
    assertThat(domain(TIMEOUT)).isEqualTo("second");
  }

  @Test
  void timesOutWhileTheServerIsStuck() throws IOException {
    JMXAuthenticator stuck = _ -> {
      released.join();
      return new Subject();
    };
    start("slow", Map.of(JMXConnectorServer.AUTHENTICATOR, stuck));
    assertThatThrownBy(() -> domain(Duration.ofMillis(50))).hasMessageEndingWith("timed out after 50 ms");

    released.complete(true);
    assertThat(domain(TIMEOUT)).isEqualTo("slow");
  }

  @Test
  void explainsAMissingServerAndAReadOnlyLogin(@TempDir Path directory) throws Exception {
    NodeCounters counters = new NodeCounters("node", client, "rumbench", "records");
    assertThatThrownBy(counters::checkAccess).isInstanceOf(UserException.class).hasMessageContaining("LOCAL_JMX");

    start("guarded", Map.of(
        "jmx.remote.x.password.file", Files.writeString(directory.resolve("password"), "user made-up").toString(),
        "jmx.remote.x.access.file", Files.writeString(directory.resolve("access"), "user readonly").toString()));
    // Any bean will do: the server rejects the operation before it looks for it.
    servers.getFirst().getMBeanServer().createMBean("javax.management.timer.Timer", new ObjectName(
        "org.apache.cassandra.metrics:type=Table,keyspace=rumbench,scope=records,name=SSTablesPerReadHistogram"));
    assertThat(domain(TIMEOUT)).isEqualTo("guarded");
    assertThatThrownBy(counters::checkAccess).isInstanceOf(UserException.class).hasMessageContaining("readwrite");
  }

  private String domain(Duration timeout) {
    return client.call(timeout, MBeanServerConnection::getDefaultDomain);
  }

  private void start(String domain, Map<String, ?> environment) throws IOException {
    RMIJRMPServerImpl endpoint = new RMIJRMPServerImpl(0, null, loopback, environment);
    servers.add(new RMIConnectorServer(new JMXServiceURL("service:jmx:rmi://localhost"), environment, endpoint,
        MBeanServerFactory.newMBeanServer(domain)));
    servers.getLast().start();
    registry.rebind("jmxrmi", endpoint.toStub());
  }
}
