package org.rumbench.bitcask.directory;

import static org.rumbench.bitcask.directory.KeyEntryDescriptor.KEY_OFFSET;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.ref.Reference;
import java.util.ArrayList;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.UnsafeApi;
import org.agrona.collections.ArrayListUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.coding.KeyOrder;
import org.rumbench.coding.LinearHash;
import org.rumbench.runtime.Invariant;

/// All keys of a store with the position of their newest record, outside the heap, tombstones included.
///
/// A linear hash table ([LinearHash]) whose buckets hold eight keys on average: the table grows one bucket at a time,
/// so its size always matches the number of keys, and it never stops to rehash. The entries of a bucket
/// ([KeyEntryDescriptor]) follow each other in one block ([BlockAllocator]). A look-up gets the block from the table
/// and scans its entries in a way that lets the processor read the next one before it has finished the current one. A
/// block that grows is moved, so each change looks its entries up again. An entry also counts the other records of its
/// key in all segments ([#others]): those are what a deletion still hides.
///
/// **Memory** is described in [KeyMemoryUse].
///
/// **Threads.** Changes are made under `lock` between [#beginChange] and [#endChange]. [#find] takes no lock: it copies
/// an entry and accepts the copy only when the stamp has not changed (I1: the stamp is odd while anything changes). All
/// changes between one begin and end therefore become visible together. Memory is reused, but never freed while it may
/// still be read, so a reader that loses the race reads invalid data and discards it (I2: it never reads outside a
/// slab).
///
/// **Captures** see the directory as it was when they were opened: before a bucket changes, each open capture that
/// still needs it saves it (I3), and no bucket is split while one is open.
public final class KeyDirectory implements BlockAllocator.Owner {
  /// Is called to save buckets before they change, under the lock.
  public interface Capture {
    void beforeChange(int bucket);
  }

  /// Keys in a bucket, on average.
  static final int KEYS_PER_BUCKET = 8;
  /// The most memory that references to entries can address.
  public static final long MAX_BYTES = (long) BlockAllocator.MAXIMUM_SLABS * BlockAllocator.SLAB_BYTES;
  private static final int INITIAL_BUCKETS = 8;
  private static final int OPTIMISTIC_ATTEMPTS = 16;
  private static final VarHandle STAMP;

