package org.rumbench.report.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TableColumnsTest {
  @Test
  void anEmptyColumnLeavesWithItsShareOfTheGroups() {
    String html = new Table("t", List.of("design", "p50", "p99", "scans"))
        .groups(List.of("", "reads", "other"), List.of(1, 2, 1))
        .row("a", List.of("1", "–", "–")).row("b", List.of("–", "–", "–")).unfolded();
    assertThat(html).contains("colspan=\"1\">reads", ">a<td>1<tr>", ">b<td>–</tbody>")
        .doesNotContain("p99", "scans", "other");
  }
}
