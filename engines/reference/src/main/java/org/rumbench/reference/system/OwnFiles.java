package org.rumbench.reference.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;
import java.util.regex.Pattern;
import org.rumbench.storage.DeviceException;
import org.rumbench.storage.LedgerSnapshot.Lengths;
import org.rumbench.storage.LedgerSnapshot.Space;
import org.rumbench.storage.system.PageCache;
import org.rumbench.storage.system.TemporaryDirectory;
import org.rumbench.storage.system.TrickleFsync;

/// The directory that an external engine has to itself. Any thread.
///
/// @param path where it is
public record OwnFiles(String path) {
  /// The directory `name` below `parent`, created durably when it does not exist.
  public static OwnFiles in(String parent, String name) {
    Path path = Path.of(parent).resolve(name);
    try {
      if (!Files.isDirectory(path)) {
        Files.createDirectories(path);
        fsync(Path.of(parent));
      }
    } catch (IOException e) {
      throw new DeviceException("create " + path, e);
    }
    return new OwnFiles(path.toString());
  }

  static void fsync(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      channel.force(true);
    }
  }

  /// Applies `use` to an empty temporary directory, and then removes that and everything in it.
  public static <T> T temporarily(Function<OwnFiles, T> use) {
    try {
      Path path = TemporaryDirectory.present().newDirectory("rumbench-");
      try {
        return use.apply(new OwnFiles(path.toString()));
      } finally {
        try (var files = Files.walk(path)) {
          for (Path file : files.toList().reversed()) {
            Files.delete(file);
          }
        }
      }
    } catch (IOException e) {
      throw new DeviceException("use a temporary directory", e);
    }
  }

  /// The path of a file in it.
  public String file(String name) {
    return Path.of(path).resolve(name).toString();
  }

  /// Writes a text file in it, and returns its path.
  public String write(String name, String text) {
    try {
      return Files.writeString(Path.of(file(name)), text).toString();
    } catch (IOException e) {
      throw new DeviceException("write " + name, e);
    }
  }

  /// The length of a file in it; 0 when there is none.
  public long lengthBytes(String name) {
    try {
      return Files.size(Path.of(path).resolve(name));
    } catch (NoSuchFileException absent) {
      return 0;
    } catch (IOException e) {
      throw new DeviceException("look at " + name, e);
    }
  }

  /// The total length of its files, as the file system lists them now.
  public Space space() {
    return space((_, attributes) -> attributes.size());
  }

  /// The same without the files whose names match. The file system is not asked for the lengths in `knownBytes`.
  public Space spaceWithout(Pattern names, Map<String, Long> knownBytes) {
    String[] listed = Objects.requireNonNullElse(Path.of(path).toFile().list(), new String[0]);
    long totalBytes = 0;
    for (String name : listed) {
      Long lengthBytes = knownBytes.get(name);
      if (lengthBytes != null) {
        totalBytes += lengthBytes;
      } else if (!names.matcher(name).matches()) {
        totalBytes += new OwnFiles(file(name)).space().live().allocatedBytes();
      }
    }
    return spaceOf(totalBytes, listed.length);
  }

  /// The same without the holes of sparse files.
  public Space spaceWithoutHoles() {
    return space((file, attributes) -> AllocatedBytes.withoutHoles(file, attributes.size()));
  }

  private Space space(ToLongBiFunction<Path, BasicFileAttributes> bytes) {
    long[] sums = new long[2];
    try {
      Files.walkFileTree(Path.of(path), new SimpleFileVisitor<>() {
        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
          sums[0] += bytes.applyAsLong(file, attributes);
          sums[1]++;
          return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
          // Engines may remove files during the listing.
          if (e instanceof NoSuchFileException) {
            return FileVisitResult.CONTINUE;
          }
          throw e;
        }
      });
    } catch (IOException e) {
      throw new DeviceException("list " + path, e);
    }
    return spaceOf(sums[0], (int) sums[1]);
  }

  private static Space spaceOf(long totalBytes, int fileCount) {
    Lengths live = new Lengths(totalBytes, totalBytes, totalBytes);
    return new Space(live, Lengths.ZERO, live, Lengths.ZERO, Lengths.ZERO, fileCount);
  }

  /// The name with the highest number among the files that are numbered and have this suffix; empty if there is none.
  public String newestName(String suffix) {
    try (var files = Files.list(Path.of(path))) {
      return files.map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.endsWith(suffix))
          .max(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
          .orElse("");
    } catch (IOException e) {
      throw new DeviceException("list " + path, e);
    }
  }

  /// Starts the writeback of a file that has no lock, where the system can.
  public void startWriteback(String name) {
    if (PageCache.isControllable()) {
      PageCache.startWriteback(Path.of(file(name)));
    }
  }

  /// Asks for a [TrickleFsync] of a file that has no lock.
  public void requestTrickleFsync(String name) {
    TrickleFsync.request(Path.of(file(name)));
  }

  /// Starts or ends the [TrickleFsync] of a file that the engine is writing, given by its whole path.
  public static void setTrickled(String path, boolean isTrickled) {
    if (isTrickled) {
      TrickleFsync.watch(Path.of(path));
    } else {
      TrickleFsync.unwatch(Path.of(path));
    }
  }

  /// The newest file whose name begins with `prefix`, as text; empty when there is none.
  public String newestText(String prefix) {
    try (var files = Files.list(Path.of(path))) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).startsWith(prefix))
          .max(Comparator.comparing(file -> String.valueOf(file.getFileName())))
          .map(OwnFiles::text)
          .orElse("");
    } catch (IOException e) {
      throw new DeviceException("list " + path, e);
    }
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (NoSuchFileException e) {
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException("read " + file, e);
    }
  }
}
