package org.rumbench.harness.run;

import static org.rumbench.harness.plan.check.WorkloadWords.mix;
import static org.rumbench.harness.plan.check.WorkloadWords.percent;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.text.Groups;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.cell.Batch;
import org.rumbench.harness.cell.EmptyStore;
import org.rumbench.harness.cell.TimeForecast;
import org.rumbench.harness.cell.UntimedCells;
import org.rumbench.harness.machine.OutsideOptions;
import org.rumbench.harness.machine.ProcessMeter;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.RateSource;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.check.EqualTerms;
import org.rumbench.harness.plan.check.WorkloadWords;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.MethodChoice;
import org.rumbench.harness.plan.method.PhaseLength;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.sizing.AutoMemory;
import org.rumbench.harness.plan.sizing.ClientThreadSettings;
import org.rumbench.harness.plan.sizing.Concurrency;
import org.rumbench.harness.plan.sizing.DirectReads;
import org.rumbench.harness.plan.sizing.ExternalEngines;
import org.rumbench.harness.plan.sizing.Turns;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.harness.plan.store.PlannedChanges;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.MeasuredPhase;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.ImportWarning;
import org.rumbench.result.Phase;
import org.rumbench.result.PlanFacts;
import org.rumbench.result.PlannedTrace;
import org.rumbench.result.Steadiness;
import org.rumbench.result.StoreRole;
import org.rumbench.result.VariantCells;
import org.rumbench.workload.WorkloadSpec;

/// What a run is going to do, in words: printed by `--plan --details` and in its report. The lines name no
/// directories.
public final class PlanText {
  private static final Pattern OUTLINE = Pattern.compile(
      "(experiment|designs|sweep|workload|expiry|deletes|records|target|memory|concurrency|prepared stores|order|time"
          + "|disk): |simulation: |JIT compiler|notice|warning|assumptions");

  /// The workloads of a suite may differ in these.
  private static final Pattern OF_WORKLOADS = Pattern.compile("(records|memory) at ");

  /// Less disk space is worth a line only for prepared stores.
  private static final double LARGE_BYTES = 1e9;

  private PlanText() {}

  /// Those of the [#lines] that `--plan` prints: what is measured, for how long, and every notice and warning.
  static List<String> outline(List<String> lines, boolean isSuite) {
    return lines.stream()
        .filter(line -> OUTLINE.matcher(line).lookingAt() || (isSuite && OF_WORKLOADS.matcher(line).lookingAt()))
        .toList();
  }

  /// The lines, each a name, a colon and a text.
  public static List<String> lines(ExperimentPlan whole) {
    return lines(whole, Batches.onThisMachine(whole));
  }

  /// The same with the batches of another machine.
  public static List<String> lines(ExperimentPlan whole, List<Batch> batches) {
    return lines(whole, batches, List.of(), 0);
  }

  /// The lines of a quickstart together with its simulation.
  static List<String> lines(ExperimentPlan whole, QuickstartTails tails) {
    double tailsSeconds = TimeForecast.seconds(tails.plan(), Batches.onThisMachine(tails.plan()));
    return lines(whole, Batches.onThisMachine(whole), List.of(QuickstartTails.LINE), tailsSeconds);
  }

