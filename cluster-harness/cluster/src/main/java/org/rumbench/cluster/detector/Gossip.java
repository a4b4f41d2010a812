package org.rumbench.cluster.detector;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.NodeStatus;
import org.rumbench.coding.Varint;

/// One node's table of heartbeat counters, which it pushes to [#FANOUT] random peers each round.
///
/// Gossip never suspects a peer by itself. A counter that stops, or a frame without a reply, starts a probe of the
/// node's own link, and the [FailureDetector] counts silence only during a probe. Each entry also carries the peers
/// that its member cannot reach, for [Suspicions]. Pure: no clock and no connections. Single-threaded.
public final class Gossip {
  /// Peers that receive the table each round.
  public static final int FANOUT = 3;

  private static final long STALE_ROUNDS = FailureDetector.SILENCE_NANOS / FailureDetector.HEARTBEAT_NANOS;
  private static final int IDS = Member.MAX_ID + 1;
  private static final int MAX_REPORT_BYTES = IDS / Byte.SIZE + 1;
  private static final byte[] NO_REPORT = {};

  private final int localId;
  private final FailureDetector detector;
  private final Suspicions suspicions;
  private final RandomGenerator random;
  private final long[] incarnations = new long[IDS];
  private final long[] counters = new long[IDS];
  private final long[] advancedRounds = new long[IDS];
  private final byte[][] reports = new byte[IDS][];
  private final boolean[] isProbed = new boolean[IDS];
  private final int[] candidates = new int[IDS];
  private final UnsafeBuffer ownReport = new UnsafeBuffer(new byte[MAX_REPORT_BYTES]);
  private final ExpandableArrayBuffer encoded = new ExpandableArrayBuffer();
  private int readOffset;

  /// `incarnation` is positive and grows with each restart, so that the new counter supersedes the old one.
  public Gossip(
      int localId, long incarnation, FailureDetector detector, Suspicions suspicions, RandomGenerator random) {
    this.localId = localId;
    this.detector = detector;
    this.suspicions = suspicions;
    this.random = random;
    incarnations[localId] = incarnation;
    Arrays.fill(reports, NO_REPORT);
  }

  /// Starts a round, just before [FailureDetector#tick]. `isUnanswered` tells whether a peer was sent anything but
  /// heartbeats since its last frame.
  public void startRound(List<Member> members, IntPredicate isUnanswered) {
    long round = ++counters[localId];
    for (Member member : members) {
      int id = member.id();
      boolean isInDoubt = isUnanswered.test(id) || round - advancedRounds[id] > STALE_ROUNDS;
      boolean wasProbed = isProbed[id];
      isProbed[id] = id != localId && !detector.hasSpoken(id) && (wasProbed || isInDoubt);
      if (!wasProbed) {
        detector.heard(id); // It owed no reply.
      }
    }
  }

  /// Ends a round: `transmit` sends `status`, as it is during the call, to each probed peer and each drawn one.
  public void send(List<Member> members, NodeStatus status, IntConsumer transmit) {
    int count = 0;
    status.isProbe = true;
    for (Member member : members) {
      int id = member.id();
      if (isProbed[id]) {
        transmit.accept(id);
      }
      if (id != localId && suspicions.health(id) == Health.UP) {
        candidates[count++] = id;
      }
    }
    status.isProbe = false;
    status.gossip.wrap(encoded, 0, encode(members, encoded));
    for (int sent = 0; sent < FANOUT && count > 0; sent++) {
      int drawn = random.nextInt(count--);
      transmit.accept(candidates[drawn]);
      candidates[drawn] = candidates[count];
    }
    status.gossip.clear();
  }

  /// An entry has four varints (id, incarnation, counter, report length) and the report. Returns the length in bytes.
  private int encode(List<Member> members, MutableDirectBuffer target) {
    reports[localId] = copy(ownReport, 0, suspicions.write(ownReport));
    int offset = 0;
    for (Member member : members) {
      int id = member.id();
      offset += Varint.putInt(target, offset, id);
      offset += Varint.putLong(target, offset, incarnations[id]);
      offset += Varint.putLong(target, offset, counters[id]);
      offset += Varint.putInt(target, offset, reports[id].length);
      target.putBytes(offset, reports[id]);
      offset += reports[id].length;
    }
    return offset;
  }

  /// Takes the newer entries of a peer's table, up to the first malformed one. Returns whether a health changed.
  public boolean merge(ByteRegion received) {
    DirectBuffer table = received.buffer();
    int limit = received.offset() + received.length();
    boolean isChanged = false;
    readOffset = received.offset();
    while (readOffset < limit) {
      int id = (int) read(table, limit, Member.MAX_ID);
      long incarnation = read(table, limit, Long.MAX_VALUE);
      long counter = read(table, limit, Long.MAX_VALUE);
      int reportBytes = (int) read(table, limit, MAX_REPORT_BYTES);
      if (id < 0 || incarnation < 0 || counter < 0 || reportBytes < 0 || reportBytes > limit - readOffset) {
        break;
      }
      boolean isNewer = incarnation == incarnations[id] ? counter > counters[id] : incarnation > incarnations[id];
      if (id != localId && isNewer) {
        incarnations[id] = incarnation;
        counters[id] = counter;
        advancedRounds[id] = counters[localId];
        reports[id] = copy(table, readOffset, reportBytes);
        isChanged |= suspicions.heard(id, table, readOffset, reportBytes);
      }
      readOffset += reportBytes;
    }
    return isChanged;
  }

  /// The next varint; negative if it is truncated or above `max`.
  private long read(DirectBuffer table, int limit, long max) {
    int sizeBytes = Varint.sizeAt(table, readOffset, limit);
    if (sizeBytes < 0) {
      return -1;
    }
    long value = Varint.getLong(table, readOffset);
    readOffset += sizeBytes;
    return value < 0 || value > max ? -1 : value;
  }

  private static byte[] copy(DirectBuffer source, int offset, int lengthBytes) {
    if (lengthBytes == 0) {
      return NO_REPORT;
    }
    byte[] bytes = new byte[lengthBytes];
    source.getBytes(offset, bytes);
    return bytes;
  }
}
