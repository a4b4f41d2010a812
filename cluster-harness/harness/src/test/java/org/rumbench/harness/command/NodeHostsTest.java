package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.compare.SetupDifference;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.harness.Main;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.harness.processes.NodeProcessMain;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Cell;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.system.JvmFlags;

/// Nodes that a command of the user's starts, on loopback and in namespaces that the test creates.
@EnabledOnOs(OS.LINUX)
class NodeHostsTest {
  private static final String HOSTS = "nodes.hosts=127.0.0.1,127.0.0.2,127.0.0.3";
  private static final String EXPERIMENT = """
      name: small
      designs: [leveled]
      settings:
        target: processes
        workload: {records: 3000, overwrites: 2}
        memory.budgetMiB: 2
        cluster.timeoutMillis: 20000
        run: {seconds: 1, rate: 100}
        jvm: {heapMiB: 128, gc: serial, compiler: c1}
        floor: false
      phases: [run]
      """;

  @TempDir
  private Path directory;
  private TestNodes commands;
  private Path files;

  @BeforeEach
  void open() throws IOException {
    commands = new TestNodes(directory);
    // A shell would choke on this name.
    files = Files.createDirectory(directory.resolve("it's $(here)"));
    Files.writeString(directory.resolve("small.yaml"), EXPERIMENT);
    launcher("launcher", "", "");
  }

  @AfterEach
  void close() {
    commands.close();
  }

  /// A stand-in for the script `rumbench`, which needs a package.
  private Path launcher(String name, String before, String moreClasses) throws IOException {
    List<String> java = TestNodes.java("");
    return Files.setPosixFilePermissions(Files.writeString(directory.resolve(name), "#!/bin/sh\nshift\necho $$ >>" + directory.resolve("pids")
        + "\n" + before + "\nexec " + java.getFirst() + " " + String.join(" ", JvmFlags.REQUIRED) + " \"$@\" -cp '"
        + System.getProperty("java.class.path") + moreClasses + "' " + NodeProcessMain.class.getName() + "\n"),
        PosixFilePermissions.fromString("rwx------"));
  }

  private List<String> command(String experiment, String out, String... settings) {
    List<String> words = TestNodes.java(Main.class.getName());
    words.addAll(experiment.equals("--resume") ? List.of("run", experiment, out) : List.of("run", experiment, "--out", out));
    words.add("--details");
    Stream.of(settings).forEach(setting -> words.addAll(List.of("--set", setting)));
    return words;
  }

  private TestNodes.Started run(String launch, String... settings) throws IOException {
    return commands.process(command("small.yaml", "run",
        Stream.concat(Stream.of("nodes.launch=" + launch, "nodes.dir=" + files), Stream.of(settings)).toArray(String[]::new)));
  }

  /// A run that ends before its first cell needs no process of its own.
  private TestNodes.Started refusal(String launch, String... settings) {
    Stream<String> given =
        Stream.concat(Stream.of("nodes.launch=" + launch, "nodes.dir=" + files, HOSTS), Stream.of(settings));
    return commands.thread(
        Stream.concat(Stream.of("run", "~/small.yaml", "--out", "~/run"), given.map(each -> "--set=" + each)));
  }

  private String local(String launcher) {
    return "env HOST={host} " + directory.resolve(launcher);
  }

  private static String builtIn(String name) {
    return Path.of("../../workloads/experiments", name + ".yaml").toAbsolutePath().toString();
  }

  private RunRecord record(String name) throws IOException {
    assertThat(RunChecks.verify(directory.resolve(name))).isEmpty();
    return RunStore.load(directory.resolve(name)).record();
  }