  /// `later` describes what follows the cells, and takes `laterSeconds`.
  private static List<String> lines(
      ExperimentPlan whole, List<Batch> batches, List<String> later, double laterSeconds) {
    ExperimentPlan plan = whole.defaults().withoutAgeing();
    List<String> lines = new ArrayList<>();
    lines.add("experiment: " + plan.experiment().name()
        + (plan.experiment().question().isEmpty() ? "" : ". " + plan.experiment().question()));
    lines.add("designs: " + String.join(", ", plan.designs()));
    SweepText.of(plan).ifPresent(lines::add);
    add(lines, plan, "workload", cell -> String.join("; ", SetupWords.workload(cell)));
    add(lines, plan, "trace", TraceText::identity);
    add(lines, plan, "import", TraceText::importNotes);
    add(lines, plan, "warning of the import", TraceText::warnings);
    add(lines, plan, "assumptions", TraceText::assumptions);
    add(lines, plan, "TTLs", TraceText::ttls);
    add(lines, plan, "expiry", cell -> ExpiryText.freeing(cell, plan.designs()));
    add(lines, plan, "updates", OperationText::updates);
    add(lines, plan, "scans", OperationText::scans);
    add(lines, plan, "deletes", OperationText::deletes);
    add(lines, plan, "keys", OperationText::keys);
    add(lines, plan, "records", SetupWords::records);
    add(lines, plan, "values", SetupWords::fields);
    add(lines, plan, "largest record", TraceText::largestRecord);
    add(lines, plan, "target", cell -> String.join(", ", SetupWords.target(cell)));
    add(lines, plan, "storage", SetupWords::usualStorage);
    add(lines, plan, "concurrency",
        cell -> plan.showsTimings() || Concurrency.THREADS.isOn(cell.configuration()) ? ConcurrencyText.of(cell) : "");
    List<String> unbound = ExternalEngines.notBoundByBudget(plan.cells());
    add(lines, plan, "memory", cell -> memory(cell.configuration(), unbound));
    Map<Object, List<String>> designs = plan.cells().stream().filter(cell -> cell.repeat() == 1)
        .sorted(Comparator.comparingInt(cell -> plan.designs().indexOf(cell.design())))
        .collect(Collectors.groupingBy(PlannedCell::sweep, Collectors.mapping(PlannedCell::design, Collectors.toList())));
    Map<Object, String> differences = new HashMap<>();
    add(lines, plan, "unequal options", cell -> cell.configuration().target().isExternal() ? "" : differences.computeIfAbsent(
        cell.sweep(), point -> EqualTerms.differences(cell.configuration(), designs.getOrDefault(point, List.of()))));
    List<PlannedCell> ageings = whole.cells().stream().filter(cell -> cell.script().agesForOthers()).toList();
    Groups.grouped(ageings, PlanText::ageingOfStore)
        .forEach((text, cells) -> lines.add("prepared stores: " + storesPerDesign(cells) + " per design, " + text));
    add(lines, plan, "clones", cell -> cell.script().startsPrepared() && StoreKeys.JITTER.isOn(cell.configuration())
        ? "staggered, with " + StoreKeys.JITTER + "=" + StoreKeys.JITTER.in(cell.configuration())
        : "");
    // Without prepared stores, a quickstart would also lose its simulation.
    plan.cells().stream().filter(cell -> cell.script().startsPrepared() && later.isEmpty()).findFirst()
        .ifPresent(cell -> lines.add("prepared stores: they give no cluster-write or cluster-space"
            + (cell.configuration().target().hasVirtualTime()
                ? "; --set workload.prepared=off does"
                : ", and their copies merge in lockstep, so the tails of Bitcask, WiscKey and RocksDB may not be "
                    + "compared; --set workload.prepared=off avoids both")
            + ", and takes about " + TimeForecast.withoutPreparedStores(whole)));
    add(lines, plan, "notice: no write or space amplification",
        cell -> cell.script().store().role() == StoreRole.PREPARED_WITHOUT_AMPLIFICATION
                && !plan.experiment().hasDistinctRows()
            ? "the prepared store gives only those of overwrites"
            : "");
    add(lines, plan, "notice: time dilation", cell -> Emulation.dilation(cell.configuration()) == 1 ? ""
        : "the measured phases run " + Emulation.dilation(cell.configuration()) + " times slower, and their times are "
            + "divided by that, which hides CPU time, locks and pauses");
    add(lines, plan, "ageing", PlanText::ageing);
    add(lines, plan, "amplification", PlanText::warmUp);
    add(lines, plan, "JIT warm-up", cell -> cell.script().jit().rehearsalSeconds() == 0 ? ""
        : "rehearses the phases until the compiler is nearly idle, up to "
            + cell.script().jit().rehearsalSeconds() + " s");
    add(lines, plan, "JIT compiler", cell -> cell.configuration().text("jvm.compiler").equals("c1")
        ? "C1 only, whose code is slower than that of the usual C2"
        : "");
    add(lines, plan, "phases", PlanText::phases);
    add(lines, plan, "base rate", PlanText::baseRate);
    for (String key : List.of(PlannedFaults.KEY, PlannedChanges.KEY)) {
      add(lines, plan, key, cell -> cell.configuration().text(key).replaceFirst("(?i)^none$", ""));
    }
    plan.cells().stream().flatMap(cell -> StudyPlan.all(cell.configuration()))
        .flatMap(study -> study.lines().keySet().stream()).distinct().sorted()
        .forEach(name -> add(lines, plan, name, cell -> StudyPlan.all(cell.configuration())
            .map(study -> study.lines().getOrDefault(name, "")).collect(Collectors.joining())));
    long points = plan.cells().stream().map(PlannedCell::sweep).distinct().count();
    SequencedMap<String, Set<String>> variants = variants(whole);
    variants.forEach((design, labels) -> lines.add("variants of " + design + ": " + String.join("; ", labels)));
    List<Turns.Group> groups = Turns.groups(whole.withoutAgeing().cells());
    lines.add(String.format(Locale.ROOT, "cells: %d, for %s%s, %s, %s", whole.cells().size(),
        counted(plan.designs().size(), "design"),
        variants.isEmpty() ? "" : " and " + counted(variants.values().stream().mapToInt(Set::size).sum(), "variant"),
        counted(points, "point") + (whole.withoutAgeing().cells().size() < whole.cells().size() ? " and ageing" : ""),
        (isEven(plan, points) ? "" : "up to ") + counted(plan.base().longOf("run.repeats"), "repeat")));
    lines.add("order: " + order(whole, groups, batches));
    if (groups.stream().anyMatch(Turns.Group::isInTurns)) {
      lines.add("turns: disturbed rounds are replaced, which may make a phase up to 1.5 times as long");
    }
    // Counts do not drift with the machine, so a run without timings loses nothing.
    if (whole.showsTimings() || Turns.SETTING.in(whole.base()).equals(Turns.ON)) {
      groups.stream().map(Turns.Group::obstacle).filter(obstacle -> !obstacle.isEmpty()).distinct()
          .forEach(obstacle -> lines.add("notice: not measured alternately: " + obstacle));
    }
    UntimedCells untimed = new UntimedCells(whole);
    whole.cells().stream().flatMap(cell -> untimed.obstacle(cell).stream()).distinct()
        .forEach(obstacle -> lines.add("not side by side: " + obstacle));
    lines.addAll(later);
    String time = TimeForecast.text(TimeForecast.seconds(whole, batches) + laterSeconds);
    lines.add("time: about " + time + (DisturbedRepeats.isOn(whole)
        ? ", and about " + TimeForecast.text(Settings.REPLACE_SECONDS.in(whole.base()).doubleValue())
            + " more at most to replace disturbed repeats (" + Settings.REPLACE_SECONDS + ")"
        : ""));
    double diskBytes = DiskForecast.of(whole, batches);
    if (diskBytes > (whole.cells().stream().anyMatch(cell -> cell.script().agesForOthers()) ? 0 : LARGE_BYTES)) {
      lines.add("disk: about " + (long) Math.ceil(diskBytes / 1e9) + " GB at the peak");
    }
    closingNotice(plan).ifPresent(lines::add);
    CellObstacles obstacles = new CellObstacles();
    add(lines, plan, "notice: not applicable", cell -> obstacles.of(cell).orElse(""));
    notices(plan).forEach(notice -> lines.add("notice: " + notice));
    return lines;
  }

