package org.rumbench.harness.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/// Puts a failure of I/O into one line that says where it happened. The JDK names no file when a write fails.
final class IoFailures {
  private IoFailures() {}

  /// The same failure, which names `directory` unless it has a file of its own.
  static IOException in(Path directory, IOException failure) {
    if (failure instanceof FileSystemException) {
      return failure;
    }
    IOException placed = new FileSystemException(directory.toString(), null, reason(failure));
    placed.initCause(failure);
    return placed;
  }

  /// Empty for a failure that is not of I/O. `places` names the directories for one that has no file.
  static Optional<String> line(Throwable failure, String places) {
    return switch (failure) {
      case UncheckedIOException unchecked -> line(Objects.requireNonNull(unchecked.getCause()), places);
      case FileSystemException placed -> Optional.of(placed.getFile() + ": "
          + Objects.requireNonNullElse(placed.getReason(), placed.getClass().getSimpleName()));
      case IOException unplaced -> Optional.of(reason(unplaced) + "; the run writes to " + places);
      default -> Optional.empty();
    };
  }

  private static String reason(IOException failure) {
    return Objects.requireNonNullElse(failure.getMessage(), failure.getClass().getSimpleName());
  }
}