  static {
    try {
      STAMP = MethodHandles.lookup().findVarHandle(KeyDirectory.class, "stamp", long.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private final Object lock;
  private final BlockAllocator memory = new BlockAllocator(this);
  private final ExpandableArrayBuffer divided = new ExpandableArrayBuffer();
  private final BucketTable buckets = new BucketTable(INITIAL_BUCKETS);
  private final KeyMemoryUse room;
  private final ArrayList<Capture> captures = new ArrayList<>();
  private int tombstoneCount;

  @SuppressWarnings("unused") // through STAMP
  private long stamp;

  /// An empty directory; `lock` guards every change.
  public KeyDirectory(Object lock) {
    this(lock, BlockAllocator.MAXIMUM_SLABS);
  }

  /// An empty directory of at most `maximumSlabs` slabs.
  public KeyDirectory(Object lock, int maximumSlabs) {
    this.lock = lock;
    this.room = new KeyMemoryUse(memory, buckets, maximumSlabs);
  }

  /// A hash of a key; equal in every run.
  public static int hash(DirectBuffer key, int offset, int length) {
    long h = length * 0x9E3779B97F4A7C15L;
    int i = 0;
    for (; i + Long.BYTES <= length; i += Long.BYTES) {
      h = (h ^ key.getLong(offset + i)) * 0xBF58476D1CE4E5B9L;
      h ^= h >>> 29;
    }
    long tail = 0;
    for (; i < length; i++) {
      tail = (tail << 8) | (key.getByte(offset + i) & 0xff);
    }
    h = (h ^ tail) * 0x94D049BB133111EBL;
    h ^= h >>> 32;
    h *= 0xBF58476D1CE4E5B9L;
    return (int) (h >>> 32);
  }

  /// Copies the entry of a key to `target`; false when there is none. Any thread, no lock held.
  public boolean find(int hash, DirectBuffer key, int offset, int length, KeyLocation target) {
    for (int attempt = 0; attempt < OPTIMISTIC_ATTEMPTS; attempt++) {
      long before = (long) STAMP.getAcquire(this);
      if ((before & 1) != 0) {
        continue;
      }
      boolean isFound = look(hash, key, offset, length, target);
      VarHandle.acquireFence();
      if ((long) STAMP.getOpaque(this) == before) {
        return isFound;
      }
    }
    synchronized (lock) {
      return look(hash, key, offset, length, target);
    }
  }

  private boolean look(int hash, DirectBuffer key, int offset, int length, KeyLocation target) {
    BlockAllocator.Slabs slabs = memory.slabs();
    try {
      long reference = locate(slabs, hash, key, offset, length);
      if (reference == 0) {
        return false;
      }
      KeyEntry.decode(null, slabs.address((int) (reference >>> Integer.SIZE)) + (int) reference, target);
      return true;
    } finally {
      Reference.reachabilityFence(slabs);
    }
  }

  /// Position of a key's entry, valid until anything is inserted or removed: its slab, and its offset there; 0 for
  /// none. Call under the lock.
  public long locate(int hash, DirectBuffer key, int offset, int length) {
    return locate(memory.slabs(), hash, key, offset, length);
  }

  /// The same in `slabs`. During a concurrent change the answer may be wrong, but it is always a position inside a
  /// slab.
  private long locate(BlockAllocator.Slabs slabs, int hash, DirectBuffer key, int offset, int length) {
    int block = buckets.block(buckets.of(hash));
    int slab = BlockAllocator.slabOf(block);
    long start = slabs.address(slab);
    int at = BlockAllocator.baseOf(block) + BlockAllocator.HEADER_BYTES;
    int slabLength = slabs.lengthBytes(slab);
    if (block == 0 || start == 0 || at > slabLength) {
      return 0;
    }
    long end = Math.min(slabLength, (long) at + UnsafeApi.getInt(start + at - BlockAllocator.HEADER_BYTES));
    while (at + KEY_OFFSET <= end) {
      int keyLength = KeyEntry.keyLength(null, start + at);
      if (keyLength != length) {
        at += KEY_OFFSET + keyLength;
        continue;
      }
      // Not computed from the data just read: so the processor need not wait for it before it reads the next entry.
      int next = at + KEY_OFFSET + length;
      if (next <= end && KeyOrder.isEqual(null, start + at + KEY_OFFSET, key, offset, length)) {
        return ((long) slab << Integer.SIZE) | at;
      }
      at = next;
    }
    return 0;
  }

  /// The block of a hash's bucket, 0 for none. Under the lock.
  int block(int hash) {
    return buckets.block(buckets.of(hash));
  }

  /// The block of the bucket that will be divided by the split after the next `ahead` splits; 0 for none. Call under
  /// the lock.
  int blockToSplit(int ahead) {
    return buckets.block(LinearHash.dividedBy(buckets.count() + ahead));
  }

  /// Bytes of the entries in a block. Under the lock.
  int used(int block) {
    return memory.used(block);
  }

  /// One byte of a block. Under the lock.
  byte byteAt(int block, int index) {
    return memory.buffer(block).getByte(BlockAllocator.baseOf(block) + index);
  }

  /// Number of splits that inserting `count` keys causes. Call under the lock.
  int splitsFor(int count) {
    return Math.clamp((room.entryCount() + count) / KEYS_PER_BUCKET - buckets.count(), 0, count);
  }

  /// Copies the entry at `reference`. Under the lock.
  public void read(long reference, KeyLocation target) {
    KeyEntry.decode(bufferOf(reference), (int) reference, target);
  }

  /// Number of records of its key in addition to the one that an entry points to; [KeyEntryDescriptor#MANY_OTHERS]
  /// means that many or more. Call under the lock.
  public int others(long reference) {
    return KeyEntry.others(bufferOf(reference), (int) reference);
  }

  /// Counts one more record of the key; returns how many there were. Call under the lock.
  public int addOther(long reference) {
    int count = others(reference);
    if (count < KeyEntryDescriptor.MANY_OTHERS) {
      KeyEntry.writeOthers(bufferOf(reference), (int) reference, count + 1);
    }
    return count;
  }

  /// Counts one record less; returns how many are left. Once the count has reached its maximum, it stays there. Call
  /// under the lock.
  public int removeOther(long reference) {
    int count = others(reference);
    Invariant.check(count > 0, "a record that goes was counted");
    if (count == KeyEntryDescriptor.MANY_OTHERS) {
      return count;
    }
    KeyEntry.writeOthers(bufferOf(reference), (int) reference, count - 1);
    return count - 1;
  }

  private UnsafeBuffer bufferOf(long reference) {
    return memory.slab((int) (reference >>> Integer.SIZE));
  }

  /// Makes the stamp odd, so that readers wait or try again. Call under the lock.
  public void beginChange() {
    STAMP.setOpaque(this, (long) STAMP.getOpaque(this) + 1);
    VarHandle.fullFence();
  }

  /// Makes every change since [#beginChange] visible at once. Pairs with the acquire in [#find].
  public void endChange() {
    STAMP.setRelease(this, (long) STAMP.getOpaque(this) + 1);
  }

  /// Creates the buckets for that many keys while there are none yet, so that they need not be split later. Call inside
  /// a change.
  public void expect(long entries) {
    if (room.entryCount() == 0) {
      buckets.growEmpty((int) Math.min(entries / KEYS_PER_BUCKET, Integer.MAX_VALUE / KEYS_PER_BUCKET));
    }
  }

  /// Adds a key that [#locate] did not find. Inside a change.
  public void insert(int hash, DirectBuffer key, int offset, int length, KeyLocation location) {
    int bucket = buckets.of(hash);
    saveForCaptures(bucket);
    int used = usedOf(bucket);
    int block = lengthened(bucket, used, used + KEY_OFFSET + length);
    UnsafeBuffer buffer = memory.buffer(block);
    int at = BlockAllocator.baseOf(block) + BlockAllocator.HEADER_BYTES + used;
    buffer.putShort(at + KeyEntryDescriptor.KEY_LENGTH_OFFSET, (short) length);
    buffer.putBytes(at + KEY_OFFSET, key, offset, length);
    KeyEntry.write(buffer, at, location, 0);
    room.entered(length);
    if (location.isTombstone()) {
      tombstoneCount++;
    }
    for (int i = 0; i < 4 && room.entryCount() > buckets.count() * (long) KEYS_PER_BUCKET && captures.isEmpty(); i++) {
      split();
    }
  }

  private int usedOf(int bucket) {
    int block = buckets.block(bucket);
    return block == 0 ? 0 : memory.used(block);
  }

  /// The block of a bucket that has `used` bytes and needs `wanted` from now on: it is moved when it needs more units.
  private int lengthened(int bucket, int used, int wanted) {
    int units = BlockAllocator.unitsOf(wanted);
    if (buckets.block(bucket) != 0 && BlockAllocator.unitsOf(used) == units) {
      memory.setUsed(buckets.block(bucket), wanted);
      return buckets.block(bucket);
    }
    memory.makeRoom(units, room.sparableUnits());
    int old = buckets.block(bucket);
    int block = memory.take(units);
    memory.setUsed(block, wanted);
    if (old != 0) {
      copyEntries(old, 0, block, 0, used);
      memory.give(old, BlockAllocator.unitsOf(used));
    }
    buckets.setBlock(bucket, block);
    return block;
  }

  private void copyEntries(int from, int fromIndex, int to, int toIndex, int length) {
    memory.buffer(to).putBytes(
        BlockAllocator.baseOf(to) + BlockAllocator.HEADER_BYTES + toIndex,
        memory.buffer(from),
        BlockAllocator.baseOf(from) + BlockAllocator.HEADER_BYTES + fromIndex,
        length);
  }

  /// Makes the entry point to another record; its count of others stays the same. Call inside a change.
  public void update(int hash, long reference, KeyLocation location) {
    saveForCaptures(buckets.of(hash));
    UnsafeBuffer buffer = bufferOf(reference);
    int at = (int) reference;
    boolean wasTombstone = isTombstone(buffer, at);
    tombstoneCount += (location.isTombstone() ? 1 : 0) - (wasTombstone ? 1 : 0);
    KeyEntry.write(buffer, at, location, KeyEntry.others(buffer, at));
  }

  private static boolean isTombstone(UnsafeBuffer buffer, int at) {
    return (buffer.getInt(at + KeyEntryDescriptor.LENGTH_OFFSET) & KeyEntryDescriptor.FLAG_TOMBSTONE) != 0;
  }

  /// Removes a key. Call inside a change.
  public void remove(int hash, long reference) {
    int bucket = buckets.of(hash);
    saveForCaptures(bucket);
    int block = buckets.block(bucket);
    int used = memory.used(block);
    UnsafeBuffer buffer = memory.buffer(block);
    int at = (int) reference;
    tombstoneCount -= isTombstone(buffer, at) ? 1 : 0;
    room.left(KeyEntry.keyLength(buffer, at));
    int length = KEY_OFFSET + KeyEntry.keyLength(buffer, at);
    int index = at - BlockAllocator.baseOf(block) - BlockAllocator.HEADER_BYTES;
    copyEntries(block, index + length, block, index, used - index - length);
    shorten(bucket, used, used - length);
  }

  /// Reduces the block of a bucket from `used` to `left` bytes.
  private void shorten(int bucket, int used, int left) {
    int units = BlockAllocator.unitsOf(used);
    int unitsLeft = BlockAllocator.unitsOf(left);
    int block = buckets.block(bucket);
    if (left == 0) {
      memory.give(block, units);
      buckets.setBlock(bucket, 0);
    } else if (units > BlockAllocator.SLAB_UNITS && unitsLeft < units) {
      memory.makeRoom(unitsLeft, room.sparableUnits());
      int shorter = memory.take(unitsLeft);
      memory.setUsed(shorter, left);
      copyEntries(block, 0, shorter, 0, left);
      memory.give(block, units);
      buckets.setBlock(bucket, shorter);
    } else {
      memory.setUsed(block, left);
      memory.shrink(block, units, unitsLeft);
    }
  }

  private void split() {
    int made = buckets.count();
    buckets.prepareNext();
    int source = LinearHash.dividedBy(made);
    // Entries are taken out only after there is room for them elsewhere.
    memory.makeRoom(BlockAllocator.unitsOf(usedOf(source)), room.sparableUnits());
    int moving = takeMoving(source, made);
    if (moving > 0) {
      int block = lengthened(made, 0, moving);
      memory.buffer(block).putBytes(
          BlockAllocator.baseOf(block) + BlockAllocator.HEADER_BYTES, divided, 0, moving);
    }
    buckets.addNext();
  }

  /// Moves the entries of a bucket that belong to the bucket being created to `divided`; returns their length.
  private int takeMoving(int source, int made) {
    int block = buckets.block(source);
    int used = usedOf(source);
    int stayed = 0;
    int moved = 0;
    int length;
    for (int index = 0; index < used; index += length) {
      UnsafeBuffer buffer = memory.buffer(block);
      int at = BlockAllocator.baseOf(block) + BlockAllocator.HEADER_BYTES + index;
      int keyLength = KeyEntry.keyLength(buffer, at);
      length = KEY_OFFSET + keyLength;
      if (LinearHash.bucketOf(hash(buffer, at + KEY_OFFSET, keyLength), made + 1) == made) {
        divided.putBytes(moved, buffer, at, length);
        moved += length;
      } else {
        if (stayed < index) {
          copyEntries(block, index, block, stayed, length);
        }
        stayed += length;
      }
    }
    if (moved > 0) {
      shorten(source, used, stayed);
    }
    return moved;
  }

  @Override
  public void onMoved(int from, int to) {
    UnsafeBuffer buffer = memory.buffer(to);
    int at = BlockAllocator.baseOf(to) + BlockAllocator.HEADER_BYTES;
    int bucket = buckets.of(hash(buffer, at + KEY_OFFSET, KeyEntry.keyLength(buffer, at)));
    Invariant.check(buckets.block(bucket) == from, "a block is that of its keys' bucket", buckets.block(bucket), from);
    buckets.setBlock(bucket, to);
  }

  /// Starts to notify `capture` of changes. Call under the lock.
  public void openCapture(Capture capture) {
    captures.add(capture);
  }

  /// Ends these notifications. Call under the lock.
  public void closeCapture(Capture capture) {
    int index = captures.indexOf(capture);
    if (index >= 0) {
      ArrayListUtil.fastUnorderedRemove(captures, index);
    }
  }

  private void saveForCaptures(int bucket) {
    for (int i = 0; i < captures.size(); i++) {
      captures.get(i).beforeChange(bucket);
    }
  }

  /// Copies the entries of a bucket, back to back as they are in memory, to the start of `target`; returns their
  /// length. Call under the lock.
  public int copyBucket(int bucket, ExpandableArrayBuffer target) {
    int block = buckets.block(bucket);
    if (block == 0) {
      return 0;
    }
    int used = memory.used(block);
    target.putBytes(0, memory.buffer(block), BlockAllocator.baseOf(block) + BlockAllocator.HEADER_BYTES, used);
    return used;
  }

  /// Number of buckets. Under the lock, or while a capture is open.
  public int bucketCount() {
    return buckets.count();
  }

  /// Number of known keys, tombstones included. Call under the lock.
  public int entryCount() {
    return room.entryCount();
  }

  /// Number of keys known as deleted. Call under the lock.
  public int tombstoneCount() {
    return tombstoneCount;
  }

  /// Memory that the keys use and may use. Call under the lock, except where its methods say otherwise.
  public KeyMemoryUse room() {
    return room;
  }
}
