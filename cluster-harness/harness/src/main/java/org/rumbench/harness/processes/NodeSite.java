package org.rumbench.harness.processes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.BuildDigest;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.machine.ProcessMeter;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.sizing.DirectReads;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.result.Directories;
import org.rumbench.result.ProcessUse;
import org.rumbench.storage.system.DirectReadStorage;

/// What a node process that a launcher has started does on its host, besides running the node. Any thread.
final class NodeSite {
  private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
  private static final int REMOVAL_ATTEMPTS = 20;

  private @Nullable ProcessMeter meter;
  private @Nullable Path directory;
  private double othersSeconds;
  private double stolenSeconds;
  private double throttledSeconds;

  synchronized Pipe.Host prepare(Pipe.Place place) throws IOException {
    Path parent = !place.parent().isEmpty() ? Path.of(place.parent()).toAbsolutePath()
        : DirectReads.temporaryParent().filter(_ -> place.needsDirectIo()).orElse(Path.of(System.getProperty("java.io.tmpdir")));
    UserException.require(Files.isDirectory(parent) && Files.isWritable(parent),
        parent + " is no directory that can be written; create it, or set " + NodeHosts.DIRECTORY
            + (place.parent().isEmpty() ? " or that host's TMPDIR" : ""));
    Path own = parent.resolve(place.name());
    directory = place.isAgain() && Files.isDirectory(own) ? own : Files.createDirectory(own);
    Optional<String> obstacle = place.needsDirectIo() ? DirectReadStorage.obstacle(own) : Optional.empty();
    UserException.require(obstacle.isEmpty(), parent + ": " + obstacle.orElse("") + "; set " + NodeHosts.DIRECTORY + ", or storage=channel");
    meter = new ProcessMeter();
    return new Pipe.Host(own.toString(), BuildDigest.current(), software(place.engineFiles()), Machine.look(Home.present(), own),
        own.toFile().getUsableSpace());
  }

  /// The plugins of this process, and the files that engines are to load, with their digests.
  static List<String> software(List<String> engineFiles) {
    return Stream.concat(Plugins.used().stream(), engineFiles.stream().map(Path::of).filter(Files::isRegularFile)
        .map(Plugins::identity)).sorted().toList();
  }

  static boolean reach(NodeAddress address) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_TIMEOUT_MILLIS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  synchronized ProcessUse usage() {
    ProcessUse since = Objects.requireNonNull(meter).take(null, true);
    int cpus = Runtime.getRuntime().availableProcessors();
    othersSeconds += Objects.requireNonNullElse(since.otherProcessorSeconds(), 0.0) / cpus;
    stolenSeconds += Objects.requireNonNullElse(since.stolenSeconds(), 0.0) / cpus;
    throttledSeconds += Objects.requireNonNullElse(since.throttledSeconds(), 0.0);
    ProcessUse own = ProcessMeter.totalOf(ProcessHandle.current().pid());
    return new ProcessUse(own.processorSeconds(), othersSeconds, own.residentBytes(), own.deviceReadBytes(), own.deviceWrittenBytes(),
        stolenSeconds, throttledSeconds, null);
  }

  /// Removes the directory that [#prepare] has created, in which an engine may still be at work. Returns whether it is
  /// gone.
  synchronized boolean remove() {
    for (int attempt = 0; attempt < REMOVAL_ATTEMPTS && directory != null && Files.exists(directory); attempt++) {
      try {
        Directories.delete(directory);
      } catch (IOException | UncheckedIOException _) {
        // A file has come or gone meanwhile.
      }
    }
    return directory == null || !Files.exists(directory);
  }
}
