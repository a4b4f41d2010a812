package org.rumbench.harness.machine;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.runtime.system.OperatingSystem;
import org.rumbench.storage.sim.Device;
import org.rumbench.storage.sim.DeviceModel;
import org.rumbench.storage.sim.HostModel;
import org.rumbench.storage.system.TemporaryDirectory;

/// The library of the emulated disks. A process compiles it once, into the temporary directory, so the package can be
/// read-only and no stale build is ever loaded. Any thread.
public final class DiskLibrary {
  private static final String SOURCE = "emulated_disk.c";

  private static @Nullable Path compiled;

  private DiskLibrary() {}

  /// Its file. Throws a [UserException] if it cannot be built or loaded here.
  public static synchronized Path path() {
    if (compiled == null) {
      String compiler = System.getenv().getOrDefault("CC", "");
      compiled = compile(compiler.isBlank() ? "cc" : compiler);
    }
    return compiled;
  }

  static Path compile(String compiler) {
    UserException.require(OperatingSystem.isLinux64(), "an emulated disk needs 64-bit Linux; set target=simulated");
    Path library = newFile();
    List<String> command = new ArrayList<>(List.of(compiler.strip().split(" +", -1)));
    command.addAll(List.of("-O2", "-shared", "-fPIC", "-pthread", "-o", library.toString(), "-x", "c", "-"));
    String problem;
    try (InputStream source = Objects.requireNonNull(DiskLibrary.class.getResourceAsStream(SOURCE))) {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      try (OutputStream input = process.getOutputStream()) {
        source.transferTo(input);
      }
      List<String> output = process.inputReader(StandardCharsets.UTF_8).readAllLines();
      if (process.onExit().join().exitValue() == 0) {
        return library;
      }
      problem = output.stream().filter(line -> line.contains("error")).findFirst()
          .map(line -> "failed (" + line + ")").orElse("failed");
    } catch (IOException _) {
      problem = "cannot be run";
    }
    throw new UserException("an emulated disk needs a C compiler, but '" + compiler + "' " + problem
        + "; install gcc and the C library's headers, or name a compiler in CC");
  }

  private static Path newFile() {
    TemporaryDirectory directory = TemporaryDirectory.present();
    UserException.require(directory.path().toString().matches("[^\\s:$]*"),
        "LD_PRELOAD cannot name a file in " + directory.path() + "; set TMPDIR to a path without spaces, ':' or '$'");
    try {
      directory.requireExecutable("the emulated disk");
      // The linker deletes and creates its output, which is safe only in a private directory.
      Path parent = directory.newDirectory("rumbench-disk-");
      Path library = parent.resolve("emulated_disk.so");
      parent.toFile().deleteOnExit();
      library.toFile().deleteOnExit();
      return library;
    } catch (TemporaryDirectory.UnusableException e) {
      throw new UserException(String.valueOf(e.getMessage()));
    }
  }

  /// Has a process load the library, with a disk under each of the absolute `directories`, which is `dilation`
  /// times slower than its model.
  public static void preload(ProcessBuilder process, HostModel host, int dilation, List<Path> directories) {
    DeviceModel device = host.device();
    long dirtyLimitBytes =
        Math.max(Device.MAX_REQUEST_PAGES * Device.PAGE_BYTES, Math.round(host.dirtyShare() * host.cacheBytes()));
    LongStream model = LongStream.of(device.readBytesPerSecond(), device.writeBytesPerSecond(), device.readIops(),
        device.writeIops(), device.latencyNanos(), device.writeLatencyNanos(), device.syncNanos(), device.burstNanos(),
        device.byteBurstNanos(), host.writeBackBytes(), host.writeBackDepth(), host.totalWriteBackDepth(),
        dirtyLimitBytes, dilation);
    Map<String, String> environment = process.environment();
    environment.keySet().removeIf(name -> name.startsWith("RUMBENCH_DISK_"));
    environment.merge("LD_PRELOAD", path().toString(), (others, own) -> own + ":" + others);
    environment.put("RUMBENCH_DISK_MODEL", model.mapToObj(Long::toString).collect(Collectors.joining(" ")));
    for (int disk = 0; disk < directories.size(); disk++) {
      environment.put("RUMBENCH_DISK_" + disk, directories.get(disk).toString());
    }
  }
}
