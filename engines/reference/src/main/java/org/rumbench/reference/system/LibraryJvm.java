package org.rumbench.reference.system;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.rumbench.storage.system.TemporaryDirectory;

/// One request to a JVM that has a user's jar first on its class path. Failures are [IllegalArgumentException]s.
public final class LibraryJvm {
  private static final String DIRECTORY = "rumbench.exchange";
  private static final String REQUEST = "request";
  private static final String RESPONSE = "response";
  private static final int TIMEOUT_SECONDS = 120;

  private LibraryJvm() {}

  /// Runs `main`, which must call [#serve], and returns its response.
  public static Map<String, String> call(UserFile library, Class<?> main, Map<String, String> request) {
    return OwnFiles.temporarily(files -> {
      try {
        write(Path.of(files.file(REQUEST)), request);
        run(library, main, files);
        return read(Path.of(files.file(RESPONSE)));
      } catch (IOException e) {
        throw new IllegalArgumentException(library.option() + " is " + library.path() + ", but a JVM cannot run it ("
            + files.newestText("output").lines().filter(line -> !line.matches("#?\\s*")).findFirst()
                .orElse(e.toString()) + "); choose another", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while trying " + library.path(), e);
      }
    });
  }

  private static void run(UserFile library, Class<?> main, OwnFiles files) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(), "--enable-native-access=ALL-UNNAMED",
        "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:ErrorFile=" + files.file("crash"),
        "-XX:-CreateCoredumpOnCrash", TemporaryDirectory.present().jvmFlag(),
        "-D" + DIRECTORY + "=" + files.path(),
        "-cp", library.checked() + File.pathSeparator + System.getProperty("java.class.path"), main.getName())
        .redirectErrorStream(true).redirectOutput(new File(files.file("output"))).start();
    try {
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
        throw new IOException("no response");
      }
    } finally {
      process.destroyForcibly();
    }
  }

  /// In the other JVM: responds to the request.
  public static void serve(UnaryOperator<Map<String, String>> respond) {
    Path directory = Path.of(System.getProperty(DIRECTORY));
    try {
      write(directory.resolve(RESPONSE), respond.apply(read(directory.resolve(REQUEST))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void write(Path file, Map<String, String> texts) throws IOException {
    Properties properties = new Properties();
    properties.putAll(texts);
    try (OutputStream out = Files.newOutputStream(file)) {
      properties.store(out, null);
    }
  }

  private static Map<String, String> read(Path file) throws IOException {
    Properties properties = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      properties.load(in);
    }
    return properties.stringPropertyNames().stream().collect(Collectors.toMap(name -> name, properties::getProperty));
  }
}
