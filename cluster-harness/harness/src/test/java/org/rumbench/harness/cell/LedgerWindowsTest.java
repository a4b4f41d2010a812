package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.AcceptedOrigin;
import org.rumbench.result.AcceptedRow;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;

class LedgerWindowsTest {
  private static final long READ_BYTES = 1_801;

  /// An external engine estimates its calls and its bytes apart, so a short window can have the one without the other.
  @Test
  void bytesOfAWindowWithoutACallAreKept() {
    NodeSample begin = NodeLivesTest.sample("engine", 1, 7);
    List<LedgerSnapshot.Row> rows = begin.ledger().rows().stream()
        .map(row -> row.purpose() == IoPurpose.USER_READ
            ? new LedgerSnapshot.Row(row.purpose(), 7, 7, 7, 7, 7 + READ_BYTES, 7 + READ_BYTES, 7)
            : row)
        .toList();
    NodeSample end = new NodeSample(begin.node(), begin.life(), new LedgerSnapshot(rows, begin.ledger().space()),
        begin.metrics(), begin.accepted(), begin.returnedBytes(), begin.writes(), begin.droppedHints());
    LedgerWindows windows = new LedgerWindows(false);

    windows.add("max", List.of(begin), List.of(end), AcceptedRow.of(AcceptedOrigin.CLIENT, List.of()));

    assertThat(windows.sections().getFirst().total().readTransferredBytes()).isEqualTo(READ_BYTES);
  }
}
