package org.rumbench.ycsb;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.rumbench.store.Utf8;
import site.ycsb.ByteArrayByteIterator;
import site.ycsb.ByteIterator;

/// The fields of a YCSB record, with their names, as one value; little-endian. This module's `FORMAT.md` has a worked
/// example.
///
/// ```
///   0          4         6
///  +----------+---------+--------- for each field ----------------+
///  | CRC32C   | number  | name     | value    | name    | value    |
///  | of the   | of      | length   | length   | (UTF-8) |          |
///  | rest     | fields  | 2 bytes  | 4 bytes  |         |          |
///  +----------+---------+----------+----------+---------+----------+
/// ```
final class NamedFields {
  private static final int CHECKSUM_BYTES = 4;
  private static final int HEADER_BYTES = CHECKSUM_BYTES + 2;
  private static final int FIELD_HEADER_BYTES = 2 + 4;
  private static final int MOST = 0xffff;

  private NamedFields() {}

  /// The record of these fields, in the order of the map. More than 65,535 fields, or a name of more bytes, is an
  /// [IllegalArgumentException].
  static byte[] encode(Map<String, ByteIterator> fields) {
    List<byte[]> parts = new ArrayList<>(2 * fields.size());
    int length = HEADER_BYTES;
    for (Map.Entry<String, ByteIterator> field : fields.entrySet()) {
      byte[] name = Utf8.encode(field.getKey(), "the name of a field");
      byte[] value = bytesOf(field.getValue());
      check(name.length, "bytes in the name of a field");
      parts.add(name);
      parts.add(value);
      length = Math.addExact(length, FIELD_HEADER_BYTES + name.length + value.length);
    }
    check(fields.size(), "fields");
    ByteBuffer record = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    record.position(CHECKSUM_BYTES).putShort((short) fields.size());
    for (int i = 0; i < parts.size(); i += 2) {
      byte[] name = parts.get(i);
      byte[] value = parts.get(i + 1);
      record.putShort((short) name.length).putInt(value.length).put(name).put(value);
    }
    return record.putInt(0, checksum(record.array())).array();
  }

  /// The length of a record of so many fields, whose names and values have these lengths.
  static long length(int fieldCount, int nameBytes, int valueBytes) {
    return HEADER_BYTES + fieldCount * ((long) FIELD_HEADER_BYTES + nameBytes + valueBytes);
  }

  private static void check(int count, String what) {
    if (count > MOST) {
      throw new IllegalArgumentException(count + " " + what + ", above " + MOST);
    }
  }

  /// After a failed insert the client tries again with the iterators that the first try has used up.
  private static byte[] bytesOf(ByteIterator value) {
    if (!value.hasNext()) {
      value.reset();
    }
    return value.toArray();
  }

  private static int checksum(byte[] record) {
    CRC32C crc = new CRC32C();
    crc.update(record, CHECKSUM_BYTES, record.length - CHECKSUM_BYTES);
    return (int) crc.getValue();
  }

  /// Puts the fields of a record into a map, all of them or those of the names given; they refer to `bytes`. Returns
  /// false, and puts nothing, if the bytes are no record.
  static boolean decode(byte[] bytes, @Nullable Set<String> wanted, Map<String, ByteIterator> into) {
    if (!isWellFormed(bytes)) {
      return false;
    }
    ByteBuffer record = fieldsOf(bytes);
    while (record.hasRemaining()) {
      int nameLength = record.getShort() & MOST;
      int valueLength = record.getInt();
      String name = new String(bytes, record.position(), nameLength, StandardCharsets.UTF_8);
      int start = record.position() + nameLength;
      record.position(start + valueLength);
      if (wanted == null || wanted.contains(name)) {
        into.put(name, new ByteArrayByteIterator(bytes, start, valueLength));
      }
    }
    return true;
  }

  private static ByteBuffer fieldsOf(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).position(HEADER_BYTES);
  }

  /// Whether the checksum is right, and the lengths lead through so many fields to the very end.
  private static boolean isWellFormed(byte[] bytes) {
    if (bytes.length < HEADER_BYTES) {
      return false;
    }
    ByteBuffer record = fieldsOf(bytes);
    if (record.getInt(0) != checksum(bytes)) {
      return false;
    }
    int count = record.getShort(CHECKSUM_BYTES) & MOST;
    for (int field = 0; field < count; field++) {
      if (record.remaining() < FIELD_HEADER_BYTES) {
        return false;
      }
      int nameLength = record.getShort() & MOST;
      int valueLength = record.getInt();
      if (valueLength < 0 || (long) nameLength + valueLength > record.remaining()) {
        return false;
      }
      record.position(record.position() + nameLength + valueLength);
    }
    return !record.hasRemaining();
  }
}
