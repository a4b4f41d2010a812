package org.rumbench.result;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// Runs that earlier versions stored, as files on the test class path.
public final class GoldenRun {
  private GoldenRun() {}

  /// Unpacks the run of the first version into an empty directory and returns that: a bare engine, stored before client
  /// writes and repairs were told apart.
  public static Path first(Path directory) throws IOException {
    return unpack("v1", directory);
  }

  /// Unpacks `golden/run/NAME.zip` into a new or empty directory and returns that directory.
  public static Path unpack(String name, Path directory) throws IOException {
    String resource = "/golden/run/" + name + ".zip";
    Files.createDirectories(directory);
    try (InputStream file = GoldenRun.class.getResourceAsStream(resource)) {
      if (file == null) {
        throw new FileNotFoundException(resource + " is not on the class path");
      }
      ZipInputStream zip = new ZipInputStream(file);
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Files.write(directory.resolve(entry.getName()), zip.readAllBytes());
      }
    }
    return directory;
  }
}
