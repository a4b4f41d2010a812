package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.Cell;
import org.rumbench.result.Event;
import org.rumbench.result.EventFile;
import org.rumbench.result.EventKind;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;

final class RunEventsTest {
  @Test
  void theEventsOfACellThatDoesNotFitMoveToAFile(@TempDir Path directory) throws IOException {
    ExperimentPlan plan =
        ExperimentPlan.of(ExperimentFile.find("tour", Path.of("../../workloads/experiments")), Map.of(), Engines.all());
    List<Event> six =
        IntStream.range(0, 6).mapToObj(i -> new Event(EventKind.GC_PAUSE, "run", "", i, i + 1, 0, 0)).toList();
    Cell cell =
        CellRunner.unmeasured(plan.cells().getFirst(), new Mark(MarkKind.PARTIAL, "interrupted")).withFaults(null, six);
    RunEvents events = new RunEvents(directory, 10);

    assertThat(events.bounded(cell)).isSameAs(cell);
    Cell summed = events.bounded(cell);

    List<Event> stored = new ArrayList<>();
    EventFile.of(directory, summed).forEach(stored::add);
    assertThat(stored).isEqualTo(six);
    assertThat(summed.events()).isEmpty();
    assertThat(summed.eventSums()).singleElement().satisfies(sum -> assertThat(sum.count()).isEqualTo(6));
  }
}
