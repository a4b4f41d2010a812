package org.rumbench.workload.system;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import org.rumbench.workload.trace.source.TraceImport;

/// Recognizes the files that are given in place of a YCSB workload.
final class OtherFiles {
  private static final int HEAD_BYTES = 1 << 14;
  private static final String IMPORT = "convert it with ./rumbench trace import FILE -o OUT, and give --workload OUT";

  private OtherFiles() {}

  /// What a file is and what to do with it, if that is known. Only for a file that failed to read as a workload.
  static Optional<String> describe(Path file) {
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    if (TraceFiles.isTrace(file)) {
      return Optional.of("is an imported trace; give it as --workload, or as workload.trace");
    }
    try (InputStream in = Files.newInputStream(file)) {
      return describe(String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT), in.readNBytes(HEAD_BYTES));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static Optional<String> describe(String name, byte[] head) {
    // Without byte order marks and the zeros of UTF-16.
    String ascii = new String(head, StandardCharsets.ISO_8859_1).replaceAll("[^!-~]", "");
    if (HexFormat.of().formatHex(head).matches("(1f8b|28b52ffd).*")) {
      return Optional.of("is compressed; if it is a trace, " + IMPORT);
    }
    if (ascii.matches("\\[?\\{[\"}].*")) {
      return Optional.of("is JSON, as for ucsb, not a YCSB properties file; write one workload as lines such as "
          + "recordcount=1000 and readproportion=0.5");
    }
    if (name.matches(".*\\.ya?ml")) {
      return Optional.of("is YAML, not a YCSB properties file; if it is an experiment, give it without --workload");
    }
    return TraceImport.formatOf(name, new ByteArrayInputStream(head))
        .map(format -> "is recorded traffic in the " + format + " format; " + IMPORT)
        .or(() -> Optional.of("is CSV, not a YCSB properties file; if it is a trace, " + IMPORT)
            .filter(_ -> name.matches(".*\\.[ct]sv")));
  }
}
