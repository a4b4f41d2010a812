package org.rumbench.analysis.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.verdict.CheckRow;
import org.rumbench.analysis.verdict.MethodPart;
import org.rumbench.analysis.verdict.SweptKeys;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunRecord;
import org.rumbench.result.VariantCells;

/// A difference in the settings, machine or work of two runs. Unless it is a changed default, it makes them different
/// experiments.
///
/// Settings that affect no common metric are ignored: those of other designs, the data directory, the repeats. A
/// setting that only one build knows is part of that build, unless it was set explicitly. In virtual time the
/// machine makes no difference either.
///
/// @param name      configuration key, or name of the fact
/// @param base      its value in the first run; null for a setting that its build did not know
/// @param candidate its value in the second run; null likewise
/// @param isDefault whether it is a setting that neither run set, so that it changed with the build
public record SetupDifference(String name, @Nullable String base, @Nullable String candidate, boolean isDefault) {
  /// What a run stores in place of a value that may be a credential.
  public static final String REDACTED = "REDACTED";

  private static final String WORKLOAD = "workload.";
  private static final String ENGINE = "engine.";
  private static final String CLUSTER = "cluster.";
  private static final String JVM = "jvm.";
  private static final String JVM_FLAGS = "JVM flags";
  private static final String FORCED_FLUSHES = "workload.forcedFlushes";
  /// An automatic one follows the designs and points of a run, so a difference in it is none of the build.
  private static final String MEMORY_BUDGET = "memory.budgetMiB";
  private static final String BYTE_BURST = "device.byteBurstMillis";
  private static final double GIB = 1 << 30;

  /// Settings that change no metric.
  private static final Set<String> WITHOUT_EFFECT =
      Set.of("cluster.basePort", "data.dir", "data.keep", "engines", "engines.files", "floor", "nodes.dir", "nodes.machines", "plugins.files",
          "plugins.path", "run.hangSeconds", "run.maxEvents", "run.repeats", "run.replaceSeconds", "driverCost",
          "points", "whatIf", "workload.sharp", "jvm.minHeapMiB", "jvm.shared", "workload.read",
          CheckRow.ABSENT_DESIGNS,
          SweptKeys.OF_COMMAND,
          "workload.zeroValues", "workload.trace", "workload.traceFile"); // A trace is identified by its digest.

  /// Settings that only ask for a method. The cells show what ran.
  private static final Set<String> OF_METHOD = Set.of("requestsFirst", "workload.prepared", "workload.fitWarmUp");
  /// Settings of the cluster that also affect a bare engine.
  private static final Set<String> OF_BARE_ENGINES = Set.of("cluster.backgroundThreads");

  /// For people: `workload.records 20000 / 40000`.
  public String words() {
    return name + " " + words(base) + " / " + words(candidate);
  }

  Optional<MethodPart> methodPart() {
    return MethodPart.named(name);
  }

  private static String words(@Nullable String text) {
    return text == null ? "unknown" : text.isEmpty() ? "none" : text;
  }

  /// The differences that matter to what two runs have in common, apart from the `varied` settings.
  static List<SetupDifference> of(RunRecord base, RunRecord candidate, List<PointPair> common, Set<String> varied) {
    List<SetupDifference> all = new ArrayList<>();
    boolean isSimulated = common.stream().allMatch(PointPair::isSimulated);
    boolean isBare = common.stream().allMatch(PointPair::isOfBareEngine);
    Set<String> engines = common.stream().map(each -> ENGINE + each.base().design() + ".").collect(Collectors.toSet());
    Set<String> keys = new TreeSet<>(base.provenance().configuration().keySet());
    keys.addAll(candidate.provenance().configuration().keySet());
    keys.removeAll(WITHOUT_EFFECT);
    keys.removeAll(OF_METHOD);
    keys.removeAll(varied);
    if (keys.remove(FORCED_FLUSHES) && base.cells().stream().anyMatch(cell -> cell.phase(Phase.WARM_UP).isPresent())) {
      // A release without this setting always forced flushes.
      add(all, FORCED_FLUSHES, base.provenance().configuration().getOrDefault(FORCED_FLUSHES, "true"),
          candidate.provenance().configuration().getOrDefault(FORCED_FLUSHES, "true"));
    }
    if (base.provenance().configuration().containsKey(BYTE_BURST)
        != candidate.provenance().configuration().containsKey(BYTE_BURST)) {
      // A build without that setting scaled this one, which the method's parts then show.
      keys.remove("device.burstMillis");
    }
    keys.removeIf(key -> isSwept(base, key) && isSwept(candidate, key));
    keys.removeIf(key -> key.startsWith(ENGINE) && engines.stream().noneMatch(key::startsWith));
    keys.removeIf(key -> key.startsWith(CLUSTER) && isBare && !OF_BARE_ENGINES.contains(key));
    keys.removeIf(key -> (VariantCells.isRecipeKey(key) || key.equals(VariantCells.NOTICES))
        && !Stream.of(base, candidate).allMatch(run -> run.provenance().configuration().containsKey(key)));
    keys.removeIf(key -> key.startsWith(JVM) && isSimulated);
    keys.removeIf(key -> isOfSource(base, candidate, key) || isOfSource(candidate, base, key));
    keys.removeIf(key -> key.equals("rate.base") || isChosenRate(base, key) || isChosenRate(candidate, key));
    for (String key : keys) {
      String first = atCommonPoints(base, key, common);
      String second = atCommonPoints(candidate, key, common);
      if (first == null || second == null || !canBeEqual(first, second, key.startsWith(WORKLOAD) ? "(?s).*" : "[^;]*")) {
        all.add(new SetupDifference(key, first, second, !key.equals(MEMORY_BUDGET)
            && isFromBuild(base, candidate, key) && isFromBuild(candidate, base, key) && !setsDataSize(base, key)));
      }
    }
    if (!isSimulated) {
      addMachines(all, base.provenance(), candidate.provenance());
    }
    all.removeIf(each -> each.name.equals(JVM_FLAGS) && varied.stream().anyMatch(key -> key.startsWith(JVM)));
    if (common.isEmpty() && !varied.contains(MethodPart.PREPARED_START.label)) {
      // Prepared stores have their own points.
      add(all, MethodPart.PREPARED_START.label, hasPreparedStart(base), hasPreparedStart(candidate));
    }
    addWork(all, common);
    addMethods(all, common, varied);
    return List.copyOf(all);
  }

