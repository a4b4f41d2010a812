package org.rumbench.study;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.TailSimulation;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.DrainedThroughput;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.Relation;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;
import org.rumbench.result.StudyResult;
import org.rumbench.result.VariantCells;
import org.rumbench.result.Violation;

/// Finds the installed studies and applies them to run records.
public final class Studies {
  /// Each plugin jar adds a class loader. Planning asks for the studies several times per point.
  private static final Map<ClassLoader, List<Study>> BY_LOADER = new ConcurrentHashMap<>();

  private Studies() {}

  /// All studies by name. Throws [UserException] if one cannot be loaded or breaks the naming rules.
  public static List<Study> all() {
    Plugins.addInstalled();
    return BY_LOADER.computeIfAbsent(Thread.currentThread().getContextClassLoader(), _ -> load());
  }

  private static List<Study> load() {
    SortedMap<String, Study> byName = new TreeMap<>();
    try {
      for (Study study : ServiceLoader.load(Study.class)) {
        String name = study.name();
        if (!name.matches("[a-z][a-z0-9-]*") || byName.put(name, study) != null) {
          throw new UserException(study.getClass().getName() + ": the study name '" + name
              + "' is taken or invalid; use a unique one of lower-case letters, digits and hyphens");
        }
        for (MetricSpec metric : study.metrics()) {
          if (!metric.key().startsWith(name + ".")) {
            throw new UserException("study " + name + ": the key " + metric.key() + " must start with '" + name + ".'");
          }
        }
      }
    } catch (ServiceConfigurationError e) {
      throw new UserException("a study cannot be loaded: " + e.getMessage());
    }
    return List.copyOf(byName.values());
  }

  /// Derives the results that a run lacks, because it is older than a study or a metric, or was merged. For display
  /// only: the digests of the returned record are not valid.
  public static StoredRun complete(StoredRun stored) {
    RunRecord run = stored.record();
    List<Cell> cells = new ArrayList<>(run.cells());
    cells.replaceAll(cell -> DrainedThroughput.withSettleTime(cell, run.provenance()));
    for (Study study : all()) {
      cells.replaceAll(cell -> {
        StudyResult result = cell.studyResults().get(study.name());
        return result != null && !result.metrics().isEmpty()
            ? cell
            : withResult(study, cell, result == null ? Map.of() : result.observations());
      });
    }
    return new StoredRun(stored.directory(),
        new RunRecord(run.schemaVersion(), run.id(), run.provenance(), run.experiment(), run.floor(), cells, ""),
        stored.timeline());
  }

  static Cell withResult(Study study, Cell cell, Map<String, Double> observations) {
    SortedMap<String, Double> finite = new TreeMap<>(observations);
    finite.values().removeIf(value -> !Double.isFinite(value));
    List<MetricValue> metrics = derive(study, cell, finite);
    return finite.isEmpty() && metrics.isEmpty()
        ? cell
        : cell.withStudy(study.name(), new StudyResult(study.version(), finite, metrics));
  }

  private static List<MetricValue> derive(Study study, Cell cell, Map<String, Double> observations) {
    try {
      return study.derive(cell, observations).stream().filter(each -> Double.isFinite(each.value())).toList();
    } catch (RuntimeException | LinkageError e) {
      // A bug in a study must not cost the cell. Its observations are kept, so a fixed study can derive them later.
      System.err.println("rumbench: study " + study.name() + " has no metrics for " + cell.id() + ": " + e);
      return List.of();
    }
  }

  /// Derives the stored metrics again, where the same version of their study is installed, and returns the differences.
  public static List<Violation> verify(RunRecord run) {
    List<Violation> violations = new ArrayList<>();
    for (Study study : all()) {
      for (Cell cell : run.cells()) {
        StudyResult stored = cell.studyResults().get(study.name());
        if (stored == null || stored.version() != study.version()) {
          continue;
        }
        Map<String, Double> derived = new HashMap<>();
        derive(study, cell, stored.observations()).forEach(each -> derived.put(each.metric().key(), each.value()));
        for (MetricValue each : stored.metrics()) {
          Double expected = derived.get(each.metric().key());
          if (expected == null || Math.abs(expected - each.value()) > 1e-9 * Math.abs(expected)) {
            violations.add(new Violation(Relation.REFERENCE, "cells " + cell.id() + " " + each.metric().key(),
                "is " + each.value() + ", but its study derives " + (expected == null ? "no value" : expected)));
          }
        }
      }
    }
    return violations;
  }

