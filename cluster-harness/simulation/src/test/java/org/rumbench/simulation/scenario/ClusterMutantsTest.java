package org.rumbench.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.analysis.history.Violation;
import org.rumbench.testkit.mutant.PatchedSources;

/// The checks find every bug planted into the quorum store, and nothing in the store without it.
///
/// Each bug is tried with the seed that found it last, then with the next seeds whose scenarios can expose it, up to
/// `-Dmutants.search` runs. `-Dmutants.only=REGEX` selects bugs by name.
class ClusterMutantsTest {
  private static final List<Path> SOURCES = List.of(Path.of("../cluster/src/main/java"));
  private static final List<String> PACKAGES = List.of("org.rumbench.cluster", "org.rumbench.simulation");

  @Test
  void everyMutantStillApplies() {
    try (PatchedSources sources = new PatchedSources(SOURCES, PACKAGES)) {
      for (ClusterMutants.Planted planted : ClusterMutants.all()) {
        assertThatCode(() -> sources.patched(planted.mutant())).as(planted.mutant().name()).doesNotThrowAnyException();
      }
    }
  }

  /// Nightly, because it compiles each mutant, and tests the checkers instead of the product.
  @Test
  @Tag("nightly")
  void everyPlantedBugIsFoundByTheRunOfASeed() {
    long searched = Long.getLong("mutants.search", 30);
    String only = System.getProperty("mutants.only", ".*");
    List<String> survivors = new ArrayList<>();
    try (PatchedSources sources = new PatchedSources(SOURCES, PACKAGES)) {
      ClusterMutants.all().parallelStream().filter(each -> each.mutant().name().matches(only)).forEach(planted -> {
        LongFunction<List<Violation>> judge = judge(planted, sources.loader(planted.mutant()));
        LongFunction<List<Violation>> real = judge(planted, getClass().getClassLoader());
        long seed = planted.seed() - 1;
        List<Violation> found = List.of();
        for (int runs = 0; found.isEmpty() && runs < searched; runs++) {
          do {
            seed++;
          } while (real instanceof SeedJudge drawing && !planted.needs().test(drawing.draw(seed)));
          found = judge.apply(seed);
        }
        System.out.println(planted.mutant().name() + ": seed " + seed + ", " + found.stream().findFirst());
        if (found.isEmpty()) {
          synchronized (survivors) {
            survivors.add(planted.mutant().name());
          }
        } else {
          assertThat(real.apply(seed)).as("without %s", planted.mutant().name()).isEmpty();
        }
      });
    }
    assertThat(survivors).as("bugs that nobody found").isEmpty();
  }

  @SuppressWarnings("unchecked")
  private static LongFunction<List<Violation>> judge(ClusterMutants.Planted planted, ClassLoader loader) {
    try {
      return (LongFunction<List<Violation>>)
          loader.loadClass(planted.judge().getName()).getDeclaredConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the judge cannot be loaded", e);
    }
  }
}
