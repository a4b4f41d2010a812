package org.rumbench.bitcask.directory;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.runtime.Invariant;

/// Allocates the blocks of the key directory, outside the heap: runs of 16-byte units in slabs of 64 KiB; a longer
/// block has its own slab.
///
/// ```
///   block                       free run
///   0      4                    0        4       8          12
///  +------+-----------------+  +--------+-------+----------+--------
///  | used | used bytes, pad |  | -units | next  | previous | nothing
///  +------+-----------------+  +--------+-------+----------+--------
/// ```
///
/// A reference is a slab and a unit in it (20 and 12 bits); 0 means none. A block takes exactly the units that its used
/// bytes need. Free runs are kept in one list per length; a request gets one of exactly its length, or a part of a
/// longer one. A new slab is allocated only when little is free in total; before that, a slab with a lot of free space
/// is evacuated: its blocks are packed one after the other into an empty slab, and it becomes the next empty one. So
/// memory is bounded by what blocks use, whatever was added and removed before. Blocks of up to [#SHORT_UNITS] share
/// slabs well; with longer ones, each slab may have as much free space as the longest block takes, up to half of the
/// slab.
///
/// One owner, inside changes of the directory; readers read slabs concurrently. Memory is reused, and never freed while
/// a reader may still access it.
public final class BlockAllocator {
  /// Notified when a block has moved.
  interface Owner {
    void onMoved(int from, int to);
  }

  public static final int UNIT_BYTES = 16;
  static final int HEADER_BYTES = 4;
  static final int SLAB_UNITS = 1 << 12;
  public static final int SLAB_BYTES = SLAB_UNITS * UNIT_BYTES;
  static final int MAXIMUM_SLABS = (1 << 20) - 1;
  /// Slabs that may be needed in addition to those filled by blocks: the one being filled, the empty one, and one for a
  /// longer block before the slab that it replaces is freed.
  private static final int SLABS_TO_SPARE = 3;

  /// For blocks up to this length, one evacuation makes room for another block once a 32nd of all units is free.
  private static final int SHORT_UNITS = SLAB_UNITS / 33;
  /// Evacuating slabs with this much free space is worth the copying even when a block needs several evacuations.
  private static final int FREE_UNITS_WORTH_MOVING = SLAB_UNITS / 8;
  private static final int MOST_EVACUATIONS = 16;
  private static final int UNIT_BITS = 12;
  private static final int NEXT_OFFSET = 4;
  private static final int PREVIOUS_OFFSET = 8;
  private static final int NONE = -1;

  /// The addresses of the slabs: looking an address up here waits for memory one time less than asking the slab's
  /// buffer. An object that is referenced keeps its slabs' memory alive: slabs are only ever added to it, and removing
  /// one creates a new object.
  static final class Slabs {
    private static final UnsafeBuffer NONE_YET = new UnsafeBuffer(new byte[0]);

    private final UnsafeBuffer[] buffers;
    private final long[] addresses;
    private final int[] lengths;

    private Slabs(UnsafeBuffer[] buffers, long[] addresses, int[] lengths) {
      this.buffers = buffers;
      this.addresses = addresses;
      this.lengths = lengths;
    }

    /// The address of a slab. When it is read while slabs are being added, a new slab may still have address 0 or no
    /// length.
    long address(int slab) {
      return slab < addresses.length ? addresses[slab] : 0;
    }

    /// Its length in bytes.
    int lengthBytes(int slab) {
      return slab < lengths.length ? lengths[slab] : 0;
    }

    private void add(int slab, UnsafeBuffer buffer) {
      buffers[slab] = buffer;
      addresses[slab] = buffer.addressOffset();
      lengths[slab] = buffer.capacity();
    }

    private Slabs grown(int length) {
      UnsafeBuffer[] more = Arrays.copyOf(buffers, length);
      Arrays.fill(more, buffers.length, length, NONE_YET);
      return new Slabs(more, Arrays.copyOf(addresses, length), Arrays.copyOf(lengths, length));
    }

