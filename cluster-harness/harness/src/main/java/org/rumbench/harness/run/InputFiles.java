package org.rumbench.harness.run;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.sizing.ExternalEngines;
import org.rumbench.harness.plan.workload.TraceSettings;

/// The files that each cell's JVM opens anew: jars, native libraries, options files and traces. It notices when one no
/// longer has the content that it had at the start of the run. Any thread.
public final class InputFiles {
  /// For how long a file may be missing, as it is between the cleaning and the end of a build.
  private static final int MAX_LOOKS = 60;
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final Map<Path, Version> versions = new LinkedHashMap<>();
  private @Nullable ChangedException change;

  /// Ends a run whose further cells would measure another version of a file.
  public static final class ChangedException extends FileSystemException {
    private static final long serialVersionUID = 1;

    ChangedException(String file) {
      super(file, null,
          "changed during the run, so later results would not be comparable; restore it, or start a new run");
    }
  }

  /// The checksums are read again only if the attributes differ.
  private record Version(List<Map<String, Object>> attributes, List<Long> checksums) {}

  /// Notes the present content of the jars on the class path, which has those of plugins once they are loaded.
  public void watchClassPath() throws IOException {
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      watch(Path.of(entry));
    }
    watch(Path.of(System.getProperty("java.home"), "release"));
  }

  /// Notes the present content of all files that the cells of a plan read.
  void watch(ExperimentPlan plan) throws IOException {
    watchClassPath();
    Stream<Path> traces = plan.cells().stream().map(PlannedCell::configuration).filter(TraceSettings::isOn)
        .map(TraceSettings::path).distinct().map(Path::of);
    for (Path path : Stream.concat(ExternalEngines.named(plan.cells()), traces).toList()) {
      watch(path);
    }
  }

  /// Notes the present content of a file, or of the OPTIONS files in a directory.
  public synchronized void watch(Path path) throws IOException {
    Path place = path.toAbsolutePath().normalize();
    if (!versions.containsKey(place) && !filesOf(place).isEmpty()) {
      versions.put(place, new Version(attributes(place), checksums(place)));
    }
  }

  void requireUnchanged() throws ChangedException {
    Optional<ChangedException> found = change();
    if (found.isPresent()) {
      throw found.get();
    }
  }

  /// Names the first file that has changed or gone, and from then on always that one. It waits for a file that a build
  /// is replacing.
  public synchronized Optional<ChangedException> change() {
    if (change == null) {
      change = List.copyOf(versions.keySet()).stream().filter(this::staysChanged).findFirst()
          .map(path -> new ChangedException(path.toString())).orElse(null);
    }
    return Optional.ofNullable(change);
  }

  /// A file that exists counts as finished once two looks find the same attributes.
  private boolean staysChanged(Path path) {
    List<Map<String, Object>> earlier = List.of();
    for (int look = 0; !isUnchanged(path); look++) {
      List<Map<String, Object>> now = attributes(path);
      if (look == MAX_LOOKS || (!now.isEmpty() && now.equals(earlier))) {
        return true;
      }
      earlier = now;
      LockSupport.parkNanos(this, LOOK_NANOS);
    }
    return false;
  }

  private boolean isUnchanged(Path path) {
    Version first = Objects.requireNonNull(versions.get(path));
    try {
      List<Map<String, Object>> attributes = attributes(path);
      if (!attributes.equals(first.attributes()) && !checksums(path).equals(first.checksums())) {
        return false;
      }
      versions.put(path, new Version(attributes, first.checksums()));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private static List<Path> filesOf(Path path) {
    return ExternalEngines.optionsFilesOrItself(path).filter(Files::isRegularFile).sorted().toList();
  }

  /// A reproducible build keeps the time of modification, but not that of the inode's change. Empty for a file that
  /// is missing.
  private static List<Map<String, Object>> attributes(Path path) {
    List<Map<String, Object>> attributes = new ArrayList<>();
    try {
      for (Path file : filesOf(path)) {
        attributes.add(Files.readAttributes(file, "unix:size,lastModifiedTime,ctime,ino"));
      }
      return List.copyOf(attributes);
    } catch (IOException _) {
      return List.of();
    }
  }

  /// A trace ends with its own CRC32C, which makes that checksum of all traces equal.
  private static List<Long> checksums(Path path) throws IOException {
    List<Long> checksums = new ArrayList<>();
    for (Path file : filesOf(path)) {
      try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
        checksums.add(in.transferTo(OutputStream.nullOutputStream()));
        checksums.add(in.getChecksum().getValue());
      }
    }
    return checksums;
  }
}
