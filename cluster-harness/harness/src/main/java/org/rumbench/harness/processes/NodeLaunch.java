package org.rumbench.harness.processes;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.harness.machine.BuildDigest;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.ExternalModule;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.store.NodeHosts;

/// How the processes of one node are started.
///
/// @param name     for messages, with the host if the user chose it
/// @param launcher the user's command; empty for a local JVM
/// @param address  where it listens
/// @param place    its directory, if there is a launcher
record NodeLaunch(String name, List<String> launcher, List<String> jvmFlags, String address, RunCredentials credentials, Pipe.Place place) {
  /// For each node of a cell.
  static List<NodeLaunch> of(Configuration settings, List<String> jvmFlags) {
    boolean isOn = NodeHosts.isOn(settings);
    List<String> addresses = RunCredentials.addresses(settings);
    RunCredentials credentials = RunCredentials.of(settings, addresses);
    String parent = NodeHosts.DIRECTORY.in(settings).replaceFirst("^-$", "");
    List<String> files = settings.texts().entrySet().stream().filter(each -> ExternalModule.namesFile(each.getKey()))
        .map(Map.Entry::getValue).distinct().toList();
    return IntStream.range(0, addresses.size()).mapToObj(id -> new NodeLaunch(
        "node-" + id + (isOn ? " on " + NodeHosts.of(settings).get(id) : ""), isOn ? NodeHosts.command(settings, id) : List.of(), jvmFlags,
        addresses.get(id), credentials,
        new Pipe.Place(parent, "rumbench-" + UUID.randomUUID(), false, settings.text("storage").startsWith("direct"), files))).toList();
  }

  boolean hasLauncher() {
    return !launcher.isEmpty();
  }

  NodeProcess start(Consumer<String> onOutput) {
    return new NodeProcess(name, launcher, jvmFlags, onOutput);
  }

  CompletableFuture<Pipe.Host> prepare(NodeProcess process, boolean isAgain) {
    return process.send(Pipe.Command.PREPARE,
        new Pipe.Place(place.parent(), place.name(), isAgain, place.needsDirectIo(), place.engineFiles()), Pipe.Host.class);
  }

  /// Fails a cell if a host has got other files since the [HostCheck]. A cell has the plugins on its class path.
  void requireSameSoftware(Pipe.Host host) {
    if (!host.build().equals(BuildDigest.current())) {
      throw new IllegalStateException(name + " has another build of Rumbench than at the start of the run");
    }
    List<Path> own = Stream.concat(place.engineFiles().stream(),
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))).map(Path::of).toList();
    for (String file : host.software()) {
      if (own.stream().filter(each -> file.startsWith(each.getFileName() + " ")).filter(Files::isRegularFile)
          .noneMatch(each -> Plugins.identity(each).equals(file))) {
        throw new IllegalStateException(name + " has " + file + ", which it did not have at the start of the run");
      }
    }
  }

  /// Port 0 is any.
  CompletableFuture<NodeAddress> bind(NodeProcess process, int port) {
    return process.send(Pipe.Command.BIND, new Pipe.Bind(new NodeAddress(address, port), credentials), NodeAddress.class);
  }
}
