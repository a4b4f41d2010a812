package org.rumbench.cluster.handoff;

import org.rumbench.cluster.message.RecordState;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaRead;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.replica.AnswerSink;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.runtime.Completion;
import org.rumbench.storage.StorageException;
import org.rumbench.storage.StorageFile;

/// What a node does in place of others that are down, in a sloppy quorum: it keeps their writes as hints, as durable as the
/// cluster's writes are, and answers reads with them. It knows only what it has kept since its own start. Owned by the
/// node's loop.
///
/// Source: DeCandia et al., *Dynamo*, SOSP 2007, section 4.6.
public final class StandIn {
  private final Hints hints;
  private final VersionHorizon versions;
  private final boolean isSynced;
  private final ReplicaAck ack = new ReplicaAck();
  private final ReplicaValue value = new ReplicaValue();
  private final ReplicaWrite found = new ReplicaWrite();

  /// Keeps writes in `hints`, on the device before it acknowledges them if `isSynced`.
  public StandIn(Hints hints, VersionHorizon versions, boolean isSynced, VersionMode mode) {
    value.versionMode = mode.code();
    this.hints = hints;
    this.versions = versions;
    this.isSynced = isSynced;
  }

  /// Takes a write for the node that it names.
  public void write(ReplicaWrite message, AnswerSink sink) {
    long requestId = message.requestId;
    if (!hints.isNode(message.standsInFor)) {
      answer(sink, requestId, ReplicaStatus.FAILED, "there is no node " + message.standsInFor);
      return;
    }
    if (hints.isClosed(message.version)) {
      boolean isRefused = message.origin == WriteOrigin.CLIENT;
      answer(sink, requestId, isRefused ? ReplicaStatus.TOO_OLD : ReplicaStatus.OK,
          isRefused ? ReplicaWrite.TOO_OLD : "");
      return;
    }
    if (versions.isBeyond(message.version)) {
      answer(sink, requestId, ReplicaStatus.CLOCK_AHEAD, "the write's clock is too far ahead");
      return;
    }
    versions.taken(message.version);
    StorageFile file = hints.append(message.standsInFor, message);
    if (file == null) {
      answer(sink, requestId, ReplicaStatus.OVERLOADED, "no more hints fit for node " + message.standsInFor);
    } else if (isSynced) {
      sync(file, requestId, sink);
    } else {
      answer(sink, requestId, ReplicaStatus.OK, "");
    }
  }

  private void sync(StorageFile file, long requestId, AnswerSink sink) {
    Completion synced = new Completion();
    Completion named = new Completion();
    synced.onDone(failure -> {
      file.release();
      if (failure == null) {
        hints.syncNames(named);
      } else {
        answer(sink, requestId, ReplicaStatus.FAILED, String.valueOf(failure.getMessage()));
      }
    });
    named.onDone(failure -> answer(
        sink, requestId, failure == null ? ReplicaStatus.OK : ReplicaStatus.FAILED,
        failure == null ? "" : String.valueOf(failure.getMessage())));
    file.retain(); // Its log may be full, and let go of it once its own sync is done.
    file.sync(synced);
  }

  private void answer(AnswerSink sink, long requestId, ReplicaStatus status, String text) {
    ack.requestId = requestId;
    ack.status = status;
    ack.text.wrapText(text);
    sink.onAck(ack);
  }

  /// Answers with what is kept for the node that the message names.
  public void read(ReplicaRead message, AnswerSink sink) {
    value.requestId = message.requestId;
    value.status = ReplicaStatus.OK;
    value.state = RecordState.ABSENT;
    value.version = 0;
    value.expiryMillis = 0;
    value.text.clear();
    value.value.clear();
    try {
      find(message);
    } catch (StorageException e) {
      value.status = ReplicaStatus.FAILED;
      value.text.wrapText(String.valueOf(e.getMessage()));
    }
    sink.onValue(value);
  }

  private void find(ReplicaRead message) {
    if (!hints.isNode(message.standsInFor) || !hints.log(message.standsInFor).isFindingAll()) {
      value.status = ReplicaStatus.STARTING;
      value.text.wrapText("not all that is kept for node " + message.standsInFor + " is known here");
    } else if (hints.log(message.standsInFor).find(message, found)) {
      value.state = found.isDelete ? RecordState.TOMBSTONE : RecordState.VALUE;
      value.version = found.version;
      value.expiryMillis = found.expiryMillis;
      value.value.wrap(found.value);
    }
  }
}
