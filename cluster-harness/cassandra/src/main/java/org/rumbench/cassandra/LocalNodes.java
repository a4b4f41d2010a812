package org.rumbench.cassandra;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.machine.OutsideOptions;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.storage.system.TemporaryDirectory;

/// Nodes on 127.0.0.1, 127.0.0.2 and so on, each in a JVM of its own, which end with this process however it ends. One
/// owner.
final class LocalNodes implements AutoCloseable {
  private static final String MAIN = "org.rumbench.cassandra.node.NodeMain";
  private static final int MOST_NODES = 250;
  private static final int CONNECT_MILLIS = 500;
  private static final int TRIES = 100;

  /// What Cassandra's own start script gives a Java 17.
  private static final List<String> FLAGS = List.of(
      "-XX:+UseG1GC", "-XX:+ParallelRefProcEnabled", "-XX:MaxGCPauseMillis=300", "-Djdk.attach.allowAttachSelf=true",
      "-Dio.netty.tryReflectionSetAccessible=true");
  private static final List<String> EXPORTS = List.of(
      "java.base/jdk.internal.misc", "java.base/jdk.internal.ref", "java.base/sun.nio.ch",
      "java.management.rmi/com.sun.jmx.remote.internal.rmi", "java.rmi/sun.rmi.registry", "java.rmi/sun.rmi.server",
      "java.sql/java.sql", "java.base/java.lang.ref", "java.base/jdk.internal.util", "jdk.unsupported/sun.misc");
  private static final List<String> OPENS = List.of(
      "java.base/java.lang.module", "java.base/jdk.internal.loader", "java.base/jdk.internal.ref",
      "java.base/jdk.internal.reflect", "java.base/jdk.internal.math", "java.base/jdk.internal.module",
      "java.base/jdk.internal.util.jar", "jdk.management/com.sun.management.internal", "java.base/sun.nio.ch",
      "java.base/java.io", "java.base/java.nio", "java.base/java.util.concurrent", "java.base/java.util",
      "java.base/java.util.concurrent.atomic", "java.base/java.lang", "java.base/java.math", "java.base/java.lang.reflect");

  private final List<Process> processes = new ArrayList<>();
  private final List<InetSocketAddress> contactPoints = new ArrayList<>();
  private final List<InetSocketAddress> jmx = new ArrayList<>();

  private LocalNodes() {}

  /// Refuses, before anything runs, to start nodes where there is no Java 17 or no Cassandra.
  static void check(Configuration settings) {
    Path _ = java();
    Path _ = libraries();
    if (settings.longOf("cluster.nodes") > MOST_NODES) {
      throw new UserException("cluster.nodes is " + settings.text("cluster.nodes") + ", but at most " + MOST_NODES
          + " Cassandra nodes can run on one machine");
    }
  }

  private static Path java() {
    return Java17.find(System.getenv()).orElseThrow(() -> new UserException("target=cassandra: no Java 17 found in "
        + "JAVA_HOME, PATH or the usual directories, and Cassandra 5.0 starts on no newer one; install it (for example "
        + "openjdk-17-jre-headless), or name a running cluster in " + CassandraSettings.CONTACT_POINTS));
  }

  /// The folder with the libraries of a node.
  private static Path libraries() {
    Home home = Home.present();
    Path built = home.directory().resolve("cluster-harness/cassandra/server/target/server");
    Path folder = home.isCheckout() ? built : home.directory().resolve("lib/cassandra");
    if (!Files.isDirectory(folder)) {
      throw new UserException("target=cassandra: Cassandra's libraries are not in " + folder + (home.isCheckout()
          ? "; fetch them once (70 MB) with: mvn -f cluster-harness/cassandra/server package"
          : "; unpack rumbench-cassandra-server-VERSION.tar.gz next to the package")
          + ", or name a running cluster in " + CassandraSettings.CONTACT_POINTS);
    }
    return folder;
  }

  /// Starts `cluster.nodes` nodes with their files below `data`, and returns when all answer clients. Ends them and
  /// gives up when `isStopped`.
  static LocalNodes start(Configuration settings, Path data, BooleanSupplier isStopped) {
    LocalNodes nodes = new LocalNodes();
    try {
      int count = settings.intOf("cluster.nodes");
      int storagePort = freePort(count);
      int cqlPort = freePort(count);
      for (int i = 0; i < count; i++) {
        Path directory = Files.createDirectories(data.resolve("node-" + i));
        nodes.start(settings, new NodeFiles(directory, address(i), storagePort, cqlPort), isStopped);
      }
      return nodes;
    } catch (IOException e) {
      nodes.close();
      throw new UserException("a Cassandra node cannot be started: " + e.getMessage());
    } catch (RuntimeException e) {
      nodes.close();
      throw e;
    }
  }

  private static String address(int index) {
    return "127.0.0." + (index + 1);
  }

