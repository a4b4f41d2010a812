package org.rumbench.harness.cell;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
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
    try (OutputStream out = Files.newOutputStream(recording, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      Files.copy(Objects.requireNonNull(chunk), out);
    }
  }
}
