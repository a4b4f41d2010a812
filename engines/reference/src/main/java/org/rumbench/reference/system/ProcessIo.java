package org.rumbench.reference.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// What this process has handed to the operating system and asked of it, by the kernel's count of calls and their
/// bytes: for engines that count nothing themselves.
///
/// @param writeCalls   write system calls
/// @param writtenBytes bytes given to them
/// @param readCalls    read system calls
/// @param readBytes    bytes got from them, the page cache's included
public record ProcessIo(long writeCalls, long writtenBytes, long readCalls, long readBytes) {
  private static final Path SELF = Path.of("/proc/self");

  /// Now. Throws [IllegalArgumentException] where the kernel has no such count.
  public static ProcessIo now() {
    return of(SELF).orElseThrow(
        () -> new IllegalArgumentException("this engine needs Linux's " + SELF + "/io to count its bytes"));
  }

  /// Of a process or a thread, by its directory in `/proc`; empty if it has ended.
  static Optional<ProcessIo> of(Path task) {
    try {
      List<String> lines = Files.readAllLines(task.resolve("io"));
      return Optional.of(new ProcessIo(
          figure(lines, "syscw: "), figure(lines, "wchar: "), figure(lines, "syscr: "), figure(lines, "rchar: ")));
    } catch (IOException absent) {
      return Optional.empty();
    }
  }

  private static long figure(List<String> lines, String name) {
    return lines.stream()
        .filter(line -> line.startsWith(name))
        .findFirst()
        .map(line -> Long.parseLong(line.substring(name.length()).strip()))
        .orElse(0L);
  }

  /// This minus an earlier look.
  public ProcessIo since(ProcessIo earlier) {
    return new ProcessIo(
        writeCalls - earlier.writeCalls, writtenBytes - earlier.writtenBytes, readCalls - earlier.readCalls,
        readBytes - earlier.readBytes);
  }
}
