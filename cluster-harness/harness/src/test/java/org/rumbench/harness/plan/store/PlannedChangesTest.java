package org.rumbench.harness.plan.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.Plans;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

class PlannedChangesTest {
  private static final String PLAIN = Plans.leveled("question: q");

  @TempDir
  private Path directory;

  private List<PlannedChange> changes(String yaml, String... arguments) throws IOException {
    PlannedCell cell = new Plans(directory).of(yaml, arguments).cells().getFirst();
    return PlannedChanges.of(cell.configuration(), cell.phases());
  }

  @Test
  void eventsAreReadAsMapsOrTextAndSortedByPhaseAndTime() throws IOException {
    assertThat(changes(Plans.leveled("membership: [{kind: Leave, node: 3, at: 1500ms}, JOIN like=1 at=5 phase=max]")))
        .map(PlannedChange::toString).containsExactly("join like=1 at=5 phase=max", "leave node=3 at=1.5 phase=run");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      membership=leave node=1 at=1                                    | 2 nodes for 3 replicas
      membership=join at=2; leave node=3 at=1                         | node 3 is not a member then
      membership=replace node=1 at=1; replace node=1 at=2             | members: [0, 2, 3]
      membership=lose-disk node=1 at=1                                | follow it with replace or leave
      membership=lose-disk node=1 at=1; join at=2                     | replace it or let it leave first
      membership=replace node=1 at=1,cluster.nodes=2,cluster.replicas=2 | no majority
      membership=replace node=1 at=1,faults=kill node=1 at=2 for=1    | also has the fault
      membership=join node=3 at=1                                     | join has no field node
      membership=join at=10                                           | ends after 10 s
      membership=join at=1 phase=x                                    | there is no phase x
      membership=join at=1,target=engine                              | needs target=embedded or
      faults=join at=1                                                | belongs under membership
      scaling.nodeRate=9,membership=join at=1                         | set membership=none
      scaling.nodeRate=9,scaling.low=0.8                              | would oscillate
      scaling.nodeRate=9,scaling.minNodes=2                           | 2 nodes for 3 replicas
      scaling.nodeRate=9,scaling.maxNodes=99999999999                 | at most 128 nodes
      """)
  void thePlanRefusesWhatCannotRun(String arguments, String message) {
    new Plans(directory).assertRefused(PLAIN, message, arguments.split(",", -1));
  }

  @Test
  void randomTextIsRefusedOrSurvivesARoundTrip() {
    List<String> words = List.of("at=1", "at=0.25", "at=NaN", "node=2", "node=-1", "like=0", "phase=max", "=", "", "x");
    Seeds.of(500).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      String text = PlannedChange.Kind.values()[random.nextInt(4)].text() + " " + words.get(random.nextInt(3)) + " "
          + words.get(random.nextInt(words.size()));
      PlannedChange change;
      try {
        change = PlannedChange.of(PlannedFault.fields(text));
      } catch (IllegalArgumentException e) {
        assertThat(e).as("seed %d", seed).isExactlyInstanceOf(IllegalArgumentException.class);
        return;
      }
      assertThat(PlannedChange.of(PlannedFault.fields(change.toString()))).as("seed %d", seed).isEqualTo(change);
    });
  }
}
