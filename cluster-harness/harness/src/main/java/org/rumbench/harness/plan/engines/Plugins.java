package org.rumbench.harness.plan.engines;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;

/// Engines that come in jars of their own, from the `plugins` folder or from the path of the setting `plugins.path`.
///
/// The calling thread finds them from then on, as do the threads that it starts and the JVMs of cells.
public final class Plugins {
  /// The setting.
  public static final String PATH = "plugins.path";
  /// Where a run's configuration names the jars.
  public static final String FILES = "plugins.files";

  private static final String CLASS_PATH = "java.class.path";

  private Plugins() {}

  /// Adds jars, and the jars of folders, separated as on a class path. [UserException] for what is neither.
  public static void add(String path) {
    for (String each : path.split(File.pathSeparator, -1)) {
      UserException.require(!each.isBlank(),
          "plugins: '" + path + "' has an empty entry; name a jar or a folder of jars");
      Path place = Path.of(each.strip()).toAbsolutePath().normalize();
      if (!Files.exists(place)) {
        throw new UserException("plugins: " + place + " does not exist; name a jar or a folder of jars");
      }
      addAll(Files.isDirectory(place) ? jarsIn(place) : List.of(place));
    }
  }

  /// Adds the jars of the launcher's `plugins` folder. An application's folder of that name is left alone.
  public static void addInstalled() {
    if (Home.isNamed()) {
      addFolder(Home.present().plugins());
    }
  }

  /// Adds the jars of a folder that need not exist.
  public static void addFolder(Path folder) {
    addAll(jarsIn(folder));
  }

  static List<Path> jarsIn(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    } catch (IOException e) {
      throw new UserException("plugins: " + folder + " cannot be read: " + e.getMessage());
    }
  }

  static void addAll(List<Path> jars) {
    String classPath = System.getProperty(CLASS_PATH, "");
    List<String> present = Arrays.asList(classPath.split(File.pathSeparator, -1));
    List<Path> added = jars.stream().filter(jar -> !present.contains(jar.toString())).distinct().toList();
    if (added.isEmpty()) {
      return;
    }
    Map<String, Path> factories = new HashMap<>();
    present.stream().filter(entry -> entry.endsWith(".jar")).map(Path::of).filter(Files::isRegularFile)
        .forEach(jar -> factoriesIn(jar).forEach(factory -> factories.put(factory, jar)));
    for (Path jar : added) {
      for (String factory : factoriesIn(jar)) {
        Path other = factories.put(factory, jar);
        if (other != null) {
          throw new UserException(
              "plugins: " + other + " and " + jar + " both have the engine " + factory + "; remove one of them");
        }
      }
    }
    Thread thread = Thread.currentThread();
    // It is never closed: engines live as long as the program.
    ClassLoader loader = new URLClassLoader(added.stream().map(Plugins::url).toArray(URL[]::new), thread.getContextClassLoader());
    added.forEach(jar -> ShadowedClasses.check(jar, loader));
    factories.forEach((factory, jar) -> {
      if (added.contains(jar)) {
        checkLoads(factory, jar, loader);
      }
    });
    thread.setContextClassLoader(loader);
    // Cells inherit the property.
    System.setProperty(CLASS_PATH, Stream.concat(Stream.of(classPath), added.stream().map(Path::toString))
        .collect(Collectors.joining(File.pathSeparator)));
  }

  /// The classes that a jar's service file names.
  private static List<String> factoriesIn(Path jar) {
    try (JarFile opened = new JarFile(jar.toFile())) {
      ZipEntry services = opened.getEntry("META-INF/services/" + EngineFactory.class.getName());
      return services == null
          ? List.of()
          : new String(opened.getInputStream(services).readAllBytes(), StandardCharsets.UTF_8).lines()
              .map(line -> line.replaceFirst("#.*", "").strip()).filter(line -> !line.isEmpty()).toList();
    } catch (IOException e) {
      throw new UserException("plugins: " + jar + " is not a readable jar: " + e.getMessage());
    }
  }

  private static void checkLoads(String factory, Path jar, ClassLoader loader) {
    try {
      Class<?> ignored = Class.forName(factory, true, loader);
    } catch (ClassNotFoundException | LinkageError e) {
      String missingModule = ExternalModule.missingModule(e, loader);
      throw new UserException("plugins: the engine " + factory + " of " + jar + " cannot be loaded"
          + (missingModule.isEmpty() ? ": " + e + "; put its dependencies next to it" : missingModule));
    }
  }

  /// The jars that were added, each with its name and digest: what a run has to say of engines whose source nobody knows.
  public static List<String> used() {
    return jars().stream().map(Plugins::identity).toList();
  }

  static List<Path> jars() {
    return describe((url, _) -> Optional.of(pathOf(url)));
  }

  /// The name and the digest of a file, as a run records them.
  public static String identity(Path jar) {
    return jar.getFileName() + " sha256:" + digest(jar);
  }

  /// One line for each added jar with a dependency that ours replaces.
  public static List<String> notices() {
    return describe((url, loader) -> ShadowedClasses.check(pathOf(url), loader));
  }

  private static Path pathOf(URL url) {
    return Path.of(URI.create(url.toString()));
  }

  private static <T> List<T> describe(BiFunction<URL, ClassLoader, Optional<T>> words) {
    List<T> used = new ArrayList<>();
    for (ClassLoader loader = Thread.currentThread().getContextClassLoader(); loader instanceof URLClassLoader plugins;
        loader = loader.getParent()) {
      for (URL url : plugins.getURLs()) {
        words.apply(url, loader).ifPresent(used::add);
      }
    }
    return used;
  }

  /// The SHA-256 of a file.
  public static String digest(Path file) {
    try (InputStream bytes = Files.newInputStream(file)) {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes.readAllBytes()));
    } catch (IOException | NoSuchAlgorithmException e) {
      throw new IllegalStateException("cannot read " + file, e);
    }
  }

  private static URL url(Path jar) {
    try {
      return jar.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new IllegalStateException(jar.toString(), e);
    }
  }
}