  /// The one of the [#lines] that a run prints at its end instead: the `next` of its experiment.
  static Optional<String> closingNotice(ExperimentPlan plan) {
    String next = plan.experiment().next();
    return next.isEmpty() ? Optional.empty() : Optional.of("notice: " + next.replace('\n', ' '));
  }

  /// What an answer and a resume need from the [#lines]. `history` has the notices of a rerun and of resumes.
  static PlanFacts facts(PlannedRun run, List<String> history) {
    ExperimentPlan plan = run.plan().defaults().withoutAgeing();
    boolean hasSerialWrites =
        plan.cells().stream().anyMatch(cell -> ClientThreadSettings.haveSerialRocksdbWrites(cell, plan.designs()));
    List<PlannedTrace> traces = plan.cells().stream()
        .flatMap(cell -> TraceText.summary(cell).stream()
            .map(summary -> new PlannedTrace(cell.sweep(), summary.operations())))
        .distinct().toList();
    List<ImportWarning> warnings = pointsByText(plan, TraceText::warnings).entrySet().stream()
        .map(each -> new ImportWarning(each.getValue(), each.getKey())).toList();
    return new PlanFacts(hasSerialWrites, traces, warnings, history, SetupWords.of(run));
  }

  /// A line for each derived setting, with its value and the reason.
  public static List<String> derived(ExperimentPlan whole) {
    ExperimentPlan plan = whole.defaults().withoutAgeing();
    List<String> lines = new ArrayList<>();
    plan.reasons().values().stream().flatMap(reasons -> reasons.keySet().stream()).distinct().sorted()
        .filter(key -> plan.designs().stream().anyMatch(design -> KeyNames.concerns(key, design)))
        .forEach(key -> add(lines, plan, "derived " + key, cell -> valueAndReason(plan, cell, key)));
    return lines;
  }

