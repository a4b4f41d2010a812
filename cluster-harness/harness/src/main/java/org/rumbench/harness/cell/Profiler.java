package org.rumbench.harness.cell;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import one.profiler.AsyncProfiler;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.storage.system.TemporaryDirectory;

/// Samples the CPU time of this process with async-profiler, native threads included. One owner per process.
public final class Profiler {
  /// Flags for a profiled JVM: without them, time in inlined methods goes to the nearest safepoint.
  public static final List<String> JVM_FLAGS = List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:+DebugNonSafepoints");

  /// `itimer` is process-wide, whereas `cpu` misses threads that native libraries start. `jfropts=7` omits the JVM's
  /// arguments, system properties and library paths, which may contain secrets.
  private static final String START = "start,event=itimer,jfr,jfropts=7,file=";

  /// The header of a JFR chunk, whose numbers are big-endian.
  private static final int HEADER_BYTES = 68;
  private static final int SIZE_OFFSET = 8;
  private static final int CHECKPOINT_POSITION_OFFSET = 16;
  private static final int METADATA_POSITION_OFFSET = 24;
  private static final int DURATION_OFFSET = 40;
  /// Size, type, time, duration, distance to the previous checkpoint, flags and number of constant pools.
  private static final byte[] EMPTY_CHECKPOINT = {7, 1, 0, 0, 0, 0, 0};

  private final AsyncProfiler sampler;
  private @Nullable Path chunk;

  private Profiler(AsyncProfiler sampler) {
    this.sampler = sampler;
  }

  /// Loads the library in `ASYNC_PROFILER_HOME` if there is one, otherwise the bundled one.
  public static Profiler load() {
    Optional<String> installed = Optional.ofNullable(System.getenv("ASYNC_PROFILER_HOME"))
        .map(home -> Path.of(home, "lib", System.mapLibraryName("asyncProfiler")).toAbsolutePath())
        .filter(Files::isReadable).map(Path::toString);
    try {
      return new Profiler(installed.map(AsyncProfiler::getInstance).orElseGet(AsyncProfiler::getInstance));
    } catch (UnsatisfiedLinkError | UnsupportedOperationException | IllegalStateException e) {
      throw new UserException("async-profiler cannot be loaded: " + e.getMessage()
          + "; install it and set ASYNC_PROFILER_HOME");
    }
  }

  /// Starts sampling into a temporary file. So a killed process leaves no broken recording, and the user's path stays
  /// out of the profiler's command, where `,` and `%` are syntax.
  public void start() {
    try {
      chunk = TemporaryDirectory.present().newFile("rumbench-", ".jfr");
      chunk.toFile().deleteOnExit();
      sampler.execute(START + chunk);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Stops sampling and appends the samples to a JFR file, which is a sequence of self-contained chunks.
  public void stopAndAppend(Path recording) throws IOException {
    sampler.stop();
    byte[] samples = Files.readAllBytes(Objects.requireNonNull(chunk));
    boolean isFirst = !Files.exists(recording);
    try (OutputStream out = Files.newOutputStream(recording, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      if (!isFirst) {
        out.write(emptyChunkLike(samples));
      }
      out.write(samples);
    }
  }

  /// The JDK's reader takes a constant from the previous chunk if that has the same id, but the profiler numbers its
  /// stacks and methods anew at each start. A chunk without constants between them makes the reader forget those.
  private static byte[] emptyChunkLike(byte[] chunk) {
    int metadataPosition = Math.toIntExact(ByteBuffer.wrap(chunk).getLong(METADATA_POSITION_OFFSET));
    int metadataBytes = varint(chunk, metadataPosition);
    ByteBuffer empty = ByteBuffer.allocate(HEADER_BYTES + metadataBytes + EMPTY_CHECKPOINT.length);
    return empty.put(chunk, 0, HEADER_BYTES).put(chunk, metadataPosition, metadataBytes).put(EMPTY_CHECKPOINT)
        .putLong(SIZE_OFFSET, empty.capacity())
        .putLong(CHECKPOINT_POSITION_OFFSET, HEADER_BYTES + metadataBytes)
        .putLong(METADATA_POSITION_OFFSET, HEADER_BYTES)
        .putLong(DURATION_OFFSET, 0)
        .array();
  }

  private static int varint(byte[] bytes, int position) {
    return bytes[position] >= 0 ? bytes[position] : (bytes[position] & 0x7f) | (varint(bytes, position + 1) << 7);
  }
}
