package org.rumbench.result;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/// The digest of a run's `summary.csv`, in a file beside it that `sha256sum -c` reads. A later build derives other
/// columns from the same record, so only a digest can show that the summary was edited.
public final class SummaryDigest {
  /// Its name in a run directory.
  public static final String FILE = RunStore.SUMMARY_FILE + ".sha256";

  private SummaryDigest() {}

  /// Writes the digest of the summary that a run directory has now.
  public static void write(Path run) throws IOException {
    Files.writeString(run.resolve(FILE), text(run));
  }

  /// Whether a run has a summary without a digest, as those of older releases do.
  public static boolean isMissing(Path run) {
    return Files.exists(run.resolve(RunStore.SUMMARY_FILE)) && Files.notExists(run.resolve(FILE));
  }

  /// Empty if the summary has its digest, or if there is no digest. `run` may lie in the file system of an archive.
  public static Optional<Violation> check(Path run) throws IOException {
    if (Files.notExists(run.resolve(FILE))) {
      return Optional.empty();
    }
    boolean isIntact = Files.exists(run.resolve(RunStore.SUMMARY_FILE))
        && Arrays.equals(Files.readAllBytes(run.resolve(FILE)), text(run).getBytes(StandardCharsets.UTF_8));
    return Optional.of(new Violation(Relation.DIGEST, RunStore.SUMMARY_FILE,
        "it was edited or removed after it was written; in a run directory, ./rumbench report regenerates it"))
        .filter(_ -> !isIntact);
  }

  static String text(Path run) throws IOException {
    return Digests.sha256(Files.readAllBytes(run.resolve(RunStore.SUMMARY_FILE))) + "  " + RunStore.SUMMARY_FILE + "\n";
  }
}
