package org.rumbench.harness.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The digest follows the content of the classes, not their packaging.
class BuildDigestTest {
  @Test
  void onlyAChangedClassChangesIt(@TempDir Path directory) throws IOException {
    Path file = Files.write(Files.createDirectories(directory.resolve("org/rumbench")).resolve("A.class"), new byte[] {1});
    Path jar = directory.resolve("a.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      for (String name : List.of("org/rumbench/A.class", "META-INF/build-time")) {
        out.putNextEntry(new ZipEntry(name));
        out.write(1);
      }
    }
    assertThat(BuildDigest.of(directory.toString())).isEqualTo(BuildDigest.of(jar.toString()));

    Files.write(file, new byte[] {2});
    assertThat(BuildDigest.of(directory.toString())).isNotEqualTo(BuildDigest.of(jar.toString()));
  }

  @Test
  void aLibraryCountsIfItStandsBesideOurJars(@TempDir Path directory) throws IOException {
    Path lib = Files.createDirectory(directory.resolve("lib"));
    String classPath = String.join(File.pathSeparator,
        jar(lib.resolve("rumbench-lsm.jar"), "org/rumbench/A.class", 1),
        jar(lib.resolve("codec.jar"), "org/codec/B.class", 1),
        jar(directory.resolve("plugin.jar"), "org/acme/C.class", 1));
    String before = BuildDigest.of(classPath);

    jar(directory.resolve("plugin.jar"), "org/acme/C.class", 2);
    assertThat(BuildDigest.of(classPath)).isEqualTo(before);
    jar(lib.resolve("codec.jar"), "org/codec/B.class", 2);
    assertThat(BuildDigest.of(classPath)).isNotEqualTo(before);
  }

  private static String jar(Path jar, String name, int content) throws IOException {
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry(name));
      out.write(content);
    }
    return jar.toString();
  }

  @Test
  void aRunThatUsesNoOptionalModuleKeepsItsDigestWhenOneIsBuilt(@TempDir Path classes) throws IOException {
    Files.writeString(Files.createDirectories(classes.resolve("org/rumbench/lsm")).resolve("Tree.class"), "tree");
    String before = BuildDigest.of(classes.toString(), BuildDigest.OPTIONAL);

    Files.writeString(Files.createDirectories(classes.resolve("org/rumbench/reference")).resolve("A.class"), "a");
    Files.writeString(Files.createDirectories(classes.resolve("org/rumbench/cassandra")).resolve("B.class"), "b");

    assertThat(BuildDigest.of(classes.toString(), BuildDigest.OPTIONAL)).isEqualTo(before)
        .isNotEqualTo(BuildDigest.of(classes.toString()));
  }
}
