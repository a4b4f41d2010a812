package org.rumbench.ycsb;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.rumbench.compatibility.PublicApi;

/// Clients, targets and readers of run records, written against an earlier release, still compile and link. The test
/// is here because this module depends on all that they use.
class ClientApiTest {
  @Test
  void clusterClientEmbeddedClusterAndBinding() throws IOException {
    PublicApi.check("cluster", "ycsb/RumbenchClient|cluster/(\\w+|client/.*|node/system/.*|net/system/(TcpLoop|MutualTls)"
        + "|node/(NodeMetrics|NodeState|MembershipChange)|replica/ReplicaSpec|antientropy/RepairReport|control/NodeReport"
        + "|membership/(ClusterView|Member|NodeAddress|Site)"
        + "|message/(Outcome|PageReader)|version/(VersionMode|Sibling|VectorClock))");
  }

  @Test
  void store() throws IOException {
    PublicApi.check("store", "store/(Store|ByteCounts)");
  }

  @Test
  void targetSpi() throws IOException {
    PublicApi.check("target", "harness/(outside/.*|UserException|plan/(Configuration|Setting))"
        + "|workload/(KeyValueTarget|DriverLoop|WorkloadSpec|RowVisitor|Operation(|Completion|Outcome|Type|Mix))");
  }

  @Test
  void runRecords() throws IOException {
    PublicApi.check("result", "result/(?!GoldenRun|\\w*Fixture)(micro/)?\\w+");
  }
}
