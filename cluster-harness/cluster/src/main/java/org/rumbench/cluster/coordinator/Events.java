package org.rumbench.cluster.coordinator;

import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.flight.FlightTable;
import org.rumbench.cluster.flight.UsualTime;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.cluster.version.VersionsCodec;

/// The first half of a write where keys can have siblings: one replica of the key makes an event of it and answers with
/// all that it knows of the key, which is then written to the others.
///
/// Servers count events, clients never do, and only replicas of the key: so a clock has as many entries as a key has
/// replicas. If a replica may have made the event but does not answer, another one makes it too. That leaves one
/// sibling, since the client's version stays the same; if the first one answers after all, both states are merged.
///
/// A replica that is slow or hangs is asked last, and replaced if it takes longer than events usually do.
///
/// Source: DeCandia et al., *Dynamo*, SOSP 2007, section 6.4.
final class Events {
  private final VersionMode mode;
  private final Peers peers;
  private final FlightTable<ClientRequest> table;
  private final Backlog backlog;
  private final EventTimes times;
  private final UsualTime usual = new UsualTime();
  private final ReplicaWrite order = new ReplicaWrite();

  Events(VersionMode mode, Peers peers, FlightTable<ClientRequest> table, Backlog backlog) {
    this.mode = mode;
    this.peers = peers;
    this.table = table;
    this.backlog = backlog;
    this.times = new EventTimes(Topology.ID_BOUND);
    order.versionMode = mode.code();
    order.origin = WriteOrigin.CLIENT;
    order.isEvent = true;
  }

  /// Whether writes need an event at all.
  boolean isOn() {
    return mode.hasSiblings();
  }

  /// Called with each heartbeat.
  void tick() {
    times.tick();
  }

  /// After how long without an event another replica is asked, if a write may take `budgetMillis`.
  long wakeNanos(int budgetMillis) {
    return Math.min(usual.nanos(), budgetMillis * 1_000_000L / 4);
  }

  /// The replica that was asked last takes long.
  void onLate(WriteRequest request) {
    times.waited(request.to.nodes[request.maker], table.ageNanos(request) - request.makerNanos);
  }

  /// Asks a live replica that was not asked yet, the local one if it is not slow. Returns false if there is none. The
  /// local one may answer inside the call, and so end the request.
  boolean make(WriteRequest request) {
    int able = request.liveInScope(peers) & request.to.oldOwners() & ~request.asked & ~request.declined;
    if (able == 0) {
      return false;
    }
    int preferred = Targets.prefer(promptAmong(request, able), request.to.nearby());
    int target = times.choose(request.to.nodes, preferred, request.to.indexOf(peers.localId()));
    request.maker = target;
    request.makerNanos = table.ageNanos(request);
    request.asked |= 1 << target;
    order.requestId = request.id();
    order.epoch = request.to.epoch;
    order.partition = request.partition;
    order.keyHash = request.keyHash;
    order.budgetMillis = request.budgetMillis;
    order.isOverwriting = request.isOverwriting;
    order.nonce = request.nonce;
    request.copyInto(order);
    request.copyContextInto(order.clock);
    backlog.send(request.to.nodes[target], order);
    return true;
  }

  private int promptAmong(WriteRequest request, int able) {
    int prompt = able;
    for (int i = 0; i < request.to.nodes.length; i++) {
      prompt &= backlog.isQuiet(request.to.nodes[i]) ? ~(1 << i) : -1;
    }
    return prompt == 0 ? able : prompt;
  }

  /// Takes the state that a replica has answered with; from now on the request is about that.
  void made(WriteRequest request, int target, ByteRegion state) {
    if (target == request.maker) {
      long tookNanos = table.ageNanos(request) - request.makerNanos;
      times.took(request.to.nodes[target], tookNanos);
      usual.add(tookNanos);
    }
    request.isEvent = false;
    request.replaceValue(state);
  }

  /// Takes the state of a replica that made the event though another one had done so. Returns whether that adds
  /// anything that the others have to be told.
  boolean madeAgain(WriteRequest request, ByteRegion state) {
    request.copyInto(order);
    DottedVersions known = decode(order.value);
    DottedVersions other = decode(state);
    if (known == null || other == null || known.merge(other).equals(known)) {
      return false;
    }
    UnsafeBuffer merged = VersionsCodec.encode(mode, known.merge(other));
    request.replaceValue(new ByteRegion().wrap(merged, 0, merged.capacity()));
    return true;
  }

  private @Nullable DottedVersions decode(ByteRegion state) {
    return VersionsCodec.decode(mode, state.buffer(), state.offset(), state.length());
  }
}
