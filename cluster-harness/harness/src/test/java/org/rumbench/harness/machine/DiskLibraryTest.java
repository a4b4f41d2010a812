package org.rumbench.harness.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.UserException;
import org.rumbench.storage.sim.DeviceModel;
import org.rumbench.storage.sim.HostModel;

@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
class DiskLibraryTest {

  @ParameterizedTest
  @ValueSource(strings = {"no-such-compiler", "false"})
  void withoutAWorkingCompilerItNamesTheRemedy(String compiler) {
    assertThatThrownBy(() -> DiskLibrary.compile(compiler)).isInstanceOf(UserException.class)
        .hasMessageContainingAll("'" + compiler + "'", "install gcc").hasMessageNotContaining("\n");
  }

  /// The program prints the bytes that the disk has seen it read.
  @Test
  @Tag("deep")
  @EnabledIf("hasCompiler")
  void itSeesTheReadsOfAFortifiedProgram(@TempDir Path directory) throws Exception {
    Path data = Files.write(directory.resolve("data"), new byte[4096]);
    Path source = Files.writeString(directory.resolve("reader.c"), """
        #define _GNU_SOURCE
        #include <fcntl.h>
        #include <stdio.h>
        #include <unistd.h>
        long rumbench_disk_counter(int disk, int counter) __attribute__((weak));
        int main(int count, char **arguments) {
          static char page[4096];
          int fd = open(arguments[1], O_DIRECT | (count - 2));
          if (pread(fd, page, 2048 * count, 0) < 0 || read(fd, page, 2048 * count) < 0) return 1;
          printf("%%ld", rumbench_disk_counter(0, %d));
        }
        """.formatted(EmulatedDisks.Counter.READ_BYTES.ordinal()));
    ProcessBuilder reader = new ProcessBuilder(compiled(source), data.toString());
    DiskLibrary.preload(reader, HostModel.of(DeviceModel.GP3, 1 << 20), 1, List.of(directory));

    assertThat(reader.start().getInputStream()).hasContent("8192");
  }

  /// The program writes 2 MiB to each of two files. It prints the requests that were issued when the last write
  /// returned, and how many times their latency of 20 ms had passed by then.
  @ParameterizedTest
  @CsvSource({"0, 0", "6, 5", "2, 15"})
  @Tag("deep")
  @EnabledIf("hasCompiler")
  void aWriterWaitsUntilItsRequestsOf128KiBHaveSlots(int totalDepth, int minLatencies, @TempDir Path directory)
      throws Exception {
    Path source = Files.writeString(directory.resolve("writer.c"), """
        #include <fcntl.h>
        #include <stdio.h>
        #include <time.h>
        #include <unistd.h>
        long rumbench_disk_counter(int disk, int counter) __attribute__((weak));
        static long nanos(void) {
          struct timespec time;
          clock_gettime(CLOCK_MONOTONIC, &time);
          return time.tv_sec * 1000000000 + time.tv_nsec;
        }
        int main(int count, char **arguments) {
          static char bytes[2 << 20];
          long start = nanos();
          for (int i = 1; i < count; i++) {
            if (write(open(arguments[i], O_CREAT | O_WRONLY, 0600), bytes, sizeof bytes) < 0) return 1;
          }
          printf("%%ld\\n%%ld", rumbench_disk_counter(0, %d) / 1000000, (nanos() - start) / 20000000);
        }
        """.formatted(EmulatedDisks.Counter.IOPS_NANOS.ordinal()));
    ProcessBuilder writer =
        new ProcessBuilder(compiled(source), directory.resolve("a").toString(), directory.resolve("b").toString());
    DeviceModel device = new DeviceModel(
        DeviceModel.GP3.cost(), 1 << 30, 1 << 30, 1000, 1000, 0, 20_000_000, 0, DeviceModel.GP3.burstNanos());
    HostModel host = new HostModel(device, false, 1 << 30, true, 128 << 10, 4096, 0.5, 4, 0, totalDepth);
    DiskLibrary.preload(writer, host, 1, List.of(directory));

    List<String> printed = writer.start().inputReader(StandardCharsets.UTF_8).readAllLines();
    assertThat(printed.getFirst()).as("requests").isEqualTo("32");
    assertThat(Integer.parseInt(printed.getLast())).as("latencies").isGreaterThanOrEqualTo(minLatencies);
  }

  /// The program writes 2 MiB, and prints its milliseconds. A second's burst of bytes would cover them.
  @Test
  @Tag("deep")
  @EnabledIf("hasCompiler")
  void theBucketForBytesHasItsOwnDepth(@TempDir Path directory) throws Exception {
    Path source = Files.writeString(directory.resolve("writer.c"), """
        #include <fcntl.h>
        #include <stdio.h>
        #include <time.h>
        #include <unistd.h>
        int main(int count, char **arguments) {
          static char bytes[2 << 20];
          struct timespec start, end;
          int file = open(arguments[1], O_CREAT | O_WRONLY, 0600);
          clock_gettime(CLOCK_MONOTONIC, &start);
          if (write(file, bytes, sizeof bytes) < 0 || fsync(file) < 0) return 1;
          clock_gettime(CLOCK_MONOTONIC, &end);
          printf("%ld", (end.tv_sec - start.tv_sec) * 1000 + (end.tv_nsec - start.tv_nsec) / 1000000);
        }
        """);
    ProcessBuilder writer = new ProcessBuilder(compiled(source), directory.resolve("a").toString());
    DeviceModel device = new DeviceModel(
        DeviceModel.GP3.cost(), 8 << 20, 8 << 20, 1000, 1000, 0, 0, 0, DeviceModel.GP3.burstNanos(), 1_000_000);
    HostModel host = new HostModel(device, false, 1 << 30, true, 128 << 10, 4096, 0.5, 4, 0, 0);
    DiskLibrary.preload(writer, host, 1, List.of(directory));

    String printed = writer.start().inputReader(StandardCharsets.UTF_8).readAllAsString();
    assertThat(Integer.parseInt(printed)).isGreaterThanOrEqualTo(240);
  }

  private static String compiled(Path source) throws Exception {
    String program = source.resolveSibling("program").toString();
    assertThat(new ProcessBuilder("cc", "-O2", "-fPIC", "-U_FORTIFY_SOURCE", "-D_FORTIFY_SOURCE=2", "-o", program,
        source.toString()).inheritIO().start().waitFor()).isZero();
    return program;
  }

  static boolean hasCompiler() {
    return Files.exists(Path.of("/usr/bin/cc"));
  }
}
