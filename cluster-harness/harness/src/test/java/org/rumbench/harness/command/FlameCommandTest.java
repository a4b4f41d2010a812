package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import org.junit.jupiter.api.Test;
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

  /// Goal: time in native code is drawn, as RocksDB spends its there. Method: a JDK recording of CPU time,
  /// while this thread compresses; processor time is sampled on Linux alone.
  @Test
  void nativeCodeIsDrawnUnderTheMethodThatCallsIt() throws IOException, ParseException {
    Path file = directory.resolve("native.jfr");
    Map<String, String> settings = new TreeMap<>(Configuration.getConfiguration("profile").getSettings());
    settings.putAll(Map.of("jdk.CPUTimeSample#enabled", "true", "jdk.CPUTimeSample#throttle", "10ms",
        "jdk.NativeMethodSample#enabled", "false"));
    String page = "";
    byte[] noise = new byte[1 << 20];
    new Random(1).nextBytes(noise);
    String wanted = System.getProperty("os.name").equals("Linux") ? "BytesBytes" : "</h1>";
    try (Recording recording = new Recording(settings)) {
      recording.start();
      for (int i = 0; i < 100 && !page.contains(wanted); i++) {
        for (int j = 0; j < 10; j++) {
          try (Deflater deflater = new Deflater()) {
            deflater.setInput(noise);
            deflater.finish();
            assertThat(deflater.deflate(new byte[1 << 21])).isPositive();
          }
        }
        recording.dump(file);
        page = flame(file.toString()) == 0 ? Files.readString(directory.resolve("native.jfr.html")) : "";
      }
    }
    assertThat(page).contains(wanted);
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