  private static String valueAndReason(ExperimentPlan plan, PlannedCell cell, String key) {
    return Optional.ofNullable(plan.reasons().get(cell.sweep())).map(reasons -> reasons.get(key))
        .map(reason -> cell.configuration().text(key) + "; " + reason).orElse("");
  }

  /// The labels of the variants, by design.
  private static SequencedMap<String, Set<String>> variants(ExperimentPlan plan) {
    SequencedMap<String, Set<String>> labels = new LinkedHashMap<>();
    plan.cells().stream().filter(PlannedCell::isVariant)
        .sorted(Comparator.comparingInt(cell -> plan.designs().indexOf(cell.design())))
        .forEach(cell -> labels.computeIfAbsent(cell.design(), _ -> new LinkedHashSet<>())
            .add(cell.sweep().get(VariantCells.KEY)));
    return labels;
  }

  private static String order(ExperimentPlan plan, List<Turns.Group> groups, List<Batch> batches) {
    List<Batch> real = batches.stream().filter(batch -> !batch.isSimulated()).toList();
    if (real.isEmpty()) {
      return orderOfOthers(groups, batches);
    }
    List<PlannedCell> cells = real.stream().flatMap(batch -> batch.cells().stream()).toList();
    String sideBySide = "side by side, " + real.stream().mapToInt(Batch::width).max().orElseThrow() + " at a time";
    if (cells.size() == plan.cells().size()) {
      return sideBySide;
    }
    boolean areAgeing = cells.stream().allMatch(cell -> cell.script().agesForOthers());
    return orderOfOthers(groups, batches) + (areAgeing ? ", but the ageing " : ", but some ") + sideBySide;
  }

  private static String orderOfOthers(List<Turns.Group> groups, List<Batch> batches) {
    long inTurns = groups.stream().filter(Turns.Group::isInTurns).count();
    if (inTurns == 0) {
      int width = batches.stream().filter(Batch::isSimulated).mapToInt(Batch::width).max().orElse(1);
      return width > 1 ? "simulated ones " + width + " at a time" : "one after another";
    }
    return inTurns == groups.size() ? "alternately" : "some alternately";
  }

  private interface Words {
    String of(PlannedCell cell);
  }

  /// One line where all points agree, else one for each text with the points that it is true of.
  private static void add(List<String> lines, ExperimentPlan plan, String name, Words words) {
    pointsByText(plan, words)
        .forEach((text, points) -> lines.add(name + (points.isEmpty() ? "" : " at " + points) + ": " + text));
  }

