package org.rumbench.result;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/// The files of a run that a page can reach.
///
/// @param folder    the path from the page to the files; empty, or ends with a slash
/// @param exists    whether a file of that name is there
/// @param archive   on a site, the name of the archive that holds the run
/// @param isSummary whether the run was packed without its histograms and files of events
public record RunFiles(String folder, Predicate<String> exists, Optional<String> archive, boolean isSummary) {
  /// The files in a run's directory, as a page in `pageDirectory` reaches them.
  public static RunFiles of(Path run, Path pageDirectory) {
    String folder = pageDirectory.toAbsolutePath().normalize().relativize(run.toAbsolutePath().normalize()).toString();
    return new RunFiles(
        folder.isEmpty() ? "" : folder + "/", filesIn(run), Optional.empty(), RunArchive.isSummary(run));
  }

  /// The files beside a page of a site, which has the run as this archive.
  public static RunFiles beside(Path archive, StoredRun run) {
    return new RunFiles("", filesIn(archive.resolveSibling("")), Optional.of(String.valueOf(archive.getFileName())),
        RunArchive.isSummary(run.directory()));
  }

  private static Predicate<String> filesIn(Path directory) {
    return name -> Files.isRegularFile(directory.resolve(name));
  }
}
