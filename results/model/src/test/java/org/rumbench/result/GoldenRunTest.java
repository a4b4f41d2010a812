package org.rumbench.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.result.micro.MicroRun;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs stored by earlier versions stay readable and sound, and their figures mean what they meant.
final class GoldenRunTest {
  @Test
  void theFirstVersionIsSound(@TempDir Path directory) throws IOException {
    assertThat(RunChecks.verify(GoldenRun.first(directory))).isEmpty();
    Cell cell = RunStore.load(directory).record().cells().getFirst();
    assertThat(cell.replicaWrites()).isNull();
    WriteAmplification write = cell.amplification(Layer.ENGINE, Amplification.SETTLED).map(Amplification::write).orElseThrow();
    assertThat(write.perClientByte()).isEqualTo(write.issuedOverAcceptedRatio());
  }

  @ParameterizedTest
  @ValueSource(strings = {"v1", "node-loss", "cap-partition", "versioning-cost"})
  void everyFieldOfARunIsRead(String name, @TempDir Path directory) throws IOException {
    RunRecord record = RunStore.load(GoldenRun.unpack(name, directory)).record();
    assertKeepsFields(directory.resolve(RunStore.RECORD_FILE), RunJson.write(record));
  }

  @ParameterizedTest
  @ValueSource(strings = {"micro", "micro-forks"})
  void everyFieldOfAMicrobenchmarkRunIsRead(String name, @TempDir Path directory) throws IOException {
    MicroRun run = MicroRun.load(GoldenRun.unpack(name, directory));
    assertThat(run.results()).hasSize(2);
    assertKeepsFields(directory.resolve(MicroRun.FILE), run.json());
  }

  /// Every stored value comes back at its path; new fields are allowed.
  private static void assertKeepsFields(Path stored, String rewritten) throws IOException {
    JsonMapper mapper = JsonMapper.shared();
    assertKeepsFields("", mapper.readTree(Files.readString(stored)), mapper.readTree(rewritten));
  }

  private static void assertKeepsFields(String path, JsonNode stored, JsonNode rewritten) {
    if (stored.isObject()) {
      stored.propertyNames().forEach(key -> assertKeepsFields(path + "/" + key, stored.path(key), rewritten.path(key)));
    } else if (stored.isArray()) {
      assertThat(rewritten.size()).as(path).isEqualTo(stored.size());
      for (int i = 0; i < stored.size(); i++) {
        assertKeepsFields(path + "/" + i, stored.path(i), rewritten.path(i));
      }
    } else {
      assertThat(rewritten).as(path).isEqualTo(stored);
    }
  }
}