  private Stream<ProcessHandle> liveNodes() {
    try {
      return Files.readAllLines(directory.resolve("pids")).stream().flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
          .filter(node -> node.info().command().isPresent());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
      nodes.launch=x{host} nodes.hosts=a,b,-oProxyCommand=c | is no host name
      nodes.launch=x{host} nodes.hosts=a,b,c;d              | is no host name
      nodes.launch=x{host} nodes.hosts=a,b                  | 2 hosts for 3 nodes
      nodes.launch=x nodes.hosts=a,b,c                      | {host} in its command
      nodes.hosts=a,b,c                                     | needs target=processes and nodes.launch
      nodes.launch='x                                       | closing quote
      nodes.launch=x data.dir=d                             | go to nodes.dir
      """)
  void thePlanRefuses(String settings, String reason) {
    commands.thread("run ~/small.yaml --plan --set " + settings.replace(" ", " --set ")).expectOneLine(2, reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"  nodes.launch: touch here", "aliases: {size: {nodes.launch: 'touch {}'}}"})
  void anExperimentFileCannotNameACommand(String line) throws IOException {
    Files.writeString(directory.resolve("small.yaml"), EXPERIMENT.replace("phases:", line + "\nphases:"));

    commands.thread("run ~/small.yaml --plan" + (line.startsWith("aliases") ? " --set size=1" : "")).expectOneLine(2, "nodes.launch");
  }

  @Test
  @Tag("deep")
  void eachUnfitHostIsNamedBeforeAnythingIsMeasured() throws IOException {
    String onlyLast = "[ \"$HOST\" != 127.0.0.3 ] || ";
    Files.writeString(Files.createDirectories(directory.resolve("127.0.0.3/org/rumbench")).resolve("Newer.class"), "");
    launcher("newer", "", ":" + directory + "/'\"$HOST\"'");
    launcher("absent", onlyLast + "{ echo 'ssh: No route to host'; exit 255; }", "");

    refusal(local("newer")).expectOneLine(2, "node-2 on 127.0.0.3 has another build");
    refusal(local("absent")).expectOneLine(2, "node-2 on 127.0.0.3 ended with exit status 255: ssh: No route to host");
    refusal(local("launcher"), "workload.records=1000000", "workload.ycsb.fieldcount=1",
        "workload.ycsb.fieldlength=1000000", "cluster.maxRecordBytes=1048576", "memory.budgetMiB=0")
        .expectOneLine(2, "node-0 on 127.0.0.1 needs");

    assertThat(files).isEmptyDirectory();
    assertThat(directory.resolve("run")).doesNotExist();
    Optional<Path> faketime = Stream.of("x86_64", "aarch64").map(cpu -> Path.of("/usr/lib/" + cpu + "-linux-gnu/faketime/libfaketimeMT.so.1"))
        .filter(Files::exists).findFirst();
    Assumptions.assumeTrue(faketime.isPresent(), "libfaketime is not installed");
    launcher("early", onlyLast + "export LD_PRELOAD=" + faketime.get() + " FAKETIME=+90 FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0", "");
    refusal(local("early")).expectOneLine(2, "the clock of node-2 on 127.0.0.3 is ");
  }

  /// The first three starts are those of the check of the hosts.
  @Test
  @Tag("deep")
  void aBuildThatReachesTheHostsDuringARunIsNotMeasured() throws IOException {
    Path classes = Files.createDirectories(directory.resolve("newer/org/rumbench"));
    launcher("rebuilt", "[ $(wc -l <" + directory.resolve("pids") + ") -le 3 ] || touch " + classes + "/Newer.class",
        ":" + directory.resolve("newer"));

    refusal(local("rebuilt")).expect(1);

    assertThat(record("run").cells().getFirst().marks().getFirst().reason()).contains("has another build");
  }

  /// Nightly, because it waits out the silence and runs again. `CellAbortTest` has a cell that hangs, and `ResumeTest`
  /// a resume.
  @Test
  @Tag("nightly")
  void aSilentHostFailsItsCellAndTheRunResumes() throws IOException {
    TestNodes.Started run =
        run(local("launcher"), HOSTS, "engines=leveled,bitcask", "workload.records=200", "run.seconds=6")
        .awaitOutput("[1/").awaitOutput("  load ")
        .awaitOutput("  amplification ");
    ProcessHandle victim = liveNodes().toList().getLast();
    commands.process(List.of("kill", "-STOP", Long.toString(victim.pid()))).expect(0);

    assertThat(run.expect(1)).containsPattern("node-. on 127.0.0.. has not answered for 10 s");

    assertThat(record("run").cells()).filteredOn(Cell::isComplete).extracting(Cell::design).containsExactly("bitcask");
    commands.thread("run --resume ~/run").expectOneLine(2, "never taken from a record");
    commands.process(command("--resume", "run", "nodes.launch=" + local("launcher"), HOSTS, "nodes.dir=" + files)).expect(0);
    assertThat(record("run").cells()).hasSize(2).allMatch(Cell::isComplete);
  }

  /// A node exits with 1 if it could not remove its directory. The superuser can remove any, so the launcher says so.
  @Test
  @Tag("deep")
  void filesLeftOnAHostAreReportedAlthoughTheCellSucceeds() throws IOException, InterruptedException {
    Path untidy = directory.resolve("untidy");
    Files.writeString(untidy, Files.readString(launcher("untidy", "", "")).replace("\nexec ", "\n") + "exit 1\n");
    ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    Map<String, String> given = Map.of("nodes.launch", untidy.toString(), "nodes.dir", files.toString(),
        "workload.records", "100", "cluster.nodes", "1", "cluster.replicas", "1", "cluster.readQuorum", "1",
        "cluster.writeQuorum", "1");

    int status = new ExperimentRun(new Home(directory), "test", new PrintStream(terminal, true, UTF_8))
        .run(directory.resolve("small.yaml").toString(), given, directory.resolve("run"));

    assertThat(status).as("%s", terminal).isIn(0, 3);
    assertThat(terminal.toString(UTF_8)).contains("WARNING: node-0", "may have left " + files);
  }

  @Test
  @Tag("deep")
  void noNodeOutlivesTheDriver() throws IOException {
    run(local("launcher"), HOSTS, "workload.records=200", "run.seconds=600").awaitOutput("[1/").awaitOutput("  load ")
        .awaitOutput("  amplification ");
    assertThat(liveNodes()).hasSize(3);

    ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);

    Waiting.until(() -> liveNodes().findAny().isEmpty(), "the nodes to end");
    assertThat(files).isEmptyDirectory();
  }

  /// Runs a built-in experiment on nodes behind a server of the test's own, and checks that nothing leaks or is left.
  private RunRecord runThroughSsh(String experiment, String... settings) throws IOException {
    Assumptions.assumeTrue(Files.isExecutable(Path.of("/usr/sbin/sshd")) && Files.isDirectory(Path.of("/run/sshd")), "sshd is not installed");
    String port = TestNodes.freePorts(1).getFirst();
    commands.process(List.of("sh", "-ec", "for key in host user; do ssh-keygen -q -t ed25519 -N '' -f $key; done")).expect(0);
    commands.process(List.of("/usr/sbin/sshd", "-De", "-f", "/dev/null", "-h", directory + "/host", "-oListenAddress=127.0.0.1:" + port,
        "-oAuthorizedKeysFile=" + directory + "/user.pub", "-oStrictModes=no", "-oPidFile=none")).awaitOutput("Server listening");
    List<String> remote = List.of("nodes.launch=ssh -F none -i " + directory + "/user -p " + port + " -oBatchMode=yes -oLogLevel=error "
        + "-oStrictHostKeyChecking=no -oUserKnownHostsFile=/dev/null 127.0.0.1 env SECRET=hunter2 " + local("launcher"), HOSTS + ",127.0.0.4,127.0.0.5",
        "nodes.dir=" + files, "target=processes", "engines=leveled", "workload.records=1000", "jvm.heapMiB=128", "jvm.compiler=c1",
        "run.rate=100", "run.repeats=1", "jvm.jitWarmUpSeconds=0");

    TestNodes.Started run = commands.process(command(builtIn(experiment), "run",
        Stream.concat(remote.stream(), Stream.of(settings)).toArray(String[]::new)));
    assertThat(run.exit().join()).as("%s", run.output()).isIn(0, 3);
    commands.process(List.of("grep", "-rl", "hunter2", "run")).expect(1);
    assertThat(files).isEmptyDirectory();
    return record("run");
  }

  /// Nightly, because it starts a dozen JVMs. The other tests here launch nodes by other commands.
  @Test
  @Tag("nightly")
  void theQuickstartRunsThroughSsh() throws IOException {
    RunRecord record = runThroughSsh("quickstart", "max.seconds=2", "run.seconds=2", "storage=channel");
    assertThat(record.floor().noopOperationsPerSecond()).isPositive();
    assertThat(record.provenance().configuration().get(NodeHosts.MACHINES)).contains("node-2 on 127.0.0.3: ");
    assertThat(Objects.requireNonNull(record.cells().getFirst().phase("max").orElseThrow().process()).residentBytes())
        .as("four heaps, three of them behind sshd").isGreaterThan(512L << 20);
  }

  /// Nightly, because it starts a dozen JVMs, and `ProcessTargetTest` also kills and restarts a node's process.
  @Test
  @Tag("nightly")
  void nodeLossRunsThroughSsh() throws IOException {
    RunRecord record = runThroughSsh("node-loss", "run.seconds=5", "faults=kill node=4 at=1 for=2");
    assertThat(record.cells()).singleElement().satisfies(
        cell -> assertThat(Objects.requireNonNull(Objects.requireNonNull(cell.faults()).agreement()).differingKeys()).isZero());
  }

  /// Everything happens in a network namespace of the test's own, which has no way out.
  /// Nightly, because the other tests here also run cells on remote nodes, and `NodeTlsTest` covers TLS.
  @Test
  @Tag("nightly")
  void nodesInNamespacesUseTlsAndWriteWhatLocalOnesDo() throws IOException {
    String network = """
        PATH=$PATH:/usr/sbin:/sbin
        mount -t tmpfs tmpfs /run
        ip link set lo up; ip link add switch type bridge; ip address add 10.9.0.1/24 dev switch; ip link set switch up
        for n in 0 1 2; do
          ip netns add n$n; ip link add port$n type veth peer name eth0 netns n$n; ip link set port$n master switch up
          ip -n n$n address add 10.9.0.1$n/24 dev eth0; ip -n n$n link set eth0 up; ip -n n$n link set lo up
        done
        exec "$@"
        """;
    List<String> isolated = List.of("sh", "-c", "exec unshare -rnm sh -ec \"$0\" sh \"$@\"", network);
    Assumptions.assumeTrue(commands.process(Stream.concat(isolated.stream(), Stream.of("true")).toList()).exit().join() == 0,
        "network namespaces are not permitted");
    // The load does not pause for compaction, so it must end before the first one is due. Later ones are awaited.
    Files.writeString(directory.resolve("small.yaml"), EXPERIMENT.replace("budgetMiB: 2", "budgetMiB: 1").replace(
        "records: 3000, overwrites: 2",
        "records: 600, overwrites: 3, preconditioning: 0, update: whole-record, distribution: uniform"));

    for (List<String> command : List.of(command("small.yaml", "local"), Stream.concat(isolated.stream(), command("small.yaml", "apart",
        "nodes.launch=ip netns exec n{node} " + directory.resolve("launcher"), "nodes.hosts=10.9.0.10,10.9.0.11,10.9.0.12").stream()).toList())) {
      TestNodes.Started run = commands.process(command);
      assertThat(run.exit().join()).as("%s", run.output()).isIn(0, 3);
    }

    assertThat(SetupDifference.ofMachines(record("local").provenance(), record("apart").provenance()).toString()).contains("nodes' hosts");
    assertThat(Metric.ENGINE_WRITE.of(record("apart").cells().getFirst()).orElseThrow())
        .isCloseTo(Metric.ENGINE_WRITE.of(record("local").cells().getFirst()).orElseThrow(), Percentage.withPercentage(5));
  }
}
