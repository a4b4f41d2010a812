package org.rumbench.testkit.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.testkit.TestedDesign;

/// The general tests find every bug planted into a design, and nothing in the design without it.
///
/// The table goes to `target/mutants.md`. Each mutant is tried with the seed that found it last; if that no longer does,
/// it is searched for. `-Dmutants.search=N` searches all from scratch, with N seeds of each general test.
public interface MutantsContract {
  /// Seeds of each general test when a mutant is searched for.
  int SEARCHED_SEEDS = 6;

  /// The bugs.
  List<Planted> planted();

  /// Source roots of the module's own main sources and of what it is built on, relative to the module.
  List<Path> sourceRoots();

  /// Packages that are loaded again for each mutant.
  List<String> packages();

  /// The tests of a design.
  TestedDesign contractOf(String design);

  /// `MUTANTS.md` has every planted bug, and `REGRESSIONS.md` has it where it says which known bugs it stands for.
  @Test
  default void everyPlantedBugIsInTheLists() throws IOException {
    List<String> mutants = Files.readAllLines(Path.of("..", "testkit", "MUTANTS.md"));
    List<String> bugs = Files.readAllLines(Path.of("..", "testkit", "REGRESSIONS.md"));
    for (Planted planted : planted()) {
      Mutant mutant = planted.mutant();
      assertThat(mutants).anyMatch(line -> line.startsWith("| " + mutant.name() + " | " + mutant.plants() + " |"));
      for (KnownBug bug : mutant.likenesses()) {
        assertThat(bugs).as(mutant.name())
            .anyMatch(line -> line.startsWith("| " + bug.row() + " |") && line.contains(mutant.name()));
      }
    }
  }

  /// Finds a mutant that a change to the sources has outdated, without compiling or hunting it.
  @Test
  default void everyMutantStillApplies() {
    try (PatchedSources sources = new PatchedSources(sourceRoots(), packages())) {
      for (Planted planted : planted()) {
        if (planted.mutant() instanceof SourceMutant mutant) {
          assertThatCode(() -> sources.patched(mutant)).as(mutant.name()).doesNotThrowAnyException();
        }
      }
    }
  }

  /// Fails for a change that removes a check, a sync or a comparison.
  ///
  /// Nightly, because it compiles each mutant, and tests the contract instead of the product.
  @Test
  @Tag("nightly")
  default void everyPlantedBugIsFoundByAGeneralTest() throws IOException {
    long searched = Long.getLong("mutants.search", 0);
    List<MutantHunt.Outcome> outcomes;
    List<String> controls;
    try (PatchedSources sources = new PatchedSources(sourceRoots(), packages())) {
      MutantHunt hunt = new MutantHunt(sources, Finders.of(design -> contractOf(design.name())));
      outcomes = planted().parallelStream()
          .map(planted -> searched > 0 ? hunt.search(planted, searched) : hunt.hunt(planted, SEARCHED_SEEDS))
          .toList();
      controls = hunt.controls(outcomes);
    }
    Files.createDirectories(Path.of("target"));
    Files.writeString(Path.of("target", "mutants.md"), MutantTable.of(outcomes));
    assertThat(outcomes.stream().filter(MutantHunt.Outcome::isSurvivor).map(each -> each.planted().mutant().name()))
        .as("mutants that nobody found")
        .isEmpty();
    assertThat(controls).as("found in the designs themselves").isEmpty();
  }
}
