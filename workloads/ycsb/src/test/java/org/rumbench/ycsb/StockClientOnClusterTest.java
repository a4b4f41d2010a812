package org.rumbench.ycsb;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: the stock client drives a cluster, and each run finds what the load has left.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("deep")
class StockClientOnClusterTest {
  private static final int RECORDS = 300;
  private static final int OPERATIONS = 500;

  @TempDir
  private static Path directory;

  private static StockClient client(String readQuorum) {
    return new StockClient(Map.of(
        "rumbench.data.dir", directory.resolve("data").toString(), "rumbench.engine", "wisckey",
        "rumbench.cluster.readQuorum", readQuorum, "rumbench.cluster.timeoutMillis", "60000", "threadcount", "8"));
  }

  @BeforeAll
  static void load() throws Exception {
    client("2").load(RECORDS).assertAllOk(RECORDS);
  }

  /// It comes first and asks one replica of three, where the load waited for two: none may have been left behind.
  @Test
  @Order(1)
  void everyReplicaHasTheLoadedRecords() throws Exception {
    client("1").run("c", RECORDS, OPERATIONS).assertAllOk(OPERATIONS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "d", "e", "f"})
  void returnsOkForEveryOperation(String workload) throws Exception {
    client("2").run(workload, RECORDS, OPERATIONS).assertAllOk(OPERATIONS);
  }
}
