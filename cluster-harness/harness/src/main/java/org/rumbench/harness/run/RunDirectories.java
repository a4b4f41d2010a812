package org.rumbench.harness.run;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.cost.Costs;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.outside.Targets;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.sizing.DirectReads;
import org.rumbench.harness.plan.sizing.JvmMemory;
import org.rumbench.harness.plan.sizing.Turns;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.plan.store.NodeDirectories;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Directories;
import org.rumbench.result.PendingRun;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoreRole;
import org.rumbench.storage.system.DirectReadStorage;
import org.rumbench.storage.system.TemporaryDirectory;

/// The two places that a run writes to: its unpublished run directory, and the directory for data files. One owner.
final class RunDirectories implements AutoCloseable {
  /// Free space required where the run directory is created: for histogram logs, timeline and report of a large run.
  private static final long OUTPUT_BYTES = 64 << 20;
  private static final Path SHARED_MEMORY = Path.of("/dev/shm");
  private static final String LOST_AND_FOUND = "lost\\+found";
  /// The directory whose creation gives a run a data directory that the user named.
  private static final String CLAIM = "rumbench-in-use";

  private final PendingRun pending;
  private final Path data;
  private final Path firstNodeData;
  private final boolean isDataOurs;
  private final boolean keepsData;
  private final List<Path> made;
  private final List<Path> claims;

  /// How a run comes by its name.
  enum Naming {
    /// The user gave the name, and no run may have it.
    GIVEN,
    /// The name is a default, which gets a number if a run has it.
    DEFAULT,
    /// The name is that of the run that this one continues.
    RESUMED
  }

  private RunDirectories(
      PendingRun pending, Path data, Path firstNodeData, boolean isDataOurs, boolean keepsData, List<Path> made,
      List<Path> claims) {
    this.pending = pending;
    this.data = data;
    this.firstNodeData = firstNodeData;
    this.isDataOurs = isDataOurs;
    this.keepsData = keepsData;
    this.made = made;
    this.claims = claims;
  }

  /// Creates both directories, or refuses with one line and leaves nothing there.
  static RunDirectories open(Path target, ExperimentPlan plan, Naming naming) {
    Path parent = target.toAbsolutePath().getParent();
    if (parent == null) {
      throw new UserException("--out " + target + ": the root of the file system cannot be a run directory");
    }
    if (naming == Naming.GIVEN && Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      throw new UserException(target + " exists; a run directory is never overwritten, give another --out");
    }
    List<Path> made = new ArrayList<>(missing(parent));
    List<Path> claims = new ArrayList<>();
    PendingRun pending = null;
    try {
      String name = target.getFileName().toString();
      pending = switch (naming) {
        case GIVEN -> new RunStore(parent).create(name);
        case DEFAULT -> new RunStore(parent).createNumbered(name);
        case RESUMED -> new RunStore(parent).createSuccessor(name);
      };
      checkOutput(parent);
      RunDirectories directories = withData(pending, plan, made, claims);
      if (directories.isDataOurs) {
        pending.note(directories.data);
      }
      return directories;
    } catch (RunStore.InUseException _) {
      throw new UserException(target + " belongs to a run that has not ended; "
          + (naming == Naming.RESUMED ? "retry when it has" : "give another --out"));
    } catch (FileAlreadyExistsException e) {
      giveUp(pending, made, claims);
      throw new UserException("--out " + target + ": " + e.getFile() + " is a file, not a directory; give another --out");
    } catch (IllegalArgumentException e) {
      giveUp(pending, made, claims);
      throw new UserException("--out " + target + ": " + e.getMessage());
    } catch (IOException e) {
      giveUp(pending, made, claims);
      throw new UserException("--out " + target + ": cannot be written (" + reason(e) + "); give another --out");
    } catch (UserException e) {
      giveUp(pending, made, claims);
      throw e;
    }
  }

  /// Undoes what [#open] did before it refused.
  private static void giveUp(@Nullable PendingRun pending, List<Path> made, List<Path> claims) {
    try {
      for (Path claim : claims) {
        Directories.delete(claim);
      }
      if (pending != null) {
        pending.close();
      }
      removeEmpty(made);
    } catch (IOException e) {
      // The refusal that follows says more than a message about a directory that could not be removed.
    }
  }

  /// The directories that [Files#createDirectories] would make for a path, innermost first.
  private static List<Path> missing(Path directory) {
    List<Path> missing = new ArrayList<>();
    for (Path each = directory; each != null && !Files.exists(each); each = each.getParent()) {
      missing.add(each);
    }
    return missing;
  }

