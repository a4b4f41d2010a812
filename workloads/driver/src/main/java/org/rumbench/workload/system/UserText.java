package org.rumbench.workload.system;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// A text file as people save it: UTF-8, UTF-16 by its byte-order mark, else Windows-1252. Immutable.
///
/// @param text   what it says, without a byte-order mark; no-break spaces are spaces
/// @param notice what was assumed to read it, in one line; empty when nothing was
public record UserText(String text, String notice) {
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  /// Most bytes of a file that a person wrote.
  private static final long MAX_BYTES = 1 << 20;

  private static final char MARK = '\ufeff';
  private static final char NO_BREAK_SPACE = '\u00a0';

  /// Reads a file; one that is too long or no text is refused with an [IOException] that gives the reason alone.
  public static UserText read(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new IOException("not a file");
    }
    if (Files.size(file) > MAX_BYTES) {
      throw new IOException("over " + MAX_BYTES + " bytes");
    }
    return of(Files.readAllBytes(file));
  }

  /// The text that bytes stand for.
  public static UserText of(byte[] bytes) throws IOException {
    Charset charset = marked(bytes);
    String notice = "";
    String text;
    try {
      text = decoded(bytes, charset);
    } catch (CharacterCodingException e) {
      if (!charset.equals(StandardCharsets.UTF_8)) {
        throw new IOException("truncated or corrupt: it starts as " + charset + " but has invalid bytes", e);
      }
      text = windows(bytes);
      notice = "read as Windows-1252, because it is not UTF-8";
    }
    if (text.indexOf('\0') >= 0) {
      throw new IOException("not text, or UTF-16 without a byte order mark; save it as UTF-8");
    }
    String unmarked = !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
    return new UserText(unmarked.replace(NO_BREAK_SPACE, ' '), notice);
  }

  private static Charset marked(byte[] bytes) {
    int first = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
    return first == 0xfffe
        ? StandardCharsets.UTF_16LE
        : first == 0xfeff ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
  }

  private static String windows(byte[] bytes) throws IOException {
    try {
      return decoded(bytes, WINDOWS);
    } catch (CharacterCodingException e) {
      throw new IOException("not text in UTF-8, UTF-16 or Windows-1252; save it as UTF-8", e);
    }
  }

  /// Strict: what a charset does not have is an exception, not a question mark.
  private static String decoded(byte[] bytes, Charset charset) throws CharacterCodingException {
    return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
  }
}