    private Slabs without(int slab) {
      Slabs others = grown(buffers.length);
      others.buffers[slab] = NONE_YET;
      others.addresses[slab] = 0;
      others.lengths[slab] = 0;
      return others;
    }
  }

  private final Owner owner;
  private volatile Slabs slabs = new Slabs(new UnsafeBuffer[0], new long[0], new int[0]);
  private int[] freeUnitsOf = new int[0];
  private final int[] firstFree = new int[SLAB_UNITS + 1];
  private final BitSet freeLengths = new BitSet(SLAB_UNITS + 1);
  private final Deque<Integer> goneSlabs = new ArrayDeque<>();
  private int slabCount;
  private int filling = NONE;
  private int fillUnit = SLAB_UNITS;
  private int empty = NONE;
  private int lastEvacuated;
  private int sharedSlabs;
  private long ownSlabBytes;
  private int longestUnits;
  private long liveUnits;
  private long freeUnits;

  /// No memory yet.
  BlockAllocator(Owner owner) {
    this.owner = owner;
  }

  // ---- for any thread

  /// All slabs; their content may change at any time.
  Slabs slabs() {
    return slabs;
  }

  static int slabOf(int reference) {
    return reference >>> UNIT_BITS;
  }

  static int baseOf(int reference) {
    return (reference & (SLAB_UNITS - 1)) * UNIT_BYTES;
  }

  /// Number of units of a block with `usedBytes` bytes.
  static int unitsOf(int usedBytes) {
    return (HEADER_BYTES + usedBytes + UNIT_BYTES - 1) / UNIT_BYTES;
  }

  // ---- for the owner

  public UnsafeBuffer buffer(int reference) {
    return slab(slabOf(reference));
  }

  UnsafeBuffer slab(int index) {
    return slabs.buffers[index];
  }

  int used(int reference) {
    return buffer(reference).getInt(baseOf(reference));
  }

  void setUsed(int reference, int usedBytes) {
    buffer(reference).putInt(baseOf(reference), usedBytes);
  }

  /// Units of all blocks.
  long liveUnits() {
    return liveUnits;
  }

  int slabCount() {
    return slabCount;
  }

  /// Memory held, used or not.
  public long memoryBytes() {
    return (long) sharedSlabs * SLAB_BYTES + ownSlabBytes;
  }

  /// The most that [#memoryBytes] can be when `blocks` blocks have grown by `moreUnits` in all, one of them by at most
  /// `growthUnits`, and up to `sparableUnits` may be free.
  public long memoryBytesWith(long blocks, long moreUnits, long growthUnits, long sparableUnits) {
    long longest = longestUnits + Math.min(moreUnits, growthUnits);
    long sharing = sharedBytes(liveUnits + moreUnits, longest, sparableUnits) + ownSlabBytes;
    if (longest <= SLAB_UNITS) {
      return sharing;
    }
    // A block that gets slabs of its own takes its previous content along.
    long own = (moreUnits + blocks * Math.min(longestUnits, SLAB_UNITS)) * UNIT_BYTES;
    return blocks > 1
        ? sharing + own
        : Math.max(sharing, sharedBytes(liveUnits, longestUnits, sparableUnits) + ownSlabBytes + own);
  }

  private long sharedBytes(long units, long longest, long sparableUnits) {
    return Math.max(sharedSlabs, slabsAt(units, Math.max(sparableUnits, strandedUnits(units, longest)))) * SLAB_BYTES;
  }

  /// Units that may be free although no block fits there, when all blocks together take `units` and the longest takes
  /// `longest`.
  private static long strandedUnits(long units, long longest) {
    if (longest <= SHORT_UNITS) {
      return 0;
    }
    // A slab with more free space than a block needs has room for it; of two slabs that are less than half used, one
    // becomes empty.
    return longest <= SLAB_UNITS / 2 ? units * longest / (SLAB_UNITS - longest) + SLAB_UNITS : units;
  }

