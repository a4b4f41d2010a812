package org.rumbench.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.rumbench.workload.OperationOutcome;

/// Goal: no failed write is taken for one without effect unless it surely had none.
final class CqlPortTest {
  @Test
  void onlyWhatReachedNobodyHadNoEffect() {
    assertThat(CqlPort.outcome(new DriverTimeoutException("late"))).isEqualTo(OperationOutcome.TIMED_OUT);
    assertThat(CqlPort.outcome(new NoNodeAvailableException())).isEqualTo(OperationOutcome.UNAVAILABLE);
    assertThat(CqlPort.outcome(new IllegalStateException("closed"))).isEqualTo(OperationOutcome.FAILED);
  }

  @Test
  void exhaustedRetriesAreUnavailableOnlyIfEveryAttemptWas() {
    Node node = (Node) Proxy.newProxyInstance(Node.class.getClassLoader(), new Class<?>[] {Node.class},
        (_, method, arguments) -> method.invoke("node", arguments));
    Map.Entry<Node, Throwable> unavailable = Map.entry(node, new UnavailableException(node, ConsistencyLevel.ALL, 3, 2));
    Map.Entry<Node, Throwable> closed = Map.entry(node, new IllegalStateException("closed"));

    assertThat(CqlPort.outcome(AllNodesFailedException.fromErrors(List.of(unavailable))))
        .isEqualTo(OperationOutcome.UNAVAILABLE);
    assertThat(CqlPort.outcome(AllNodesFailedException.fromErrors(List.of(unavailable, closed))))
        .isEqualTo(OperationOutcome.FAILED);
  }
}
