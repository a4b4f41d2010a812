package org.rumbench.reference;

import static org.rumbench.reference.StoredValueDescriptor.FLAGS_OFFSET;
import static org.rumbench.reference.StoredValueDescriptor.FLAG_CLEAN;
import static org.rumbench.reference.StoredValueDescriptor.MARK_LENGTH;

import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.GuardedEngine;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.StorageEngine;
import org.rumbench.reference.system.OwnFiles;
import org.rumbench.reference.system.SyncedVersionFile;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Step;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.DeviceException;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;

/// Opens an outside store: takes the lock, checks or writes whose store it is, lets the engine open or recover its
/// files, and reads everything for the highest version unless the store says that it was closed in good order.
public final class OutsideOpenJob implements OpenJob {
  /// Opens an engine in a directory of its own.
  @FunctionalInterface
  public interface Opener {
    /// A replica must not recover by dropping writes silently.
    OutsideStore open(OwnFiles files, boolean isReplica);
  }

  private static final String OWN = "own";

  private enum Phase {
    LOCK,
    PUBLISH,
    OPEN,
    READ,
    DONE
  }

  private final EngineContext context;
  private final String design;
  private final Set<Capability> capabilities;
  private final Opener opener;
  private Phase phase = Phase.LOCK;
  private @Nullable StorageFile draft;
  private @Nullable Completion awaited;
  private @Nullable OutsideStore store;
  private OutsideStore.@Nullable Walk walk;
  private long highestVersion = Long.MIN_VALUE;
  private OptionalLong syncedVersion = OptionalLong.empty();
  private boolean isClean;
  private @Nullable CorruptionException corruption;
  private long scanStartNanos;
  private volatile @Nullable StorageEngine engine;

  /// The opening of `design`; `opener` opens the engine in a directory of its own. Refused with
  /// [IllegalArgumentException] at once when the storage does not lie on a file system.
  public OutsideOpenJob(EngineContext context, String design, Set<Capability> capabilities, Opener opener) {
    this.context = context;
    this.design = design;
    this.capabilities = capabilities;
    this.opener = opener;
    if (context.storage().directory() == null) {
      throw new IllegalArgumentException(
          design + " does its own file I/O and needs a directory of a file system; this storage has none");
    }
  }

  /// The same opening for an engine with other capabilities.
  OutsideOpenJob with(Set<Capability> others) {
    return new OutsideOpenJob(context, design, others, opener);
  }

  /// A replica's tombstones mean nothing to a bare engine, and a bare engine has forgotten its deletions.
  private String identity() {
    return isReplica() ? design + " as a replica" : design;
  }

  private boolean isReplica() {
    return capabilities.contains(Capability.VERSIONED);
  }

  @Override
  public String name() {
    return "open " + design;
  }

  @Override
  public Step step(long budgetBytes) {
    boolean isGoingOn = false;
    try {
      Step step = advance(budgetBytes);
      isGoingOn = true;
      return step;
    } finally {
      if (!isGoingOn) {
        giveUp();
      }
    }
  }

  private Step advance(long budgetBytes) {
    Completion before = awaited;
    if (before != null) {
      before.throwIfFailed();
      awaited = null;
    }
    switch (phase) {
      case LOCK -> lock();
      case PUBLISH -> publish();
      case OPEN -> open();
      case READ -> read(budgetBytes);
      case DONE -> {}
    }
    Completion next = awaited;
    if (next != null) {
      return Step.awaits(next);
    }
    return phase == Phase.DONE ? Step.DONE : Step.MORE;
  }

  private void lock() {
    Storage storage = context.storage();
    storage.lock();
    if (!Identity.check(storage, identity())) {
      phase = Phase.OPEN;
      return;
    }
    StorageFile file = Identity.draft(storage, identity());
    draft = file;
    Completion synced = new Completion();
    awaited = synced;
    phase = Phase.PUBLISH;
    file.sync(synced);
  }

  private void publish() {
    StorageFile file = draft;
    if (file != null) {
      file.release();
      draft = null;
    }
    context.storage().publish(Identity.DRAFT, Identity.FILE);
    Completion synced = new Completion();
    awaited = synced;
    phase = Phase.OPEN;
    context.storage().syncNames(synced);
  }

