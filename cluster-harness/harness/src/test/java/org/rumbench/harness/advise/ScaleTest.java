package org.rumbench.harness.advise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.Forecast;
import org.rumbench.engine.cost.BackgroundReads;
import org.rumbench.engine.cost.Costs;
import org.rumbench.harness.cell.CellProcess;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.workload.WorkloadSettings;

/// A scale model keeps the workload and the shape of the store, and the cost models agree with the simulations.
class ScaleTest {
  @Test
  void experimentKeepsTheWorkloadAndShrinksTheEngine(@TempDir Path directory) throws IOException {
    Path spec = Files.writeString(directory.resolve("it's: mine.properties"),
        "recordcount=2240000000\nreadproportion=0.5\nupdateproportion=0.5\nfieldlengthdistribution=uniform\n");
    Scale model = scale(1e10, 1e9, Map.of("workload.spec", spec.toString(), "workload.ycsb.readproportion", "0.8",
        "engine.leveled.memtableBytes", "20m"));
    Path file = Files.writeString(
        directory.resolve("model.yaml"), Experiments.text("model", model, candidates("leveled")));

    Configuration settings = Experiments.plan(file, Map.of()).base();

    assertThat(WorkloadSettings.workload(settings).mix()).isEqualTo(model.workload().spec().mix());
    assertThat(settings.longOf("workload.records")).isEqualTo(Math.round(1e9 / (23 + 42 + 505)));
    assertThat(settings.longOf(MemoryBudget.KEY)).isEqualTo(64);
    assertThat(settings.longOf("engine.leveled.memtableBytes")).isEqualTo(2 << 20);
  }

  @ParameterizedTest
  @CsvSource({"1e10", "1e9", "1e7"})
  void wisckeyWithoutSeparatedValuesIsModelledAsLeveled(double dataBytes) throws IOException {
    Scale scale = scale(1e10, dataBytes, Map.of("workload.ycsb.fieldcount", "1"));
    EngineFactory leveled = Engines.named("leveled");
    EngineFactory wisckey = Engines.named("wisckey");
    Map<String, String> shared = scale.sizes(leveled);
    shared.remove("logReserveBytes");

    assertThat(scale.sizes(wisckey)).containsAllEntriesOf(shared);
    assertThat(scale.costs(wisckey, Map.of()).bytesPerWrite())
        .isCloseTo(scale.costs(leveled, Map.of()).bytesPerWrite(), withinPercentage(2));
  }

  @Test
  void experimentHasDirectMemoryForTheKeyDirectory(@TempDir Path directory) throws IOException {
    Scale check = scale(1e11, 1e11, Map.of());
    Path file = Files.writeString(
        directory.resolve("check.yaml"), Experiments.text("check", check, candidates("bitcask")));

    Configuration settings = Experiments.plan(file, Map.of()).base();

    long directMib = settings.longOf("jvm.directMiB");
    assertThat(directMib << 20).isGreaterThan(63 * check.records());
    assertThat(CellProcess.jvmFlags(settings)).contains("-XX:MaxDirectMemorySize=" + directMib + "m");
    assertThat(CellProcess.jvmFlags(check.question().plan().base())).contains("-XX:MaxDirectMemorySize=1g");
  }

  @ParameterizedTest
  @CsvSource({"leveled,2e9", "leveled,5e9", "leveled,15e9", "size-tiered,5e9", "size-tiered,4e10", "bitcask,2e10"})
  @Tag("deep")
  void costModelAgreesWithTheSimulationOfEveryFile(String name, double dataBytes) throws IOException {
    Scale scale = scale(dataBytes, dataBytes, Map.of("workload.distribution", "uniform"));
    EngineFactory design = Engines.named(name);

    Forecast simulated =
        design.forecast(EngineOptions.of(design.options(), scale.sizes(design)), scale.traffic().data()).orElseThrow();
    Map<Quantity, Double> modelled = scale.forecast(scale.costs(design, Map.of()));

    assertThat(modelled.get(Quantity.WRITE)).isCloseTo(simulated.writeAmplification(), withinPercentage(15));
    assertThat(modelled.get(Quantity.SPACE)).isCloseTo(simulated.averageSpace(), withinPercentage(15));
    assertThat(modelled.get(Quantity.PEAK_SPACE)).isCloseTo(simulated.peakSpace(), withinPercentage(15));
  }

  @Test
  void orderedKeysHaveTheLengthOfTheRealSize() throws IOException {
    assertThat(scale(5e12, 1e8, Map.of("workload.ycsb.insertorder", "ordered")).workload().keyBytes())
        .isEqualTo("user4930000000".length());
  }

  @Test
  void uniformGetsHitTheCachedFractionOfTheData() throws IOException {
    Scale scale =
        scale(5e9, 5e9, Map.of("workload.spec", "c", "workload.distribution", "uniform"));
    Costs costs = scale.costs(Engines.named("bitcask"), Map.of());

    double cached = (scale.memoryBytes() - costs.peakMemoryBytes()) / costs.meanDiskBytes();

    assertThat(1 - costs.fileReadsPerGet()).isBetween(cached / 2, cached);
  }

  private static List<Candidate> candidates(String design) {
    DiskDemand none = new DiskDemand(List.of());
    return List.of(new Candidate(design, Map.of(), 0, 0, List.of(), true, Map.of(), BackgroundReads.NONE, 0,
        none, none));
  }

  private static Scale scale(double realBytes, double dataBytes, Map<String, String> given) throws IOException {
    Question question = Question.of(realBytes, 640 << 20, Double.POSITIVE_INFINITY, given, List.of());
    return new Scale(question, question.workload(), dataBytes);
  }
}
