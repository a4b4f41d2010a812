package org.rumbench.harness.advise;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.cost.Costs;
import org.rumbench.harness.UserException;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.workload.WorkloadSpec;

/// The answer to a [Question]. Cost models forecast the real size and a scale model; the ratio of measurement to
/// forecast on the scale model then corrects the forecast for the real size.
public final class Advice {
  /// The run of the scale model, in an advice directory.
  public static final String MODEL_RUN = "model";
  /// The experiment that checks the advice.
  public static final String CHECK_FILE = "check.yaml";

  private static final int CHECK_RATIO = 10;
  private static final double DEFAULT_MODEL_RECORDS = 300_000;
  private static final double MAX_DEFAULT_MODEL_BYTES = 100e6;
  /// Added to both sides of a correction, so that two values near zero do not yield a large factor.
  private static final double DAMPING = 0.05;

  /// In a smaller scale model a memtable holds a few records, and a file little more.
  private static final long MIN_CORRECTING_RECORDS = 1_000;

  private final Scale real;
  private final Scale model;
  private final Scale check;
  private final List<EngineFactory> designs;
  private final List<Candidate> uncorrected;
  private final List<Candidate> fitting;

  /// Makes the forecasts. A size of 0 for the scale model or the check chooses the default.
  public Advice(Question question, double modelBytes, double checkBytes) {
    WorkloadProfile workload = question.workload();
    double dataBytes = question.dataBytes();
    double minBytes = (double) Scale.MIN_RECORDS * workload.recordBytes();
    double defaultBytes = Math.max(minBytes, Math.min(dataBytes / CHECK_RATIO,
        Math.min(MAX_DEFAULT_MODEL_BYTES, DEFAULT_MODEL_RECORDS * workload.recordBytes())));
    real = Scale.real(question);
    model = new Scale(question, workload, modelBytes > 0 ? modelBytes : defaultBytes);
    check = new Scale(
        question, workload, checkBytes > 0 ? checkBytes : Math.min(dataBytes, CHECK_RATIO * model.dataBytes()));
    double maxBytes = Math.min(dataBytes, (double) WorkloadSpec.MAX_RECORDS * workload.recordBytes());
    if (dataBytes < minBytes) {
      throw new UserException("--data holds fewer than " + Scale.MIN_RECORDS + " records; raise it");
    }
    for (Scale scale : List.of(model, check)) {
      if (scale.dataBytes() < minBytes || scale.dataBytes() > maxBytes) {
        throw new UserException("--model-data and --check-data must be between " + AdviceText.disk(minBytes) + " and "
            + AdviceText.disk(maxBytes) + ": at most --data, and 100 to 2^30 records");
      }
    }
    designs = question.modelledDesigns();
    uncorrected = designs.stream().map(design -> candidate(design, Map.of())).toList();
    fitting = uncorrected.stream().filter(Candidate::fits).toList();
  }

  /// The answer of the cost models alone.
  public String planText() {
    return AdviceText.question(real) + AdviceText.forecasts(real, uncorrected, Set.of(), "")
        + (hasCandidates() ? "\nThe scale model has " + AdviceText.size(model) + ".\n" + sizeNote() : "");
  }

  /// What to show while the scale model runs.
  public String openingText() {
    return AdviceText.question(real) + "\nMeasuring a scale model with " + AdviceText.size(model)
        + " to correct the forecast; --plan skips this.\n";
  }

  private String sizeNote() {
    return !isModelTooSmall() ? "" : "Note: the scale model has too few records to correct a forecast; for that, add "
        + "--model-data " + (long) Math.ceil(MIN_CORRECTING_RECORDS * model.workload().recordBytes() / 1e6) + "MB.\n";
  }

  /// Whether any design is left to measure.
  public boolean hasCandidates() {
    return !fitting.isEmpty();
  }

  /// Writes the scale model's experiment file and returns its path.
  public Path writeModel(Path directory) throws IOException {
    return Files.writeString(directory.resolve("model.yaml"), Experiments.text("advise-model", model, fitting));
  }

  /// Reads the scale model's run, stores the advice and its check beside it, and returns the advice.
  public String conclude(Path directory) throws IOException {
    StoredRun run = RunStore.load(directory.resolve(MODEL_RUN));
    List<Candidate> candidates = new ArrayList<>();
    List<Expectations.Row> expected = new ArrayList<>();
    Set<String> corrected = new TreeSet<>();
    for (EngineFactory design : designs) {
      Map<Quantity, Double> measured = Quantity.measured(run, design.name());
      candidates.add(candidate(design, measured));
      if (!measured.isEmpty()) {
        corrected.add(design.name());
        Map<Quantity, Double> plain = check.forecast(check.costs(design, measuredStep(design)));
        corrected(design, plain, measured).forEach((quantity, value) ->
            expected.add(new Expectations.Row(design.name(), quantity, value, plain.getOrDefault(quantity, value))));
      }
    }
    Path file = Files.writeString(directory.resolve(CHECK_FILE), Experiments.text("advise-check", check, fitting));
    Expectations.of(model, check, Experiments.plan(file, Map.of()).base(), expected).write(directory);
    String text = AdviceText.forecasts(real, candidates, isModelTooSmall() ? Set.of() : corrected,
        (correctsOnlyReads() ? "; only reads are" : ",") + " corrected by the scale model") + sizeNote();
    Files.writeString(directory.resolve("advice.txt"), AdviceText.question(real) + text);
    return text;
  }