  /// A value that follows from a sweep counts only at the points that both runs have.
  private static @Nullable String atCommonPoints(RunRecord run, String key, List<PointPair> common) {
    String text = run.provenance().configuration().get(key);
    return text == null || common.isEmpty() || !text.contains(Provenance.BETWEEN_VALUES)
        ? text
        : common.stream().map(pair -> run.provenance().configurationAt(pair.base().sweep()).get(key)).distinct()
            .collect(Collectors.joining(Provenance.BETWEEN_VALUES));
  }

  /// Whether the key is the offered rate of a phase for which the experiment lets the run choose one. [OfferedRates]
  /// covers this case.
  private static boolean isChosenRate(RunRecord run, String key) {
    Map<String, String> settings = run.provenance().configuration();
    return ("0".equals(settings.get(key))
            || !settings.getOrDefault(key.replace(".rate", ".commonShare"), "0").equals("0"))
        && run.cells().stream().flatMap(cell -> cell.phases().stream())
            .anyMatch(phase -> key.equals(phase.name() + ".rate"));
  }

  /// Whether `run` took the value of a key from its build. A record without explicit keys shows that only if the
  /// builds can differ and its command line names neither the key nor a file that could have set it.
  private static boolean isFromBuild(RunRecord run, RunRecord other, String key) {
    Provenance own = run.provenance();
    List<String> explicit = own.explicitKeys();
    if (explicit != null) {
      return !explicit.contains(key);
    }
    boolean canBuildsDiffer = !own.commit().equals(other.provenance().commit()) || own.isDirty()
        || other.provenance().isDirty() || own.configuration().containsKey("plugins.files");
    return canBuildsDiffer && run.experiment().name().equals(other.experiment().name()) && !isSwept(run, key)
        && Stream.of(ENGINE, CLUSTER, JVM).anyMatch(key::startsWith)
        && !own.commandLine().contains(key + "=") && !own.commandLine().matches("(?is).*(\\.ya?ml|@).*");
  }

  /// The length of a warm-up that inserts decides how large the store becomes.
  private static boolean setsDataSize(RunRecord run, String key) {
    return key.equals(WORKLOAD + "overwrites") && run.cells().stream()
        .flatMap(cell -> cell.phase(Phase.WARM_UP).stream())
        .flatMap(phase -> phase.operations().stream())
        .anyMatch(count -> count.operation().equals("INSERT"));
  }

  /// Whether it is a part of the method, or a setting that decides one.
  boolean isOfMethod() {
    return methodPart().isPresent() || (name.startsWith(WORKLOAD) && MethodPart.AGE.followsFrom(name));
  }

  private static boolean isSwept(RunRecord run, String key) {
    return run.experiment().sweepKeys().contains(key);
  }

  /// Whether only `run` knows a setting, and did not set it explicitly.
  private static boolean isOfSource(RunRecord run, RunRecord other, String key) {
    List<String> explicit = run.provenance().explicitKeys();
    return !other.provenance().configuration().containsKey(key) && !run.provenance().commandLine().contains(key + "=")
        && (explicit == null || !explicit.contains(key));
  }

