package org.rumbench.coding.system;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.ReaderInputStream;
import org.apache.commons.io.input.XmlStreamReader;

/// Turns the bytes of a user's file into text: UTF-8, or what its byte order mark says.
///
/// Bytes that cannot be decoded become U+FFFD. They may stand in a comment, so the reader of each format refuses them
/// in its values. Every refusal is an [IOException] that gives the reason without the file's name.
public final class UserText {
  /// Starts a comment that takes a whole line, as in a properties file.
  public static final Pattern LINE_COMMENT = Pattern.compile("^\\s*[#!]");
  /// What is wrong with text that [#isUndecoded], and the remedy.
  public static final String UNDECODED = "has a character that is not UTF-8; save the file as UTF-8";

  private static final long MAX_BYTES = 1 << 20;
  private static final char REPLACEMENT = '\ufffd';
  private static final char NO_BREAK_SPACE = '\u00a0';

  private UserText() {}

  /// The text of a file of at most 1 MiB.
  public static String read(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new IOException("not a file");
    }
    if (Files.size(file) > MAX_BYTES) {
      throw new IOException("over " + MAX_BYTES + " bytes");
    }
    return of(Files.readAllBytes(file));
  }

  /// The [#decoded] text, unless it has a NUL.
  public static String of(byte[] bytes) throws IOException {
    return requireText(decoded(bytes));
  }

  /// The text without its byte order mark, and with spaces for no-break spaces.
  public static String decoded(byte[] bytes) throws IOException {
    return reader(new ByteArrayInputStream(bytes)).readAllAsString().replace(NO_BREAK_SPACE, ' ');
  }

  /// Returns the text, unless it has a NUL.
  public static String requireText(String text) throws IOException {
    if (text.indexOf('\0') >= 0) {
      throw new IOException("not text, or UTF-16 without a byte order mark; save it as UTF-8");
    }
    return text;
  }

  /// The same bytes, except that UTF-16 becomes UTF-8. It serves readers whose keys are bytes, which decoding would
  /// merge.
  public static InputStream withoutUtf16(InputStream source) throws IOException {
    BOMInputStream marked = BOMInputStream.builder()
        .setInputStream(source)
        .setByteOrderMarks(ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
        .setInclude(true)
        .get();
    return marked.hasBOM()
        ? ReaderInputStream.builder().setReader(reader(marked)).setCharset(StandardCharsets.UTF_8).get()
        : marked;
  }

  /// Despite its name, this class reads any text. Only one that begins as an XML declaration must complete it.
  private static Reader reader(InputStream source) throws IOException {
    return XmlStreamReader.builder().setInputStream(source).get();
  }

  /// Whether some of its bytes could not be decoded.
  public static boolean isUndecoded(String text) {
    return text.indexOf(REPLACEMENT) >= 0;
  }

  /// Returns the text, unless a line has an undecoded character before the start of its `comment`.
  public static String requireDecoded(String text, Pattern comment) throws IOException {
    List<String> lines = text.lines().toList();
    for (int index = 0; index < lines.size(); index++) {
      int at = lines.get(index).indexOf(REPLACEMENT);
      if (at >= 0 && !comment.matcher(lines.get(index)).region(0, at).find()) {
        throw new IOException("line " + (index + 1) + " " + UNDECODED);
      }
    }
    return text;
  }
}
