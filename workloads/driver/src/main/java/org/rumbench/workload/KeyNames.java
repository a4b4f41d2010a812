package org.rumbench.workload;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.agrona.AsciiEncoding;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.workload.generator.Permutation;
import site.ycsb.Utils;

/// YCSB's key of a record number: `user`, then the number or its FNV hash in at least so many digits. Or keys of one
/// length, which YCSB's hashes are not: `user`, then the digits of the number, or of a [Permutation] that scatters the
/// records over the key space. Keys too short for that are only hexadecimal digits. Immutable.
final class KeyNames {
  private static final byte[] PREFIX = "user".getBytes(StandardCharsets.US_ASCII);
  private static final int PREFIX_WORD = ByteBuffer.wrap(PREFIX).getInt();
  /// "0000" in ASCII.
  private static final int ZERO_DIGITS = 0x30303030;
  private static final int MAX_DIGITS = 19;
  /// The prefix, and ten digits for any record number.
  private static final int MIN_DECIMAL_BYTES = 14;

  /// Follows every digit, so a key that ends in it lies between keys of records and is none of them.
  private static final byte ABSENT = 'x';

  private final boolean isOrdered;
  private final int zeroPadding;
  private final boolean isHexadecimal;
  private final @Nullable Permutation scattering;

  /// `keyBytes` is the length of every key, or 0 for YCSB's names, which `zeroPadding` describes.
  KeyNames(boolean isOrdered, int zeroPadding, int keyBytes) {
    this.isOrdered = isOrdered;
    this.zeroPadding = keyBytes == 0 ? zeroPadding : keyBytes - PREFIX.length;
    this.isHexadecimal = keyBytes > 0 && keyBytes < MIN_DECIMAL_BYTES;
    long names = isHexadecimal ? 1L << (4 * keyBytes) : powerOfTen(Math.min(keyBytes - PREFIX.length, MAX_DIGITS - 1));
    this.scattering = keyBytes == 0 ? null : new Permutation(names);
  }

  private static long powerOfTen(int exponent) {
    long power = 1;
    for (int i = 0; i < exponent; i++) {
      power = Math.multiplyExact(power, 10);
    }
    return power;
  }

  /// Most bytes a key can take.
  int maxKeyBytes() {
    return PREFIX.length + (scattering == null ? Math.max(MAX_DIGITS, zeroPadding) : zeroPadding);
  }

  /// Length of the key of a record.
  int lengthOf(long keyNumber) {
    return lengthOfName(nameNumber(keyNumber));
  }

  private int lengthOfName(long number) {
    return PREFIX.length + (scattering == null ? Math.max(zeroPadding, digits(number)) : zeroPadding);
  }

  /// Writes the key of a record from offset 0; returns its length.
  int put(MutableDirectBuffer target, long keyNumber) {
    long number = nameNumber(keyNumber);
    int length = lengthOfName(number);
    if (isHexadecimal) {
      for (int index = length - 1; index >= 0; index--) {
        target.putByte(index, (byte) Character.forDigit((int) (number & 0xf), 16));
        number >>>= 4;
      }
      return length;
    }
    // The highest group may overlap the prefix, which is therefore written last.
    for (int end = length; end > PREFIX.length; end -= Integer.BYTES) {
      target.putInt(end - Integer.BYTES, fourDigits((int) (number % 10_000)), ByteOrder.BIG_ENDIAN);
      number /= 10_000;
    }
    target.putInt(0, PREFIX_WORD, ByteOrder.BIG_ENDIAN);
    return length;
  }

  /// Writes a key that no record has, next to that of a record; returns its length.
  int putAbsent(MutableDirectBuffer target, long keyNumber) {
    int length = put(target, keyNumber);
    target.putByte(length - 1, ABSENT);
    return length;
  }

  private long nameNumber(long keyNumber) {
    if (isOrdered) {
      return keyNumber;
    }
    return scattering == null ? Utils.hash(keyNumber) : scattering.of(keyNumber);
  }

  private static int fourDigits(int number) {
    return ZERO_DIGITS | (number / 1000) << 24 | (number / 100 % 10) << 16 | (number / 10 % 10) << 8 | number % 10;
  }

  private static int digits(long number) {
    return number < 10 ? 1 : AsciiEncoding.digitCount(number);
  }
}
