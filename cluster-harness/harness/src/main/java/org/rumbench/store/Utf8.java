package org.rumbench.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/// UTF-8 without loss. The JDK replaces what is malformed, which would make one key of two. Here that is an
/// [IllegalArgumentException], whose message calls the text `what`.
public final class Utf8 {
  private static final char REPLACEMENT = 0xFFFD;

  private Utf8() {}

  /// Refuses an unpaired surrogate.
  public static byte[] encode(String text, String what) {
    for (int index = 0; index < text.length(); index++) {
      if (Character.isSurrogate(text.charAt(index)) && !isPaired(text, index)) {
        throw new IllegalArgumentException(
            what + " has an unpaired surrogate at index " + index + "; cut strings between code points");
      }
    }
    return text.getBytes(UTF_8);
  }

  private static boolean isPaired(String text, int index) {
    return Character.isSupplementaryCodePoint(text.codePointAt(index))
        || Character.isSupplementaryCodePoint(text.codePointBefore(index + 1));
  }

  static String decode(byte[] bytes, String what) {
    String text = new String(bytes, UTF_8);
    if (text.indexOf(REPLACEMENT) >= 0 && !Arrays.equals(text.getBytes(UTF_8), bytes)) {
      throw new IllegalArgumentException(what + " is not UTF-8; read it with the method for byte[]");
    }
    return text;
  }
}
