package org.rumbench.workload;

import java.util.Arrays;
import java.util.BitSet;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;
import org.rumbench.workload.generator.LoadSequence;

/// Finds reads that returned less than this driver had been acknowledged before they began, and updates that were lost.
///
/// A stored value says which operation wrote it. A read is stale when a write of its record had been acknowledged before
/// the read began, and that write had itself begun after the one that the read returned was acknowledged. It is stale too
/// when it finds nothing where a record certainly is. Of writes that overlap either may be the last, so that what returns
/// one of them is not stale.
///
/// An update that reads a record and puts it back changed is lost when another one has read the same value and replaced it:
/// neither knows what the other did.
///
/// Not judged are reads that return a write of unknown outcome or one that was under way for most of [#RECENT] operations,
/// and records with a field of less than 16 bytes. The order of the latest [#RECENT] operations is known; an older write
/// comes before a younger one unless they overlapped. A field that was updated alone stands beside fields of earlier writes:
/// the one that began last has written the record. Where several drivers share the load nothing is judged, because none
/// knows what the others were acknowledged; client threads have [ThreadReads] instead.
///
/// Costs 8 bytes of heap a record and 2 MiB. One owner.
final class StaleReads {
  /// Operations whose order is kept.
  static final int RECENT = 1 << 16;

  private static final int MASK = RECENT - 1;
  private static final long UNDER_WAY = Long.MAX_VALUE;
  private static final long NONE = Long.MIN_VALUE;
  private static final long LOADED = -1;

  private final RecordCodec codec;
  private final FieldVersions versions;
  private final boolean isAlone;
  /// Which write has a place, by its number among this driver's operations; then the events of its begin and its end, and
  /// the time of its end.
  private final long[] owners;
  private final long[] begun;
  private final long[] ended;
  private final long[] endedNanos;
  private final LongHashSet unordered = new LongHashSet();
  /// Writes that began so long after their operation that their order is not kept.
  private final LongHashSet late = new LongHashSet();
  /// By record the acknowledged write that began last: twice its number, one more if it overlapped others.
  private long[] newest;
  private long latest;
  private long events;
  /// Whether an update that read a recent write has replaced it; for what was loaded, by record.
  private final boolean[] isReplaced;
  private final BitSet replacedLoads = new BitSet();
  private long reads;
  private long stale;
  private long lostUpdates;
  private long[] readsSince = new long[Staleness.STEPS];
  private long[] staleSince = new long[Staleness.STEPS];

  /// What was known when a request of an operation began.
  static final class Before {
    private long newest;
    private long latest;
    private long sinceNanos;
    private boolean isOnlyOne;
    /// Whether the read has been judged, and was stale.
    boolean isJudged;
    boolean isStale;
    /// The write whose value an update has read, to put it back with a field changed; [#NONE] if it has read none.
    private long base;
  }

  private enum Verdict {
    FRESH,
    STALE,
    UNKNOWN
  }

  StaleReads(RecordCodec codec, FieldVersions versions, long records, boolean isAlone) {
    this.codec = codec;
    this.versions = versions;
    this.isAlone = isAlone;
    int places = isAlone ? RECENT : 0;
    this.owners = new long[places];
    this.begun = new long[places];
    this.ended = new long[places];
    this.endedNanos = new long[places];
    this.isReplaced = new boolean[places];
    Arrays.fill(owners, NONE);
    this.newest = new long[isAlone ? Math.clamp(records, 16, Integer.MAX_VALUE - 64) : 0];
    Arrays.fill(newest, NONE);
  }

  /// The stream position of the acknowledged write of a loaded record that began last.
  long latestWrite(int record) {
    return newest[record] == NONE ? LoadSequence.positionOf(record) : newest[record] >> 1;
  }

  /// Tells client threads that continue this driver the last write of each record, where that is certain.
  void passOn(SharedRecords shared) {
    if (!unordered.isEmpty() || !late.isEmpty()) {
      return;
    }
    for (int record = 0; record < newest.length; record++) {
      if (newest[record] != NONE && newest[record] % 2 == 0) {
        shared.onWriteBegun(record, newest[record] >> 1);
        shared.onWriteEnded(record, true);
      }
    }
  }

  /// An operation starts: it has read nothing yet.
  void onStarted(Operation operation) {
    operation.before.base = NONE;
  }

  /// A write is about to be submitted; `isOnlyOne` when no other write of its record is under way.
  void onWriteBegun(Operation operation, boolean isOnlyOne) {
    if (operation.index < 0 || !isAlone) {
      return;
    }
    long number = issued(operation);
    if (latest - number > RECENT / 2) {
      late.add(number);
      return;
    }
    int place = placeOf(number);
    if (ended[place] == UNDER_WAY) {
      unordered.add(owners[place]);
    }
    owners[place] = number;
    isReplaced[place] = false;
    begun[place] = ++events;
    ended[place] = UNDER_WAY;
    operation.before.isOnlyOne = isOnlyOne;
  }

