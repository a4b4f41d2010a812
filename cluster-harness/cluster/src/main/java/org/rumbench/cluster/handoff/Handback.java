package org.rumbench.cluster.handoff;

import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.coding.RecordLogDescriptor;
import org.rumbench.coding.RecordLogReader;
import org.rumbench.storage.ByteSource;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageException;
import org.rumbench.storage.StorageFile;

/// Delivers the hints that are kept for one node: in order, a few at a time, and the next one when the node has written
/// one, so that it never gets more than it can do. One owner.
///
/// If a hint was not written, sending starts again from there: since a record has a version of its own, it can be
/// written twice without harm. A file is removed once the node has written all of it. One that cannot be read for now is
/// begun again later; one that is damaged is set aside once its intact hints are written.
final class Handback {
  /// Limit of hints that are sent but not yet written by the node.
  private static final int MOST_UNDER_WAY = 32;

  private final Hints hints;
  private final int nodeId;
  private final HintLog log;
  private final Storage storage;
  private final ReplicaWrite message = new ReplicaWrite();
  private final long[] offsets = new long[MOST_UNDER_WAY];
  private final long[] versions = new long[MOST_UNDER_WAY];
  /// For each hint under way, the nodes that have not written it yet.
  private final BitSet[] awaited = new BitSet[MOST_UNDER_WAY];
  private @Nullable StorageFile file;
  private @Nullable RecordLogReader reader;
  /// Numbers of the hints sent: the first that is not written yet, and the next to be sent.
  private long first = 1;
  private long next = 1;
  private boolean isToRepeat;
  private boolean isSending;
  private boolean isDamaged;
  /// Where bytes of the file were first skipped. A power cut may leave a gap, but not in what was fsynced.
  private long gapOffset;

  Handback(Hints hints, int nodeId, HintLog log, Storage storage) {
    this.hints = hints;
    this.nodeId = nodeId;
    this.log = log;
    this.storage = storage;
    Arrays.setAll(awaited, _ -> new BitSet());
  }

  /// The node for which the hint with this request id is kept.
  static int addressee(long requestId) {
    return Math.floorMod(-requestId, Topology.ID_BOUND);
  }

  /// Continues; called with each heartbeat while the node is live.
  void tick() {
    if (isToRepeat) {
      try {
        repeat();
      } catch (StorageException e) {
        onUnreadable(e);
      }
      isToRepeat = false;
    }
    send();
  }

  /// A node is gone: hints that are under way to it will not be answered.
  void onLost(int lostId) {
    for (long number = first; number < next; number++) {
      isToRepeat |= awaited[slot(number)].get(lostId);
    }
  }

  /// The node has answered a hint, identified by the id that it was sent with.
  void onAck(int from, long requestId, ReplicaStatus status) {
    long number = -requestId / Topology.ID_BOUND;
    if (number < first || number >= next || !awaited[slot(number)].get(from)) {
      return; // It has been sent again since.
    }
    int ended = awaited[slot(number)].cardinality() == 1 ? 1 : 0;
    if (status == ReplicaStatus.CLOCK_AHEAD && hints.isBeyond(from, versions[slot(number)])) {
      hints.dropped += ended; // Its version comes from a wrong clock and must not be followed. Else the node's own clock is slow.
    } else if (status == ReplicaStatus.UNSUPPORTED) {
      hints.dropped += ended; // A TTL for an engine without expiry would block all later hints.
    } else if (status == ReplicaStatus.OK) {
      hints.handedBack += ended;
    } else {
      isToRepeat = true;
      return;
    }
    awaited[slot(number)].clear(from);
    while (first < next && awaited[slot(first)].isEmpty()) {
      first++;
    }
    send();
  }

  private static int slot(long number) {
    return (int) (number % MOST_UNDER_WAY);
  }

  /// Goes back to the first hint that is not known to have been written.
  private void repeat() {
    StorageFile open = file;
    if (first < next && open != null) {
      RecordLogReader again = read(open);
      again.seek(offsets[slot(first)]);
      reader = again;
      first = next;
    }
  }

