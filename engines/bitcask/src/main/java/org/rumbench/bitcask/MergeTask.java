package org.rumbench.bitcask;

import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.bitcask.directory.KeyDirectory;
import org.rumbench.bitcask.directory.KeyEntryDescriptor;
import org.rumbench.bitcask.directory.KeyLocation;
import org.rumbench.bitcask.file.HintBuffer;
import org.rumbench.bitcask.file.HintDescriptor;
import org.rumbench.bitcask.file.Segment;
import org.rumbench.bitcask.file.SegmentScanner;
import org.rumbench.coding.Checksum;
import org.rumbench.coding.RecordLogDescriptor;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.RecordView;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.frame.MergePace;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.Invariant;
import org.rumbench.runtime.Step;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.IoPurpose;

/// Copies the live records of some segments to new ones and removes the old segments.
///
/// The order makes every crash harmless: first the copies, their hint files and the records that replaced the dropped
/// ones become durable, then the manifest (from here on the old files no longer count), then the key directory is
/// updated, then the old files are unlinked. An entry is moved only if it still refers to the record that was copied,
/// which is checked by version and sequence; if a write or delete came in between, the entry stays as it is.
///
/// A record is dropped because a newer one of its key exists, and that one may not be durable yet: so everything
/// appended up to the end of copying is synced before the manifest releases the old record.
///
/// A tombstone is dropped, and its key forgotten, when its version is at or below the purge version and no record is
/// left that it could hide: either according to the count of the key's records, after those in the inputs are
/// subtracted, or because no segment outside the merge has a version at or below it. A value that has expired for all
/// future reads is treated as a tombstone: it is dropped in the same way, or written as one. The package documentation
/// has the proof.
///
/// If an input cannot be read and the owner accepts that, the merge is rolled back, and later ones leave it out.
final class MergeTask implements Task {
  private enum Phase {
    COPY,
    ROLLBACK,
    DELETIONS,
    SYNC,
    HINTS,
    MANIFEST,
    MOVE,
    UNLINK
  }

  private static final int ENTRY_BYTES_PER_SLICE = 16 * 1024;
  /// A few microseconds, for which a request spins and need not park.
  private static final int ENTRY_BYTES_UNDER_LOCK = 512;

  private final BitcaskStore store;
  private final List<Segment> inputs;
  private final boolean isRecovery;
  private final String reason;
  private final MergeOutputs outputs;
  private final HintBuffer putOff;
  private final HintBuffer purged;
  private final ForgottenRecords forgotten;
  private final KeyLocation location = new KeyLocation();
  private final KeyLocation found = new KeyLocation();
  private final WriteBatch tombstone = new WriteBatch();
  private final Checksum checksum = new Checksum();
  private Phase phase = Phase.COPY;
  private KeyPredicate unwanted = KeyPredicate.NONE;
  private @Nullable MergePace pace;
  private long purgeVersion;
  private long lowestOutside;
  private long inputBytes;
  private long inputFingerprint;
  private int inputIndex;
  private @Nullable SegmentScanner scanner;
  private @Nullable Completion replacements;
  private @Nullable ManifestInstall install;
  private int outputIndex;
  private int entryIndex;
  private @Nullable CorruptionException corruption;

  /// `isRecovery`: the inputs are segments that no manifest lists; the merge then counts as recovery and is not
  /// reported.
  MergeTask(BitcaskStore store, List<Segment> inputs, boolean isRecovery, String reason) {
    this.reason = reason;
    this.store = store;
    this.inputs = inputs;
    this.isRecovery = isRecovery;
    this.outputs = new MergeOutputs(store, purpose());
    this.putOff = store.hintBuffers.fresh();
    this.purged = store.hintBuffers.fresh();
    this.forgotten = new ForgottenRecords(store, inputs);
  }

  /// Also drops these keys; all their records must be in the inputs.
  MergeTask without(KeyPredicate keys) {
    unwanted = keys;
    return this;
  }

  @Override
  public Step step(long budgetBytes) {
    MergePace present = pace;
    if (present == null) {
      present = begin();
      if (present == null) {
        return Step.MORE;
      }
      pace = present;
    }
    return switch (phase) {
      case COPY -> copy(present, budgetBytes);
      case ROLLBACK -> forgotten.restore(budgetBytes) ? endRollback() : Step.MORE;
      case DELETIONS -> decide(budgetBytes);
      case SYNC -> sync();
      case HINTS -> writeHints(budgetBytes);
      case MANIFEST -> installManifest();
      case MOVE -> move(budgetBytes);
      case UNLINK -> unlink();
    };
  }

  private IoPurpose purpose() {
    return isRecovery ? IoPurpose.RECOVERY : IoPurpose.MERGE;
  }

