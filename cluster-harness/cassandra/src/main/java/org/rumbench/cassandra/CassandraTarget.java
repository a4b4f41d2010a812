package org.rumbench.cassandra;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.cell.CellMain;
import org.rumbench.harness.outside.OutsideTarget;
import org.rumbench.harness.outside.TableCounts;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Share;
import org.rumbench.workload.DriverLoop;
import org.rumbench.workload.KeyValueTarget;

/// A cluster of Cassandra as a cell drives it: one that runs already, or nodes started for the cell. The cell has a
/// keyspace with one table to itself.
final class CassandraTarget implements OutsideTarget {
  private static final String TABLE = "records";

  /// Changes of the schema take seconds on a busy machine.
  private static final Duration SCHEMA_TIMEOUT = Duration.ofSeconds(60);
  /// Clocks of several hosts would decide which of their writes is the later one.
  private static final String SERVER_TIME = "  advanced.timestamp-generator.class = ServerSideTimestampGenerator\n";
  private static final long SETTLE_MINUTES = 30;
  private static final long SETTLE_POLL_MILLIS = 250;

  private final @Nullable LocalNodes nodes;
  private final CqlSession session;
  private final String keyspace;
  private final String description;
  private final DriverMeeting meeting;
  private final List<NodeCounters> counters = new ArrayList<>();
  private @Nullable CqlPort port;
  private BooleanSupplier isRunStopped = () -> false;

  private CassandraTarget(
      @Nullable LocalNodes nodes, CqlSession session, String keyspace, String description, DriverMeeting meeting) {
    this.nodes = nodes;
    this.session = session;
    this.keyspace = keyspace;
    this.description = description;
    this.meeting = meeting;
  }

  static CassandraTarget open(
      Strategy strategy, Configuration settings, Path data, DriverLoop loop, BooleanSupplier isStopped) {
    LocalNodes nodes = CassandraSettings.isRunning(settings) ? null : LocalNodes.start(settings, data, isStopped);
    CqlSession session = null;
    CassandraTarget target = null;
    try {
      session = connect(settings, nodes == null ? CassandraSettings.contactPoints(settings) : nodes.contactPoints());
      String keyspace = CassandraSettings.keyspace(settings);
      RunningCluster cluster = new RunningCluster(session);
      cluster.check(settings);
      String table = tableOptions(strategy, settings);
      DriverMeeting meeting = new DriverMeeting(session, strategy, settings);
      if (meeting.isFirst()) {
        cluster.checkAbsent(keyspace);
        createKeyspace(session, keyspace, cluster.datacenter(), settings);
      } else {
        meeting.join(isStopped);
      }
      // From here on the keyspace is ours to drop, whatever fails.
      target = new CassandraTarget(nodes, session, keyspace, cluster.version() + "\n" + table + "\n", meeting);
      if (meeting.isFirst()) {
        target.begin(table, settings);
      }
      target.connect(settings, loop);
      return target;
    } catch (RuntimeException e) {
      closeAfter(e, target != null ? target : session);
      if (target == null) {
        closeAfter(e, nodes);
      }
      throw e instanceof DriverException ? new UserException("Cassandra refused: " + e.getMessage()) : e;
    }
  }

  private static void closeAfter(RuntimeException failure, @Nullable AutoCloseable opened) {
    try {
      if (opened != null) {
        opened.close();
      }
    } catch (Exception e) {
      failure.addSuppressed(e);
    }
  }

  private static CqlSession connect(Configuration settings, List<InetSocketAddress> contactPoints) {
    List<InetSocketAddress> resolved = contactPoints.stream()
        .map(each -> new InetSocketAddress(each.getHostString(), each.getPort())).toList();
    try {
      return CqlSession.builder().addContactPoints(resolved)
          .withConfigLoader(DriverConfigLoader.fromString(driverConfig(settings))).build();
    } catch (AllNodesFailedException e) {
      String reason = e.getAllErrors().values().stream().flatMap(List::stream).map(Throwable::getMessage).findFirst().orElse("");
      throw new UserException("no Cassandra node responds at " + resolved.stream()
          .map(each -> each.getHostString() + ":" + each.getPort()).collect(Collectors.joining(", ")) + ": " + reason);
    }
  }

  /// What the driver needs for a load as high as ours; a file of the user has the last word.
  static String driverConfig(Configuration settings) {
    String text = """
        datastax-java-driver {
          basic.load-balancing-policy.class = DcInferringLoadBalancingPolicy
          advanced.connection { connect-timeout = 30 seconds, init-query-timeout = 30 seconds }
          # A timed-out request keeps its stream id. Too many such orphans close the connection and fail the others.
          advanced.connection { max-requests-per-connection = 32767, max-orphan-requests = 24576 }
          advanced.control-connection { timeout = 30 seconds, schema-agreement.timeout = 60 seconds }
          advanced.netty.daemon = true
        %s}
        """.formatted(Share.of(settings).isPart() ? SERVER_TIME : "");
    if (!CassandraSettings.isSet(settings, CassandraSettings.DRIVER)) {
      return text;
    }
    String file = Path.of(settings.text(CassandraSettings.DRIVER)).toAbsolutePath().toString();
    return text + "include required(file(\"" + file.replace("\\", "\\\\").replace("\"", "\\\"") + "\"))\n";
  }

