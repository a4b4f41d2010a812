package org.rumbench.result;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// A directory of run directories; the results of a published run are never opened for writing again.
///
/// Each run directory appears whole or not at all: it is written next to its final place and renamed.
public final class RunStore {
  /// Name of the record in a run directory.
  public static final String RECORD_FILE = "run.json";

  /// Name of the timeline in a run directory.
  public static final String TIMELINE_FILE = "timeline.csv";

  /// Name of the table of headline figures in a run directory.
  public static final String SUMMARY_FILE = "summary.csv";

  /// Name of the table of latency percentiles in a run directory.
  public static final String PERCENTILES_FILE = "percentiles.csv";
  /// Name of the table of background work and faults in a run directory.
  public static final String EVENTS_FILE = "events.csv";
  /// Name of the report in a run directory.
  public static final String REPORT_FILE = "report.html";

  /// Name of the directory with the simulated run that belongs to a quickstart.
  public static final String SIMULATION_DIRECTORY = "simulated-tails";
  /// Name of the file that says that such a run belongs to this one, even if it has not started.
  public static final String SIMULATION_MARKER = "simulated-tails.txt";

  /// Ends the name of the file with what an external engine or store says of its settings; the id of the cell begins it.
  public static final String SETTINGS_SUFFIX = ".settings.txt";

  /// What [#create] calls a directory in the making: a dot, the name of the run, a number.
  private static final Pattern DRAFT_NAME = Pattern.compile("\\.(.+)-[0-9]+");

  private final Path root;

  /// The refusal of a name under which a live process is writing a run.
  public static final class InUseException extends FileSystemException {
    private static final long serialVersionUID = 1;

    private InUseException(Path run) {
      super(run.toString(), null, "it belongs to a run that has not ended");
    }
  }

  /// A store over a directory, which is created with the first run.
  public RunStore(Path root) {
    this.root = root;
  }

  /// The valid name for a run that is closest to the name given to an experiment.
  public static String nameOf(String given) {
    String name = given.replaceAll("[^A-Za-z0-9._=-]+", "-").replaceFirst("^[^A-Za-z0-9]+", "");
    return name.isEmpty() ? "run" : name;
  }

