package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.run.AnsweredRun;
import org.rumbench.harness.run.RunText;
import org.rumbench.result.Phase;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;

/// The tour with a user's file does the updates that the file asks for, and says what it measured.
@Tag("deep")
class TourAnswerTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void updatesFollowWriteAllFields(boolean isBlind) throws IOException {
    Path file = Files.writeString(directory.resolve("mine.properties"),
        "recordcount=500\nreadproportion=0.5\nupdateproportion=0.5\nwriteallfields=" + isBlind);
    Path out = directory.resolve("run");
    PublishedRunTest.assertStatus(0, Path.of("../.."),
        "run", "tour", "--workload", file.toString(), "--engines", "leveled", "--out", out.toString());
    StoredRun run = RunStore.load(out);
    String answer = RunText.summary(AnsweredRun.of(run)).replace('\n', ' ');

    Phase phase = run.record().cells().getFirst().closedLoop().orElseThrow();
    assertThat(phase.updateReads() == 0).isEqualTo(isBlind);
    assertThat(answer.contains("Results are for blind updates.")).as(answer).isEqualTo(isBlind);
    assertThat(answer).contains("mean (peak)", "over the amplification phase")
        .doesNotContain("all phases", "any phase");
  }

  /// An update that writes every field has nothing to read, whatever `workload.update` says.
  @Test
  void theAnswerNamesTheUpdatesThatRan() throws IOException {
    Path file = Files.writeString(directory.resolve("mine.properties"), "recordcount=500\nwriteallfields=true");
    Path out = directory.resolve("run");
    PublishedRunTest.assertStatus(0, Path.of("../.."), "run", "tour", "--workload", file.toString(), "--engines",
        "bitcask", "--set", "workload.update=read-modify-write", "--out", out.toString());
    StoredRun run = RunStore.load(out);

    assertThat(run.record().cells().getFirst().closedLoop().orElseThrow().updateReads()).isZero();
    assertThat(RunText.summary(AnsweredRun.of(run)).replace('\n', ' ')).contains("Results are for blind updates.");
  }
}