  /// Null when a write is in progress: it may have been admitted at or below the purge version that is read here, so
  /// its records must be counted first. Writes that arrive from now on are above it.
  private @Nullable MergePace begin() {
    if (isRecovery) {
      look();
      return new MergePace(0, store.now());
    }
    if (!store.claimAppend()) {
      return null;
    }
    try {
      look();
    } finally {
      store.releaseAppend();
    }
    long startNanos = store.now();
    store.listener.onEvent(new EngineEvent.MergeBegan(startNanos, inputBytes));
    return new MergePace(store.options.mergeBytesPerSecond(), startNanos);
  }

  private void look() {
    synchronized (store.lock) {
      purgeVersion = store.versions.purgeVersion();
      lowestOutside = Long.MAX_VALUE;
      for (Segment segment : store.segments()) {
        if (!inputs.contains(segment)) {
          lowestOutside = Math.min(lowestOutside, segment.minimumVersion);
        }
      }
      for (Segment input : inputs) {
        inputBytes += input.totalBytes;
      }
    }
  }

  // ---- copying

  private Step copy(MergePace present, long budgetBytes) {
    long slice = present.sliceBytes(budgetBytes);
    long done = 0;
    while (done < slice && phase == Phase.COPY) {
      done += copyNext();
    }
    long nowNanos = store.now();
    long dueNanos = present.after(done, nowNanos);
    return dueNanos > nowNanos ? Step.notBefore(dueNanos) : Step.MORE;
  }

  /// Copies the next record if it is alive; returns its length, 0 at the end of a segment.
  private long copyNext() {
    if (inputIndex == inputs.size()) {
      phase = Phase.DELETIONS;
      return 0;
    }
    Segment input = inputs.get(inputIndex);
    SegmentScanner reading = scanner;
    boolean hasRecord;
    try {
      if (reading == null) {
        reading = new SegmentScanner(input, purpose());
        scanner = reading;
        inputFingerprint = 0;
      }
      hasRecord = reading.next();
    } catch (CorruptionException cause) {
      beginRollback(input, cause);
      return 0;
    }
    if (!hasRecord) {
      checkFingerprint(input);
      scanner = null;
      inputIndex++;
      return 0;
    }
    copyRecord(reading, input);
    return reading.location().recordLength();
  }

  private void beginRollback(Segment input, CorruptionException cause) {
    if (isRecovery || !store.frame.context().corruptBlocks().keepUnreadable(cause)) {
      throw cause;
    }
    synchronized (store.lock) {
      input.corruption = cause;
    }
    corruption = cause;
    phase = Phase.ROLLBACK;
  }

  private Step endRollback() {
    removeOutputs();
    long outputBytes = outputs.end();
    outputs.segments().forEach(Segment::unpin);
    store.hintBuffers.giveBack(putOff);
    store.hintBuffers.giveBack(purged);
    store.listener.onEvent(
        new EngineEvent.MergeEnded(store.now(), inputBytes, outputBytes, "rolled back, because an input is corrupt"));
    return Step.DONE;
  }

  /// Why it was rolled back; null if it was not.
  @Nullable CorruptionException corruption() {
    return corruption;
  }

  /// The records read must be those that were counted when the segment was written, or loaded from a hint file.
  /// Otherwise the key directory does not know what is there, and dropping what it does not point to would lose data.
  private void checkFingerprint(Segment input) {
    if (isCounted(input) && inputFingerprint != input.fingerprint()) {
      throw new CorruptionException(
          input.fileName(),
          RecordLogDescriptor.FILE_HEADER_LENGTH,
          "the records listed in " + HintDescriptor.fileName(input.id) + ", with fingerprint "
              + Long.toHexString(input.fingerprint()),
          Long.toHexString(inputFingerprint));
    }
  }

  /// Recovery takes in nothing from a segment after a gap.
  private static boolean isCounted(Segment input) {
    return input.recordCount > 0;
  }

  private void copyRecord(SegmentScanner reading, Segment input) {
    RecordView record = reading.record();
    KeyLocation from = reading.location();
    DirectBuffer key = record.buffer();
    int hash = KeyDirectory.hash(key, record.keyOffset(), record.keyLength());
    inputFingerprint += Segment.fingerprint(from, hash);
    boolean isAlive =
        store.directory.find(hash, key, record.keyOffset(), record.keyLength(), found)
            && found.sequence == from.sequence
            && found.version == from.version;
    forgotten.onRead(!isAlive && isCounted(input));
    if (!isAlive) {
      if (isCounted(input)) {
        forget(hash, reading, input);
      }
      return;
    }
    boolean isExpired = record.expiryMillis() != 0 && record.expiryMillis() <= store.versions.earliestReadMillis();
    if (unwanted.test(key, record.keyOffset(), record.keyLength())) {
      purged.add(key, record.keyOffset(), record.keyLength(), from);
    } else if ((from.isTombstone() || isExpired) && from.version <= purgeVersion) {
      HintBuffer target = from.version < lowestOutside ? purged : putOff;
      target.add(key, record.keyOffset(), record.keyLength(), from);
    } else if (isExpired) {
      writeTombstone(key, record.keyOffset(), record.keyLength(), from);
    } else {
      outputs.append(
          key, reading.recordIndex(), from.lengthAndFlags, from.checksum, from, key, record.keyOffset(),
          record.keyLength());
    }
  }

