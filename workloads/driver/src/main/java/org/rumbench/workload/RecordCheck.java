package org.rumbench.workload;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/// Checks that what reads return was written by this workload under that very key; counts what was not.
///
/// Every byte of every field is computed again from its first sixteen. Rows of a scan must also come in ascending
/// order, start at the key asked for, and be no more than asked for. One owner.
final class RecordCheck implements RowVisitor {
  private final RecordCodec codec;
  private final FieldContent content;
  private long checkedValues;
  private long wrongValues;
  private @Nullable Sample sample;
  private @Nullable RestoredWrites restored;

  /// An intact record with its key.
  private record Sample(DirectBuffer key, DirectBuffer value) {}

  RecordCheck(RecordCodec codec, FieldContent content) {
    this.codec = codec;
    this.content = content;
  }

  void watch(RestoredWrites writes) {
    restored = writes;
  }

  /// Watches the restored writes of the check that it continues, if there are any.
  void continueAfter(RecordCheck single) {
    restored = single.restored;
  }

  /// A read did not find a record that certainly exists.
  void onMissing(long record) {
    if (restored != null) {
      restored.onMissing(record);
    }
  }

  /// Values checked.
  long checkedValues() {
    return checkedValues;
  }

  /// Values that do not belong to their key, are damaged, or come out of order.
  long wrongValues() {
    return wrongValues;
  }

  /// Starts counting again from zero.
  void reset() {
    checkedValues = 0;
    wrongValues = 0;
  }

  /// Checks the answer of a GET; returns whether it is right.
  boolean checkValue(Operation operation) {
    return check(operation.key(), 0, operation.keyLength, operation.value(), 0, operation.valueLength, true);
  }

  /// Does the work of [#checkValue] on an intact record, in place of the filler that the floor's engine has answered.
  /// Counts nothing.
  void rehearse(Operation operation) {
    Sample record = sample;
    if (record == null) {
      record = sampleLike(operation);
      sample = record;
    }
    if (!isIntact(record.key, 0, record.key.capacity(), record.value, 0, record.value.capacity())) {
      throw new IllegalStateException("the sample record fails its check");
    }
  }

  private Sample sampleLike(Operation operation) {
    UnsafeBuffer key = new UnsafeBuffer(new byte[operation.keyLength]);
    long keyHash = content.keyHash(key, 0, key.capacity());
    int fieldBytes = codec.maxFieldBytes(operation.valueLength);
    UnsafeBuffer value = new UnsafeBuffer(new byte[codec.headerBytes() + codec.fieldCount() * fieldBytes]);
    int position = codec.begin(value);
    for (int field = 0; field < codec.fieldCount(); field++) {
      content.write(value, position, fieldBytes, keyHash, codec.tagOf(field, fieldBytes), 1);
      codec.noteLength(value, field, fieldBytes);
      position += fieldBytes;
    }
    return new Sample(key, value);
  }

  @Override
  public void onRow(
      Operation operation,
      DirectBuffer key,
      int keyOffset,
      int keyLength,
      DirectBuffer value,
      int valueOffset,
      int valueLength) {
    boolean isInOrder;
    if (operation.rowCount == 0) {
      isInOrder = compare(operation.key(), 0, operation.keyLength, key, keyOffset, keyLength) <= 0;
    } else {
      isInOrder = compare(operation.lastRowKey, 0, operation.lastRowKeyLength, key, keyOffset, keyLength) < 0;
    }
    check(
        key, keyOffset, keyLength, value, valueOffset, valueLength,
        isInOrder && operation.rowCount < operation.scanLimit);
  }

  private boolean check(
      DirectBuffer key, int keyOffset, int keyLength, DirectBuffer value, int valueOffset, int valueLength,
      boolean isPlaced) {
    checkedValues++;
    boolean isRight = isPlaced && isIntact(key, keyOffset, keyLength, value, valueOffset, valueLength);
    if (!isRight) {
      wrongValues++;
    } else if (restored != null && codec.lengthOf(value, valueOffset, valueLength, 0) >= FieldContent.HEADER_BYTES) {
      restored.onValue(FieldContent.versionIn(value, valueOffset + codec.headerBytes()));
    }
    return isRight;
  }

  private boolean isIntact(
      DirectBuffer key, int keyOffset, int keyLength, DirectBuffer value, int valueOffset, int valueLength) {
    if (!codec.isWellFormed(value, valueOffset, valueLength)) {
      return false;
    }
    long keyHash = content.keyHash(key, keyOffset, keyLength);
    int position = valueOffset + codec.headerBytes();
    for (int field = 0; field < codec.fieldCount(); field++) {
      int length = codec.lengthOf(value, valueOffset, valueLength, field);
      if (!content.isIntact(value, position, length, keyHash, codec.tagOf(field, length))) {
        return false;
      }
      position += length;
    }
    return true;
  }

  static int compare(
      DirectBuffer left, int leftOffset, int leftLength, DirectBuffer right, int rightOffset, int rightLength) {
    int common = Math.min(leftLength, rightLength);
    for (int i = 0; i < common; i++) {
      int difference = (left.getByte(leftOffset + i) & 0xff) - (right.getByte(rightOffset + i) & 0xff);
      if (difference != 0) {
        return difference;
      }
    }
    return leftLength - rightLength;
  }
}
