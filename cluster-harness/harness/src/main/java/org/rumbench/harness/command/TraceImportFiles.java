package org.rumbench.harness.command;

import com.github.luben.zstd.ZstdInputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.workload.trace.Trace;
import org.rumbench.workload.trace.source.ImportOptions;
import org.rumbench.workload.trace.source.TraceImport;

/// The files of `trace import`: it decompresses the sources, and the output appears complete or not at all.
final class TraceImportFiles {
  private static final Path STANDARD_INPUT = Path.of("-");
  private static final int HEAD_BYTES = 16;
  /// Accepts the largest window of `zstd --long`.
  private static final int ZSTD_WINDOW_BITS = 31;

  private TraceImportFiles() {}

  static void convert(List<Path> sources, Path output, ImportOptions options) {
    for (Path source : sources) {
      if (!source.equals(STANDARD_INPUT) && (!Files.isReadable(source) || Files.isDirectory(source))) {
        throw new UserException(source + (Files.exists(source) ? ": not a readable file" : ": no such file"));
      }
    }
    try {
      requireReplaceable(output);
      writeAtomically(sources, output, options);
    } catch (IOException e) {
      throw new UserException("cannot write " + output + ": " + reason(e));
    } catch (UncheckedIOException e) {
      throw new UserException("cannot write " + output + ": " + reason(e.getCause()));
    } catch (OutOfMemoryError e) {
      throw new UserException("the distinct keys do not fit in " + (Runtime.getRuntime().maxMemory() >> 20)
          + " MiB of heap; import a part with --sample, or set JDK_JAVA_OPTIONS=-Xmx<size>");
    }
  }

  /// Protects the source, and any other file, from a mistyped `-o`.
  private static void requireReplaceable(Path output) throws IOException {
    if (Files.isRegularFile(output)) {
      try (InputStream in = Files.newInputStream(output)) {
        byte[] head = in.readNBytes(HEAD_BYTES);
        if (head.length == 0 || Trace.hasMagic(MemorySegment.ofArray(head))) {
          return;
        }
      }
    }
    if (Files.exists(output)) {
      throw new UserException(output + " exists and is not an imported trace; give -o another file name");
    }
  }

  private static void writeAtomically(List<Path> sources, Path output, ImportOptions options) throws IOException {
    Path directory = Files.createDirectories(output.toAbsolutePath().resolveSibling(""));
    Path partial = directory.resolve("rumbench-" + UUID.randomUUID() + ".partial");
    // Ctrl-C skips the finally block.
    partial.toFile().deleteOnExit();
    try {
      try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
        var conversion = new TraceImport(Channels.newOutputStream(channel), options);
        read(sources, conversion);
        if (conversion.needsSecondPass()) {
          UserException.require(sources.stream().allMatch(TraceImportFiles::canBeReadTwice),
              "later rows decide the lengths of scans with an end key, but a pipe cannot be read twice; give a file");
          channel.truncate(0);
          conversion.startSecondPass();
          read(sources, conversion);
        }
        channel.force(true);
      }
      Files.move(partial, output, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  private static boolean canBeReadTwice(Path source) {
    return !source.equals(STANDARD_INPUT) && Files.isRegularFile(source);
  }

  private static void read(List<Path> sources, TraceImport conversion) {
    for (int i = 0; i < sources.size(); i++) {
      Path source = sources.get(i);
      String name = source.equals(STANDARD_INPUT) ? "standard input" : source.toString();
      try (InputStream raw = source.equals(STANDARD_INPUT) ? System.in : new FileInputStream(source.toFile());
          InputStream text = decompressed(name, raw)) {
        conversion.read(name, text, i == sources.size() - 1);
      } catch (IOException e) {
        throw new UserException("cannot read " + name + ": " + reason(e));
      }
    }
  }

  private static InputStream decompressed(String name, InputStream raw) throws IOException {
    var in = new PushbackInputStream(raw, HEAD_BYTES);
    byte[] head = in.readNBytes(HEAD_BYTES);
    in.unread(head);
    if (Trace.hasMagic(MemorySegment.ofArray(head))) {
      throw new UserException(name + " is already imported; see ./rumbench trace show");
    }
    String magic = HexFormat.of().formatHex(head);
    if (magic.startsWith("1f8b")) {
      // The JDK's reader takes a corrupt header of a later member for the end of the file.
      return GzipCompressorInputStream.builder().setInputStream(in).setDecompressConcatenated(true).get();
    }
    // A zstd file starts with a data frame or a skippable frame.
    return magic.matches("(28b52ffd|5.2a4d18).*") ? new ZstdInputStream(in).setLongMax(ZSTD_WINDOW_BITS) : in;
  }

  private static String reason(@Nullable IOException failure) {
    return switch (failure) {
      case null -> "I/O error";
      case AccessDeniedException _ -> "permission denied";
      case FileAlreadyExistsException e -> e.getFile() + " is not a directory";
      case EOFException _ -> "the file is truncated";
      default -> String.valueOf(failure.getMessage());
    };
  }
}
