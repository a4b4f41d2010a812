package org.rumbench.result;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// An unpublished run directory, next to its final place. One owner.
///
/// [#save] makes what was measured so far safe: from then on the directory can appear at its final place without
/// another byte written, by [#publishSaved] or, if this process was killed, through [RunStore#abandoned]. Closing
/// removes what was not published, unless cells were saved: then the directory stays, as an abandoned one.
public final class PendingRun implements AutoCloseable {
  private static final String DRAFT_SUFFIX = ".draft";

  private final Path target;
  private final Path draft;
  private final DraftLock lock;
  private final Set<Path> syncedLogs = new HashSet<>();
  private @Nullable StoredRun saved;
  private boolean isDurable;
  private boolean isPublished;

  PendingRun(Path target, Path draft, DraftLock lock, @Nullable StoredRun saved) {
    this.target = target;
    this.draft = draft;
    this.lock = lock;
    this.saved = saved;
  }

  /// The directory to write into; gone after publishing.
  public Path path() {
    return draft;
  }

  /// The place where the run will appear, unless another run has taken it by then.
  public Path target() {
    return target;
  }

  /// Notes a data directory that is of no use without this run.
  public void note(Path data) throws IOException {
    lock.note(data);
  }

  /// Writes a text file, such as the report.
  public void write(String name, String text) throws IOException {
    Files.writeString(StoredRun.file(draft, name), text);
  }

  /// Takes a file over from a stored run, under the same name.
  public void copy(StoredRun from, String name) throws IOException {
    Files.copy(StoredRun.file(from.directory(), name), StoredRun.file(draft, name));
  }

  /// Deletes a file that the saved record no longer refers to.
  public void delete(String name) throws IOException {
    Path file = StoredRun.file(draft, name);
    syncedLogs.remove(file);
    Files.delete(file);
  }

  /// Writes a histogram in nanoseconds and returns its figures for the record.
  public LatencySummary write(
      String cell, String phase, String operation, LatencyKind kind, List<Histogram> intervals) throws IOException {
    String name = HistogramLog.fileName(cell, phase, operation, kind);
    HistogramLog.write(StoredRun.file(draft, name), intervals);
    Histogram merged = new Histogram(HistogramLog.SIGNIFICANT_DIGITS);
    intervals.forEach(merged::add);
    return LatencySummary.of(operation, kind, merged, name);
  }

  /// Writes record and timeline in place of those saved before, which stay intact if this fails.
  public void save(RunRecord record, List<TimelineRow> timeline) throws IOException {
    Path recordDraft = draft.resolve("." + RunStore.RECORD_FILE + DRAFT_SUFFIX);
    Path timelineDraft = draft.resolve("." + RunStore.TIMELINE_FILE + DRAFT_SUFFIX);
    Files.writeString(recordDraft, RunJson.write(record));
    Files.writeString(timelineDraft, Timeline.labelled(Timeline.write(timeline), record.cells()));
    if (isDurable) {
      sync();
    }
    // In this order, so that the timeline never lacks a cell of the record.
    Files.move(timelineDraft, draft.resolve(RunStore.TIMELINE_FILE), StandardCopyOption.ATOMIC_MOVE);
    Files.move(recordDraft, draft.resolve(RunStore.RECORD_FILE), StandardCopyOption.ATOMIC_MOVE);
    saved = new StoredRun(draft, record, timeline);
  }

  /// What was saved last, as stored in the unpublished directory.
  public StoredRun saved() {
    StoredRun content = saved;
    if (content == null) {
      throw new IllegalStateException("nothing was saved of " + target);
    }
    return content;
  }

  /// Writes record and timeline and makes the directory appear at its place.
  public StoredRun publish(RunRecord record, List<TimelineRow> timeline) throws IOException {
    save(record, timeline);
    return publishSaved();
  }

