package org.rumbench.workload.system;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rumbench.workload.trace.Trace;

/// Opens imported traces.
public final class TraceFiles {
  private static final int PROBED_BYTES = 64;

  private TraceFiles() {}

  /// Whether a readable file begins as an imported trace does.
  public static boolean isTrace(Path file) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return Trace.hasMagic(MemorySegment.ofArray(in.readNBytes(PROBED_BYTES)));
    } catch (IOException _) {
      return false;
    }
  }

  /// Maps a trace file into memory and verifies it. The mapping lasts while the trace or a cursor is reachable.
  ///
  /// @throws IllegalArgumentException with one line that names the file, if it is unreadable or no intact trace
  public static Trace open(Path file) {
    if (!Files.isRegularFile(file)) {
      throw new IllegalArgumentException(file + (Files.exists(file) ? ": not a file" : ": no such file"));
    }
    if (!Files.isReadable(file)) {
      throw new IllegalArgumentException(file + ": permission denied");
    }
    try (FileChannel channel = FileChannel.open(file)) {
      return Trace.of(channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), Arena.ofAuto()));
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
  }
}
