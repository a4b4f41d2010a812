package org.rumbench.reference.system;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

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

  /// Its absolute path, which must be that of a readable file.
  public Path checked() {
    Path file = Path.of(path).toAbsolutePath().normalize();
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new IllegalArgumentException(option + " is " + path + ", which is not a readable file");
    }
    return file;
  }

  /// Whether a class was loaded from it.
  public boolean isSourceOf(Class<?> type) {
    try {
      return Files.isSameFile(checked(), Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()));
    } catch (IOException | URISyntaxException _) {
      return false;
    }
  }

  /// Its content, in UTF-8 or with a byte order mark.
  public String text() {
    try (InputStream in = Files.newInputStream(checked())) {
      byte[] bytes = in.readNBytes(MAX_TEXT_BYTES + 1);
      if (bytes.length > MAX_TEXT_BYTES) {
        throw new IllegalArgumentException(option + " is " + path + ", which is over 16 MiB");
      }
      boolean isUtf16 = bytes.length > 1 && (bytes[0] & bytes[1] & 0xfe) == 0xfe;
      return new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).replace("\uFEFF", "");
    } catch (IOException e) {
      throw new IllegalArgumentException(option + " is " + path + ", which cannot be read: " + e.getMessage(), e);
    }
  }

  /// A comment line with its name and digest, for a run's record; empty without a file.
  public String comment() {
    if (!isSet()) {
      return "";
    }
    try (DigestInputStream in = new DigestInputStream(Files.newInputStream(checked()), MessageDigest.getInstance("SHA-256"))) {
      in.transferTo(OutputStream.nullOutputStream());
      return "# " + option + " " + checked().getFileName() + " sha256:"
          + HexFormat.of().formatHex(in.getMessageDigest().digest()) + "\n";
    } catch (IOException | NoSuchAlgorithmException e) {
      throw new IllegalArgumentException(option + " is " + path + ", which cannot be read: " + e.getMessage(), e);
    }
  }
}