  private RecordLogReader read(StorageFile open) {
    long logId = HintDescriptor.logId(open.name());
    try {
      return RecordLogReader.open(open, HintDescriptor.MAGIC, logId, IoPurpose.HINTED_HANDOFF);
    } catch (CorruptionException e) {
      isDamaged = true;
      return RecordLogReader.inspect(
          ByteSource.of(open, IoPurpose.HINTED_HANDOFF), logId, RecordLogDescriptor.FORMAT_VERSION);
    }
  }

  /// Moves to the next intact unit. Hints are independent, and those after a corrupt one may be acknowledged writes.
  private boolean advance(RecordLogReader units) {
    long offset = units.positionBytes();
    if (!units.unitAt(offset)) {
      if (!units.unitBehind(offset + 1, Long.MAX_VALUE)) {
        return false;
      }
      gapOffset = Math.min(gapOffset, offset);
    }
    isDamaged |= units.durableToBytes() > gapOffset;
    return !units.isEndUnit();
  }

  private void send() {
    if (isSending) {
      return; // The local replica answers inside the call.
    }
    isSending = true;
    try {
      while (!isToRepeat && next - first < MOST_UNDER_WAY && isAtHint()) {
        BitSet recipients = awaited[slot(next)];
        hints.findRecipients(nodeId, message.keyHash, recipients);
        boolean isSent = !recipients.isEmpty();
        versions[slot(next)] = message.version;
        message.requestId = -(next * Topology.ID_BOUND + nodeId);
        next++;
        for (int id = recipients.nextSetBit(0); id >= 0; id = recipients.nextSetBit(id + 1)) {
          isSent &= hints.send(id, message);
        }
        if (!isSent) {
          isToRepeat = true;
        }
      }
    } catch (StorageException e) {
      onUnreadable(e);
    } finally {
      isSending = false;
    }
  }

  /// Closes the file, to begin it again with the next heartbeat. A damaged one gets another name instead, so that the
  /// reason can be looked for later.
  private void onUnreadable(StorageException cause) {
    StorageFile open = file;
    if (open != null) {
      open.release();
      file = null;
      reader = null;
      first = next;
    }
    if (cause instanceof CorruptionException) {
      hints.dropped++;
      log.setFirstAside();
    }
  }

  /// Moves to the next hint that is not too old, in this file or the next; returns false if there is none, or if the
  /// node has not written all of the last file yet.
  private boolean isAtHint() {
    while (true) {
      RecordLogReader open = reader;
      if (open == null) {
        String name = log.first();
        if (name == null) {
          return false;
        }
        StorageFile opened = storage.open(name, IoPurpose.HINTED_HANDOFF);
        file = opened;
        isDamaged = false;
        gapOffset = Long.MAX_VALUE;
        reader = read(opened);
      } else if (advance(open)) {
        if (decode(open)) {
          offsets[slot(next)] = open.unitOffset();
          return true;
        }
      } else if (first < next) {
        return false;
      } else {
        end();
      }
    }
  }

  private void end() {
    StorageFile open = file;
    if (open != null) {
      open.release();
      file = null;
      reader = null;
      if (isDamaged) {
        hints.dropped++;
        log.setFirstAside();
      } else {
        log.removeFirst();
      }
    }
  }

  /// Fills the message; returns false for a hint that is too old.
  private boolean decode(RecordLogReader unit) {
    if (!HintCodec.decode(unit.payloadBuffer(), unit.payloadIndex(), unit.payloadLength(), message)) {
      throw new CorruptionException(HintDescriptor.name(nodeId, 0), unit.unitOffset(), "a hint", "something else");
    }
    if (hints.isTooOld(message.version)) {
      hints.dropped++;
      return false;
    }
    message.keyHash = KeyHash.of(message.key.buffer(), message.key.offset(), message.key.length());
    message.origin = WriteOrigin.HINT;
    return true;
  }
}
