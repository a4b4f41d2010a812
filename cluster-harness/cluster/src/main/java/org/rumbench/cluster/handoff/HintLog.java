package org.rumbench.cluster.handoff;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.ReplicaRead;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.coding.Checksum;
import org.rumbench.coding.KeyOrder;
import org.rumbench.coding.RecordLogReader;
import org.rumbench.coding.RecordLogWriter;
import org.rumbench.runtime.Completion;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageException;
import org.rumbench.storage.StorageFile;

/// The hints for one node as files, oldest first; the last one takes new hints. One owner.
///
/// A hint is handed to the operating system when [#append] returns, and durable soon after, by [#sync].
final class HintLog {
  /// A file as long as this takes no more, so that what was handed back can be removed.
  private static final long FULL_BYTES = 16L << 20;

  private final Storage storage;
  private final int nodeId;
  private final boolean isIndexed;
  private final LongSupplier logIds;
  private final ArrayDeque<String> full = new ArrayDeque<>();
  private final HintIndex index = new HintIndex();
  private final Checksum checksum = new Checksum();
  private UnsafeBuffer scratch = new UnsafeBuffer(new byte[2_048]);
  private @Nullable RecordLogWriter writer;
  private boolean isSynced = true;
  private long fullBytes;
  private long sequence;
  /// Files of earlier lives that are not handed back yet; the index does not know their hints.
  private int foundFiles;
  /// Files that were there at the latest [#mark] and are not delivered yet.
  private int markedFiles;

  HintLog(Storage storage, int nodeId, boolean isIndexed, LongSupplier logIds) {
    this.storage = storage;
    this.nodeId = nodeId;
    this.isIndexed = isIndexed;
    this.logIds = logIds;
  }

  /// A file of an earlier life; called in the order in which they were written.
  void found(String name) {
    foundFiles++;
    markedFiles++;
    full.addLast(name);
    fullBytes += storage.lengthBytes(name);
  }

  long bytes() {
    return fullBytes + (writer == null ? 0 : writer.positionBytes());
  }

  /// Appends a hint and returns the file that it is in.
  StorageFile append(ReplicaWrite write) {
    RecordLogWriter open = writer;
    if (open == null) {
      open = newFile();
      writer = open;
    }
    int bound = HintCodec.boundBytes(write);
    if (scratch.capacity() < bound) {
      scratch = new UnsafeBuffer(new byte[2 * bound]);
    }
    int length = HintCodec.encode(write, scratch);
    long offset = open.append(sequence++, scratch, 0, length) + open.lastHeaderLength();
    StorageFile file = open.file();
    if (isIndexed) {
      int sum = checksum.reset().update(scratch, 0, length).value();
      index.add(write, new HintIndex.Place(file.name(), offset, length, sum, write.version));
    }
    isSynced = false;
    if (open.positionBytes() >= FULL_BYTES) {
      endFile();
    }
    return file;
  }

  private RecordLogWriter newFile() {
    long logId = logIds.getAsLong();
    String name = HintDescriptor.name(nodeId, logId);
    StorageFile file = storage.create(name, IoPurpose.HINTED_HANDOFF);
    try {
      return new RecordLogWriter(new FailStopFile(file), HintDescriptor.MAGIC, logId);
    } catch (StorageException e) {
      // A full disk still creates empty files, and every further hint would leak one.
      file.release();
      storage.remove(name);
      throw e;
    }
  }

  /// Fills in the newest record of a key that is kept here, found by the key's hash. Returns false when there is none, or only
  /// one of another key with the same hash.
  boolean find(ReplicaRead wanted, ReplicaWrite found) {
    HintIndex.Place place = index.find(wanted.keyHash);
    if (place == null) {
      return false;
    }
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[place.length()]);
    StorageFile file = opened(place.file());
    try {
      file.read(place.offset(), bytes, 0, place.length(), IoPurpose.HINTED_HANDOFF);
    } finally {
      file.release();
    }
    if (checksum.reset().update(bytes, 0, place.length()).value() != place.checksum()
        || !HintCodec.decode(bytes, 0, place.length(), found)) {
      throw new CorruptionException(place.file(), place.offset(), "the hint written there", "something else");
    }
    return KeyOrder.compare(found.key.buffer(), found.key.offset(), found.key.length(),
        wanted.key.buffer(), wanted.key.offset(), wanted.key.length()) == 0;
  }

  /// Reads every hint, oldest first.
  void read(Consumer<ReplicaWrite> reader) {
    List<String> names = new ArrayList<>(full);
    RecordLogWriter open = writer;
    if (open != null) {
      names.add(open.file().name());
    }
    ReplicaWrite hint = new ReplicaWrite();
    for (String name : names) {
      StorageFile file = opened(name);
      try {
        RecordLogReader units = RecordLogReader.open(
            file, HintDescriptor.MAGIC, HintDescriptor.logId(name), IoPurpose.HINTED_HANDOFF);
        while (units.next()) {
          if (HintCodec.decode(units.payloadBuffer(), units.payloadIndex(), units.payloadLength(), hint)) {
            reader.accept(hint);
          }
        }
      } finally {
        file.release();
      }
    }
  }

  private StorageFile opened(String name) {
    RecordLogWriter open = writer;
    if (open != null && open.file().name().equals(name)) {
      open.file().retain();
      return open.file();
    }
    return storage.open(name, IoPurpose.HINTED_HANDOFF);
  }

  /// Whether [#find] knows all that is kept: not before the hints of earlier lives are handed back.
  boolean isFindingAll() {
    return foundFiles == 0;
  }

  /// Makes durable what was appended. After a failed fsync, new hints go to a new file.
  void sync() {
    RecordLogWriter open = writer;
    if (open != null && open.file() instanceof FailStopFile file && file.hasFailed()) {
      endFile();
      storage.syncNames(new Completion());
    } else if (!isSynced && open != null) {
      isSynced = true;
      open.file().sync(new Completion());
      storage.syncNames(new Completion());
    }
  }

  private void endFile() {
    RecordLogWriter open = writer;
    if (open != null) {
      writer = null;
      StorageFile file = open.file();
      full.addLast(file.name());
      try {
        open.close(sequence);
      } catch (StorageException e) {
        // It is read up to where it ends, as one whose node was killed.
      }
      fullBytes += file.lengthBytes();
      Completion synced = new Completion();
      // The last release seals the file. Unlike a seal, it is allowed after the storage has closed.
      synced.onDone(_ -> file.release());
      file.sync(synced);
    }
  }

  void mark() {
    markedFiles = full.size() + (writer == null ? 0 : 1);
  }

  boolean hasMarked() {
    return markedFiles > 0;
  }

  boolean isEmpty() {
    return full.isEmpty() && writer == null;
  }

  /// The file to hand back first; new hints go to others from now on. Null when there is none.
  @Nullable String first() {
    if (full.isEmpty()) {
      endFile();
    }
    return full.peekFirst();
  }

  /// The first file cannot be read: it gets another name, under which it is no hints.
  void setFirstAside() {
    String name = takeFirst();
    storage.publish(name, name + ".damaged");
  }

  private String takeFirst() {
    String name = full.removeFirst();
    fullBytes -= storage.lengthBytes(name);
    foundFiles = Math.max(0, foundFiles - 1);
    markedFiles = Math.max(0, markedFiles - 1);
    index.forget(name);
    return name;
  }

  /// The first file has been handed back.
  void removeFirst() {
    String name = takeFirst();
    storage.remove(name);
    storage.syncNames(new Completion());
  }
}