  /// Makes the directory appear with what was saved last. If another run has taken the place meanwhile, that one is
  /// left as it is, and this one appears next to it, with `-2` and so on after its name.
  public StoredRun publishSaved() throws IOException {
    StoredRun content = saved();
    Files.deleteIfExists(draft.resolve("." + RunStore.RECORD_FILE + DRAFT_SUFFIX));
    Files.deleteIfExists(draft.resolve("." + RunStore.TIMELINE_FILE + DRAFT_SUFFIX));
    Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path place = target;
    for (int number = 2; exists(place) || !moved(content, place); number++) {
      place = target.resolveSibling(target.getFileName() + "-" + number);
    }
    isPublished = true;
    lock.close();
    Files.deleteIfExists(place.resolve(DraftLock.FILE));
    return new StoredRun(place, saved().record(), content.timeline());
  }

  /// Publishes this run in place of the one that it continues, whose record has the given digest. Entries that only
  /// the old directory has move over, unless `isObsolete` accepts their name. If the place holds another record by
  /// now, this is [#publishSaved].
  ///
  /// A crash between the two renames leaves this directory complete, as an abandoned one.
  public StoredRun publishInPlaceOf(String digest, Predicate<String> isObsolete) throws IOException {
    if (!Files.exists(target.resolve(RunStore.RECORD_FILE)) || !RunStore.load(target).record().digest().equals(digest)) {
      return publishSaved();
    }
    sync();
    Path old = draft.resolveSibling(draft.getFileName() + ".replaced");
    Files.move(target, old, StandardCopyOption.ATOMIC_MOVE);
    StoredRun stored = publishSaved();
    Files.setPosixFilePermissions(stored.directory(), Files.getPosixFilePermissions(old));
    try (Stream<Path> entries = Files.list(old)) {
      for (Path entry : entries.toList()) {
        Path place = stored.directory().resolve(entry.getFileName());
        if (!exists(place) && !isObsolete.test(entry.getFileName().toString())) {
          Files.move(entry, place);
        }
      }
    }
    Directories.delete(old);
    return stored;
  }

  /// Fsyncs the directory and its files, which must precede deleting the only other copy. From then on [#save]
  /// fsyncs too, so that a power loss cannot replace a durable record with an incomplete one.
  public void sync() throws IOException {
    isDurable = true;
    try (Stream<Path> entries = Files.walk(draft)) {
      // Closing a channel to the lock file would release a POSIX lock.
      for (Path entry : entries.filter(each -> !each.endsWith(DraftLock.FILE)).toList().reversed()) {
        if (entry.toString().endsWith(".hlog") && !syncedLogs.add(entry)) {
          continue; // A saved cell's logs never change.
        }
        try (FileChannel channel = FileChannel.open(entry)) {
          channel.force(true);
        }
      }
    }
  }

  /// False if something is already there.
  private boolean moved(StoredRun content, Path place) throws IOException {
    String id = place.getFileName().toString();
    if (!content.record().id().equals(id)) {
      rename(content, id);
    }
    try {
      Files.move(draft, place, StandardCopyOption.ATOMIC_MOVE);
      return true;
    } catch (FileSystemException e) {
      if (exists(place)) {
        return false;
      }
      throw e;
    }
  }

  /// Also true for a link to nowhere.
  private static boolean exists(Path place) {
    return Files.exists(place, LinkOption.NOFOLLOW_LINKS);
  }

  /// A full disk may prevent this; then the record keeps the name that it was to have.
  private void rename(StoredRun content, String id) throws IOException {
    RunRecord record = content.record();
    try {
      save(RunRecord.sealed(id, record.provenance(), record.experiment(), record.floor(), record.cells()), content.timeline());
    } catch (IOException e) {
      Files.deleteIfExists(draft.resolve("." + RunStore.RECORD_FILE + DRAFT_SUFFIX));
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
    boolean isWorthKeeping = saved != null && !saved.record().cells().isEmpty();
    if (!isPublished && !isWorthKeeping) {
      Directories.delete(draft);
    }
  }
}
