package org.rumbench.harness.machine;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Identifies the running build by its classes and resources, which a commit cannot do for a modified checkout.
/// Building the same source again gives the same digest.
public final class BuildDigest {
  private static final String PACKAGE = "org/rumbench/";
  static final List<String> OPTIONAL = List.of(PACKAGE + "reference/", PACKAGE + "cassandra/");
  private static final Map<String, String> BY_CLASS_PATH = new ConcurrentHashMap<>();
  private static final Map<String, String> CORE_BY_CLASS_PATH = new ConcurrentHashMap<>();

  private BuildDigest() {}

  /// SHA-256 over the names and CRCs of Rumbench's files on the class path, and over the libraries beside its jars.
  public static String current() {
    return BY_CLASS_PATH.computeIfAbsent(System.getProperty("java.class.path", ""), BuildDigest::of);
  }

  /// The same without the optional modules, which a checkout may build between two commands.
  public static String withoutOptionalModules() {
    return CORE_BY_CLASS_PATH.computeIfAbsent(System.getProperty("java.class.path", ""), path -> of(path, OPTIONAL));
  }

  static String of(String classPath) {
    return of(classPath, List.of());
  }

  static String of(String classPath, List<String> omitted) {
    NavigableMap<String, Long> checksums = new TreeMap<>();
    try {
      Set<Path> ownFolders = new HashSet<>();
      List<Path> libraries = new ArrayList<>();
      for (Path entry : Stream.of(classPath.split(File.pathSeparator, -1)).map(Path::of).toList()) {
        Map<String, Long> own = new HashMap<>();
        add(entry, own);
        if (own.isEmpty() && isJar(entry)) {
          libraries.add(entry);
        }
        own.keySet().removeIf(name -> omitted.stream().anyMatch(name::startsWith));
        own.forEach(checksums::putIfAbsent);
        if (!own.isEmpty() && String.valueOf(entry.getFileName()).startsWith("rumbench-")) {
          ownFolders.add(entry.resolveSibling(""));
        }
      }
      for (Path library : libraries) {
        if (ownFolders.contains(library.resolveSibling(""))) {
          checksums.put(String.valueOf(library.getFileName()), sumOfChecksums(library));
        }
      }
      return HexFormat.of().formatHex(
          MessageDigest.getInstance("SHA-256").digest(checksums.toString().getBytes(StandardCharsets.UTF_8)));
    } catch (IOException | NoSuchAlgorithmException e) {
      throw new IllegalStateException("cannot read the class path", e);
    }
  }

  private static boolean isJar(Path entry) {
    return entry.toString().endsWith(".jar") && Files.isRegularFile(entry);
  }

  private static long sumOfChecksums(Path library) throws IOException {
    try (ZipFile jar = new ZipFile(library.toFile())) {
      return jar.stream().mapToLong(ZipEntry::getCrc).sum();
    }
  }

  private static void add(Path entry, Map<String, Long> checksums) throws IOException {
    if (Files.isDirectory(entry.resolve(PACKAGE))) {
      try (Stream<Path> files = Files.walk(entry.resolve(PACKAGE))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          CRC32 crc = new CRC32();
          crc.update(Files.readAllBytes(file));
          checksums.putIfAbsent(entry.relativize(file).toString(), crc.getValue());
        }
      }
    } else if (isJar(entry)) {
      try (ZipFile jar = new ZipFile(entry.toFile())) {
        jar.stream().filter(file -> file.getName().startsWith(PACKAGE) && !file.isDirectory())
            .forEach(file -> checksums.putIfAbsent(file.getName(), file.getCrc()));
      }
    }
  }
}
