package org.rumbench.analysis.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.ChangedRuns;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// What makes two runs different experiments. Method: an invented run beside copies in which one thing is another.
final class SetupDifferenceTest {
  private static final String OPTION = "engine.leveled.level0Runs";

  @TempDir private Path root;

  private RunRecord run() throws IOException {
    return RunFixture.write(new RunStore(root),
        new RunFixture.Plan("r", 1, List.of("leveled"), "", List.of(), 1, 4, 60, "", "")).record();
  }

  private static List<String> differences(RunRecord base, RunRecord candidate) {
    return RunComparison.of(base, candidate).differences().stream().map(SetupDifference::words).toList();
  }

  @Test
  void namesSettingsAndMachines() throws IOException {
    RunRecord run = run();
    assertThat(differences(run, ChangedRuns.settings(run, Map.of("workload.records", "40000"), "")))
        .containsExactly("workload.records 100000 / 40000");
    assertThat(differences(run, ChangedRuns.host(run, "other"))).containsExactly("host bench-host / other");
    RunComparison comparison = RunComparison.of(run, ChangedRuns.host(run, "other"));
    assertThat(comparison.isOfOneExperiment()).isFalse();
    assertThat(comparison.summary()).isEqualTo("not the same experiment: host bench-host / other");
    assertThat(comparison.changes()).isNotEmpty().allMatch(each -> each.verdict() == FigureChange.Verdict.NONE);
  }

  @Test
  void passesOverWhatChangesNoFigure() throws IOException {
    RunRecord run = run();
    RunRecord base = ChangedRuns.settings(run, Map.of("data.dir", "-", "run.repeats", "1", "engines", "leveled",
        "engine.bitcask.useHints", "true"), "");
    RunRecord other = ChangedRuns.settings(run, Map.of("data.dir", "/data", "run.repeats", "7", "engines",
        "leveled,bitcask", "engine.bitcask.useHints", "false"), "--set data.dir=/data");
    assertThat(differences(base, other)).isEmpty();
    assertThat(differences(run, ChangedRuns.commit(run, "another"))).as("what one compares").isEmpty();
  }

  /// A new setting with its default is part of the new source; one that was given is not.
  @Test
  void asksWhoGaveASettingThatOneSourceDoesNotKnow() throws IOException {
    RunRecord run = run();
    Map<String, String> added = Map.of("engine.leveled.added", "true");
    assertThat(differences(run, ChangedRuns.settings(run, added, "run quickstart"))).isEmpty();
    assertThat(differences(run, ChangedRuns.settings(run, added, "run quickstart --set engine.leveled.added=true")))
        .containsExactly("engine.leveled.added unknown / true");
    assertThat(differences(run, ChangedRuns.explicit(ChangedRuns.settings(run, added, ""), "engine.leveled.added")))
        .as("set by the experiment file").hasSize(1);
  }

  @Test
  void howAWorkloadFileWasDecodedIsNoDifference() throws IOException {
    String key = "workload.read";
    RunRecord run = run();
    RunRecord older = ChangedRuns.settings(run, Map.of(key, "read as Windows-1252, because it is not UTF-8"), "");
    RunRecord newer = ChangedRuns.settings(run, Map.of(key, "whole"), "");

    assertThat(differences(ChangedRuns.explicit(older, key), ChangedRuns.explicit(newer, key))).isEmpty();
  }

  @Test
  void namesTheBoundOnWriteBackThatAnOlderRunLacks() throws IOException {
    String depth = "device.totalWriteBackDepth";
    RunRecord older = ChangedRuns.cells(run(), ChangedRuns::simulated);
    RunRecord bounded = ChangedRuns.settings(older, Map.of(depth, "16", "workload.zeroValues", "true"), "");

    assertThat(differences(older, ChangedRuns.explicit(bounded, depth))).containsExactly(depth + " unknown / 16");
    assertThat(differences(older, ChangedRuns.explicit(ChangedRuns.settings(older, Map.of(depth, "0"), "")))).isEmpty();
  }