  /// Subtracts a record that will be removed from the count of its key. The count is only in memory, so this is
  /// done immediately: a rollback restores it, and after any other failure the store takes no more writes.
  private void forget(int hash, SegmentScanner reading, Segment input) {
    RecordView record = reading.record();
    synchronized (store.lock) {
      long reference = store.directory.locate(hash, record.buffer(), record.keyOffset(), record.keyLength());
      if (reference == 0 || store.accounts.isOnly(reference)) {
        throw new CorruptionException(
            input.fileName(), reading.location().recordOffset, "a record listed in " + HintDescriptor.fileName(input.id),
            "one that was not counted");
      }
      store.accounts.forgetOther(reference);
    }
  }

  private void writeTombstone(DirectBuffer key, int keyOffset, int keyLength, KeyLocation from) {
    tombstone.clear().delete(key, keyOffset, keyLength, from.version);
    DirectBuffer bytes = tombstone.buffer();
    int length = tombstone.lengthBytes();
    outputs.append(
        bytes, 0, length | KeyEntryDescriptor.FLAG_TOMBSTONE, checksum.reset().update(bytes, 0, length).value(), from,
        key, keyOffset, keyLength);
  }

  // ---- deletions that are decided after all inputs were read

  private Step decide(long budgetBytes) {
    int limit = Math.min(putOff.lengthBytes(), entryIndex + Math.clamp(budgetBytes, 1, ENTRY_BYTES_PER_SLICE));
    while (entryIndex < limit) {
      entryIndex = decideOn(entryIndex);
    }
    if (entryIndex == putOff.lengthBytes()) {
      entryIndex = 0;
      outputs.close();
      phase = Phase.SYNC;
    }
    return Step.MORE;
  }

  /// Drops the deletion when no other record of its key is left; writes it otherwise.
  private int decideOn(int at) {
    DirectBuffer buffer = putOff.buffer();
    int end = HintBuffer.decode(buffer, at, putOff.lengthBytes(), location);
    int keyOffset = at + HintDescriptor.KEY_OFFSET;
    int keyLength = HintBuffer.keyLength(buffer, at);
    int hash = KeyDirectory.hash(buffer, keyOffset, keyLength);
    boolean isIdle;
    synchronized (store.lock) {
      long reference = store.directory.locate(hash, buffer, keyOffset, keyLength);
      Invariant.check(reference != 0, "only a merge removes a key");
      if (!store.accounts.isEntry(reference, location)) {
        store.accounts.forgetOther(reference);
        return end;
      }
      isIdle = store.accounts.isOnly(reference);
    }
    if (isIdle) {
      purged.add(buffer, keyOffset, keyLength, location);
    } else {
      writeTombstone(buffer, keyOffset, keyLength, location);
    }
    return end;
  }

  // ---- publishing

  private Step sync() {
    Completion pending = outputs.pendingSync();
    if (pending != null) {
      return Step.awaits(pending);
    }
    Completion durable = isRecovery ? Completion.done() : syncReplacements();
    if (!durable.isDone()) {
      return Step.awaits(durable);
    }
    durable.throwIfFailed();
    phase = Phase.HINTS;
    return Step.MORE;
  }

  /// Starts to make the records durable that replaced the dropped ones; recovery compares only with durable records.
  private Completion syncReplacements() {
    if (replacements == null) {
      replacements = store.groupCommit.sync();
    }
    return replacements;
  }

  private Step writeHints(long budgetBytes) {
    if (outputIndex < outputs.count()) {
      if (outputs.get(outputIndex).hintWriter().write(budgetBytes)) {
        outputIndex++;
      }
      return Step.MORE;
    }
    for (int i = 0; i < outputs.count(); i++) {
      Completion synced = outputs.get(i).hintWriter().synced();
      if (!synced.isDone()) {
        return Step.awaits(synced);
      }
      synced.throwIfFailed();
    }
    outputIndex = 0;
    phase = Phase.MANIFEST;
    return Step.MORE;
  }

  private Step installManifest() {
    ManifestInstall installing = install;
    if (installing == null) {
      installing = new ManifestInstall(store, outputs.segments(), inputs);
      install = installing;
    }
    Step step = installing.step();
    if (!(step instanceof Step.Done)) {
      return step;
    }
    synchronized (store.lock) {
      for (Segment segment : outputs.segments()) {
        segment.isSealed = true;
        segment.hasHint = true;
        store.addSegment(segment);
      }
    }
    phase = Phase.MOVE;
    return Step.MORE;
  }

