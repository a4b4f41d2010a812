package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.harness.command.PublishedRunTest.assertStatus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.result.Cell;
import org.rumbench.result.EventFile;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunJson;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.runtime.Seeds;

/// A report names only files that it has, whatever form its run has and wherever the page is written.
final class NamedFilesTest {
  @TempDir
  private Path directory;

  private enum Form { DIRECTORY, ARCHIVE, SUMMARY }

  private enum Place { RUN, ELSEWHERE, INDEX, SITE }

  @Test
  void aSummarySaysOnceThatItHasNoEvents() throws IOException {
    Path page = report(directory, store(directory, 1, 2, Form.SUMMARY), Place.RUN);

    SiteLinks.assertHasTheFilesThatItNames(page);
    assertThat(page).content().containsOnlyOnce("omit the events").contains("has only their sums")
        .doesNotContain("class=\"lane\"", "background work over time");
  }

  @Test
  @Tag("deep")
  void everyNamedFileExists() throws IOException {
    for (long seed : Seeds.of(3).toArray()) {
      Random random = new Random(seed);
      for (Form form : Form.values()) {
        for (Place place : Place.values()) {
          Path home = Files.createDirectory(directory.resolve(seed + "-" + form + "-" + place));
          int summedCells = random.nextInt(3);
          Path page = report(home, store(home, seed, summedCells, form), place);

          SiteLinks.assertHasTheFilesThatItNames(page);
          assertThat(SiteLinks.matches("(omit the events)", Files.readString(page))).as("%s", page)
              .hasSize(Math.min(1, summedCells));
        }
      }
    }
  }

  /// A run of two cells, of which `summedCells` have their events in files.
  private static Path store(Path home, long seed, int summedCells, Form form) throws IOException {
    StoredRun run = RunFixture.write(new RunStore(home),
        new RunFixture.Plan("run", seed, List.of("leveled", "bitcask"), "", List.of(), 1, 3, 60, "", ""));
    RunRecord record = run.record();
    List<Cell> cells = new ArrayList<>(record.cells());
    for (int index = 0; index < summedCells; index++) {
      Cell cell = cells.get(index);
      cells.set(index, cell.withEventSums(
          EventFile.write(run.directory(), cell.id(), sink -> sink.accept(cell.events().getFirst()))));
    }
    RunRecord summed = RunRecord.sealed(record.id(), record.provenance(), record.experiment(), record.floor(), cells);
    Files.writeString(run.directory().resolve(RunStore.RECORD_FILE), RunJson.write(summed));
    Path archive = home.resolve("run.zip");
    switch (form) {
      case DIRECTORY -> {}
      case ARCHIVE -> RunArchive.pack(run.directory(), archive);
      case SUMMARY -> RunArchive.packSummary(run.directory(), archive, Map.of());
    }
    return form == Form.DIRECTORY ? run.directory() : RunArchive.unpack(archive, home.resolve("unpacked"));
  }

  /// Has the command write the run's page, and returns it.
  private static Path report(Path home, Path run, Place place) {
    Path out = home.resolve("out");
    Path page = out.resolve("page.html");
    String name = run.toString();
    assertStatus(0, home, switch (place) {
      case RUN -> new String[] {"report", name};
      case ELSEWHERE -> new String[] {"report", name, "-o", page.toString()};
      case INDEX -> new String[] {"report", name, name, "-o", page.toString()};
      case SITE -> new String[] {"report", name, "--site", out.toString()};
    });
    return switch (place) {
      case RUN, INDEX -> run.resolve(RunStore.REPORT_FILE);
      case ELSEWHERE -> page;
      case SITE -> out.resolve(run.getFileName()).resolve(RunStore.REPORT_FILE);
    };
  }
}
