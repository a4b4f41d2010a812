package org.rumbench.lsm.core;

import java.util.Map;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.frame.EngineFrame;
import org.rumbench.engine.frame.WaitingJob;
import org.rumbench.lsm.manifest.FileNumbers;
import org.rumbench.lsm.manifest.Manifest;
import org.rumbench.lsm.manifest.ManifestChange;
import org.rumbench.lsm.manifest.RecoveredTree;
import org.rumbench.lsm.manifest.VersionEdit;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Invariant;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.Step;
import org.rumbench.storage.Storage;

/// The manifest of a running tree. When it has grown long, it is replaced by one whose first edit is the sum of all.
///
/// The old and the new manifest say the same, and no edit is made meanwhile, so a crash may leave either in use. One
/// caller at a time, who waits for the completion.
public final class RollingManifest {
  /// The option that bounds it.
  public static final OptionSpec OPTION = new OptionSpec("manifestBytes", OptionSpec.Kind.LONG, "256k",
      "manifest size from which it is rewritten, once it is four times its live content; smaller: a faster restart")
      .scaledWithBudget();

  /// The options with which even a miniature store replaces its manifest while it runs.
  public static final Map<String, String> EAGER = Map.of(OPTION.name(), "0");

  private static final int GROWTH = 4;

  /// The sum of the edits that a design attaches.
  public interface AttachedState {
    /// Adds an edit.
    void apply(DirectBuffer edit, int offset, int length);

    /// All edits as one; empty for none. The log is replayed from after `flushedSequence`.
    byte[] sum(long flushedSequence);
  }

  private final RecoveredTree sum = new RecoveredTree();
  private final AttachedState attached;
  private final long minBytes;
  private Manifest manifest;
  private long firstEditBytes;
  private volatile @Nullable ManifestChange change;

  /// `manifest` is in use, and holds `first`.
  RollingManifest(Manifest manifest, VersionEdit first, AttachedState attached, long minBytes) {
    this.manifest = manifest;
    this.attached = attached;
    this.minBytes = minBytes;
    this.firstEditBytes = manifest.lengthBytes();
    first.applyTo(sum, attached::apply);
  }

  /// Appends an edit; done when it is durable.
  Completion commit(VersionEdit edit) {
    Invariant.check(change == null, "no edit is made while the manifest is replaced");
    Completion synced = new Completion();
    manifest.append(edit);
    edit.applyTo(sum, attached::apply);
    manifest.sync(synced);
    return synced;
  }

  boolean isDue() {
    return manifest.lengthBytes() >= Math.max(minBytes, GROWTH * firstEditBytes);
  }

  /// Replaces the manifest once its last edit is `synced`.
  Completion roll(Completion synced, EngineFrame frame, FileNumbers numbers) {
    Storage storage = frame.context().storage();
    // Without the frame: closing cancels the job, and must not fail the merge that waits for it.
    return frame.jobs().submit(new WaitingJob("new manifest") {
      @Override
      protected Step advance() {
        frame.checkHealthy();
        if (!synced.isDone()) {
          return await(synced);
        }
        synced.throwIfFailed();
        ManifestChange begun = change;
        if (begun == null) {
          long number = numbers.take();
          change = new ManifestChange(storage, number, summary(numbers.peek()));
          return Step.MORE;
        }
        Completion next = begun.next();
        return next == null ? use(begun.manifest(), storage) : await(next);
      }
    }, Priority.FLUSH).completion();
  }

  private VersionEdit summary(long nextFile) {
    VersionEdit edit = new VersionEdit().nextFile(nextFile).highestVersion(sum.highestVersion())
        .replayFrom(sum.replayPosition(), sum.flushedSequence());
    sum.tables().forEach(placed -> edit.addTable(placed.level(), placed.run(), placed.table()));
    byte[] state = attached.sum(sum.flushedSequence());
    return state.length == 0 ? edit : edit.attach(state);
  }

  private Step use(Manifest next, Storage storage) {
    Manifest old = manifest;
    manifest = next;
    firstEditBytes = next.lengthBytes();
    change = null;
    try {
      storage.remove(Manifest.nameOf(old.number()));
    } finally {
      old.close();
    }
    return Step.DONE;
  }

  /// After all jobs have ended.
  void close() {
    manifest.close();
    ManifestChange unfinished = change;
    if (unfinished != null) {
      unfinished.manifest().close();
    }
  }
}
