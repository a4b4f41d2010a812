package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunStore;

/// Runs that ask more of a cluster than it can hold or serve.
@Tag("deep")
class HeavyLoadRunTest {
  private static final String EXPERIMENTS = "../../workloads/experiments/";

  @TempDir
  private Path directory;

  /// The long timeout is for a busy machine.
  @ParameterizedTest
  @ValueSource(strings = {"--value-bytes 8000 --threads 256", "--value-bytes 100000 --threads 128"})
  void largeScansEndWithATable(String options) throws IOException {
    Cell cell = run(EXPERIMENTS + "quickstart.yaml --workload e --data 10MB --engines leveled --nodes 1 " + options,
        "floor=false", "jvm.jitWarmUpSeconds=0", "max.seconds=1", "run.seconds=1", "cluster.timeoutMillis=120000",
        "workload.ageing=0");

    assertThat(cell.phase(Phase.MAX).orElseThrow().okOperations()).isGreaterThanOrEqualTo(128);
  }

  /// Nightly, because it climbs a whole ladder. [#anOpenLoopAtItsBoundEndsAsOverloadedWithBothRates] has such a step.
  @ParameterizedTest
  @ValueSource(strings = "--device nvme --nodes 1")
  @Tag("nightly")
  void theLadderOfAFastDiskEndsAtAnOverloadedStep(String options) throws IOException {
    Cell cell = run(EXPERIMENTS + "tail-latency.yaml --workload b --data 5MB --engines bitcask " + options,
        "points=default", "workload.overwrites=0", "workload.preconditioning=0", "ladder.overwrites=0",
        "ladder.steps=common", "rate.base=70000", "run.seconds=1");

    assertThat(cell.phases()).anyMatch(Phase::isOverloaded);
  }

  /// Nightly, because it simulates three nodes at 70,000 operations a second.
  @ParameterizedTest
  @ValueSource(strings = "--device sata")
  @Tag("nightly")
  void soDoesThatOfACluster(String options) throws IOException {
    theLadderOfAFastDiskEndsAtAnOverloadedStep(options);
  }

  /// The heap is too small for a scan's buffer of 8 KiB in each of the operations.
  @Test
  void anOpenLoopAtItsBoundEndsAsOverloadedWithBothRates() throws IOException {
    Path file = Files.writeString(directory.resolve("overload.yaml"), """
        designs: [bitcask]
        settings:
          target: simulated
          floor: false
          cpu.taskMicros: 100
          jvm.heapMiB: 320
          cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
          workload: {spec: c, records: 1000, overwrites: 0}
          ladder: {target: 50ms}
        phases: [{name: run, arrival: uniform, rate: 150000, seconds: 1, inFlight: 40000}]
        """);
    Cell cell = run(file.toString());

    assertThat(cell.marks()).filteredOn(mark -> mark.kind() == MarkKind.OVERLOADED).singleElement()
        .extracting(Mark::reason).asString().containsPattern("1[45].,... op/s offered, [0-9,]{3,6} answered");
  }

  /// A cell whose requests go unanswered is told to raise the timeout, so the end of a phase must wait as long.
  @Test
  void aPhaseWaitsForItsLastRequestsUntilTheirTimeout() throws IOException {
    Path file = Files.writeString(directory.resolve("slow.yaml"), """
        designs: [bitcask]
        settings:
          target: simulated
          cpu.taskMicros: 1000
          cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1, timeoutMillis: 600000}
          workload: {spec: c, records: 100, overwrites: 0}
        phases: [{name: max, seconds: 1, inFlight: 16000}]
        """);

    Cell cell = run(file.toString());

    assertThat(cell.phase(Phase.MAX).orElseThrow().okOperations()).isGreaterThanOrEqualTo(16_000);
  }

  @Test
  void theDelaysOfAThrottleHaveTheirNominalLength() throws IOException {
    Path file = Files.writeString(directory.resolve("throttled.yaml"), """
        designs: [bitcask]
        settings:
          target: simulated
          cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1, storageThreads: 4}
          workload: {records: 1500, update: whole-record, overwrites: 0}
          engine.bitcask: {segmentBytes: 64k, mergeMinimumDeadBytes: 64k, mergeBytesPerSecond: 100k}
          engine.bitcask.maximumDeadBytes: 1m
          ladder: {target: 50ms, percentile: p50}
        phases: [{name: high, rate: 1500, seconds: 3}]
        """);
    run(file.toString());

    List<String> lines = Files.readAllLines(directory.resolve("run/events.csv"));
    int begin = List.of(lines.getFirst().split(",", -1)).indexOf("beginSeconds");
    List<Long> micros = lines.stream().filter(line -> line.contains(",STALL,")).map(line -> line.split(",", -1))
        .map(fields -> Math.round(1e6 * (Double.parseDouble(fields[begin + 1]) - Double.parseDouble(fields[begin]))))
        .toList();
    assertThat(micros).hasSizeGreaterThan(100);
    assertThat(micros.stream().filter(length -> length < 4_000).count()).isLessThan(micros.size() / 100);
  }

  private Cell run(String arguments, String... settings) throws IOException {
    StringWriter terminal = new StringWriter();
    Path out = directory.resolve("run");
    List<String> command = new ArrayList<>(List.of(("run " + arguments + " --out " + out).split(" ", -1)));
    Stream.of(settings).forEach(setting -> command.addAll(List.of("--set", setting)));

    int status = RumbenchCommand.execute(new PrintWriter(terminal, true), command.toArray(String[]::new));

    assertThat(status).as("%s", terminal).isIn(ExperimentRun.FINE, ExperimentRun.OVERLOADED);
    Cell cell = RunStore.load(out).record().cells().getFirst();
    assertThat(cell.isComplete()).as("%s", terminal).isTrue();
    return cell;
  }
}