  /// Number of slabs that are enough in that case.
  static long slabsAt(long units, long sparableUnits) {
    return (units + sparableUnits + SLAB_UNITS - 1) / SLAB_UNITS + SLABS_TO_SPARE;
  }

  /// Makes room for a block of that length: memory that is free beyond `sparableUnits` is compacted first.
  public void makeRoom(int units, long sparableUnits) {
    if (filling == NONE) {
      fill(addSlab(SLAB_BYTES));
      empty = addSlab(SLAB_BYTES);
    }
    if (units > SLAB_UNITS) {
      return;
    }
    int usefulUnits = Math.min(units, FREE_UNITS_WORTH_MOVING);
    boolean isUseful = true;
    for (int i = 0; i < MOST_EVACUATIONS && isUseful && freeUnits > sparableUnits && !hasRoom(units); i++) {
      isUseful = evacuate(usefulUnits);
    }
    if (!hasRoom(units)) {
      fill(addSlab(SLAB_BYTES));
    }
  }

  private boolean hasRoom(int units) {
    return firstFree[units] != 0 || fillUnit + units <= SLAB_UNITS || freeLengths.nextSetBit(units + 1) >= 0;
  }

  /// A new block, whose content is undefined; the caller has made room for it and must set its used bytes at once.
  public int take(int units) {
    int own = units > SLAB_UNITS ? addSlab(units * UNIT_BYTES) : NONE;
    liveUnits += units;
    longestUnits = Math.max(longestUnits, units);
    if (own != NONE) {
      ownSlabBytes += (long) units * UNIT_BYTES;
      return own << UNIT_BITS;
    }
    if (firstFree[units] != 0) {
      int found = firstFree[units];
      unlink(found);
      return found;
    }
    if (fillUnit + units <= SLAB_UNITS) {
      return takeNext(units);
    }
    int longer = freeLengths.nextSetBit(units + 1);
    Invariant.check(longer > 0, "room is made before a block is taken");
    int cut = firstFree[longer];
    unlink(cut);
    link(cut + units, longer - units);
    return cut;
  }

  private int takeNext(int units) {
    int reference = (filling << UNIT_BITS) | fillUnit;
    fillUnit += units;
    return reference;
  }

  /// Frees a block of that many units.
  void give(int reference, int units) {
    liveUnits -= units;
    if (units <= SLAB_UNITS) {
      link(reference, units);
      return;
    }
    // A reader that still uses the old slabs keeps their memory alive.
    ownSlabBytes -= (long) units * UNIT_BYTES;
    slabs = slabs.without(slabOf(reference));
    goneSlabs.add(slabOf(reference));
  }

  /// A block that shares its slab no longer needs some units at its end.
  void shrink(int reference, int fromUnits, int toUnits) {
    if (toUnits < fromUnits) {
      liveUnits -= fromUnits - toUnits;
      link(reference + toUnits, fromUnits - toUnits);
    }
  }

  private int addSlab(int bytes) {
    UnsafeBuffer slab = new UnsafeBuffer(ByteBuffer.allocateDirect(bytes));
    boolean isShared = bytes == SLAB_BYTES;
    sharedSlabs += isShared ? 1 : 0;
    Integer gone = goneSlabs.poll();
    int index = gone == null ? slabCount++ : gone;
    Invariant.check(index <= MAXIMUM_SLABS, "a reference tells all slabs apart", index, MAXIMUM_SLABS);
    Slabs present = slabs;
    if (index >= present.buffers.length) {
      present = present.grown(index + 1 + index / 8);
      freeUnitsOf = Arrays.copyOf(freeUnitsOf, present.buffers.length);
    }
    present.add(index, slab);
    slabs = present;
    return index;
  }

  /// From now on, blocks are allocated in this slab, which is empty.
  private void fill(int slab) {
    if (filling != NONE && fillUnit < SLAB_UNITS) {
      link((filling << UNIT_BITS) | fillUnit, SLAB_UNITS - fillUnit);
    }
    filling = slab;
    fillUnit = firstUnit(slab);
  }

