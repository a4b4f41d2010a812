package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.AcceptedOrigin;
import org.rumbench.result.AcceptedRow;
import org.rumbench.result.ReplicaWrites;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;

/// Nodes come, go and come back, and their counters are added up by name.
class NodeLivesTest {
  private final NodeLives lives = new NodeLives();

  @Test
  void aNodeThatWasStartedAgainGoesOnCounting() {
    List<NodeSample> begin = lives.add(List.of(sample("a", 1, 10), sample("b", 1, 100)));
    List<NodeSample> off = lives.add(List.of(sample("b", 1, 110)));
    List<NodeSample> back = lives.add(List.of(sample("a", 2, 3), sample("b", 1, 120)));
    List<NodeSample> end = lives.add(List.of(sample("a", 3, 4), sample("b", 1, 130)));

    assertThat(records(begin, off)).containsExactly(0L, 10L);
    assertThat(records(begin, back)).containsExactly(3L, 20L);
    assertThat(records(begin, end)).containsExactly(7L, 30L);
    assertThat(end.getFirst().writes().refusedWrites()).isEqualTo(17);
    assertThat(end.getFirst().ledger().row(IoPurpose.FLUSH).issuedBytes()).isEqualTo(17);
  }

  @Test
  void aNodeThatIsOffKeepsItsFilesAndLosesItsMemory() {
    lives.add(List.of(sample("a", 1, 10)));
    NodeSample off = lives.add(List.of()).getFirst();
    assertThat(Sampler.allocated(off)).isEqualTo(10);
    assertThat(Sampler.resident(off)).isZero();
  }

  @Test
  void aNodeThatCameLaterShiftsNobody() {
    List<NodeSample> begin = lives.add(List.of(sample("b", 1, 100)));
    List<NodeSample> end = lives.add(List.of(sample("a", 1, 5), sample("b", 1, 101)));
    assertThat(NodeWindow.between(begin, end)).extracting(NodeWindow::node).containsExactly("b", "a");
    assertThat(records(begin, end)).containsExactly(1L, 5L);
  }

  private static List<Long> records(List<NodeSample> begin, List<NodeSample> end) {
    return NodeWindow.between(begin, end).stream()
        .map(window -> AcceptedRow.of(AcceptedOrigin.CLIENT, window.accepted()).records())
        .toList();
  }

  /// A node all of whose counters stand at `count`.
  static NodeSample sample(String node, long life, long count) {
    LedgerSnapshot.Lengths lengths = new LedgerSnapshot.Lengths(count, count, count);
    LedgerSnapshot.Lengths none = LedgerSnapshot.Lengths.ZERO;
    LedgerSnapshot ledger = new LedgerSnapshot(
        Stream.of(IoPurpose.values())
            .map(purpose -> new LedgerSnapshot.Row(purpose, count, count, count, count, count, count, count)).toList(),
        new LedgerSnapshot.Space(lengths, none, lengths, none, none, 1));
    EngineMetrics metrics =
        new EngineMetrics(new EngineMetrics.Memory(count, 0, 0, 0, 0),
            new EngineMetrics.Reads(count, count, count, count, count, count),
            new EngineMetrics.Work(count, 0, 0, 0, 0), List.of(), 0, new EngineMetrics.Stalls(count, count), 0, 0);
    return new NodeSample(node, life, ledger, metrics,
        List.of(new AcceptedRow(AcceptedOrigin.CLIENT, count, count, count, count)), count,
        new ReplicaWrites(3, count, 0, 0, 0, 0, 0, 0, 0, 0), count);
  }
}
