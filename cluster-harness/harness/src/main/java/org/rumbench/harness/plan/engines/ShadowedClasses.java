package org.rumbench.harness.plan.engines;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.rumbench.harness.UserException;

/// Finds what a plugin's jar has in vain, because a jar before it on the class path has another version of it.
final class ShadowedClasses {
  /// With these, a run would report the plugin's engine and measure ours.
  private static final Pattern ENGINE_LIBRARY = Pattern.compile("org/(rocksdb|sqlite|h2)/.*|librocksdbjni.*");

  private ShadowedClasses() {}

  /// The notice for a jar of `loader`, if any. Refuses a shadowed engine library.
  static Optional<String> check(Path jar, ClassLoader loader) {
    Optional<String> notice = Optional.empty();
    try (JarFile opened = new JarFile(jar.toFile())) {
      for (JarEntry entry : Collections.list(opened.entries())) {
        String name = entry.getName();
        boolean isEngine = ENGINE_LIBRARY.matcher(name).matches();
        boolean isClass = name.endsWith(".class") && !name.startsWith("META-INF/") && !name.equals("module-info.class");
        if (!entry.isDirectory() && (isEngine || (isClass && notice.isEmpty())) && isShadowed(entry, loader)) {
          String finding = jar.getFileName() + " has another version of " + name + " than the one that is loaded";
          UserException.require(!isEngine, "plugins: " + finding + ", so the wrong engine would be measured; remove "
              + "it from the plugin, or replace Rumbench's jar of that library");
          notice = Optional.of(finding + "; build against Rumbench's version, or relocate the dependency");
        }
      }
    } catch (IOException e) {
      throw new UserException("plugins: " + jar + " is not a readable jar: " + e.getMessage());
    }
    return notice;
  }

  private static boolean isShadowed(JarEntry entry, ClassLoader loader) throws IOException {
    try (InputStream ours = loader.getResourceAsStream(entry.getName())) {
      CRC32 checksum = new CRC32();
      checksum.update(ours == null ? new byte[0] : ours.readAllBytes());
      return ours != null && checksum.getValue() != entry.getCrc();
    }
  }
}