  /// The size of the check, in words.
  public String checkSize() {
    return AdviceText.size(check);
  }

  /// The warm-up of a read-heavy workload writes too little to say anything about compaction in the long run.
  private boolean correctsOnlyReads() {
    return real.workload().isLongRun() && real.workload().writeShare() > 0 && model.writesPerRecord() < 0.5;
  }

  private boolean isModelTooSmall() {
    return model.records() < MIN_CORRECTING_RECORDS;
  }

  /// The design at the step that fits the disk's space. If that needs too much memory or cannot serve the rate, at the
  /// smallest step that fits, or else at the one that comes closest to the rate.
  private Candidate candidate(EngineFactory design, Map<Quantity, Double> measured) {
    Question question = real.question();
    Candidate nearest = withinSpace(design, measured);
    if (nearest.fits() || !nearest.isCapable() || nearest.diskBytes() > question.usableDiskBytes()) {
      return nearest;
    }
    List<Candidate> steps = question.steps(design).stream().map(step -> atStep(design, step, measured))
        .filter(each -> each.hasRoom(question)).toList();
    return steps.stream().filter(Candidate::fits).min(Comparator.comparingDouble(Candidate::diskBytes))
        .or(() -> question.device().flatMap(device -> steps.stream()
            .min(Comparator.comparingDouble(each -> each.demand(real.workload()).on(device).highest()))))
        .orElse(nearest);
  }

  private Candidate atStep(EngineFactory design, Map<String, String> step, Map<Quantity, Double> measured) {
    Costs costs = real.costs(design, step);
    return Candidate.of(design, step, real, costs, corrected(design, real.forecast(costs), measured));
  }

  /// The design with its own options if they fit the disk, or else with the loosest tighter step that does. If none
  /// does, with the one that needs the least.
  private Candidate withinSpace(EngineFactory design, Map<Quantity, Double> measured) {
    List<Candidate> tried = new ArrayList<>();
    for (Map<String, String> step : real.question().tighterSteps(design)) {
      Candidate next = atStep(design, step, measured);
      if (!tried.isEmpty() && next.value(Quantity.WRITE) < tried.getFirst().value(Quantity.WRITE)) {
        continue; // A tighter step that writes less has only moved the largest compaction past the end of the work.
      }
      tried.add(next);
      if (tried.getLast().diskBytes() <= real.question().usableDiskBytes() || !tried.getLast().isCapable()) {
        return tried.getLast();
      }
    }
    // Another step is worth naming only if it saves something.
    return tried.stream().reduce((least, next) -> next.diskBytes() < 0.99 * least.diskBytes() ? next : least).orElseThrow();
  }

  /// The step with which the design runs in the scale model and in the check.
  private Map<String, String> measuredStep(EngineFactory design) {
    return uncorrected.get(designs.indexOf(design)).step();
  }

  private Map<Quantity, Double> corrected(
      EngineFactory design, Map<Quantity, Double> forecast, Map<Quantity, Double> measured) {
    if (measured.isEmpty() || isModelTooSmall()) {
      return forecast;
    }
    Map<Quantity, Double> corrected = new EnumMap<>(forecast);
    model.forecast(model.costs(design, measuredStep(design))).forEach((quantity, expected) -> {
      double ratio = (measured.getOrDefault(quantity, expected) + DAMPING) / (expected + DAMPING);
      double factor = correctsOnlyReads() && quantity != Quantity.READ ? 1 : switch (quantity) {
        case WRITE, READ -> ratio;
        case SPACE -> real.workload().hasFixedKeys() ? ratio : 1;
        // Sampling can miss the brief peaks of a small store.
        case PEAK_SPACE -> real.workload().hasFixedKeys() ? Math.max(1, ratio) : 1;
        // Allocation in slabs inflates the memory of a small store.
        case MEMORY -> 1;
      };
      corrected.computeIfPresent(quantity, (_, value) -> value * factor);
    });
    // The log alone holds every write once.
    corrected.computeIfPresent(Quantity.WRITE, (_, value) -> Math.max(1, value));
    corrected.merge(Quantity.SPACE, real.leastSpace(design), Math::max);
    corrected.merge(Quantity.PEAK_SPACE, corrected.getOrDefault(Quantity.SPACE, 0.0), Math::max);
    return corrected;
  }
}
