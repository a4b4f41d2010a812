package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FlameCommandTest {
  @TempDir private Path directory;

  private String told = "";

  private int flame(String... arguments) {
    StringWriter text = new StringWriter();
    int status = RumbenchCommand.execute(
        new PrintWriter(text, true), Stream.concat(Stream.of("flame"), Stream.of(arguments)).toArray(String[]::new));
    told = text.toString();
    return status;
  }

  @Test
  void aRecordingOfThisJvmIsDrawn() throws IOException, ParseException {
    Path file = directory.resolve("own.jfr");
    try (Recording recording = new Recording(Configuration.getConfiguration("profile"))) {
      recording.start();
      long work = 1;
      int status = 2;
      for (int i = 0; i < 100 && status != 0; i++) {
        for (int j = 0; j < 50_000_000; j++) {
          work = work * 31 + j;
        }
        recording.dump(file);
        status = flame(file.toString());
      }
      assertThat(status).as(told + work).isZero();
    }
    assertThat(Files.readString(directory.resolve("own.jfr.html"))).contains(">own</h1>");
  }

  /// Goal: time in native code is drawn, as RocksDB spends its there. Method: a JDK recording of CPU time, which is
  /// sampled on Linux alone. It needs a separate JVM, because async-profiler keeps SIGPROF once a test has used it.
  @Test
  @Tag("deep")
  @EnabledOnOs(OS.LINUX)
  void nativeCodeIsDrawnUnderTheMethodThatCallsIt() throws IOException, InterruptedException {
    Path file = directory.resolve("native.jfr");
    List<String> command = TestNodes.java(RecordedCompression.class.getName());
    command.add(file.toString());
    Process jvm = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(jvm.waitFor()).as(output).isZero();

    assertThat(flame(file.toString())).as(told).isZero();
    assertThat(directory.resolve("native.jfr.html")).content().contains("BytesBytes");
  }

  /// Records a second of CPU time in zlib to the file that its argument names.
  static final class RecordedCompression {
    private RecordedCompression() {}

    public static void main(String[] arguments) throws IOException, ParseException {
      Map<String, String> settings = new TreeMap<>(Configuration.getConfiguration("profile").getSettings());
      settings.putAll(Map.of("jdk.CPUTimeSample#enabled", "true", "jdk.CPUTimeSample#throttle", "10ms",
          "jdk.NativeMethodSample#enabled", "false"));
      byte[] noise = new byte[1 << 20];
      new Random(1).nextBytes(noise);
      ThreadMXBean threads = ManagementFactory.getThreadMXBean();
      try (Recording recording = new Recording(settings)) {
        recording.start();
        long endNanos = threads.getCurrentThreadCpuTime() + 1_000_000_000;
        while (threads.getCurrentThreadCpuTime() < endNanos) {
          try (Deflater deflater = new Deflater()) {
            deflater.setInput(noise);
            deflater.finish();
            var _ = deflater.deflate(new byte[1 << 21]);
          }
        }
        recording.dump(Path.of(arguments[0]));
      }
    }
  }

  /// A recording without a sample is no picture of anything.
  @Test
  void anEmptyRecordingIsSaidToBeEmpty() throws IOException {
    Path file = directory.resolve("empty.jfr");
    try (Recording recording = new Recording()) {
      recording.start();
      recording.dump(file);
    }
    assertThat(flame(file.toString())).isEqualTo(2);
    assertThat(told).contains("is empty");
    assertThat(directory.resolve("empty.jfr.html")).doesNotExist();
  }

  @Test
  void whatIsNoRecordingIsRefusedInOneLineAndLeavesNoPage() throws IOException {
    Path file = Files.writeString(directory.resolve("text.jfr"), "not a recording");
    assertThat(flame(file.toString())).isEqualTo(2);
    assertThat(told.lines()).hasSize(1);
    assertThat(flame(directory.resolve("missing").toString())).isEqualTo(2);
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files).containsExactly(file);
    }
  }
}
