package org.rumbench.reference.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.reference.ReplicaFactory;

/// The design `native` with an example in C, whose library a subclass names in its miniature.
abstract class ExampleFactory implements EngineFactory {
  static final Path EXAMPLE = Path.of("../example-native").toAbsolutePath();

  private static final Map<String, Path> BUILT = new ConcurrentHashMap<>();

  private final NativeFactory design = new NativeFactory();

  /// Builds `ENGINE_engine.c` of `folder` with `text` replaced, once for each engine and `name`.
  static Path compile(Path folder, String engine, String name, String text, String replacement) {
    return BUILT.computeIfAbsent(engine + "-" + name, _ -> {
      try {
        Path directory = Files.createTempDirectory(Path.of("target"), "native").toAbsolutePath();
        String source = Files.readString(folder.resolve(engine + "_engine.c"));
        assertThat(source).contains(text);
        Path file = Files.writeString(directory.resolve("engine.c"), source.replace(text, replacement));
        Path library = directory.resolve("lib" + name + ".so");
        Process compiler = new ProcessBuilder("cc", "-shared", "-fPIC", "-I" + folder, "-o", library.toString(),
            file.toString(), "-l" + engine).redirectErrorStream(true).start();
        String output = new String(compiler.getInputStream().readAllBytes(), UTF_8);
        assertThat(compiler.onExit().join().exitValue()).as(output).isZero();
        return library;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  @Override
  public String name() {
    return design.name();
  }

  @Override
  public String summary() {
    return design.summary();
  }

  @Override
  public Set<Capability> capabilities() {
    return design.capabilities();
  }

  @Override
  public List<OptionSpec> options() {
    return design.options();
  }

  @Override
  public boolean isOutside() {
    return true;
  }

  @Override
  public EngineFactory forReplica() {
    return new ReplicaFactory(this);
  }

  @Override
  public OpenJob open(EngineContext context) {
    return design.open(context);
  }
}