  /// Each text but the empty one, with the points that it is true of; those are empty if it is true of all.
  private static Map<String, String> pointsByText(ExperimentPlan plan, Words words) {
    Map<String, Set<String>> points = new LinkedHashMap<>();
    Set<String> keys = tellingKeys(plan, words);
    for (PlannedCell cell : plan.cells()) {
      points.computeIfAbsent(words.of(cell), text -> new LinkedHashSet<>()).add(point(cell.sweep(), keys));
    }
    int all = points.values().stream().flatMap(Set::stream).collect(Collectors.toSet()).size();
    points.remove("");
    Map<String, String> named = new LinkedHashMap<>();
    points.forEach((text, where) -> named.put(text, where.size() == all ? "" : String.join(", ", where)));
    return named;
  }

  /// Named points with a sweep are many, so they are told by the one key that decides the text, if there is one.
  private static Set<String> tellingKeys(ExperimentPlan plan, Words words) {
    Set<String> all = plan.cells().stream().flatMap(cell -> cell.sweep().keySet().stream())
        .collect(Collectors.toCollection(TreeSet::new));
    if (!all.contains(org.rumbench.result.Goal.POINT)) {
      return all;
    }
    Map<SortedMap<String, String>, Set<String>> texts = plan.cells().stream()
        .collect(Collectors.groupingBy(PlannedCell::sweep, Collectors.mapping(words::of, Collectors.toSet())));
    return all.stream().filter(key -> texts.keySet().stream().map(label -> label.get(key)).distinct().count()
            == texts.entrySet().stream().map(each -> Map.entry(each.getKey().getOrDefault(key, ""), each.getValue()))
                .distinct().count())
        .findFirst().map(Set::of).orElse(all);
  }

  private static String point(SortedMap<String, String> sweep, Set<String> keys) {
    return sweep.entrySet().stream().filter(entry -> keys.contains(entry.getKey()))
        .map(entry -> entry.getKey().equals(org.rumbench.result.Goal.POINT) ? entry.getValue() : entry.toString())
        .collect(Collectors.joining(" "));
  }

  private static String storesPerDesign(List<PlannedCell> ageings) {
    long most = Groups.grouped(ageings, cell -> cell.design() + " " + cell.repeat()).values().stream()
        .mapToLong(List::size).max().orElseThrow();
    return most == 1 ? "one" : "up to " + most;
  }

  private static String ageingOfStore(PlannedCell ageing) {
    Configuration settings = ageing.configuration();
    double counted = ageing.script().overwrites(CellScript.Kind.COUNTED) / MethodChoice.ALLOWANCE;
    return "aged by %s uncounted and %s counted unsynced overwrites, with %s"
        .formatted(Units.number(ageing.script().overwrites(CellScript.Kind.PRECONDITIONING)),
            Units.number(Math.rint(100 * counted) / 100),
            WorkloadWords.keys(WorkloadSettings.workload(settings).requests()));
  }

  private static String ageing(PlannedCell cell) {
    long operations = CellScript.operations(cell.script().steps(CellScript.Kind.AGEING));
    return operations == 0 ? "" : counted(operations, "overwrite") + " after the load, the same for every workload";
  }

  private static String warmUp(PlannedCell cell) {
    CellScript script = cell.script();
    if (cell.script().startsPrepared()) {
      long counted = CellScript.operations(script.warmUp());
      return "reads on the replicas and " + counted(CellScript.operations(script.load()), "operation")
          + " warm the caches of a prepared store, and "
          + (counted == 0 ? "the latency phase counts" : counted(counted, "operation") + " count") + " its reads";
    }
    long uncounted = CellScript.operations(script.steps(CellScript.Kind.PRECONDITIONING));
    long operations = CellScript.operations(script.warmUp()) - uncounted;
    int stretches = script.steps(CellScript.Kind.SCANS).size();
    long growthPercent = Math.round(100 * script.countedGrowth());
    return operations == 0 ? "" : String.format(Locale.ROOT, "%,d operations, the same for every design", operations)
        + (uncounted == 0 ? "" : ", after " + counted(uncounted, "uncounted overwrite"))
        + (uncounted == 0 && script.load().size() == 1 ? ", on a fresh store" : "")
        + (growthPercent == 0 ? "" : ", whose counted inserts grow the data by " + growthPercent + " %")
        + (stretches == 0 ? "" : ", with scans counted after each of " + stretches + " bursts of overwrites")
        + (script.forcesFlushes() ? ", with forced flushes" : "")
        + (script.warmUpInFlight() == script.inFlight() ? "" : ", " + Concurrency.requests(script.warmUpInFlight()));
  }

