package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.engines.Plugins;

/// Engines of jars that are added while the program runs.
class PluginsTest {
  private final String classPath = System.getProperty("java.class.path");
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  @TempDir
  private Path directory;

  @AfterEach
  void forget() {
    System.setProperty("java.class.path", classPath);
    Thread.currentThread().setContextClassLoader(loader);
  }

  @Test
  void aJarInAFolderAddsItsEnginesHereAndForCells() throws IOException {
    Path jar = jar("mine.jar", PluggedEngine.class.getName());
    Files.writeString(directory.resolve("notes.txt"), "no jar");
    Plugins.addFolder(directory);
    Plugins.add(jar + ":" + directory);

    assertThat(Engines.named("plugged").summary()).isEqualTo(Engines.named("noop").summary());
    assertThat(System.getProperty("java.class.path")).as("once").isEqualTo(classPath + ":" + jar);
  }

  @Test
  void whatIsNoJarIsNamed() throws IOException {
    Plugins.addFolder(directory.resolve("none"));
    assertThatThrownBy(() -> Plugins.add(directory.resolve("none").toString()))
        .isInstanceOf(UserException.class).hasMessageEndingWith("does not exist; name a jar or a folder of jars");
    Path text = Files.writeString(directory.resolve("broken.jar"), "half a download");
    assertThatThrownBy(() -> Plugins.add(text.toString()))
        .isInstanceOf(UserException.class).hasMessageContaining("broken.jar is not a readable jar");
  }

  @Test
  void anEngineThatCannotBeLoadedIsNamedWithItsJar() throws IOException {
    Path jar = jar("old.jar", "com.example.Gone");
    assertThatThrownBy(() -> Plugins.add(jar.toString())).isInstanceOf(UserException.class)
        .hasMessageContaining("the engine com.example.Gone of " + jar + " cannot be loaded");
  }

  /// This module's tests run without the external engines.
  @Test
  void aLibraryWithoutTheExternalEnginesIsToldTheirArchive() throws IOException {
    byte[] library = ClassFile.of().build(ClassDesc.of("com.acme.TinyLog"),
        type -> type.withSuperclass(ClassDesc.of("org.rumbench.reference.library.JavaLibrary")));
    jar("classes.jar", "com/acme/TinyLog.class", library);
    jar("service.jar", "com.acme.TinyLog");

    assertThatThrownBy(() -> Plugins.addFolder(directory)).isInstanceOf(UserException.class)
        .hasMessageContaining("unpack rumbench-external-engines-VERSION.tar.gz")
        .hasMessageNotContaining("NoClassDefFoundError")
        .hasMessageNotContaining("its dependencies");
  }

  /// Of two versions the class loader would take the first, whatever its date.
  @Test
  void oneEngineInTwoJarsIsRefused() throws IOException {
    Path first = jar("mine-1.0.jar", PluggedEngine.class.getName());
    Path second = jar("mine-1.1.jar", PluggedEngine.class.getName());
    assertThatThrownBy(() -> Plugins.addFolder(directory)).isInstanceOf(UserException.class)
        .hasMessageContaining(first + " and " + second + " both have the engine");
    Plugins.add(first.toString());
    assertThatThrownBy(() -> Plugins.add(second.toString())).isInstanceOf(UserException.class);
  }

  @Test
  void aRunNamesTheJarsWithTheirDigests() throws IOException {
    assertThat(Plugins.used()).isEmpty();
    Plugins.add(jar("mine.jar", PluggedEngine.class.getName()).toString());
    assertThat(Plugins.used()).singleElement().asString().matches("mine\\.jar sha256:[0-9a-f]{64}");
  }

  @Test
  void aShadowedDependencyGetsANoticeUnlessItIsTheSameVersion() throws IOException {
    String name = "org/agrona/DirectBuffer.class";
    try (InputStream ours = Objects.requireNonNull(loader.getResourceAsStream(name))) {
      Plugins.add(jar("same.jar", name, ours.readAllBytes()).toString());
    }
    assertThat(Plugins.notices()).isEmpty();

    Plugins.add(jar("other.jar", name, new byte[] {1}).toString());

    assertThat(Plugins.notices()).singleElement().asString().startsWith("other.jar has another version of " + name);
  }

  @Test
  void aJarOfAFolderCanShadowTheNext() throws IOException {
    jar("a.jar", "org/acme/Db.class", new byte[] {1});
    jar("b.jar", "org/acme/Db.class", new byte[] {2});

    Plugins.addFolder(directory);

    assertThat(Plugins.notices()).singleElement().asString().startsWith("b.jar has another version of org/acme/Db.class");
  }

  @ParameterizedTest
  @ValueSource(strings = {"org/rocksdb/Patched.class", "librocksdbjni-test.so"})
  void aShadowedEngineLibraryIsRefused(String name) throws IOException {
    Plugins.add(jar("first.jar", name, new byte[] {1}).toString());

    assertThatThrownBy(() -> Plugins.add(jar("patched.jar", name, new byte[] {2}).toString()))
        .isInstanceOf(UserException.class).hasMessageContaining("patched.jar has another version of " + name);
  }

  private Path jar(String name, String factory) throws IOException {
    return jar(name, "META-INF/services/" + EngineFactory.class.getName(), factory.getBytes(StandardCharsets.UTF_8));
  }

  private Path jar(String name, String entry, byte[] content) throws IOException {
    Path jar = directory.resolve(name);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry(entry));
      out.write(content);
      out.closeEntry();
    }
    return jar;
  }
}