  private String directory() {
    return Objects.requireNonNull(context.storage().directory(), "the storage is no longer on a file system");
  }

  private void open() {
    syncedVersion = isReplica() ? SyncedVersionFile.read(directory()) : OptionalLong.empty();
    OutsideStore opened = opener.open(OwnFiles.in(directory(), OWN), isReplica());
    store = opened;
    scanStartNanos = context.environment().clock().nanos();
    try {
      readMark(opened);
      walk = isClean || !opened.canWalk() ? null : opened.walk(null, null, null);
    } catch (CorruptionException cause) {
      onCorruption(cause);
    }
    if (walk == null) {
      finish(opened);
    } else {
      phase = Phase.READ;
    }
  }

  private void readMark(OutsideStore opened) {
    Lane lane = new Lane();
    int length = opened.getMark(lane);
    if (length == OutsideStore.ABSENT) {
      if (syncedVersion.isPresent()) {
        throw lost("its store");
      }
      return;
    }
    if (length != MARK_LENGTH) {
      throw new CorruptionException("the mark", 0, MARK_LENGTH + " bytes", length + " bytes");
    }
    isClean = (lane.value().getByte(FLAGS_OFFSET) & FLAG_CLEAN) != 0;
    highestVersion = StoredValue.version(lane.value());
  }

  /// A replica opens as failed: it still votes, and supplies the records that it can read.
  private void onCorruption(CorruptionException cause) {
    if (!isReplica()) {
      throw cause;
    }
    corruption = cause;
  }

  private void read(long budgetBytes) {
    OutsideStore.Walk records = Objects.requireNonNull(walk);
    try {
      if (readSome(records, budgetBytes)) {
        return;
      }
    } catch (CorruptionException cause) {
      onCorruption(cause);
    }
    walk = null;
    records.close();
    finish(Objects.requireNonNull(store));
  }

  /// Returns false at the end.
  private boolean readSome(OutsideStore.Walk records, long budgetBytes) {
    for (long left = budgetBytes; left > 0; ) {
      if (!records.next()) {
        return false;
      }
      Lane lane = records.lane();
      int ignored = StoredValue.valueOffset(lane.value(), lane.valueLength());
      highestVersion = Math.max(highestVersion, StoredValue.version(lane.value()));
      left -= lane.keyLength() + lane.valueLength();
    }
    return true;
  }

  private void finish(OutsideStore opened) {
    long scanNanos =
        isClean || highestVersion == Long.MIN_VALUE ? 0 : context.environment().clock().nanos() - scanStartNanos;
    SyncedVersionFile synced = isReplica() && corruption == null ? openSyncedVersion(opened) : null;
    highestVersion = Math.max(highestVersion, syncedVersion.orElse(Long.MIN_VALUE));
    OutsideEngine own = new OutsideEngine(context, capabilities, design,
        new RecoveredStore(opened, highestVersion, isClean, scanNanos, corruption, synced));
    engine = new GuardedEngine(own, own.calls());
    phase = Phase.DONE;
  }

  private DeviceException lost(String what) {
    return new DeviceException(directory() + "/" + OWN + " has lost " + what
        + "; restore a backup into an empty directory, or replace the node", null);
  }

  /// Refuses a store that has lost synced writes. A new one gets a mark, whose absence shows the loss of all its files.
  private SyncedVersionFile openSyncedVersion(OutsideStore opened) {
    if (syncedVersion.isEmpty()) {
      opened.begin(true);
      opened.addMark(StoredValue.encodeMark(highestVersion, isClean, new Lane()));
      if (!opened.commit(true)) {
        opened.sync();
      }
      SyncedVersionFile.create(directory(), OwnFiles.in(directory(), OWN), highestVersion);
    } else if (highestVersion < syncedVersion.getAsLong()) {
      throw lost("synced writes");
    }
    return SyncedVersionFile.open(directory());
  }

  private void giveUp() {
    OutsideStore.Walk records = walk;
    if (records != null) {
      records.close();
    }
    OutsideStore opened = store;
    if (opened != null && engine == null) {
      opened.close();
    }
    context.storage().close();
  }

  @Override
  public StorageEngine engine() {
    StorageEngine opened = engine;
    if (opened == null) {
      throw new IllegalStateException("not open yet: " + design);
    }
    return opened;
  }
}