  @Test
  void aChangedDefaultIsAChangedBuild() throws IOException {
    RunRecord run = ChangedRuns.cells(run(), ChangedRuns::simulated);
    RunRecord base = ChangedRuns.explicit(ChangedRuns.settings(run, Map.of(OPTION, "4"), ""));
    RunRecord slower = ChangedRuns.settings(ChangedRuns.cells(run, cell -> ChangedRuns.rate(cell, Phase.MAX, 0.5)),
        Map.of(OPTION, "1"), "");
    RunComparison comparison = RunComparison.of(base, ChangedRuns.explicit(slower));
    assertThat(comparison.isWorse()).isTrue();
    assertThat(comparison.changedDefaults()).extracting(SetupDifference::words).containsExactly(OPTION + " 4 / 1");
    assertThat(differences(base, ChangedRuns.explicit(slower, OPTION))).containsExactly(OPTION + " 4 / 1");
    assertThat(differences(ChangedRuns.explicit(slower, OPTION), base)).containsExactly(OPTION + " 1 / 4");
  }

  @Test
  void anOldRecordHasADefaultOnlyIfTheUserCannotHaveSetIt() throws IOException {
    RunRecord run = run();
    RunRecord base = ChangedRuns.settings(run, Map.of(OPTION, "4"), "run quickstart");
    RunRecord next = ChangedRuns.commit(run, "next");
    Map<String, String> changed = Map.of(OPTION, "1");
    assertThat(differences(base, ChangedRuns.settings(next, changed, "run quickstart"))).isEmpty();
    assertThat(differences(base, ChangedRuns.settings(run, changed, "run quickstart"))).as("one build").hasSize(1);
    for (String command : List.of("run mine.YAML", "run @arguments", "run quickstart --set " + OPTION + "=1")) {
      assertThat(differences(base, ChangedRuns.settings(next, changed, command))).as(command).hasSize(1);
    }
  }

  @Test
  void settingARateThatTheBaseChoseIsTheSameExperiment() throws IOException {
    RunRecord run = run();
    RunRecord fixed = ChangedRuns.settings(run, Map.of("run.rate", "60"), "--set run.rate=60");
    assertThat(differences(ChangedRuns.settings(run, Map.of("run.rate", "0"), ""), fixed)).isEmpty();
    assertThat(differences(ChangedRuns.settings(run, Map.of("run.rate", "30"), "--set run.rate=30"), fixed)).hasSize(1);
    RunRecord common = ChangedRuns.settings(fixed, Map.of("run.commonShare", "0.2", "rate.base", "0"), "");
    assertThat(differences(common, ChangedRuns.settings(common, Map.of("run.rate", "9", "rate.base", "8000"), "")))
        .isEmpty();
  }

  @Test
  void aLadderThatEndsEarlyIsTheSameExperiment() throws IOException {
    RunRecord run = run();
    RunRecord shorter = ChangedRuns.cells(run, cell -> ChangedRuns.withoutPhase(cell, Phase.RUN));
    assertThat(differences(run, shorter)).hasSize(1);
    assertThat(differences(run, ChangedRuns.cells(shorter, cell -> ChangedRuns.marked(cell, MarkKind.OVERLOADED))))
        .isEmpty();
  }

  @Test
  void seesThatOtherWorkWasDone() throws IOException {
    RunRecord run = run();
    assertThat(differences(run, ChangedRuns.cells(run, cell -> ChangedRuns.withoutPhase(cell, Phase.MAX))))
        .containsExactly("phases load, max, run / load, run");
    assertThat(differences(run, ChangedRuns.cells(run, cell -> ChangedRuns.withOperations(cell, "other"))))
        .containsExactly("operations 9f2c5b1e / other");
  }

  @Test
  void caresForNoMachineInVirtualTime() throws IOException {
    RunRecord run = ChangedRuns.cells(run(), ChangedRuns::simulated);
    assertThat(differences(run, ChangedRuns.host(run, "other"))).isEmpty();
  }
}