  /// A view for each study that has metrics in the run, installed or not; leading ones first. Studies see no variants.
  public static List<StudyView> views(StoredRun whole) {
    StoredRun run = VariantCells.defaults(whole);
    List<Study> installed = all();
    List<CellSummary> all = CellSummary.of(run.record());
    Set<String> names = new TreeSet<>();
    run.record().cells().forEach(cell -> names.addAll(cell.studyResults().keySet()));
    List<StudyView> views = new ArrayList<>();
    for (String name : names) {
      List<CellSummary> summaries = all.stream().filter(each -> !metrics(name, each.cells()).isEmpty()).toList();
      if (!summaries.isEmpty()) {
        StudyView view = installed.stream().filter(study -> study.name().equals(name)).findFirst()
            .map(study -> present(study, run, summaries)).orElse(new StudyView(name, name, "", false, List.of()));
        views.add(withRemaining(view, summaries, metrics(name, run.record().cells())));
      }
    }
    whole.simulatedTails().stream().flatMap(simulated -> views(complete(simulated)).stream())
        .filter(view -> view.name().equals(TailSimulation.STUDY)).forEach(views::add);
    views.sort(Comparator.comparing(view -> !view.isLead()));
    return views;
  }

  private static StudyView present(Study study, StoredRun run, List<CellSummary> summaries) {
    try {
      return study.present(run, summaries);
    } catch (RuntimeException | LinkageError e) {
      return new StudyView(study.name(), study.name(), "The study failed to present this run: " + e, false, List.of());
    }
  }

  private static List<Metric> metrics(String study, List<Cell> cells) {
    return cells.stream().flatMap(cell -> Stream.ofNullable(cell.studyResults().get(study)))
        .flatMap(result -> result.metrics().stream()).map(each -> Metric.stored(each.metric())).distinct().toList();
  }

  private static StudyView withRemaining(StudyView view, List<CellSummary> summaries, List<Metric> metrics) {
    List<Metric> remaining = new ArrayList<>(metrics);
    view.blocks().forEach(block -> remaining.removeAll(shown(block)));
    List<StudyView.Block> blocks = new ArrayList<>(view.blocks());
    if (!remaining.isEmpty()) {
      blocks.add(new StudyView.MetricTable("Metrics", summaries, remaining));
    }
    String finding = view.finding().isEmpty() ? "" : view.finding() + caveats(view.finding(), summaries, metrics);
    return new StudyView(view.name(), view.title(), finding, view.isLead(), blocks, view.isOpen());
  }

  private static String caveats(String finding, List<CellSummary> summaries, List<Metric> metrics) {
    boolean hasTimes = metrics.stream().anyMatch(metric -> metric.spec().kind() != MetricKind.COUNT);
    String cause = summaries.stream().anyMatch(each -> each.shown().hasEmulatedDisk()) ? " The host" : " Other load";
    return (hasTimes && summaries.stream().anyMatch(each -> each.shown().isSimulated()) ? " Times are modelled." : "")
        + (hasTimes && !finding.contains("disturbed")
            && summaries.stream().anyMatch(each -> each.marks().contains(MarkKind.DISTURBED))
            ? cause + " disturbed some cells, which inflates their times." : "")
        + (summaries.stream().flatMap(each -> each.cells().stream()).allMatch(Cell::isComplete)
            ? "" : " Some cells are incomplete.");
  }

  private static List<Metric> shown(StudyView.Block block) {
    if (block instanceof StudyView.Details details) {
      return shown(details.content());
    }
    return block instanceof StudyView.MetricTable table ? table.rows() : List.of();
  }
}