  private static void removeEmpty(List<Path> made) throws IOException {
    for (Path each : made) {
      if (Files.isDirectory(each) && hasOnly(each, LOST_AND_FOUND)) {
        Files.delete(each);
      }
    }
  }

  private static void checkOutput(Path parent) throws IOException {
    long usable = Files.getFileStore(parent).getUsableSpace();
    if (usable < OUTPUT_BYTES) {
      throw new UserException(
          String.format(Locale.ROOT, "--out: %s has %d MiB free, a run directory may need %d MiB; free some or give "
              + "another --out", parent, usable >> 20, OUTPUT_BYTES >> 20));
    }
  }

  private static RunDirectories withData(PendingRun pending, ExperimentPlan plan, List<Path> made, List<Path> claims) {
    Configuration configuration = plan.base();
    String text = configuration.text("data.dir");
    boolean isTemporary = text.equals("-");
    String origin = "data.dir " + text;
    Map<Path, String> named = new LinkedHashMap<>();
    try {
      Path data;
      if (isTemporary) {
        data = new TemporaryDirectory(temporaryParent(plan)).newDirectory("rumbench-data-");
        made.add(data);
      } else {
        data = Path.of(text).toAbsolutePath().normalize();
        prepare(origin, data, made);
        named.put(data.toRealPath(), origin);
      }
      for (PlannedCell cell : plan.cells()) {
        List<Path> roots = NodeDirectories.roots(cell.configuration());
        if (roots.isEmpty() && !NodeHosts.isOn(cell.configuration())) {
          checkDirectIo("data.dir", isTemporary ? data.getParent() : data, data, cell.configuration());
        }
        for (Path root : roots) {
          origin = NodeDirectories.KEY + " " + root;
          prepare(origin, root, made);
          named.putIfAbsent(root.toRealPath(), origin);
          checkDirectIo(NodeDirectories.KEY, root, root, cell.configuration());
        }
      }
      for (Map.Entry<Path, String> each : named.entrySet()) {
        claims.add(claim(each.getValue(), each.getKey()));
        pending.note(claims.getLast());
      }
      Path first = plan.cells().stream().limit(1).flatMap(cell -> NodeDirectories.roots(cell.configuration()).stream())
          .findFirst().orElse(data);
      return new RunDirectories(pending, data, first, isTemporary, configuration.booleanOf("data.keep"), made, claims);
    } catch (TemporaryDirectory.UnusableException e) {
      throw new UserException(e.getMessage() + ", or set data.dir");
    } catch (FileAlreadyExistsException e) {
      throw new UserException(origin + ": " + e.getFile() + " is a file, not a directory");
    } catch (IOException e) {
      throw new UserException(origin + ": cannot be written (" + reason(e) + ")");
    }
  }

  /// A file system on a real disk would stall the writes to an emulated disk.
  private static boolean isEmulatedInMemory(ExperimentPlan plan) {
    List<Configuration> onDisk = plan.withoutAgeing().cells().stream().map(PlannedCell::configuration)
        .filter(RunDirectories::usesDisk).toList();
    if (onDisk.isEmpty() || !onDisk.stream().allMatch(Emulation::isOn) || !Files.isWritable(SHARED_MEMORY)) {
      return false;
    }
    double neededBytes =
        onDisk.stream().mapToDouble(JvmMemory::fileBytes).reduce(DiskForecast.withPreparedStores(plan), Math::max);
    return neededBytes <= Math.min(usableBytes(SHARED_MEMORY), Machine.physicalMemoryBytes() / 2);
  }

  private static Path temporaryParent(ExperimentPlan plan) {
    if (isEmulatedInMemory(plan)) {
      return SHARED_MEMORY;
    }
    boolean needsDirectIo = plan.cells().stream().anyMatch(DirectReads::needsTemporaryParent);
    return (needsDirectIo ? DirectReads.temporaryParent() : Optional.<Path>empty())
        .orElse(Path.of(System.getProperty("java.io.tmpdir")));
  }

  /// Creates a data directory that the user named, unless it exists and is empty.
  private static void prepare(String origin, Path directory, List<Path> made) throws IOException {
    if (Files.exists(directory.resolve(CLAIM))) {
      throw claimed(origin);
    }
    if (Files.isDirectory(directory)
        && !hasOnly(directory, LOST_AND_FOUND + "|" + PreparedDirectory.PREFIX + ".*")) {
      throw new UserException(origin + " is not empty; give an empty or a new directory");
    }
    made.addAll(0, missing(directory));
    Files.createDirectories(directory);
    Files.delete(Files.createTempFile(directory, "writable-", ".tmp"));
  }

