package org.rumbench.cluster.net.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.TestNetwork;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.Connection;
import org.rumbench.cluster.net.FrameHandler;
import org.rumbench.cluster.net.Network;
import org.rumbench.runtime.sim.SimRuntime;

class CuttableLinksTest {
  private static final long SECOND_NANOS = 1_000_000_000;

  private final SimRuntime runtime = new SimRuntime(1);
  private final TestNetwork below = new TestNetwork(runtime);
  private final CuttableLinks links = new CuttableLinks();
  private int receivedFrames;
  private final FrameHandler handler = new FrameHandler() {
    @Override
    public void onOpened(Connection connection) {}

    @Override
    public void onFrame(Connection connection, UnsafeBuffer buffer, int offset, int length) {
      receivedFrames++;
    }

    @Override
    public void onClosed(Connection connection, String cause) {}
  };

  private Network network(String owner) {
    return links.over(owner, runtime.environment(owner), below.of(owner));
  }

  @Test
  void aDialBeforeThePeerListensDoesNotEscapeACut() {
    NodeAddress address = new NodeAddress("b", 1);
    Network a = network("a");
    Connection early = a.connect(address, handler, "");
    network("b").listen(address, handler);
    Connection late = a.connect(address, handler, "");
    runtime.runFor(SECOND_NANOS);
    links.cut("a", "b");
    for (Connection connection : List.of(early, late)) {
      connection.claim(1);
      connection.commit(1);
    }
    runtime.runFor(SECOND_NANOS);
    assertThat(receivedFrames).isZero();
    links.heal("a", "b");
    runtime.runFor(SECOND_NANOS);
    assertThat(receivedFrames).isOne();
  }
}
