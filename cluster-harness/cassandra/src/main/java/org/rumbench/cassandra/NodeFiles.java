package org.rumbench.cassandra;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.runtime.Priority;

/// The configuration files of a node that is started here: everything it keeps is below one directory, and it listens on
/// loopback only.
///
/// @param directory   its own, which exists
/// @param address     where it listens
/// @param storagePort port between nodes, the same for all
/// @param cqlPort     port for clients, the same for all
record NodeFiles(Path directory, String address, int storagePort, int cqlPort) {
  /// The address that every node asks first.
  static final String SEED = "127.0.0.1";

  /// The text of `cassandra.yaml`.
  String yaml(Configuration settings) {
    boolean isSynced = settings.text("durability").equals("synced");
    long hintMebibytes = settings.longOf("cluster.hintMiB");
    String timeout = settings.text("cluster.timeoutMillis") + "ms";
    return String.join("\n",
        "cluster_name: rumbench",
        "partitioner: org.apache.cassandra.dht.Murmur3Partitioner",
        // Like ours, a coordinator then reads its own replica first; SimpleSnitch reads in ring order. This snitch
        // needs no file, and puts all nodes on 127.0.0.x into one rack of the data centre "0".
        "endpoint_snitch: RackInferringSnitch",
        // As under the read policy ask-r, which does not avoid slow replicas.
        "dynamic_snitch: false",
        "seed_provider:",
        "  - class_name: org.apache.cassandra.locator.SimpleSeedProvider",
        "    parameters:",
        "      - seeds: '" + SEED + ":" + storagePort + "'",
        "num_tokens: " + settings.text("cluster.virtualNodes"),
        // There is nothing to stream to a node that joins before the first write.
        "auto_bootstrap: false",
        "listen_address: " + address,
        "storage_port: " + storagePort,
        "rpc_address: " + address,
        "native_transport_port: " + cqlPort,
        "data_file_directories: [" + quoted("data") + "]",
        "commitlog_directory: " + quoted("commitlog"),
        "saved_caches_directory: " + quoted("saved_caches"),
        "hints_directory: " + quoted("hints"),
        "cdc_raw_directory: " + quoted("cdc_raw"),
        isSynced ? "commitlog_sync: batch" : "commitlog_sync: periodic\ncommitlog_sync_period: 10000ms",
        "hinted_handoff_enabled: " + (hintMebibytes > 0),
        "max_hints_size_per_host: " + hintMebibytes + "MiB",
        "max_hint_window: " + settings.text("cluster.hintMinutes") + "m",
        "concurrent_compactors: " + compactionThreads(settings.intOf("cluster.backgroundThreads")),
        // As in our nodes, where nothing holds compactions back.
        "compaction_throughput: 0MiB/s",
        "read_request_timeout: " + timeout,
        "write_request_timeout: " + timeout,
        memtables(settings.longOf(CassandraSettings.MEMTABLES)),
        // A snapshot of the dropped table would take the space of the next cell.
        "auto_snapshot: false",
        "");
  }

  private static String memtables(long mebibytes) {
    return mebibytes == 0 ? "" : "memtable_heap_space: " + mebibytes + "MiB\nmemtable_cleanup_threshold: 0.5";
  }

  private String quoted(String name) {
    return "'" + directory.resolve(name).toString().replace("'", "''") + "'";
  }

  /// Where the node logs.
  Path log() {
    return directory.resolve("node.log");
  }

  Path yamlFile() {
    return directory.resolve("cassandra.yaml");
  }

  Path logbackFile() {
    return directory.resolve("logback.xml");
  }

  /// Writes them.
  void write(Configuration settings) throws IOException {
    Files.writeString(yamlFile(), yaml(settings));
    String log = log().toString().replace("&", "&amp;").replace("<", "&lt;");
    Files.writeString(logbackFile(), """
        <configuration>
          <appender name="FILE" class="ch.qos.logback.core.FileAppender">
            <file>%s</file>
            <encoder><pattern>%%-5level %%msg%%n</pattern></encoder>
          </appender>
          <root level="WARN"><appender-ref ref="FILE"/></root>
        </configuration>
        """.formatted(log));
  }

  /// Cassandra has separate flush writers.
  private static int compactionThreads(int backgroundThreads) {
    return backgroundThreads - Priority.flushThreadsOf(backgroundThreads);
  }
}
