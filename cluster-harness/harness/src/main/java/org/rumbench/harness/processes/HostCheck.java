package org.rumbench.harness.processes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.BuildDigest;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.harness.plan.workload.WorkloadSettings;

/// Asks the hosts of a run, before anything is measured, whether they can take its nodes.
public final class HostCheck {
  /// Versions are times, and a replica refuses those that are far ahead.
  private static final long MAX_SKEW_MILLIS = 1_000;

  private HostCheck() {}

  /// Returns a description of each host, or none without a launcher. Throws [UserException] with one line that names a host.
  public static List<String> describe(ExperimentPlan plan) {
    List<Configuration> cells = plan.cells().stream().map(PlannedCell::configuration).filter(NodeHosts::isOn).distinct().toList();
    if (cells.isEmpty()) {
      return List.of();
    }
    Configuration widest = Collections.max(cells, Comparator.comparingLong(each -> each.longOf("cluster.nodes")));
    List<NodeLaunch> launches = NodeLaunch.of(widest, List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    List<NodeProcess> processes = new ArrayList<>();
    try {
      var _ = launches.getFirst().credentials().options();
      launches.forEach(launch -> processes.add(launch.start(_ -> {})));
      List<String> descriptions = IntStream.range(0, launches.size()).mapToObj(id -> check(launches.get(id), processes.get(id), cells,
          launches.stream().filter(other -> other.address().equals(launches.get(id).address())).count())).toList();
      checkReach(launches, processes, widest.intOf("cluster.basePort"));
      return descriptions;
    } catch (IllegalStateException | IllegalArgumentException e) {
      throw new UserException(String.valueOf(e.getMessage())).onOneLine();
    } finally {
      processes.forEach(NodeProcess::end);
    }
  }

  private static String check(NodeLaunch launch, NodeProcess process, List<Configuration> cells, long nodesOnHost) {
    String name = launch.name();
    Pipe.Host host = TcpLoop.await(launch.prepare(process, false));
    UserException.require(host.build().equals(BuildDigest.current()),
        name + " has another build of Rumbench; unpack the same archives on every host, the driver's included");
    List<String> software = NodeSite.software(launch.place().engineFiles());
    UserException.require(host.software().equals(software), name + " has the plugins and engine files " + brief(host.software())
        + ", but the driver has " + brief(software) + "; copy plugins to its folder plugins, and other files to the same path");
    long skewMillis = TcpLoop.await(process.ping());
    UserException.require(Math.abs(skewMillis) <= MAX_SKEW_MILLIS, String.format(Locale.ROOT,
        "the clock of %s is %.1f s %s; synchronize it, such as with NTP", name, Math.abs(skewMillis) / 1e3, skewMillis > 0 ? "ahead" : "behind"));
    Machine machine = host.machine();
    for (Configuration cell : cells) {
      double neededBytes = WorkloadSettings.workload(cell).loadedBytes()
          * (1 - cell.doubleOf("workload.valueCompressibility"))
          * nodesOnHost * cell.longOf("cluster.replicas") / cell.longOf("cluster.nodes");
      UserException.require(cell.text("storage").equals("memory") || neededBytes <= host.usableBytes(), String.format(Locale.ROOT,
          "%s needs %,.0f MB for its records, and has %,d MB free; free some, lower workload.records or set %s", name,
          Math.ceil(neededBytes / 1e6), host.usableBytes() / 1_000_000, NodeHosts.DIRECTORY));
      UserException.require(machine.memoryBytes() == 0 || cell.longOf("jvm.heapMiB") << 20 <= machine.memoryBytes(),
          name + " has " + (machine.memoryBytes() >> 20) + " MiB of memory; lower jvm.heapMiB");
    }
    return String.format(Locale.ROOT, "%s: %s, %d CPUs, %.0f GiB, %s, %s, Java %s", name, machine.cpu(), machine.cores(),
        machine.memoryBytes() / (double) (1 << 30), machine.kernel(), machine.filesystem(), machine.javaVersion());
  }

  private static String brief(List<String> software) {
    return software.toString().replaceAll("(sha256:\\w{8})\\w+", "$1");
  }

  private static void checkReach(List<NodeLaunch> launches, List<NodeProcess> processes, int basePort) {
    String remedy = "; let the nodes' ports through the firewall, and fix them with cluster.basePort";
    for (int id = 0; id < launches.size(); id++) {
      NodeAddress address = TcpLoop.await(launches.get(id).bind(processes.get(id), basePort == 0 ? 0 : basePort + id));
      String target = " cannot reach " + launches.get(id).name() + " at " + address + remedy;
      UserException.require(NodeSite.reach(address), "the driver" + target);
      for (int from = 0; from < launches.size(); from++) {
        UserException.require(TcpLoop.await(processes.get(from).send(Pipe.Command.REACH, address, Boolean.class)), launches.get(from).name() + target);
      }
    }
  }
}
