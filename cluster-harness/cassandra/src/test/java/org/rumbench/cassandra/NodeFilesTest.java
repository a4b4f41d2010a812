package org.rumbench.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a node that is started here keeps to its directory and to loopback, on a Java that it can start on.
final class NodeFilesTest {
  @TempDir
  private Path directory;

  @Test
  void theNodeListensOnLoopbackAndKeepsToItsDirectory() throws IOException {
    Path own = Files.createDirectories(directory.resolve("it's & mine"));
    NodeFiles files = new NodeFiles(own, "127.0.0.2", 7001, 9043);

    files.write(SettingsMappingTest.settings(Map.of("cluster.timeoutMillis", "1500", "cluster.hintMiB", "0")));

    String quoted = own.toString().replace("'", "''");
    assertThat(Files.readAllLines(files.yamlFile())).contains(
        "listen_address: 127.0.0.2", "rpc_address: 127.0.0.2", "storage_port: 7001", "native_transport_port: 9043",
        "      - seeds: '127.0.0.1:7001'", "data_file_directories: ['" + quoted + "/data']",
        "commitlog_directory: '" + quoted + "/commitlog'", "hints_directory: '" + quoted + "/hints'",
        "commitlog_sync: periodic", "write_request_timeout: 1500ms", "hinted_handoff_enabled: false",
        "endpoint_snitch: RackInferringSnitch", "dynamic_snitch: false");
    assertThat(Files.readString(files.logbackFile())).contains("it's &amp; mine/node.log</file>").contains("%msg%n");
  }

  @Test
  void syncedWritesAreSyncedBeforeTheyAreAcknowledged() {
    assertThat(new NodeFiles(directory, NodeFiles.SEED, 1, 2).yaml(SettingsMappingTest.settings(Map.of("durability", "synced"))))
        .contains("commitlog_sync: batch").doesNotContain("periodic");
  }

  @Test
  void onlyAJava17IsFound() throws IOException {
    Path newer = home("25", "25.0.1");
    Path fitting = home("17", "17.0.9");

    assertThat(Java17.find(Map.of("JAVA_HOME", fitting.toString()))).contains(fitting.resolve("bin/java"));
    assertThat(Java17.find(Map.of("PATH", newer + "/bin:" + fitting + "/bin")))
        .contains(fitting.toRealPath().resolve("bin/java"));
  }

  private Path home(String name, String version) throws IOException {
    Files.createDirectories(directory.resolve(name).resolve("bin"));
    Path java = Files.createFile(directory.resolve(name).resolve("bin").resolve("java"));
    assertThat(java.toFile().setExecutable(true)).isTrue();
    Files.writeString(directory.resolve(name).resolve("release"), "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"" + version + "\"\n");
    return directory.resolve(name);
  }
}