  private static String phases(PlannedCell cell) {
    return cell.measured().stream()
        .map(step -> phase(cell, step) + step.ownMix().map(own -> " (" + mix(own) + ")").orElse(""))
        .collect(Collectors.joining("; "));
  }

  private static String phase(PlannedCell cell, MeasuredPhase step) {
    Configuration configuration = cell.configuration();
    String name = step.plan().name();
    long operations = configuration.longOf(name + ".operations");
    String arrival = configuration.text(name + ".arrival");
    String at = arrival + " arrivals at ";
    String pace = switch (step.rate()) {
      case RateSource.Closed _ -> "closed loop"
          + (configuration.target().isBare() ? "" : ", " + configuration.text(name + ".inFlight") + " in flight");
      case RateSource.Recorded _ -> at + configuration.text(TraceSettings.SPEED) + "× speed";
      case RateSource.Fixed(double rate) -> at + String.format(Locale.ROOT, "%,.0f op/s", rate);
      case RateSource.OfBase(double share) -> at + percent(share) + " of the base rate";
      case RateSource.OfPhase source -> at + percent(source.share())
          + (StudyPlan.choosesRates(configuration) ? " of the design's capacity" : " of the closed-loop throughput");
    };
    pace += arrival.equals("ramp") ? ", peaking at " + configuration.text(name + PhasePlan.PEAK) + " times that" : "";
    long more = arrival.equals("closed") && operations == 0 && !Share.of(configuration).isPart() ? configuration.longOf(name + PhasePlan.EXTRA) : 0;
    long seconds = configuration.longOf(name + ".seconds");
    if (seconds == TraceSettings.UNLIMITED_SECONDS && operations > 0) {
      return name + " " + pace + ", " + counted(operations, "operation");
    }
    long lengthened = PhaseLength.isOn(configuration) ? PhaseLength.seconds(cell, step.plan(), 0) : seconds;
    if (lengthened > seconds && operations == 0) {
      return name + " " + pace + ", about " + lengthened + " s, " + (PhaseLength.followsOverwrites(configuration)
          ? "to write about " + percent(PhaseLength.OVERWRITES.in(configuration)) + " of the records"
              + (PhaseLength.mayShorten(cell) ? ", or less for a design with short compaction cycles" : "")
          : "for the samples of its tails");
    }
    String until = StudyPlan.ownPhase(configuration).map(own -> "until " + own.until() + "; timeout ").orElse("");
    return name + " " + pace + ", " + until + seconds + " s"
        + (more == 0 || seconds < Steadiness.LEAST_SECONDS ? "" : ", at most " + (seconds + more) + " until it is steady")
        + (operations == 0 ? "" : String.format(Locale.ROOT, " or %,d operations", operations));
  }

  private static String memory(Configuration settings, List<String> unbound) {
    if (MemoryBudget.bytes(settings) == 0) {
      return "";
    }
    String budget = settings.text(MemoryBudget.KEY) + " MiB per node";
    return unbound.isEmpty()
        ? budget + " for every design, cache included"
        : budget + ", cache included; this does not bind " + String.join(", ", unbound)
            + ", whose memory Rumbench cannot limit";
  }

  private static String baseRate(PlannedCell cell) {
    return !StudyPlan.choosesRates(cell.configuration())
        && cell.phases().stream().anyMatch(phase -> CommonRate.isPending(cell.configuration(), phase))
        ? sourceOfBaseRate(cell) + ", rounded; the same for all"
        : "";
  }

