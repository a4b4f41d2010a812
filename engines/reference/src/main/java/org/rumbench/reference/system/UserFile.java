package org.rumbench.reference.system;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A file that the user names in an option, from the working directory. Failures are [IllegalArgumentException]s.
///
/// @param option the option's name, for messages
/// @param path   its value
public record UserFile(String option, String path) {
  /// The value of such an option that names no file.
  public static final String NONE = "-";

  private static final int MAX_TEXT_BYTES = 16 << 20;

  /// Whether the option names a file.
  public boolean isSet() {
    return !path.equals(NONE);
  }

  /// Itself, or for a directory its file whose name is `prefix` and the highest number.
  public UserFile orNewestIn(String prefix) {
    if (!isSet() || !Files.isDirectory(Path.of(path))) {
      return this;
    }
    try (Stream<Path> files = Files.list(Path.of(path))) {
      String newest = files.map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.matches(Pattern.quote(prefix) + "\\d{1,18}"))
          .max(Comparator.comparingLong(name -> Long.parseLong(name.substring(prefix.length()))))
          .orElseThrow(() -> new IllegalArgumentException(
              option + " is " + path + ", a directory without " + prefix + "NNNNNN; name a database, or such a file"));
      return new UserFile(option, Path.of(path, newest).toString());
    } catch (IOException e) {
      throw new IllegalArgumentException(option + " is " + path + ", which cannot be read: " + e.getMessage(), e);
    }
  }

  /// Its absolute path, which must be that of a readable file.
  public Path checked() {
    Path file = Path.of(path).toAbsolutePath().normalize();
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new IllegalArgumentException(option + " is " + path + ", which is not a readable file");
    }
    return file;
  }

  /// Its name without the directory.
  public String name() {
    return String.valueOf(checked().getFileName());
  }

  /// Whether a class was loaded from it.
  public boolean isSourceOf(Class<?> type) {
    try {
      return Files.isSameFile(checked(), Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()));
    } catch (IOException | URISyntaxException _) {
      return false;
    }
  }

  /// Its content, in UTF-8, UTF-16 or Latin-1.
  public String text() {
    try (InputStream in = Files.newInputStream(checked())) {
      byte[] bytes = in.readNBytes(MAX_TEXT_BYTES + 1);
      if (bytes.length > MAX_TEXT_BYTES) {
        throw new IllegalArgumentException(option + " is " + path + ", which is over 16 MiB");
      }
      return decoded(bytes).replace("\uFEFF", "");
    } catch (IOException e) {
      throw new IllegalArgumentException(option + " is " + path + ", which cannot be read: " + e.getMessage(), e);
    }
  }

  private String decoded(byte[] bytes) {
    int first = bytes.length < 4 ? -1 : ByteBuffer.wrap(bytes).getInt();
    if (first == 0xfffe0000 || first == 0xfeff) {
      throw new IllegalArgumentException(option + " is " + path + ", which is in UTF-32; save it as UTF-8");
    }
    Charset charset = first >>> 16 == 0xfeff || (first & 0xff00ff00) == 0 ? StandardCharsets.UTF_16BE
        : first >>> 16 == 0xfffe || (first & 0x00ff00ff) == 0 ? StandardCharsets.UTF_16LE
        : StandardCharsets.UTF_8;
    try {
      return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException _) {
      // Every byte is a character of Latin-1, so names of raw bytes stay distinct.
      return new String(bytes, charset.equals(StandardCharsets.UTF_8) ? StandardCharsets.ISO_8859_1 : charset);
    }
  }

  /// A comment line with its name and digest, for a run's record; empty without a file.
  public String comment() {
    if (!isSet()) {
      return "";
    }
    try (DigestInputStream in = new DigestInputStream(Files.newInputStream(checked()), MessageDigest.getInstance("SHA-256"))) {
      in.transferTo(OutputStream.nullOutputStream());
      return "# " + option + " " + name() + " sha256:"
          + HexFormat.of().formatHex(in.getMessageDigest().digest()) + "\n";
    } catch (IOException | NoSuchAlgorithmException e) {
      throw new IllegalArgumentException(option + " is " + path + ", which cannot be read: " + e.getMessage(), e);
    }
  }
}
