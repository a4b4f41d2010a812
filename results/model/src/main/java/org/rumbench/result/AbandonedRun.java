package org.rumbench.result;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// What a run that was killed left: its directory in the making, and directories of data. Found by [RunStore#abandoned].
/// One owner.
public final class AbandonedRun {
  private final Path target;
  private final Path draft;
  private final List<Path> noted;

  AbandonedRun(Path target, Path draft) throws IOException {
    this.target = target;
    this.draft = draft;
    this.noted = DraftLock.noted(draft);
  }

  /// The directory in the making.
  public Path path() {
    return draft;
  }

  /// Where the run was to appear.
  public Path target() {
    return target;
  }

  /// The directories of data that there still are.
  public List<Path> data() {
    return noted.stream().filter(Files::exists).toList();
  }

  /// What it had saved when it was killed.
  public Optional<StoredRun> saved() throws IOException {
    return Files.exists(draft.resolve(RunStore.RECORD_FILE)) ? Optional.of(RunStore.load(draft)) : Optional.empty();
  }

  /// Takes the directory over, to publish or to remove it.
  public PendingRun take() throws IOException {
    return new PendingRun(target, draft, DraftLock.takeOver(draft), saved().orElse(null));
  }

  /// Deletes the directory, once another one holds its results. The record goes first, so that a crash leaves none
  /// without its histograms.
  public void discard() throws IOException {
    try (DraftLock _ = DraftLock.takeOver(draft)) {
      Files.deleteIfExists(draft.resolve(RunStore.RECORD_FILE));
      Directories.delete(draft);
    }
  }
}