  /// A port that is free on the addresses of the first `count` nodes.
  private static int freePort(int count) throws IOException {
    for (int i = 0; i < TRIES; i++) {
      int port;
      try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(address(0)))) {
        port = socket.getLocalPort();
      }
      boolean isFree = true;
      for (int node = 0; node < count && isFree; node++) {
        isFree = isFree(address(node), port);
      }
      if (isFree) {
        return port;
      }
    }
    throw new IOException("no port is free on " + address(0) + " to " + address(count - 1)
        + "; on macOS, add each address with: sudo ifconfig lo0 alias 127.0.0.2");
  }

  private static boolean isFree(String address, int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getByName(address))) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  private void start(Configuration settings, NodeFiles files, BooleanSupplier isStopped) throws IOException {
    files.write(settings);
    int jmxPort = freePort(1);
    Process process = new ProcessBuilder(command(settings, files, jmxPort))
        .redirectErrorStream(true)
        .redirectOutput(files.directory().resolve("node.out").toFile())
        .start();
    processes.add(process);
    InetSocketAddress client = new InetSocketAddress(files.address(), files.cqlPort());
    awaitStart(process, client, files, settings.longOf(CassandraSettings.PATIENCE), isStopped);
    contactPoints.add(client);
    jmx.add(InetSocketAddress.createUnresolved("127.0.0.1", jmxPort));
  }

  /// Ctrl-C reaches every process of a terminal: a node ignores it, so that the cell can still ask for its counters.
  private static List<String> command(Configuration settings, NodeFiles files, int jmxPort) {
    Path libraries = libraries();
    List<String> command =
        new ArrayList<>(List.of("/bin/sh", "-c", "trap '' INT; exec \"$@\"", "node", java().toString()));
    String heap = settings.text(CassandraSettings.HEAP) + "m";
    command.addAll(List.of("-Xms" + heap, "-Xmx" + heap, TemporaryDirectory.present().jvmFlag()));
    command.addAll(FLAGS);
    EXPORTS.forEach(each -> command.add("--add-exports=" + each + "=ALL-UNNAMED"));
    OPENS.forEach(each -> command.add("--add-opens=" + each + "=ALL-UNNAMED"));
    command.addAll(List.of(
        "-Dcassandra.config=" + files.yamlFile().toUri(),
        "-Dcassandra.storagedir=" + files.directory(),
        "-Dlogback.configurationFile=" + files.logbackFile(),
        "-Dcassandra.jmx.local.port=" + jmxPort,
        "-Dcassandra-foreground=yes",
        // Nodes start one after another, and nobody else knows of this cluster.
        "-Dcassandra.ring_delay_ms=2000",
        "-Dcassandra.skip_wait_for_gossip_to_settle=0",
        "-Dcassandra.consistent.rangemovement=false",
        // Size estimates, which only analytics connectors read, would take a third of a small memtable space.
        "-Dcassandra.size_recorder_interval=0",
        "-cp", libraries + "/*", MAIN));
    return command;
  }

  private static void awaitStart(
      Process process, InetSocketAddress client, NodeFiles files, long seconds, BooleanSupplier isStopped)
      throws IOException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (!answers(client)) {
      if (isStopped.getAsBoolean()) {
        throw new UserException("stopped while Cassandra started");
      }
      if (!process.isAlive()) {
        throw new UserException("Cassandra on " + files.address() + " exited during start-up: " + lastWords(files));
      }
      if (System.nanoTime() > deadline) {
        throw new UserException("Cassandra on " + files.address() + " has not started within "
            + CassandraSettings.PATIENCE + " = " + seconds + "; raise that, or use an idle machine");
      }
      try {
        TimeUnit.MILLISECONDS.sleep(CONNECT_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while Cassandra started", e);
      }
    }
  }

  private static boolean answers(InetSocketAddress client) {
    try (Socket socket = new Socket()) {
      socket.connect(client, CONNECT_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /// The last error that a node logged, else the last line that it printed.
  private static String lastWords(NodeFiles files) throws IOException {
    List<String> logged = lines(files.log()).stream().filter(line -> line.startsWith("ERROR")).toList();
    List<String> printed =
        lines(files.directory().resolve("node.out")).stream().filter(line -> !OutsideOptions.isEcho(line)).toList();
    return !logged.isEmpty() ? logged.getLast() : printed.isEmpty() ? "no output" : printed.getLast();
  }

  private static List<String> lines(Path file) throws IOException {
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  /// Where clients reach them.
  List<InetSocketAddress> contactPoints() {
    return List.copyOf(contactPoints);
  }

  /// Where they answer JMX, in the same order.
  List<InetSocketAddress> jmx() {
    return List.copyOf(jmx);
  }

  @Override
  public void close() {
    for (Process process : processes) {
      process.destroyForcibly();
    }
    for (Process process : processes) {
      process.onExit().join();
    }
  }
}
