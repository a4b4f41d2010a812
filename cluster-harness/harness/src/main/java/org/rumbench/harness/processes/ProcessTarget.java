package org.rumbench.harness.processes;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.cluster.replica.Preload;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.version.Fence;
import org.rumbench.engine.OwnAccount;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.machine.ProcessMeter;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.store.NodeDirectories;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.harness.targets.ClientLoops;
import org.rumbench.harness.targets.ClientPort;
import org.rumbench.harness.targets.EventLog;
import org.rumbench.harness.targets.MeasuredTarget;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.harness.targets.ReplicaLatencies;
import org.rumbench.harness.targets.Replicas;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.harness.targets.WallTime;
import org.rumbench.result.EventKind;
import org.rumbench.result.ProcessUse;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.simulation.scenario.FaultTarget;
import org.rumbench.workload.KeyValueTarget;

/// A cluster with one JVM for each node as a target. The driver and its client stay in this JVM.
public final class ProcessTarget implements MeasuredTarget {
  private final ClusterConfig config;
  private final List<SupervisedNode> nodes;
  private final EventLog events = new EventLog();
  private final BlockingQueue<EventLog.Piece> gcPauses = new LinkedBlockingQueue<>();
  private final TcpLoop clientLoop;
  private final SignalFaults faults;
  private final ClusterView view;
  private final ClusterClient client;
  private final ClientPort port;
  /// The nodes' usage at the last [#withNodes].
  private List<NodeUsage> earlier = List.of();
  private double earlierDriverSeconds;

  /// Starts the nodes with these flags and their directories below `data`, and connects the client. `onWarning`
  /// gets a line for each node that did not stop, or whose files were not removed.
  public ProcessTarget(StoreSetup setup, Path data, List<String> jvmFlags, WallTime time, Consumer<String> onWarning) {
    config = setup.cluster();
    List<NodeLaunch> launches = NodeLaunch.of(setup.settings(), jvmFlags);
    clientLoop = ClientLoops.open(time.loop(), launches.getFirst().credentials().options());
    nodes = launches.stream().map(launch -> new SupervisedNode(launch, this::onSample, onWarning)).toList();
    faults = new SignalFaults(nodes);
    try {
      ClusterView started = startNodes(setup, data);
      Environment environment =
          time.runtime().environment("client", clientLoop.executor(), Entropy.of(new SecureRandom().nextLong()));
      ClusterClient connecting = clientLoop.call(() -> new ClusterClient(config, started, environment, clientLoop, 0));
      Waiting.until(() -> clientLoop.call(connecting::isConnected), "the client to connect");
      view = started;
      client = connecting;
    } catch (RuntimeException e) {
      release();
      throw e;
    }
    port = new ClientPort(client, time.loop(), clientLoop.manual() != null, setup.settings(), null);
  }

  private ClusterView startNodes(StoreSetup setup, Path data) {
    Configuration settings = setup.settings();
    int basePort = settings.intOf("cluster.basePort");
    List<NodeAddress> addresses = onAll(id -> nodes.get(id).launch(basePort == 0 ? 0 : basePort + id));
    ClusterView members = new ClusterView(1, ids().stream().map(id -> Member.of(id, addresses.get(id))).toList());
    // The command may hold a password.
    SortedMap<String, String> texts = settings.with(Map.of(NodeHosts.LAUNCH, "-")).texts();
    onAll(id -> nodes.get(id).start(new Pipe.Start(id, setup.factory().name(), texts,
        nodes.get(id).host().map(Pipe.Host::directory).orElse(NodeDirectories.parentOf(settings, data, id).toString()) + "/node-" + id,
        members)));
    Waiting.until(() -> ids().stream().allMatch(faults::isBack), "the nodes to connect");
    sample();
    return members;
  }

  private List<Integer> ids() {
    return IntStream.range(0, nodes.size()).boxed().toList();
  }

  /// Begins something on every node before it waits for any.
  private <T> List<T> onAll(Function<Integer, CompletableFuture<T>> action) {
    return ids().stream().map(action).toList().stream().map(TcpLoop::await).toList();
  }

  private void onSample(Pipe.Counters counters) {
    counters.events().stream().filter(event -> event.kind() == EventKind.GC_PAUSE).forEach(gcPauses::add);
    events.addAll(
        counters.events().stream().filter(event -> event.kind() != EventKind.GC_PAUSE).toList(), counters.failures());
  }

  /// What each node has used so far, in order of id.
  public List<NodeUsage> usage() {
    return nodes.stream().map(SupervisedNode::usage).toList();
  }

  /// Whether a launched node keeps its files in memory.
  public boolean hasFilesInMemory() {
    return hosts().anyMatch(host -> host.machine().filesystem().matches("(tmpfs|ramfs) .*"));
  }

  private Stream<Pipe.Host> hosts() {
    return nodes.stream().flatMap(node -> node.host().stream());
  }

