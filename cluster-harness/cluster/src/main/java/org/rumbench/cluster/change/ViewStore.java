package org.rumbench.cluster.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.runtime.Completion;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageException;
import org.rumbench.storage.StorageFile;

/// Keeps a [ViewFile] durable by replacing it atomically. Saves that are requested during a save share the next one.
/// Belongs to the node's loop.
public final class ViewStore {
  /// The parts of the file that decide what a node may destroy.
  public record Durable(Layout layout, boolean hasLeftovers) {}

  private final Storage storage;
  private final Consumer<RuntimeException> onFailure;
  private final List<Runnable> waiting = new ArrayList<>();
  private ViewFile file;
  private Durable durable;
  private boolean isSaving;
  private boolean isStopped;

  /// Starts with the contents for a new directory. A save that fails is reported, and retried by [#flush].
  public ViewStore(Storage storage, ViewFile fresh, Consumer<RuntimeException> onFailure) {
    this.storage = storage;
    this.file = fresh;
    this.durable = new Durable(fresh.layout(), false);
    this.onFailure = onFailure;
  }

  /// Takes the stored contents, if there are any.
  public void load() {
    file = Objects.requireNonNullElse(ViewFile.read(storage), file);
  }

  /// The contents in memory.
  public ViewFile file() {
    return file;
  }

  /// What the latest finished save has stored.
  public Durable durable() {
    return durable;
  }

  /// Runs `then` once the present contents, or later ones, are durable.
  public void save(Runnable then) {
    waiting.add(then);
    flush();
  }

  /// Begins a save if one is due; called with each heartbeat.
  public void flush() {
    if (!isSaving && !waiting.isEmpty()) {
      isSaving = true;
      attempt(null, this::write);
    }
  }

  private void write() {
    int covered = waiting.size();
    if (storage.list().contains(ViewFile.NEW_NAME)) {
      storage.remove(ViewFile.NEW_NAME);
    }
    byte[] bytes = file.encode();
    Durable written = new Durable(file.layout(), file.hasLeftovers);
    StorageFile created = storage.create(ViewFile.NEW_NAME, IoPurpose.NODE_METADATA);
    Completion synced = new Completion();
    try {
      created.append(new UnsafeBuffer(bytes), 0, bytes.length);
      created.sync(synced);
    } catch (StorageException e) {
      synced.fail(e);
    }
    synced.onDone(failure -> attempt(null, () -> {
      try {
        if (failure == null) {
          created.seal();
        }
      } finally {
        created.release();
      }
      attempt(failure, () -> publish(covered, written));
    }));
  }

  private void publish(int covered, Durable written) {
    storage.publish(ViewFile.NEW_NAME, ViewFile.NAME);
    Completion named = new Completion();
    storage.syncNames(named);
    named.onDone(failure -> attempt(failure, () -> {
      durable = written;
      for (int i = 0; i < covered && !isStopped; i++) {
        waiting.removeFirst().run();
      }
      isSaving = false;
      flush();
    }));
  }

  private void attempt(@Nullable RuntimeException earlier, Runnable step) {
    if (isStopped) {
      return;
    }
    if (earlier != null) {
      isSaving = false;
      onFailure.accept(earlier);
      return;
    }
    try {
      step.run();
    } catch (StorageException e) {
      attempt(e, step);
    }
  }

  /// Touches the storage no more, and runs nothing that waits.
  public void stop() {
    isStopped = true;
  }
}
