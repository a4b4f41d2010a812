package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceCommandTest {
  private static final String MONITOR = """
      OK
      10.000000 [0 127.0.0.1:5] "AUTH" "secret"
      10.000000 [0 127.0.0.1:5] "SET" "a" "secret"
      12.000000 [0 127.0.0.1:5] "MGET" "a" "b"
      """;

  @TempDir
  private Path directory;

  @Test
  void printsTheSummaryAndKeepsNoValues() throws IOException {
    String printed = convert(0, MONITOR.getBytes(UTF_8));
    assertThat(printed.replaceAll(" +", " ")).contains("format redis", "get 2 (66.7 %)", "distinct keys 2", "2.000 s",
        "1 dropped: AUTH", "2 mapped: MGET key to get", "1 assumed: key read first exists, with a value of 6 B");
    assertThat(printed).startsWith(run(0, "trace", "show", file("out")));
    assertThat(printed + Files.readString(directory.resolve("out"), ISO_8859_1)).doesNotContain("secret");
  }

  @Test
  void detectsCompressionAndItsTruncation() throws IOException {
    byte[] plain = MONITOR.getBytes(UTF_8);
    var gzip = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(gzip)) {
      out.write(plain);
    }
    String expected = convert(0, plain);
    for (byte[] compressed : List.of(gzip.toByteArray(), Zstd.compress(plain))) {
      assertThat(convert(0, compressed)).isEqualTo(expected);
      assertThat(convert(2, Arrays.copyOf(compressed, compressed.length - 3))).containsIgnoringCase("truncated");
    }
  }

  @Test
  void readsEveryGzipMemberOrRefusesTheFile() throws IOException {
    var members = new ByteArrayOutputStream();
    for (int i = 0; i < 2; i++) {
      try (OutputStream out = new GZIPOutputStream(members)) {
        out.write(MONITOR.getBytes(UTF_8));
      }
    }
    byte[] gzip = members.toByteArray();
    assertThat(convert(0, gzip)).isEqualTo(convert(0, MONITOR.repeat(2).getBytes(UTF_8)));
    assertThat(convert(2, Arrays.copyOf(gzip, gzip.length / 2 + 4))).contains("truncated").hasLineCount(1);
    gzip[gzip.length / 2]++;
    assertThat(convert(2, gzip)).contains(file("in")).hasLineCount(1);
  }

  @Test
  void aGuessedSizeIsNamedAndDoesNotFeedTheNextGuess() throws IOException {
    String printed = convert(0, """
        1.000000 [0 127.0.0.1:5] "EXPIRE" "a" "60"
        2.000000 [0 127.0.0.1:5] "SET" "b" "four"
        3.000000 [0 127.0.0.1:5] "GET" "c"
        """.getBytes(UTF_8));
    assertThat(printed.replaceAll(" +", " ")).contains("1 assumed: key read first exists, with a value of 4 B",
        "1 assumed: a TTL change rewrites a value of unknown size").doesNotContain("its first put");
  }

  @Test
  void aScanCountsTheOlderRecordsThatLaterRowsName() throws IOException {
    String printed = convert(0, "op,key,size,end_key\nscan,a,,d\nget,b,5,\ndelete,c,,\nget,d,5,".getBytes(UTF_8));

    assertThat(printed).startsWith(run(0, "trace", "show", file("out"))).contains("only the records that a row names");
    assertThat(printed).containsPattern("scan.* 2\\b");
  }

  @Test
  void aBadLineLeavesNoPartialOutput() throws IOException {
    byte[] bad = (MONITOR.repeat(2000) + "oops").getBytes(UTF_8);
    assertThat(convert(2, bad)).hasLineCount(1).contains(file("in") + ", line 8001: ");
    assertThat(directory.toFile().list()).containsExactly("in");

    String earlier = convert(0, MONITOR.getBytes(UTF_8));
    convert(2, bad);
    assertThat(earlier).startsWith(run(0, "trace", "show", file("out")));
  }

  @Test
  void overwritesNothingButATrace() throws IOException {
    Path source = Files.writeString(directory.resolve("in"), MONITOR);
    assertThat(run(2, "trace", "import", file("in"), "-o", file("in"))).contains("is not an imported trace");
    assertThat(source).hasContent(MONITOR);
  }

  private String convert(int status, byte[] source) throws IOException {
    Files.write(directory.resolve("in"), source);
    return run(status, "trace", "import", file("in"), "-o", file("out"));
  }

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  private static String run(int status, String... arguments) {
    var output = new StringWriter();
    assertThat(RumbenchCommand.execute(new PrintWriter(output, true), arguments)).as("%s", output).isEqualTo(status);
    return output.toString();
  }
}
