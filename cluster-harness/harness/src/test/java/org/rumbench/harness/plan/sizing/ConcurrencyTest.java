package org.rumbench.harness.plan.sizing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.LargeMachine;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.planner.ExplicitKeys;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.planner.RunInputs;
import org.rumbench.harness.run.PlanText;

/// Every way to ask for concurrent requests, and what the plan says of it.
@ExtendWith(LargeMachine.class)
@Tag("deep")
final class ConcurrencyTest {
  @TempDir private Path directory;

  /// `file` holds settings of the experiment, and `given` those of the command line, as `key=value` with spaces.
  /// The workload `t16` has a `threadcount`.
  private PlannedRun plan(String file, String given) throws IOException {
    Files.writeString(directory.resolve("t16"), "recordcount=2000\nthreadcount=16\n");
    Path experiment = Files.writeString(directory.resolve("x.yaml"), """
        designs: [leveled, bitcask]
        phases: [max, run]
        settings: {memory.autoRatio: 5%s}
        """.formatted((" " + file).stripTrailing().replace(" ", ", ").replace("=", ": ")));
    Map<String, String> arguments = new TreeMap<>();
    for (String each : given.isEmpty() ? List.<String>of() : List.of(given.split(" ", -1))) {
      arguments.put(each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
    }
    return PlannedRun.of(experiment.toString(), directory, arguments);
  }

  private static Configuration settings(PlannedRun run) {
    return run.plan().cells().getFirst().configuration();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      target=engine | threads=16 | 16 requests at once, on 16 threads
      target=engine durability=synced | threads=16 | 16 requests at once, on 16 threads
      target=engine max.inFlight=8 readThreads=4 | threads=16 | 16 requests at once, on 16 threads
      target=engine durability=synced | threads=1 | one request at a time, on one thread
      target=engine workload.spec=t16 | '' | 16 requests at once, on 16 threads
      target=engine workload.spec=t16 | threads=4 | 4 requests at once, on 4 threads
      target=engine workload.spec=t16 | threads=0 | one request at a time, on one thread
      target=engine workload.spec=t16 | max.inFlight=16 | one request at a time, on one thread
      target=engine threads=16 | clientThreads=2 | 2 requests at once, on 2 threads
      target=engine readThreads=4 | '' \
          | 64 requests at once, of which the engine runs up to 4 reads and one write at a time
      target=engine clientThreads=16 durability=synced | '' \
          | 16 requests at once, on 16 threads, and up to 1,024 writes that wait for an fsync
      target=embedded | threads=16 | 16 requests at once; a node runs up to 16 reads and one write at a time
      target=processes workload.spec=t16 | cluster.nodes=6 \
          | 16 requests at once; a node runs up to 8 reads and one write at a time
      target=embedded | threads=500 | 500 requests at once; a node runs up to 64 reads and one write at a time
      target=embedded cluster.storageThreads=4 | '' \
          | 64 requests at once; a node runs up to 3 reads and one write at a time
      target=embedded cluster.storageThreads=0 | threads=16 | 16 requests at once; a node runs one read at a time
      target=simulated device=nvme | '' | 64 requests at once; a node runs up to 16 reads and one write at a time
      target=simulated device=nvme | threads=32 \
          | 32 requests at once; a node runs up to 32 reads and one write at a time
      """)
  void thePlanPrintsTheRealConcurrency(String file, String given, String expected) throws IOException {
    assertThat(PlanText.lines(plan(file, given).plan())).contains("concurrency: " + expected);
  }

  @Test
  void threadsTurnStorageThreadsOn() throws IOException {
    assertThat(Concurrency.readLanes(settings(plan("", "memory.autoRatio=0")))).isOne();
    assertThat(Concurrency.readLanes(settings(plan("", "memory.autoRatio=0 threads=16")))).isEqualTo(16);
  }

  @Test
  void thePlanNamesTheRepeatsThatAVerdictNeeds() throws IOException {
    assertThat(PlanText.lines(plan("target=engine", "threads=16").plan()))
        .anyMatch(line -> line.matches("notice: not measured alternately: .*--set run.repeats=5"));
  }

  @Test
  void threadsShareTheBoundOfAnOpenLoopAndLeaveTheLoadAlone() throws IOException {
    assertThat(settings(plan("target=engine", "threads=16")).texts()).containsAllEntriesOf(
        Map.of("clientThreads", "16", "max.inFlight", "1", "run.inFlight", "64", "load.inFlight", "64"));
    assertThat(settings(plan("target=embedded", "threads=16")).texts()).containsAllEntriesOf(
        Map.of("clientThreads", "1", "max.inFlight", "16", "run.inFlight", "1024"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      workload.spec=t16 max.inFlight=8  | ''              | concurrency: asked for 16 requests at once, but the run \
      has 8 requests at once in phase max; for that, give --threads 16
      max.arrival=poisson max.rate=9 run.rate=9 | threads=2 | threads has no effect: no phase is a closed loop
      """)
  void thePlanSaysWhichSettingApplies(String file, String given, String notice) throws IOException {
    assertThat(PlanText.lines(plan(file, given).plan())).filteredOn(line -> line.contains("thread"))
        .containsExactly("notice: " + notice);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      threads=16 max.inFlight=4                    | max.inFlight contradicts threads=16
      threads=16 clientThreads=4                   | clientThreads contradicts threads=16
      workload.ycsb.threadcount=many               | threadcount is 'many'
      threads=256 jvm.heapMiB=256                  | 256 client threads need more
      """)
  void aContradictionIsRefused(String given, String message) {
    assertThatThrownBy(() -> plan("target=engine", given)).isInstanceOf(UserException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aRerunKeepsTheRecordedConcurrency() throws IOException {
    PlannedRun fresh = plan("workload.spec=t16", "");
    Files.writeString(directory.resolve(RunInputs.FILE), RunInputs.text(fresh, "build", Map.of()));
    RunInputs inputs = RunInputs.read(directory);
    Map<String, String> recorded = new TreeMap<>(fresh.plan().base().texts());

    assertThat(inputs.plan(recorded, Map.of(), null).plan().cells()).isEqualTo(fresh.plan().cells());
    assertThat(ExplicitKeys.of(fresh.plan(), fresh.given())).contains("threads");
  }
}