  /// A data directory is empty between two cells, so only this shows that a run uses it.
  private static Path claim(String origin, Path directory) throws IOException {
    try {
      return Files.createDirectory(directory.resolve(CLAIM));
    } catch (FileAlreadyExistsException _) {
      throw claimed(origin);
    }
  }

  private static UserException claimed(String origin) {
    return new UserException(origin + " belongs to another run; give another directory, or if that run was killed, "
        + "run ./rumbench leftovers --remove with the folder of its results, or delete " + CLAIM + " here");
  }

  /// Refuses a data directory that lacks the direct I/O that the cell needs.
  private static void checkDirectIo(String key, @Nullable Path named, Path data, Configuration configuration)
      throws IOException {
    if (configuration.text("storage").equals(StoreKeys.DIRECT_READS) && !Emulation.isOn(configuration)) {
      DirectReadStorage.obstacle(data).ifPresent(reason -> {
        throw new UserException(key + " " + named + ": " + reason + "; storage=direct-reads needs " + key
            + " on a disk under Linux, such as ext4 or XFS");
      });
    }
  }

  /// Refuses a plan whose records cannot fit, without creating any directory. Its prepared stores already take
  /// `keptBytes`.
  static void checkSpace(ExperimentPlan plan, long keptBytes) {
    Path data = plannedData(plan);
    List<Turns.Group> groups = Turns.groups(plan.cells());
    double neededBytes = DiskForecast.withPreparedStores(plan) - keptBytes;
    UserException.require(neededBytes <= usableBytes(data), String.format(Locale.ROOT,
        "data.dir %s: the run is forecast to need %,.0f MB at its peak, but %,d MB are free; free some, lower --data, "
            + "choose fewer --engines%s or give another data.dir",
        data, neededBytes / 1e6, usableBytes(data) / 1_000_000,
        groups.stream().anyMatch(Turns.Group::isInTurns) ? ", set turns=off" : ""));
    for (Turns.Group group : groups) {
      Configuration configuration = group.cells().getFirst().configuration();
      if (group.cells().getFirst().repeat() > 1 || !usesDisk(configuration)) {
        continue;
      }
      List<Path> roots = NodeDirectories.roots(configuration);
      if (roots.isEmpty() && group.cells().getFirst().script().store().role() != StoreRole.OWN) {
        continue;
      }
      String key = roots.isEmpty() ? "data.dir" : NodeDirectories.KEY;
      for (Path root : roots.isEmpty() ? List.of(data) : roots) {
        checkSpace(key, root, Math.max(1, roots.size()), group.isInTurns() ? group.cells().size() : 1, configuration);
        checkPeakSpace(key, root, Math.max(1, roots.size()), group);
      }
    }
  }

  /// `data.dir`, or the parent of the temporary directory that replaces it.
  static Path plannedData(ExperimentPlan plan) {
    String text = plan.base().text("data.dir");
    return (text.equals("-") ? temporaryParent(plan) : Path.of(text)).toAbsolutePath().normalize();
  }

  static boolean usesDisk(Configuration configuration) {
    return !configuration.text("storage").equals("memory") && Targets.isStoredHere(configuration);
  }

  /// One of `count` data directories needs room for its share of the records. So many `cells` exist at the
  /// same time.
  private static void checkSpace(String key, Path named, int count, int cells, Configuration configuration) {
    long copies = configuration.target().isBare() ? 1 : configuration.longOf("cluster.replicas");
    long nodes = configuration.target().isBare() ? 1 : configuration.longOf("cluster.nodes");
    double stored = 1 - configuration.doubleOf("workload.valueCompressibility");
    double needed = WorkloadSettings.workload(configuration).loadedBytes() * stored * copies / Math.min(count, nodes);
    long limit = configuration.longOf("data.limitMiB") << 20;
    long usable = usableBytes(named) / cells;
    long free = limit == 0 ? usable : Math.min(usable, limit * nodes);
    if (free < needed) {
      throw new UserException(String.format(Locale.ROOT, "%s %s: %,.0f MB of records, %,d MB free; free some, lower "
          + "workload.records or give another %s%s", key, named, Math.ceil(needed / 1e6), free / 1_000_000, key,
          cells > 1 ? ", or set turns=off, since " + cells + " cells share the disk" : ""));
    }
  }

