package org.rumbench.cluster.trace;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.flight.UsualTime;

/// The trace of a request that waits for other nodes, at the client or at a coordinator. Used on its owner's loop.
///
/// A reply joins the path if it is the last one before the owner acts, by answering or by sending again. That is the
/// reply that completed the quorum, and for a request with several rounds the one that completed each round.
public final class RemoteTrace {
  /// One round trip. The peer's thread fills `remote` under the lock of the trace.
  private static final class RoundTrip {
    final RequestPath remote = new RequestPath();
    int peerId;
    boolean hasRemote;
    boolean isReplied;
    long sentNanos;
    long repliedNanos;
  }

  private final TraceEndpoint owner;
  private final RequestPath path = new RequestPath();
  private final List<RoundTrip> trips = new ArrayList<>();
  private int tripCount;
  private long requestId;
  private @Nullable RoundTrip latest;

  RemoteTrace(TraceEndpoint owner) {
    this.owner = owner;
  }

  synchronized void begin(long id, long beginNanos) {
    requestId = id;
    tripCount = 0;
    latest = null;
    path.begin(beginNanos);
  }

  /// The id of the request in its flight table.
  public long requestId() {
    return requestId;
  }

  /// When the request reached the owner.
  public long beginNanos() {
    return path.beginNanos();
  }

  /// The request is about to be sent to a node.
  public synchronized void onSent(int peerId) {
    joinLatest();
    RoundTrip trip = tripTo(peerId);
    if (trip == null) {
      if (tripCount == trips.size()) {
        trips.add(new RoundTrip());
      }
      trip = trips.get(tripCount++);
      trip.peerId = peerId;
    }
    trip.hasRemote = false;
    trip.isReplied = false;
    trip.sentNanos = owner.tracer.nanos();
  }

  /// Takes the path of a node's reply, unless the request has ended. On that node's loop.
  synchronized void accept(long id, int peerId, RequestPath remote) {
    RoundTrip trip = id == requestId ? tripTo(peerId) : null;
    if (trip != null && !trip.hasRemote && !trip.isReplied) {
      trip.remote.begin(remote.beginNanos());
      trip.remote.append(remote);
      trip.hasRemote = true;
    }
  }

  /// A node's reply has arrived.
  public synchronized void onReply(int peerId) {
    RoundTrip trip = tripTo(peerId);
    if (trip != null) {
      trip.isReplied = true;
      trip.repliedNanos = owner.tracer.nanos();
      latest = trip;
    }
  }

  /// The coordinator has held the request since the latest reply, for a lagging replica.
  public void onReleased(int laggingId) {
    joinLatest();
    TraceEndpoint lagging = owner.tracer.endpoint(laggingId);
    if (lagging != null) {
      lagging.explainLag(path);
    }
  }

  /// The coordinator is about to answer the client.
  public void deliver(long clientRequestId) {
    joinLatest();
    path.extend(LatencyCause.UNATTRIBUTED, owner.tracer.nanos(), owner.loop);
    owner.deliver(Tracer.CLIENT, clientRequestId, path);
  }

  /// Appends the path up to the latest reply to `target`.
  public void appendTo(RequestPath target) {
    joinLatest();
    target.append(path);
  }

  /// Needs no lock: peers leave a round trip alone once its reply has arrived.
  private void joinLatest() {
    RoundTrip trip = latest;
    latest = null;
    if (trip == null || !trip.hasRemote) {
      return;
    }
    ThreadTimeline peer = owner.tracer.loopOf(trip.peerId);
    boolean isLocal = trip.peerId == owner.id;
    LatencyCause transit = isLocal ? LatencyCause.UNATTRIBUTED : LatencyCause.NETWORK;
    path.extend(LatencyCause.UNATTRIBUTED, trip.sentNanos, awaitedBefore(trip));
    path.extend(transit, trip.remote.beginNanos(), peer, owner.loop);
    path.append(trip.remote);
    path.extend(transit, trip.repliedNanos, owner.loop, peer);
  }

  /// A hedged request waited for a node that it had asked earlier and that has not replied.
  private @Nullable ThreadTimeline awaitedBefore(RoundTrip trip) {
    for (int i = 0; i < tripCount; i++) {
      RoundTrip earlier = trips.get(i);
      if (!earlier.isReplied && trip.sentNanos - earlier.sentNanos >= UsualTime.LEAST_NANOS / 2) {
        return owner.tracer.loopOf(earlier.peerId);
      }
    }
    return owner.loop;
  }

  private @Nullable RoundTrip tripTo(int peerId) {
    for (int i = 0; i < tripCount; i++) {
      if (trips.get(i).peerId == peerId) {
        return trips.get(i);
      }
    }
    return null;
  }
}
