package org.rumbench.study.processes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.harness.processes.NodeUsage;
import org.rumbench.harness.processes.ProcessTarget;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.PhaseResult;

/// What each node's JVM used in the measured phases of a cell with `target=processes`.
public final class ProcessStudy implements Study {
  private static final String NAME = "node";
  private static final double MIB = 1 << 20;

  private static final MetricSpec CPU = spec("cpu", "CPU time", "s");
  private static final MetricSpec RESIDENT = spec("resident", "Resident memory", "MiB");
  private static final MetricSpec READ = spec("device-read", "Device reads", "MiB");
  private static final MetricSpec WRITTEN = spec("device-written", "Device writes", "MiB");
  private static final MetricSpec GC = spec("gc-pause", "GC pauses", "ms");
  private static final MetricSpec UNRECORDED = spec("ledger-gap", "Ledger gap before SIGKILL", "ms");

  /// Without a verdict: in a closed loop a faster design does more work.
  private static MetricSpec spec(String key, String title, String unit) {
    return MetricSpec.of(NAME + "." + key, title, unit, Direction.NONE, MetricKind.TIMED);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(CPU, RESIDENT, READ, WRITTEN, GC, UNRECORDED);
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    if (!settings.target().hasNodeProcesses()) {
      return;
    }
    if (settings.booleanOf("jvm.recording")) {
      throw new UserException(
          "with target=processes a profile would show only the driver; leave it out, or set target=embedded");
    }
    long jvms = NodeHosts.HOSTS.in(settings).equals("-") ? settings.longOf("cluster.nodes") + 1 : 1;
    long memoryMib = Machine.physicalMemoryBytes() >> 20;
    if (memoryMib > 0 && jvms * settings.longOf("jvm.heapMiB") > memoryMib) {
      throw new UserException("target=processes needs " + jvms + " heaps of " + settings.text("jvm.heapMiB")
          + " MiB, but the machine has " + memoryMib + " MiB; lower jvm.heapMiB or cluster.nodes");
    }
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    return context.target() instanceof ProcessTarget target ? Optional.of(new UsageProbe(target)) : Optional.empty();
  }

  private static MetricSpec ofNode(MetricSpec metric, int node) {
    return metric.labelled("node" + node);
  }

  private static final class UsageProbe implements Probe {
    private final ProcessTarget target;
    private final Map<String, Double> observations = new HashMap<>();
    private List<NodeUsage> before = List.of();

    UsageProbe(ProcessTarget target) {
      this.target = target;
    }

    @Override
    public void beforePhase(String phase) {
      before = target.usage();
    }

    @Override
    public void afterPhase(PhaseResult result) {
      List<NodeUsage> after = target.usage();
      for (int node = 0; node < after.size(); node++) {
        NodeUsage first = before.get(node);
        NodeUsage last = after.get(node);
        observe(CPU, node, last.cpuSeconds() - first.cpuSeconds());
        observe(RESIDENT, node, last.residentBytes() / MIB);
        observe(READ, node, (last.deviceReadBytes() - first.deviceReadBytes()) / MIB);
        observe(WRITTEN, node, (last.deviceWrittenBytes() - first.deviceWrittenBytes()) / MIB);
        observe(GC, node, last.gcPauseMillis() - first.gcPauseMillis());
        if (last.unrecordedMillis() > 0) {
          observe(UNRECORDED, node, last.unrecordedMillis() - first.unrecordedMillis());
        }
      }
    }

    /// Device writes can fall, when files of an earlier phase are deleted before write-back.
    private void observe(MetricSpec metric, int node, double value) {
      if (Double.isFinite(value)) {
        observations.merge(
            ofNode(metric, node).key(), Math.max(0, value), metric.equals(RESIDENT) ? Math::max : Double::sum);
      }
    }

    @Override
    public Map<String, Double> observations() {
      return observations;
    }
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    return Study.observed(perNode(cpu -> observations.containsKey(cpu.key())), observations);
  }

  private List<MetricSpec> perNode(Predicate<MetricSpec> isMeasured) {
    return metrics().stream()
        .flatMap(metric -> IntStream.iterate(0, node -> isMeasured.test(ofNode(CPU, node)), node -> node + 1)
            .mapToObj(node -> ofNode(metric, node)))
        .toList();
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    List<MetricSpec> rows = perNode(cpu -> summaries.stream().anyMatch(each -> each.estimate(cpu).isPresent()));
    return new StudyView(NAME, "Node processes", "", false, List.of(
        StudyView.MetricTable.of("Totals over the measured phases", summaries, rows),
        new StudyView.Note("In a closed loop a faster design does more work, so these totals do not rank designs. "
            + "Resident memory is the highest at the end of a phase, and includes the whole heap. Device bytes are "
            + "the kernel's read_bytes and write_bytes, less cancelled writes. What a killed node wrote after its "
            + "last sample is missing from the ledger.")));
  }
}
