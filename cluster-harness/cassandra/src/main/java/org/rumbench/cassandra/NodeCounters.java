package org.rumbench.cassandra;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import org.rumbench.harness.UserException;
import org.rumbench.harness.outside.TableCounts;

/// One node's counters for a table, read over JMX. A failed call throws [IllegalStateException]. Thread-safe.
final class NodeCounters implements AutoCloseable {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration FLUSH_TIMEOUT = Duration.ofMinutes(10);
  private static final String STORAGE = "org.apache.cassandra.db:type=StorageService";

  private final String node;
  private final JmxClient jmx;
  private final String keyspace;
  private final String table;

  NodeCounters(String node, JmxClient jmx, String keyspace, String table) {
    this.node = node;
    this.jmx = jmx;
    this.keyspace = keyspace;
    this.table = table;
  }

  /// Tries every kind of call, so that a wrong address or missing permission is a [UserException] before the load.
  void checkAccess() {
    try {
      TableCounts _ = counts();
      boolean _ = isSettled();
      flush();
    } catch (IllegalStateException e) {
      throw new UserException(e.getCause() instanceof SecurityException
          ? CassandraSettings.JMX_LOGIN + ": " + e.getMessage() + "; use a login with readwrite access"
          : CassandraSettings.JMX + ": " + e.getMessage() + "; remote JMX needs LOCAL_JMX=no in cassandra-env.sh, and "
              + CassandraSettings.JMX_TLS + "=true if the registry uses TLS");
    }
  }

  /// The counts since the table was created or the node restarted.
  TableCounts counts() {
    return jmx.call(READ_TIMEOUT, beans -> {
      long reads = 0;
      long tables = 0;
      long bound = 0;
      // The buckets' upper bounds are 0, 1, 2 and so on, and later grow by a fifth each.
      Object buckets = beans.invoke(metric("SSTablesPerReadHistogram"), "values", new Object[0], new String[0]);
      for (long count : (long[]) buckets) {
        reads += count;
        tables += bound * count;
        bound = Math.max(bound + 1, Math.round(bound * 1.2));
      }
      return new TableCounts(node, count(beans, "BytesFlushed"), count(beans, "CompactionBytesWritten"),
          count(beans, "TotalDiskSpaceUsed"), reads, tables, count(beans, "MemtableSwitchCount"),
          number(beans, new ObjectName(ManagementFactory.RUNTIME_MXBEAN_NAME), "StartTime"),
          number(beans, new ObjectName(ManagementFactory.COMPILATION_MXBEAN_NAME), "TotalCompilationTime"));
    });
  }

  /// Flushes the table's memtable.
  void flush() {
    flush(keyspace, table);
  }

  private void flush(String ofKeyspace, String... tables) {
    boolean _ = jmx.call(FLUSH_TIMEOUT, beans -> {
      beans.invoke(new ObjectName(STORAGE), "forceKeyspaceFlush", new Object[] {ofKeyspace, tables},
          new String[] {String.class.getName(), String[].class.getName()});
      return true;
    });
  }

  /// Flushes every keyspace. All tables share the memtable space, so what the system tables hold after start-up would
  /// make a small memtable flush early.
  void flushAll() {
    Object keyspaces = jmx.call(READ_TIMEOUT, beans -> beans.getAttribute(new ObjectName(STORAGE), "Keyspaces"));
    ((List<?>) keyspaces).forEach(each -> flush(String.valueOf(each)));
  }

  /// Whether no compaction of the table is running or pending.
  boolean isSettled() {
    return jmx.call(READ_TIMEOUT, beans -> {
      Object running =
          beans.getAttribute(new ObjectName("org.apache.cassandra.db:type=CompactionManager"), "Compactions");
      boolean isCompacting = ((List<?>) running).stream()
          .anyMatch(each -> each instanceof Map<?, ?> compaction && keyspace.equals(compaction.get("keyspace")));
      return !isCompacting && number(beans, metric("PendingCompactions"), "Value") == 0;
    });
  }

  private long count(MBeanServerConnection beans, String name) throws IOException, JMException {
    return number(beans, metric(name), "Count");
  }

  private static long number(MBeanServerConnection beans, ObjectName bean, String attribute)
      throws IOException, JMException {
    return ((Number) beans.getAttribute(bean, attribute)).longValue();
  }

  private ObjectName metric(String name) throws JMException {
    return new ObjectName(
        "org.apache.cassandra.metrics:type=Table,keyspace=" + keyspace + ",scope=" + table + ",name=" + name);
  }

  @Override
  public void close() {
    jmx.close();
  }
}