  private Step move(long budgetBytes) {
    HintBuffer entries = outputIndex < outputs.count() ? outputs.get(outputIndex).hints() : purged;
    Segment target = outputIndex < outputs.count() ? outputs.get(outputIndex).segment() : null;
    int limit = Math.min(entries.lengthBytes(), entryIndex + Math.clamp(budgetBytes, 1, ENTRY_BYTES_PER_SLICE));
    while (entryIndex < limit) {
      store.letAppendPass();
      moveEntries(entries, target, Math.min(limit, entryIndex + ENTRY_BYTES_UNDER_LOCK));
    }
    if (entryIndex == entries.lengthBytes()) {
      entryIndex = 0;
      if (target == null) {
        phase = Phase.UNLINK;
      } else {
        outputIndex++;
      }
    }
    return Step.MORE;
  }

  private void moveEntries(HintBuffer entries, @Nullable Segment target, int limit) {
    synchronized (store.lock) {
      store.directory.beginChange();
      try {
        while (entryIndex < limit) {
          entryIndex = moveEntry(entries, target);
        }
      } finally {
        store.directory.endChange();
      }
    }
  }

  /// Moves one entry to `target`, or forgets its key when that is null, unless something newer has arrived: then the
  /// copy is one of the key's other records, or, if the record was dropped, there is one record less. Call under the
  /// lock.
  private int moveEntry(HintBuffer entries, @Nullable Segment target) {
    DirectBuffer buffer = entries.buffer();
    int at = entryIndex;
    int end = HintBuffer.decode(buffer, at, entries.lengthBytes(), location);
    Invariant.check(end > 0, "hint entries in memory are whole");
    int keyOffset = at + HintDescriptor.KEY_OFFSET;
    int keyLength = HintBuffer.keyLength(buffer, at);
    int hash = KeyDirectory.hash(buffer, keyOffset, keyLength);
    long reference = store.directory.locate(hash, buffer, keyOffset, keyLength);
    Invariant.check(reference != 0, "only a merge removes a key");
    boolean isEntry = store.accounts.isEntry(reference, location);
    if (target == null && isEntry) {
      store.accounts.remove(hash, reference);
    } else if (target == null) {
      store.accounts.forgetOther(reference);
    } else if (isEntry) {
      location.segmentId = target.id;
      store.accounts.move(hash, reference, location, target);
    }
    return end;
  }

  private Step unlink() {
    long outputBytes = outputs.end();
    store.hintBuffers.giveBack(putOff);
    store.hintBuffers.giveBack(purged);
    synchronized (store.lock) {
      for (Segment input : inputs) {
        Invariant.check(input.liveBytes == 0, "nothing alive is unlinked", input.liveBytes, 0);
        Invariant.check(input.idleBytes == 0, "no tombstone is unlinked", input.idleBytes, 0);
      }
      store.removeSegments(inputs);
    }
    for (Segment input : inputs) {
      store.storage.remove(input.fileName());
      if (input.hasHint) {
        store.storage.remove(HintDescriptor.fileName(input.id));
      }
      input.unpin();
    }
    if (!isRecovery) {
      store.merges.increment();
      outputs.segments().forEach(output -> store.segmentIs(EngineEvent.ComponentState.FLUSHED, output));
      inputs.forEach(input -> store.segmentIs(EngineEvent.ComponentState.OBSOLETE, input));
      store.listener.onEvent(new EngineEvent.MergeEnded(store.now(), inputBytes, outputBytes, reason));
    }
    return Step.DONE;
  }

  /// Whether its next slice only copies records, and waits for no rate limit.
  boolean isCopyingUnpaced() {
    return phase == Phase.COPY && store.options.mergeBytesPerSecond() == 0;
  }

  /// Whether another task may publish a manifest before the next slice of this one.
  boolean isBeforeManifest() {
    return phase.compareTo(Phase.MANIFEST) < 0;
  }

  /// Gives back the space of an abandoned merge that [#isBeforeManifest].
  void removeOutputs() {
    List<String> names = outputs.segments().stream()
        .flatMap(segment -> Stream.of(segment.fileName(), HintDescriptor.fileName(segment.id))).toList();
    store.storage.list().stream().filter(names::contains).forEach(store.storage::remove);
  }

  @Override
  public void abandon() {
    ManifestInstall installing = install;
    if (installing != null) {
      installing.release();
    }
    // From phase MOVE on, the segment table holds them, and the store releases them.
    outputs.abandon(phase.compareTo(Phase.MOVE) >= 0);
  }
}
