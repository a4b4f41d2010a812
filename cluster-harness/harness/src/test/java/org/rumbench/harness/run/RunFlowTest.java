package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RunFlowTest {
  @Test
  void savesOfSimulatedCellsTakeLinearTimeAndMissAtMostATenth() {
    int savedCells = 0;
    long writtenCells = 0;
    for (int finishedCells = 1; finishedCells <= 2000; finishedCells++) {
      if (RunFlow.isSaveDue(savedCells, finishedCells)) {
        savedCells = finishedCells;
        writtenCells += finishedCells;
      }
      assertThat(finishedCells - savedCells).isLessThanOrEqualTo(finishedCells / 10);
      assertThat(writtenCells).isLessThanOrEqualTo(12L * finishedCells);
    }
  }
}