  /// A write ended with `effect`.
  void onWriteEnded(Operation operation, OperationOutcome.Effect effect, long nanos) {
    if (operation.index < 0 || !isAlone) {
      return;
    }
    long number = operation.index;
    if (effect == OperationOutcome.Effect.APPLIED) {
      replace(operation);
    }
    int place = placeOf(number);
    if (owners[place] == number) {
      ended[place] = ++events;
      endedNanos[place] = nanos;
    }
    if (effect == OperationOutcome.Effect.UNKNOWN || owners[place] != number || latest - number > RECENT / 2) {
      unordered.add(number);
    } else if (effect == OperationOutcome.Effect.APPLIED) {
      // This test saves three cache misses where writes do not overlap.
      boolean hasBegunLast = begun[place] == events - 1;
      for (int i = 0; i < operation.recordCount; i++) {
        int index = indexOf(operation.keyNumber + i);
        if (hasBegunLast || !isRecent(newest[index] >> 1) || begun[placeOf(newest[index] >> 1)] < begun[place]) {
          newest[index] = 2 * number + (operation.before.isOnlyOne ? 0 : 1);
        }
      }
    }
  }

  /// An update was acknowledged. If another one that had read the same value was, too, one of the two is lost.
  private void replace(Operation operation) {
    long base = operation.before.base;
    if (base == LOADED) {
      int record = Math.toIntExact(operation.keyNumber);
      lostUpdates += replacedLoads.get(record) ? 1 : 0;
      replacedLoads.set(record);
    } else if (isRecent(base)) {
      lostUpdates += isReplaced[placeOf(base)] ? 1 : 0;
      isReplaced[placeOf(base)] = true;
    }
  }

  /// A read is about to be submitted.
  void onReadBegun(Operation operation, long nanos) {
    if (!isAlone) {
      return;
    }
    issued(operation);
    Before before = operation.before;
    before.isJudged = false;
    before.latest = latest;
    before.newest = operation.keyNumber < newest.length ? newest[(int) operation.keyNumber] : NONE;
    long last = before.newest >> 1;
    before.sinceNanos = isRecent(last) ? nanos - endedNanos[placeOf(last)] : NONE;
  }

  /// A read has returned an intact value.
  void onValue(Operation operation) {
    Verdict verdict = isAlone ? judge(operation.value(), operation.valueLength, operation.before) : Verdict.UNKNOWN;
    if (verdict != Verdict.UNKNOWN) {
      count(operation.before, verdict == Verdict.STALE);
    }
  }

  /// A read has found nothing where a record certainly was when it began.
  void onMissing(Operation operation) {
    if (isAlone) {
      count(operation.before, true);
    }
  }

  /// A scan has returned a record whose delete was acknowledged before it began.
  void onDeletedRow() {
    reads++;
    stale++;
  }

  /// What was counted since the last call.
  Staleness take() {
    Staleness taken = new Staleness(reads, stale, lostUpdates, readsSince, staleSince);
    lostUpdates = 0;
    reads = 0;
    stale = 0;
    readsSince = new long[Staleness.STEPS];
    staleSince = new long[Staleness.STEPS];
    return taken;
  }

  private void count(Before before, boolean isStale) {
    before.isJudged = true;
    before.isStale = isStale;
    int one = isStale ? 1 : 0;
    reads++;
    stale += one;
    if (before.sinceNanos >= 0) {
      int step = Staleness.stepOf(before.sinceNanos);
      readsSince[step]++;
      staleSince[step] += one;
    }
  }

  private Verdict judge(DirectBuffer value, int valueLength, Before before) {
    long last = before.newest >> 1;
    long writer = NONE;
    boolean hasLast = false;
    int position = codec.headerBytes();
    for (int field = 0; field < codec.fieldCount(); field++) {
      int length = codec.lengthOf(value, 0, valueLength, field);
      if (length < FieldContent.HEADER_BYTES) {
        return Verdict.UNKNOWN;
      }
      long number = versions.operationOf(FieldContent.versionIn(value, position), field);
      position += length;
      if (number < 0) {
        continue;
      }
      if (number > latest || late.contains(number)) {
        return Verdict.UNKNOWN;
      }
      hasLast |= number == last;
      writer = writer == NONE ? number : later(writer, number);
    }
    before.base = writer == NONE ? LOADED : writer;
    if (writer != NONE && unordered.contains(writer)) {
      return Verdict.UNKNOWN;
    }
    if (before.newest == NONE || hasLast) {
      return Verdict.FRESH;
    }
    if (writer == NONE) {
      return Verdict.STALE;
    }
    if (isRecent(writer)) {
      return isRecent(last) && ended[placeOf(writer)] < begun[placeOf(last)] ? Verdict.STALE : Verdict.FRESH;
    }
    boolean isStillUnderWay = owners[placeOf(writer)] == writer && ended[placeOf(writer)] == UNDER_WAY;
    boolean hasOverlapped = before.newest % 2 != 0;
    return isStillUnderWay || hasOverlapped || latest - before.latest > RECENT / 2 ? Verdict.UNKNOWN : Verdict.STALE;
  }

  /// Which of two writes began later; of old ones, which has the greater number.
  private long later(long left, long right) {
    if (isRecent(left) && isRecent(right)) {
      return begun[placeOf(left)] > begun[placeOf(right)] ? left : right;
    }
    return Math.max(left, right);
  }

  private static int placeOf(long number) {
    return (int) number & MASK;
  }

  private boolean isRecent(long number) {
    return number >= 0 && latest - number < RECENT && owners[placeOf(number)] == number;
  }

  private long issued(Operation operation) {
    long number = operation.index;
    latest = Math.max(latest, number);
    return number;
  }

  private int indexOf(long record) {
    int index = Math.toIntExact(record);
    if (index >= newest.length) {
      int before = newest.length;
      newest = Arrays.copyOf(newest, (int) Math.min(Integer.MAX_VALUE - 64, Math.max(index + 1L, before * 3L / 2)));
      Arrays.fill(newest, before, newest.length, NONE);
    }
    return index;
  }
}