  /// A launched node need not descend from this process, so it reports its own usage. Of the hosts' faults the worst counts,
  /// scaled to this host's CPUs; other processes count only on a host that nodes and driver do not share.
  @Override
  public @Nullable ProcessUse withNodes(@Nullable ProcessUse local) {
    if (local == null || hosts().findAny().isEmpty()) {
      return local;
    }
    List<NodeUsage> before = earlier;
    earlier = usage();
    ProcessUse driver = ProcessMeter.totalOf(ProcessHandle.current().pid());
    double driverSeconds = driver.processorSeconds() - earlierDriverSeconds;
    earlierDriverSeconds = driver.processorSeconds();
    Function<ToDoubleFunction<NodeUsage>, DoubleStream> added = figure -> IntStream.range(0, before.size())
        .mapToDouble(i -> Math.max(0, figure.applyAsDouble(earlier.get(i)) - figure.applyAsDouble(before.get(i))));
    int cpus = Runtime.getRuntime().availableProcessors();
    double[] others = DoubleStream.concat(added.apply(NodeUsage::othersSeconds).map(seconds -> seconds * cpus),
        DoubleStream.of(Objects.requireNonNullElse(local.otherProcessorSeconds(), 0.0))).toArray();
    List<String> names = Stream.concat(hosts().map(host -> host.machine().host()), Stream.of(Machine.hostName())).toList();
    return new ProcessUse(driverSeconds + added.apply(NodeUsage::cpuSeconds).sum(),
        IntStream.range(0, others.length).filter(i -> Collections.frequency(names, names.get(i)) == 1).mapToObj(i -> others[i])
            .max(Double::compare).orElse(null),
        known(earlier.stream().mapToDouble(NodeUsage::residentBytes).sum() + Objects.requireNonNullElse(driver.residentBytes(), 0L)),
        known(added.apply(NodeUsage::deviceReadBytes).sum()), known(added.apply(NodeUsage::deviceWrittenBytes).sum()),
        Math.max(Objects.requireNonNullElse(local.stolenSeconds(), 0.0), cpus * added.apply(NodeUsage::stolenSeconds).max().orElse(0)),
        Objects.requireNonNullElse(local.throttledSeconds(), 0.0) + added.apply(NodeUsage::throttledSeconds).sum(), local.pausedSeconds());
  }

  private static @Nullable Long known(double bytes) {
    return Double.isNaN(bytes) ? null : Long.valueOf((long) bytes);
  }

  @Override
  public Optional<String> loss() {
    return nodes.stream().flatMap(node -> node.loss().stream()).findFirst();
  }

  /// The JIT compilation time of each node's latest JVM.
  public long[] jitMillis() {
    return nodes.stream().mapToLong(node -> node.lastCounters().jitMillis()).toArray();
  }

  @Override
  public long nodeCompilerMillis() {
    return LongStream.of(jitMillis()).sum();
  }

  @Override
  public KeyValueTarget port() {
    return port;
  }

  @Override
  public List<NodeSample> sample() {
    return nodes.stream().map(SupervisedNode::sample).toList();
  }

  @Override
  public List<EventLog.Piece> takeGcPauses() {
    List<EventLog.Piece> taken = new ArrayList<>();
    gcPauses.drainTo(taken);
    return taken;
  }

  @Override
  public List<Histogram> takeReplicaLatencies() {
    List<Histogram> sums = new ReplicaLatencies().take();
    nodes.forEach(node -> node.takeLatencies().forEach(latencies -> sums.forEach(latencies::addTo)));
    return sums;
  }

  @Override
  public long resentWrites() {
    return clientLoop.call(() -> client.metrics().resentWrites());
  }

  @Override
  public String lastFailure() {
    return nodes.stream().map(node -> node.lastCounters().lastFailure()).filter(text -> !text.isEmpty()).findFirst()
        .orElse("");
  }

  @Override
  public @Nullable OwnAccount account() {
    return nodes.stream().flatMap(SupervisedNode::account).reduce(OwnAccount::plus).orElse(null);
  }

  @Override
  public EventLog events() {
    return events;
  }

  @Override
  public void settle() {
    afterReplicas(Pipe.Command.SETTLE);
  }

  @Override
  public void awaitCompaction() {
    afterReplicas(Pipe.Command.AWAIT_COMPACTION);
  }

  @Override
  public void preload(Preload reads) {
    onAll(id -> nodes.get(id).process().send(Pipe.Command.PRELOAD, reads, Boolean.class));
  }

  @Override
  public void setDeletionsLimited(boolean isLimited) {
    onAll(id -> nodes.get(id).process().send(Pipe.Command.LIMIT_DELETIONS, isLimited, Boolean.class));
  }

  private void afterReplicas(Pipe.Command command) {
    Waiting.untilZero(() -> {
      events.throwIfFailed();
      return nodes.stream().flatMap(node -> node.status().stream()).mapToLong(Pipe.Status::backlog).sum();
    }, "the replicas to write");
    onAll(id -> nodes.get(id).process().send(command, "", Boolean.class));
  }

  @Override
  public double dropCache() {
    return Collections.max(onAll(id -> nodes.get(id).process().send(Pipe.Command.DROP_CACHE, "", Double.class)));
  }

  @Override
  public FaultTarget faults() {
    return faults;
  }

  @Override
  public Replicas replicas() {
    return new Replicas(config, Layout.initial(config, view).ring(), Fence.NONE, ids(),
        (id, wanted, visitor) -> visitor.accept(new RemoteCursor(nodes.get(id).process(), wanted)));
  }

  @Override
  public void close() {
    clientLoop.run(client::close);
    release();
  }

  private void release() {
    faults.close();
    nodes.forEach(SupervisedNode::close);
    clientLoop.close();
  }
}