  /// Reference 0 is never used for a block.
  private static int firstUnit(int slab) {
    return slab == 0 ? 1 : 0;
  }

  // ---- free runs

  private void link(int reference, int units) {
    UnsafeBuffer buffer = buffer(reference);
    int base = baseOf(reference);
    int next = firstFree[units];
    buffer.putInt(base, -units);
    buffer.putInt(base + NEXT_OFFSET, next);
    buffer.putInt(base + PREVIOUS_OFFSET, 0);
    if (next != 0) {
      buffer(next).putInt(baseOf(next) + PREVIOUS_OFFSET, reference);
    }
    firstFree[units] = reference;
    freeLengths.set(units);
    freeUnits += units;
    freeUnitsOf[slabOf(reference)] += units;
  }

  private void unlink(int reference) {
    UnsafeBuffer buffer = buffer(reference);
    int base = baseOf(reference);
    int units = -buffer.getInt(base);
    int next = buffer.getInt(base + NEXT_OFFSET);
    int previous = buffer.getInt(base + PREVIOUS_OFFSET);
    if (next != 0) {
      buffer(next).putInt(baseOf(next) + PREVIOUS_OFFSET, previous);
    }
    if (previous != 0) {
      buffer(previous).putInt(baseOf(previous) + NEXT_OFFSET, next);
    } else {
      firstFree[units] = next;
      if (next == 0) {
        freeLengths.clear(units);
      }
    }
    freeUnits -= units;
    freeUnitsOf[slabOf(reference)] -= units;
  }

  // ---- gathering

  /// Moves the blocks of a slab into the slab being filled, and then into the empty one. Chooses a slab that has at
  /// least `usefulUnits` free and much more free space than the average. False when there is none.
  private boolean evacuate(int usefulUnits) {
    int source = freeSlab(Math.max(usefulUnits, (int) (2 * freeUnits / slabCount)));
    if (source == NONE || freeUnitsOf[source] < usefulUnits) {
      return false;
    }
    UnsafeBuffer buffer = slab(source);
    int units;
    for (int unit = firstUnit(source); unit < SLAB_UNITS; unit += units) {
      int reference = (source << UNIT_BITS) | unit;
      int used = buffer.getInt(unit * UNIT_BYTES);
      units = used < 0 ? -used : unitsOf(used);
      if (used < 0) {
        unlink(reference);
      } else {
        move(reference, units);
      }
    }
    Invariant.check(freeUnitsOf[source] == 0, "all of an evacuated slab was seen");
    Invariant.check(empty == NONE || empty != source, "a slab is not evacuated into itself");
    if (empty == NONE) {
      empty = source;
    } else {
      // The slab being filled had room for all of it: now there are two empty slabs, and the older one is filled next.
      fill(empty);
      empty = source;
    }
    return true;
  }

  /// The next slab with that much free space, or the one with the most.
  private int freeSlab(int units) {
    int freest = NONE;
    for (int i = 0; i < slabCount; i++) {
      int slab = (lastEvacuated + 1 + i) % slabCount;
      if (slab == filling || slab == empty) {
        continue;
      }
      if (freest == NONE || freeUnitsOf[slab] > freeUnitsOf[freest]) {
        freest = slab;
      }
      if (freeUnitsOf[slab] >= units) {
        break;
      }
    }
    lastEvacuated = freest == NONE ? lastEvacuated : freest;
    return freest;
  }

  private void move(int from, int units) {
    if (fillUnit + units > SLAB_UNITS) {
      Invariant.check(empty != NONE, "what a slab held fits the end of another and an empty one");
      fill(empty);
      empty = NONE;
    }
    int to = takeNext(units);
    buffer(to).putBytes(baseOf(to), buffer(from), baseOf(from), units * UNIT_BYTES);
    owner.onMoved(from, to);
  }
}