  static String tableOptions(Strategy strategy, Configuration settings) {
    return "compaction = " + CassandraSettings.compaction(strategy, settings) + " AND compression = {'enabled': 'false'} AND read_repair = '"
        + (settings.text("cluster.readRepair").equals("off") ? "NONE" : "BLOCKING")
        // The record names the read policy ask-r; by default, Cassandra retries at p99.
        + "' AND speculative_retry = 'NONE'";
  }

  private static void createKeyspace(
      CqlSession session, String keyspace, String datacenter, Configuration settings) {
    execute(session, "CREATE KEYSPACE " + keyspace + " WITH replication = {'class': 'NetworkTopologyStrategy', '"
        + datacenter.replace("'", "''") + "': " + settings.text("cluster.replicas") + "} AND durable_writes = "
        + !settings.text("durability").equals("none"));
  }

  private static void execute(CqlSession session, String cql) {
    Row ignored = session.execute(SimpleStatement.newInstance(cql).setTimeout(SCHEMA_TIMEOUT)).one();
  }

  private void begin(String tableOptions, Configuration settings) {
    execute(session, "CREATE TABLE " + keyspace + "." + TABLE + " (k blob PRIMARY KEY, v blob) WITH " + tableOptions);
    List<InetSocketAddress> addresses = nodes == null ? CassandraSettings.jmx(settings) : nodes.jmx();
    List<String> login = nodes == null ? CassandraSettings.jmxLogin(settings) : List.of();
    boolean isTls = nodes == null && settings.booleanOf(CassandraSettings.JMX_TLS);
    for (InetSocketAddress address : addresses) {
      String name = nodes == null ? address.getHostString() + ":" + address.getPort() : "node-" + counters.size();
      counters.add(new NodeCounters(name, new JmxClient(address, login, isTls), keyspace, TABLE));
    }
    counters.forEach(NodeCounters::checkAccess);
    if (nodes != null) {
      counters.forEach(NodeCounters::flushAll);
    }
    meeting.open();
  }

  private void connect(Configuration settings, DriverLoop loop) {
    port = new CqlPort(session, keyspace + "." + TABLE, Quorum.of(settings, Quorum.READ),
        Quorum.of(settings, Quorum.WRITE), Duration.ofMillis(settings.longOf("cluster.timeoutMillis")), loop);
  }

  @Override
  public KeyValueTarget port() {
    return Objects.requireNonNull(port);
  }

  @Override
  public List<TableCounts> tables() {
    return counters.stream().map(NodeCounters::counts).toList();
  }

  @Override
  public String counters() {
    if (!meeting.isFirst()) {
      return "driver 1 reports Cassandra's bytes written and disk usage for all drivers";
    }
    return counters.isEmpty()
        ? "Cassandra's bytes written and disk usage are not known: " + CassandraSettings.JMX + " names no nodes"
        : "flush bytes, compaction bytes and SSTable sizes are from Cassandra's counters; its commit log, memtables "
            + "and bytes read are not counted, and written bytes cover Data.db only (Index.db adds about 30 B per record)";
  }

  @Override
  public String settings() {
    return description;
  }

  @Override
  public boolean isNeighbour() {
    return nodes == null && session.getMetadata().getNodes().values().stream()
        .flatMap(node -> node.getBroadcastRpcAddress().stream()).anyMatch(address -> isOwn(address.getAddress()));
  }

  private static boolean isOwn(@Nullable InetAddress address) {
    try {
      return address != null && (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null);
    } catch (SocketException e) {
      return false;
    }
  }

  @Override
  public void meet(String place, BooleanSupplier isStopped) {
    isRunStopped = isStopped;
    meeting.meet(place, isStopped);
  }

  @Override
  public String meeting() {
    return meeting.name();
  }

  @Override
  public void settle() {
    counters.forEach(NodeCounters::flush);
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(SETTLE_MINUTES);
    // Twice: a compaction that ends may make another one due.
    int quietLooks = 0;
    while (quietLooks < 2 && !isRunStopped.getAsBoolean()) {
      quietLooks = counters.stream().allMatch(NodeCounters::isSettled) ? quietLooks + 1 : 0;
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException("Cassandra is still compacting after " + SETTLE_MINUTES + " minutes without writes");
      }
      try {
        TimeUnit.MILLISECONDS.sleep(SETTLE_POLL_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while Cassandra compacted", e);
      }
    }
  }

  @Override
  public String lastFailure() {
    return port == null ? "" : port.lastFailure();
  }

  /// A cluster that goes on is left as it was found; nodes of this cell end with all they have.
  @Override
  public void close() {
    counters.forEach(NodeCounters::close);
    meeting.leave();
    try (LocalNodes ending = nodes; CqlSession closing = session) {
      if (ending == null && meeting.isFirst()) {
        try {
          execute(closing, "DROP KEYSPACE " + keyspace);
        } catch (DriverException e) {
          System.out.println(CellMain.PROGRESS + "WARNING: run DROP KEYSPACE " + keyspace
              + " yourself; dropping it failed: " + e.getMessage());
        }
      }
    }
  }
}
