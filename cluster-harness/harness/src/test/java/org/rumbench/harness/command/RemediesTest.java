package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.NextStep;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// Appends the remedies of warnings to a command, as a user would.
@Tag("deep")
class RemediesTest {
  private static final Path CHECKOUT = Path.of("../..");

  @TempDir
  private Path directory;

  @Test
  void everyRemedyOfARunCanBeAppendedToItsCommand() throws IOException {
    for (Path archive : List.of(CHECKOUT.resolve("results/published/quickstart.zip"),
        Path.of("src/test/resources/golden/packed-larger-than-memory-95ce034d.zip"))) {
      StoredRun run = Studies.complete(RunStore.load(RunArchive.unpack(archive, directory)));
      String lines = String.join(" ", NextStep.alternatives(run.record(), RunAnswer.of(run.record(), List.of())));
      List<String> remedies = SiteLinks.matches("add (--[^()]+)\\)", lines);

      assertThat(remedies).as(lines).isNotEmpty();
      assertPlanned(0, run.record().experiment().name() + " " + String.join(" ", remedies));
    }
  }

  @Test
  void theLastRepeatsAndSecondsWinAndAreChecked() {
    assertPlanned(0, "quickstart --set run.repeats=0 --repeats 0 --repeats 2 --seconds 0 --seconds 2min");
    assertPlanned(2, "quickstart --repeats 2 --repeats 0");
    assertPlanned(2, "quickstart --seconds long");
    assertPlanned(2, "tour --seconds 10");
  }

  private static void assertPlanned(int status, String arguments) {
    PublishedRunTest.assertStatus(status, CHECKOUT, ("run " + arguments + " --plan").split(" ", -1));
  }
}