  private static void add(List<SetupDifference> all, String name, @Nullable String base, @Nullable String candidate) {
    if (!Objects.equals(base, candidate)) {
      all.add(new SetupDifference(name, base, candidate, false));
    }
  }

  /// How the machines and JVMs of two runs differ.
  public static List<SetupDifference> ofMachines(Provenance base, Provenance candidate) {
    List<SetupDifference> all = new ArrayList<>();
    addMachines(all, base, candidate);
    return all;
  }

  private static void addMachines(List<SetupDifference> all, Provenance base, Provenance candidate) {
    add(all, "host", base.host(), candidate.host());
    add(all, "CPU", base.cpu(), candidate.cpu());
    add(all, "cores", Integer.toString(base.cores()), Integer.toString(candidate.cores()));
    add(all, "memory", memory(base), memory(candidate));
    add(all, "kernel", base.kernel(), candidate.kernel());
    add(all, "file system", base.filesystem(), candidate.filesystem());
    add(all, "nodes' hosts", base.configuration().getOrDefault("nodes.machines", "none"),
        candidate.configuration().getOrDefault("nodes.machines", "none"));
    add(all, "Java", base.javaVersion(), candidate.javaVersion());
    // Most flags follow from settings that are already listed.
    if (all.stream().noneMatch(each -> each.name.startsWith(JVM))) {
      add(all, JVM_FLAGS, flags(base, candidate), flags(candidate, base));
    }
  }

  /// The work may differ under the same settings: a source may have phases of its own or choose records in another way,
  /// and a workload file may have changed under the same name.
  private static void addWork(List<SetupDifference> all, List<PointPair> common) {
    int others = all.size();
    for (PointPair point : common) {
      Optional<Cell> base = first(point.base());
      Optional<Cell> candidate = first(point.candidate());
      if (base.isPresent() && candidate.isPresent() && all.size() == others) {
        if (!endedEarly(base.get(), candidate.get()) && !endedEarly(candidate.get(), base.get())) {
          add(all, "phases", phases(base.get()), phases(candidate.get()));
        }
        // With other settings, other operations are no surprise.
        if (all.stream().allMatch(each -> each.methodPart().isPresent()
            || (each.isDefault && !each.name.startsWith(WORKLOAD)))) {
          add(all, "operations", base.get().workload().operationStreamHash(),
              candidate.get().workload().operationStreamHash());
        }
      }
    }
  }

  /// Leaves out the parts that a varied or a listed setting explains.
  private static void addMethods(List<SetupDifference> all, List<PointPair> common, Set<String> varied) {
    for (MethodPart part : MethodPart.values()) {
      Stream<String> listed = all.stream().filter(each -> !each.isDefault).map(SetupDifference::name);
      if (Stream.concat(varied.stream(), listed).noneMatch(part::followsFrom)) {
        common.stream().filter(point -> part.differs(point.base(), point.candidate())).findFirst()
            .ifPresent(point -> add(all, part.label, part.of(point.base()), part.of(point.candidate())));
      }
    }
  }

  private static String hasPreparedStart(RunRecord run) {
    return Boolean.toString(run.cells().stream().anyMatch(AgedStore::isPrepared));
  }

  /// A rate ladder stops at its first overloaded step.
  private static boolean endedEarly(Cell cell, Cell other) {
    return cell.hasMark(MarkKind.OVERLOADED) && phases(other).startsWith(phases(cell) + ", ");
  }

  /// The first repeat, which has the seed of the run, if it was measured.
  private static Optional<Cell> first(CellSummary summary) {
    return summary.measured().stream().filter(cell -> cell.repeat() == 1).findFirst();
  }

  private static String phases(Cell cell) {
    return cell.phases().stream().filter(phase -> !phase.name().equals(Phase.JIT_WARM_UP)).map(Phase::name)
        .collect(Collectors.joining(", "));
  }

  /// In whole GiB: what the system takes for itself varies a little from one start to the next.
  private static String memory(Provenance provenance) {
    return Math.round(provenance.memoryBytes() / GIB) + " GiB";
  }

  /// The flags that the other run does not have.
  private static String flags(Provenance own, Provenance other) {
    return own.jvmFlags().stream()
        .filter(flag -> other.jvmFlags().stream().noneMatch(each -> canBeEqual(flag, each, "\\S*")))
        .collect(Collectors.joining(" "));
  }

  /// Whether two texts are equal but for redacted values, which older runs have in full. `value` is their pattern.
  private static boolean canBeEqual(String a, String b, String value) {
    if (a.contains(REDACTED) == b.contains(REDACTED)) {
      return a.equals(b);
    }
    String redacted = a.contains(REDACTED) ? a : b;
    String full = a.contains(REDACTED) ? b : a;
    return full.matches(Stream.of(redacted.split(REDACTED, -1)).map(Pattern::quote).collect(Collectors.joining(value)));
  }
}