  /// A design needs several times its records during compaction.
  private static void checkPeakSpace(String key, Path named, int count, Turns.Group group) {
    double neededBytes = 0;
    for (PlannedCell cell : group.cells()) {
      double ownBytes = peakBytes(cell, count);
      neededBytes = group.isInTurns() ? neededBytes + ownBytes : ownBytes;
      UserException.require(neededBytes <= usableBytes(named), String.format(Locale.ROOT,
          "%s %s: %s is forecast to need %,.0f MB at its peak%s, but %,d MB are free; free some, lower "
              + "workload.records or give another %s", key, named, cell.id(), neededBytes / 1e6,
          group.isInTurns() ? " with the cells that take turns" : "", usableBytes(named) / 1_000_000, key));
    }
  }

  /// In the fullest of `count` data directories; 0 without a cost model.
  private static double peakBytes(PlannedCell cell, int count) {
    Configuration settings = cell.configuration();
    long nodes = settings.target().isBare() ? 1 : settings.longOf("cluster.nodes");
    return cell.costs().map(Costs::peakDiskBytes).orElse(0.0) * Math.ceilDiv(nodes, count);
  }

  /// The disk space that cells without a prepared store are forecast to take; empty without a cost model.
  static Optional<String> diskLine(ExperimentPlan plan) {
    double mostBytes = 0;
    for (Turns.Group group : Turns.groups(plan.cells())) {
      DoubleStream bytes = group.cells().stream()
          .filter(cell -> cell.repeat() == 1 && usesDisk(cell.configuration()))
          .mapToDouble(cell -> peakBytes(cell, 1));
      mostBytes = Math.max(mostBytes, group.isInTurns() ? bytes.sum() : bytes.max().orElse(0));
    }
    long gigabytes = (long) Math.ceil(mostBytes / 1e9);
    return gigabytes == 0 ? Optional.empty() : Optional.of("disk: about " + gigabytes + " GB at the peak");
  }

  private static long usableBytes(Path named) {
    return nearestExisting(named).toFile().getUsableSpace();
  }

  static Path nearestExisting(Path named) {
    return named.resolve("../".repeat(missing(named).size())).normalize();
  }

  private static boolean hasOnly(Path directory, String namePattern) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.allMatch(entry -> entry.getFileName().toString().matches(namePattern));
    }
  }

  private static String reason(IOException e) {
    return e instanceof FileSystemException failure && failure.getReason() != null
        ? failure.getReason()
        : e.getClass().getSimpleName() + ": " + e.getMessage();
  }

  PendingRun pending() {
    return pending;
  }

  /// The data directory whose disk the run describes: that of the first node.
  Path data() {
    return firstNodeData;
  }

  /// A directory that outlives the run's data, on their file system.
  Path parentOfStores() {
    return isDataOurs ? data.resolve("..").normalize() : data;
  }

  /// The directory that holds the run's own.
  Path parentOfResults() {
    return Objects.requireNonNull(pending.target().toAbsolutePath().getParent());
  }

  /// Where the run writes, for a failure that names no file.
  String places() {
    return places(parentOfStores(), parentOfResults());
  }

  static String places(Path data, Path results) {
    return data + " (data) and " + results + " (results)";
  }

  /// An empty directory for the data of one cell. Each of its [NodeDirectories] gets one of the same name.
  Path dataOf(String cell, Configuration configuration) throws IOException {
    Path directory = Files.createDirectory(data.resolve(cell));
    if (!isDataOurs && !keepsData) {
      pending.note(directory);
    }
    for (Path root : nodeRoots(configuration)) {
      Path ofNodes = Files.createDirectory(root.resolve(cell));
      if (!keepsData) {
        pending.note(ofNodes);
      }
    }
    return directory;
  }

  private List<Path> nodeRoots(Configuration configuration) {
    return NodeDirectories.roots(configuration).stream().distinct().filter(root -> !root.equals(data)).toList();
  }

  /// Drops the data of a cell unless it is to be kept.
  void dropData(Path directory, Configuration configuration) throws IOException {
    if (!keepsData || isDataOurs) {
      Directories.delete(directory);
    }
    if (!keepsData) {
      for (Path root : nodeRoots(configuration)) {
        Directories.delete(root.resolve(directory.getFileName()));
      }
    }
  }

  @Override
  public void close() throws IOException {
    pending.close();
    for (Path claim : claims) {
      Directories.delete(claim);
    }
    if (isDataOurs) {
      Directories.delete(data);
    }
    // Directories with published or kept files are not empty, and stay.
    removeEmpty(made);
  }
}