  private static String sourceOfBaseRate(PlannedCell cell) {
    return CommonRate.SATURATION.in(cell.configuration())
        ? "the saturation throughput of the slowest design"
        : "the closed-loop throughput of the first design, or in turns of the slowest";
  }

  private static List<String> notices(ExperimentPlan plan) {
    LinkedHashSet<String> notices = new LinkedHashSet<>();
    notices.addAll(plan.notices());
    notices.addAll(WriteBuffers.notices(plan.cells()));
    // The planner has its own notice on the number of threads.
    Set<String> used = Stream.concat(
        Stream.of(Concurrency.THREAD_COUNT), plan.cells().stream().flatMap(OperationText::usedProperties))
        .collect(Collectors.toSet());
    for (PlannedCell cell : plan.cells()) {
      WorkloadSpec spec = WorkloadSettings.workload(cell.configuration());
      if (spec.replay() == null && spec.insertCount() < spec.records()) {
        notices.add("reads include records that are not loaded, and return not found");
      }
      notices.add(ignoredProperties(cell, spec, used));
      notices.add(EmptyStore.notice(plan.experiment(), cell, spec));
      notices.add(ClientThreadSettings.notice(cell, plan.designs()));
      notices.add(NodeHosts.notice(cell.configuration()));
      notices.add(ExpiryText.notice(cell));
      notices.add(PlannedFaults.notice(cell.configuration(), cell.phases()));
    }
    notices.addAll(memoryNotices(plan));
    if (plan.cells().stream().anyMatch(DirectReads::needsTemporaryParent)) {
      notices.add(DirectReads.notice());
    }
    notices.addAll(FileSystemNotices.of(plan));
    OutsideOptions.present().forEach(option -> notices.add("the environment passes an option to the measured JVMs: " + option));
    notices.addAll(Plugins.notices());
    notices.addAll(ProcessMeter.notices());
    notices.remove("");
    return List.copyOf(notices);
  }

  /// A phase that ends after a number of operations already has what `operationcount` asks for.
  private static String ignoredProperties(PlannedCell cell, WorkloadSpec spec, Set<String> used) {
    List<String> phases = cell.phases().stream().map(PhasePlan::name).toList();
    if (phases.isEmpty()) {
      return spec.notice("", used);
    }
    String phase = phases.contains(Phase.RUN) ? Phase.RUN : phases.getLast();
    Set<String> unnamed = new TreeSet<>(used);
    if (cell.configuration().longOf(phase + ".operations") > 0) {
      unnamed.add("operationcount");
    }
    return spec.notice(phase, unnamed);
  }

  /// In a sweep, one that holds only at some points names them.
  private static List<String> memoryNotices(ExperimentPlan plan) {
    Set<String> swept = plan.experiment().sweep().keySet();
    Map<String, Set<String>> points = new LinkedHashMap<>();
    plan.cells().stream().filter(cell -> cell.repeat() == 1)
        .forEach(cell -> AutoMemory.notices(cell.configuration(), plan.showsTimings()).forEach(
            notice -> points.computeIfAbsent(notice, _ -> new LinkedHashSet<>()).add(point(cell.sweep(), swept))));
    long all = plan.cells().stream().map(cell -> point(cell.sweep(), swept)).distinct().count();
    return points.entrySet().stream()
        .map(each -> (each.getValue().size() == all ? "" : "at " + String.join(", ", each.getValue()) + ", ")
            + each.getKey())
        .toList();
  }

  /// Whether every point takes part in every repeat.
  private static boolean isEven(ExperimentPlan plan, long points) {
    long last = plan.base().longOf("run.repeats");
    return plan.cells().stream().filter(cell -> cell.repeat() == last).map(PlannedCell::sweep).distinct().count() == points;
  }

  static String counted(long count, String word) {
    return String.format(Locale.ROOT, "%,d %s%s", count, word, count == 1 ? "" : "s");
  }
}