  /// Begins a run directory with the given name; the caller fills it, then publishes it.
  ///
  /// @throws FileAlreadyExistsException when a run of that name exists, which is left as it is
  /// @throws InUseException when a live process is writing a run of that name
  public PendingRun create(String name) throws IOException {
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9._=-]*")) {
      throw new IllegalArgumentException("name of a run must be letters, digits and . _ = - but is: " + name);
    }
    Path target = root.resolve(name);
    // In this order, because a live run may be published at any moment.
    PendingRun pending = createSuccessor(name);
    if (Files.exists(target)) {
      pending.close();
      throw new FileAlreadyExistsException(target.toString(), null, "run directory exists");
    }
    return pending;
  }

  /// Begins a run directory under the first free name of `name`, `name-2`, `name-3` and so on.
  public PendingRun createNumbered(String name) throws IOException {
    // With a file in the place of the store, every name would seem taken.
    Files.createDirectories(root);
    for (int number = 1; ; number++) {
      try {
        return create(number == 1 ? name : name + "-" + number);
      } catch (FileAlreadyExistsException | InUseException _) {
        // Another run has this name.
      }
    }
  }

  /// Begins a directory that continues the run of that name, published or not: see [PendingRun#publishInPlaceOf].
  ///
  /// A process shows its directory before it looks for others, so at most one finds itself alone. If several meet,
  /// they all withdraw, and the last of them finds the name free again.
  ///
  /// @throws InUseException when a live process is writing a run of that name
  public PendingRun createSuccessor(String name) throws IOException {
    Files.createDirectories(root);
    while (!isRunning(name)) {
      Path draft = Files.createTempDirectory(root, "." + name + "-");
      PendingRun pending = new PendingRun(root.resolve(name), draft, DraftLock.create(draft), null);
      if (liveDrafts(name).equals(List.of(draft))) {
        return pending;
      }
      pending.close();
    }
    throw new InUseException(root.resolve(name));
  }

  /// Whether a live process is writing a run of that name.
  public boolean isRunning(String name) throws IOException {
    return !liveDrafts(name).isEmpty();
  }

  private List<Path> liveDrafts(String name) throws IOException {
    List<Path> live = new ArrayList<>();
    if (!Files.isDirectory(root)) {
      return live;
    }
    try (Stream<Path> entries = Files.list(root)) {
      for (Path draft : entries.toList()) {
        Matcher match = DRAFT_NAME.matcher(draft.getFileName().toString());
        if (match.matches() && match.group(1).equals(name) && DraftLock.isHeld(draft)) {
          live.add(draft);
        }
      }
    }
    return live;
  }

  /// Runs that were killed before they were published; never one that a live process works on.
  public List<AbandonedRun> abandoned() throws IOException {
    List<AbandonedRun> abandoned = new ArrayList<>();
    if (!Files.isDirectory(root)) {
      return abandoned;
    }
    try (Stream<Path> entries = Files.list(root)) {
      for (Path draft : entries.sorted().toList()) {
        Matcher name = DRAFT_NAME.matcher(draft.getFileName().toString());
        if (name.matches() && DraftLock.isAbandoned(draft)) {
          abandoned.add(new AbandonedRun(root.resolve(name.group(1)), draft));
        }
      }
    }
    return abandoned;
  }

  /// Returns every published run directory, by name.
  public List<Path> list() throws IOException {
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    List<Path> runs = new ArrayList<>();
    try (Stream<Path> entries = Files.list(root)) {
      entries
          .filter(entry -> !entry.getFileName().toString().startsWith("."))
          .filter(entry -> Files.isRegularFile(entry.resolve(RECORD_FILE)))
          .sorted(Comparator.comparing(entry -> entry.getFileName().toString()))
          .forEach(runs::add);
    }
    return List.copyOf(runs);
  }

  /// Loads a run directory; what is missing or malformed is refused with its file named.
  public static StoredRun load(Path directory) throws IOException {
    Path json = directory.resolve(RECORD_FILE);
    if (!Files.isRegularFile(json)) {
      throw new IOException(directory + " is not a run directory: it has no " + RECORD_FILE);
    }
    RunRecord record;
    try {
      JsonNode tree = RunJson.tree(Files.readString(json));
      Findings findings = new Findings();
      new RunSchema().check(tree, findings);
      if (!findings.isEmpty()) {
        throw new IllegalArgumentException(findings.toList().getFirst().toString());
      }
      record = RunJson.fromTree(tree);
    } catch (IllegalArgumentException e) {
      throw new IOException(json + ": " + e.getMessage(), e);
    }
    return new StoredRun(directory, record, loadTimeline(directory));
  }

  /// Gives the timeline of an older run its design and point columns, atomically.
  public static void labelTimeline(StoredRun run) throws IOException {
    Path file = run.directory().resolve(TIMELINE_FILE);
    String text = Files.readString(file);
    String labelled = Timeline.labelled(text, run.record().cells());
    if (!labelled.equals(text)) {
      Path draft = file.resolveSibling("." + TIMELINE_FILE + ".draft");
      Files.writeString(draft, labelled, CREATE, TRUNCATE_EXISTING, SYNC);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  static List<TimelineRow> loadTimeline(Path directory) throws IOException {
    Path csv = directory.resolve(TIMELINE_FILE);
    if (!Files.isRegularFile(csv)) {
      throw new IOException(directory + " has no " + TIMELINE_FILE);
    }
    try {
      return Timeline.read(Files.readString(csv));
    } catch (IllegalArgumentException e) {
      throw new IOException(directory + ": " + e.getMessage(), e);
    }
  }
}
