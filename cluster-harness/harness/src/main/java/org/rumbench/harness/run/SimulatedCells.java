package org.rumbench.harness.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.cell.CellRequest;
import org.rumbench.harness.cell.RunningCell;
import org.rumbench.harness.cell.SharedJvm;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.JvmMemory;
import org.rumbench.harness.plan.PlannedCell;
import org.rumbench.harness.plan.Settings;

/// The simulated cells that run ahead of their place in the plan, in a [SharedJvm]. One owner.
final class SimulatedCells implements AutoCloseable {
  /// Cells are taken in order, so several per thread must be queued, or one long cell would leave cores idle.
  private static final int QUEUED_PER_THREAD = 3;
  private static final double MAX_MEMORY_FRACTION = 0.6;

  /// A cell that was submitted.
  record Submitted(CellRequest request, RunningCell cell) {}

  private final List<PlannedCell> planned;
  private final Set<String> ids;
  /// Of the largest cell.
  private final long residentMib;
  private final int threads;
  private final Map<String, Submitted> submitted = new HashMap<>();
  private @Nullable SharedJvm jvm;

  /// `cells` are those of the plan that may use it.
  SimulatedCells(List<PlannedCell> cells) {
    this.planned = sharing(cells);
    this.ids = cells.stream().map(PlannedCell::id).collect(Collectors.toSet());
    this.residentMib = planned.stream().mapToLong(JvmMemory::localMib).max().orElse(1);
    long fitting = (long) (MAX_MEMORY_FRACTION * (Machine.physicalMemoryBytes() >> 20) / residentMib);
    this.threads = Math.clamp(Math.min(fitting, planned.size()), 1, Runtime.getRuntime().availableProcessors());
  }

  /// Those of the cells that share a JVM; a single one has nothing to share.
  static List<PlannedCell> sharing(List<PlannedCell> cells) {
    List<PlannedCell> able = cells.stream().filter(SimulatedCells::canShare).toList();
    return able.size() > 1 ? able : List.of();
  }

  private static boolean canShare(PlannedCell cell) {
    Configuration settings = cell.configuration();
    return settings.target().hasVirtualTime() && Settings.SHARED_JVM.in(settings)
        && !settings.booleanOf("jvm.recording");
  }

  /// How many cells should be submitted at a time.
  int window() {
    return planned.isEmpty() ? 0 : QUEUED_PER_THREAD * threads;
  }

  /// Whether the cell is for the shared JVM, and is not submitted yet.
  boolean wants(PlannedCell cell) {
    return !planned.isEmpty() && canShare(cell) && !submitted.containsKey(cell.id());
  }

  void submit(CellRequest request) throws IOException {
    if (jvm == null || !jvm.isAlive()) {
      Configuration settings = request.settings().with(memorySettings(planned, threads));
      jvm = SharedJvm.start(settings, threads, Path.of(request.data()).resolveSibling(""));
    }
    submitted.put(request.id(), new Submitted(request, jvm.submit(request)));
  }

  /// The heap and the direct memory in which any `threads` of the cells fit at once.
  static Map<String, String> memorySettings(List<PlannedCell> cells, int threads) {
    Map<String, String> settings = new HashMap<>();
    for (String key : List.of("jvm.heapMiB", "jvm.directMiB")) {
      long largestMib = cells.stream().mapToLong(cell -> cell.configuration().longOf(key)).max().orElseThrow();
      settings.put(key, Long.toString(largestMib * threads));
    }
    return settings;
  }

  /// Ends the idle JVM, whose memory a cell on the real clock may need. Returns about how many MiB that frees.
  long release() {
    if (jvm == null) {
      return 0;
    }
    jvm.close();
    jvm = null;
    return residentMib * threads;
  }

  /// Hands a cell over to the caller; null if it was not submitted.
  @Nullable Submitted take(PlannedCell cell) {
    return submitted.remove(cell.id());
  }

  /// Deletes what a cell has written to the run directory, and its data files.
  void deleteFiles(CellRequest request) throws IOException {
    // The id of another cell may begin with this one, since swept values can be any text.
    List<String> longer = ids.stream().filter(id -> id.startsWith(request.id() + ".")).toList();
    try (Stream<Path> outputs = Files.list(Path.of(request.output()));
        Stream<Path> data = Files.list(Path.of(request.data()))) {
      Stream<Path> own = outputs.filter(file -> isOf(request.id(), file))
          .filter(file -> longer.stream().noneMatch(id -> isOf(id, file)));
      for (Path file : Stream.concat(own, data).toList()) {
        Files.delete(file);
      }
    }
  }

  private static boolean isOf(String id, Path file) {
    return file.getFileName().toString().replaceFirst("^\\.", "").startsWith(id + ".");
  }

  /// Ends the JVM, and drops the cells that were not taken.
  @Override
  public void close() throws IOException {
    if (jvm != null) {
      jvm.close();
    }
    for (Submitted each : submitted.values()) {
      deleteFiles(each.request);
      Files.delete(Path.of(each.request.data()));
    }
    submitted.clear();
  }
}
