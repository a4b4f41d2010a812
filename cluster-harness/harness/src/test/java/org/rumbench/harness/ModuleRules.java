package org.rumbench.harness;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.rumbench.runtime.DeterminismRules;

/// The rules inside each module. [HouseRulesTest] runs them, so that the classes are imported only once.
final class ModuleRules {
  private static final String[] SIMULATED = {
      "org.rumbench.runtime..", "org.rumbench.storage..", "org.rumbench.coding..",
      "org.rumbench.lsm..", "org.rumbench.memory..", "org.rumbench.cluster..", "org.rumbench.simulation.."};
  /// The packages of the analysis, from the bottom.
  private static final List<String> ANALYSIS_LAYERS = Stream.of(
          "history", "text", "recorded", "statistics", "metric", "csv", "verdict", "compare", "warning", "answer",
          "micro", "whatif")
      .map(name -> "org.rumbench.analysis." + name).toList();

  /// The packages of the planner, from the bottom.
  private static final List<String> PLAN_LAYERS = Stream.of(
          "", ".engines", ".workload", ".store", ".experiment", ".method", ".sizing", ".catalogue", ".check",
          ".planner")
      .map(name -> "org.rumbench.harness.plan" + name).toList();

  private ModuleRules() {}

  @ArchTest
  static void onlySystemTouchesTheMachine(JavaClasses all) {
    DeterminismRules.onlySystemTouchesTheMachine().check(all.that(resideInAnyPackage(SIMULATED)));
  }

  @ArchTest
  static void onlySystemBlocks(JavaClasses all) {
    DeterminismRules.onlySystemBlocks().check(all.that(resideInAnyPackage(SIMULATED)));
  }

  // ---- platform

  @ArchTest
  static final ArchRule SEAMS_DO_NOT_KNOW_THEIR_IMPLEMENTATIONS = noClasses()
      .that().resideInAnyPackage("org.rumbench.runtime", "org.rumbench.storage", "org.rumbench.coding")
      .should().dependOnClassesThat().resideInAnyPackage("..system..", "..sim..", "..fault..")
      .because("whoever composes a process or a test chooses the implementation and passes it down");

  @ArchTest
  static final ArchRule RUNTIME_IS_THE_LOWEST = noClasses()
      .that().resideInAPackage("org.rumbench.runtime..")
      .should().dependOnClassesThat()
      .resideInAnyPackage("org.rumbench.storage..", "org.rumbench.coding..", "org.rumbench.engine..")
      .because("time and scheduling know nothing of what is scheduled; pass a task or a completion instead");

  // ---- lsm

  @ArchTest
  static final ArchRule PARTS_DO_NOT_KNOW_THE_TREE = noClasses()
      .that().resideInAnyPackage("..lsm.record", "..lsm.memtable", "..lsm.table", "..lsm.merge", "..lsm.manifest",
          "..lsm.compaction", "..lsm.log", "..lsm.state")
      .should().dependOnClassesThat()
      .resideInAnyPackage("org.rumbench.lsm", "..lsm.core", "..lsm.tree", "..lsm.twocomponent")
      .because("the tree joins its parts; a part is given what it needs");

  @ArchTest
  static final ArchRule THE_TREE_KNOWS_NO_IMPLEMENTATION = noClasses()
      .that().resideInAPackage("org.rumbench.lsm..")
      .should().dependOnClassesThat()
      .resideInAnyPackage("org.rumbench.runtime.system", "org.rumbench.runtime.sim", "org.rumbench.storage.system",
          "org.rumbench.storage.sim", "org.rumbench.storage.fault")
      .because("whoever opens an engine chooses these and passes them down");

  @ArchTest
  static final ArchRule NO_CLASS_CYCLES_IN_THE_TREES = slices()
      .assignedFrom(new SliceAssignment() {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
          return type.getPackageName().matches(".*lsm[.](log|state|core|tree|twocomponent)")
              ? SliceIdentifier.of(type.getName().replaceFirst("[$].*", ""))
              : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
          return "the top-level classes of both trees";
        }
      })
      .should().beFreeOfCycles()
      .because("a part takes TreeParts or a callback, never the engine that owns it");

  // ---- cluster

  @ArchTest
  static final ArchRule ONLY_REPLICA_SEES_ENGINES = noClasses()
      .that().resideInAPackage("org.rumbench.cluster..")
      .and().resideOutsideOfPackage("org.rumbench.cluster.replica..")
      .should().dependOnClassesThat().resideInAPackage("org.rumbench.engine..")
      .because("coordinators, repair and clients speak to replicas by message; ask the Replica instead");

  @ArchTest
  static final ArchRule ONLY_SYSTEM_SEES_NETTY = noClasses()
      .that().resideInAPackage("org.rumbench.cluster..")
      .and().resideOutsideOfPackage("..system..")
      .should().dependOnClassesThat().resideInAPackage("io.netty..")
      .because("everybody else speaks through Network and Connection, so that a simulation can take their place");

  @ArchTest
  static final ArchRule COORDINATORS_SEE_NO_CONNECTION = noClasses()
      .that().resideInAnyPackage("org.rumbench.cluster.coordinator..", "org.rumbench.cluster.repair..",
          "org.rumbench.cluster.ring..", "org.rumbench.cluster.version..", "org.rumbench.cluster.message..")
      .should().dependOnClassesThat()
      .resideInAnyPackage("org.rumbench.cluster.net..", "org.rumbench.cluster.replica..", "org.rumbench.cluster.node..")
      .because("quorums are decided over Peers and sinks; the node routes them");

  @ArchTest
  static final ArchRule CLIENTS_SEE_NO_SERVER = noClasses()
      .that().resideInAPackage("org.rumbench.cluster.client..")
      .should().dependOnClassesThat()
      .resideInAnyPackage("org.rumbench.cluster.coordinator..", "org.rumbench.cluster.replica..",
          "org.rumbench.cluster.node..", "org.rumbench.cluster.repair..")
      .because("a client knows the cluster by its messages alone");

  // ---- simulation

  @ArchTest
  static final ArchRule THE_SIMULATION_NAMES_NO_DESIGN = noClasses()
      .that().resideInAPackage("org.rumbench.simulation..")
      .should().dependOnClassesThat()
      .resideInAnyPackage("org.rumbench.lsm..", "org.rumbench.bitcask..", "org.rumbench.wisckey..",
          "org.rumbench.memory..", "org.rumbench.engine.builtin..")
      .because("designs come as EngineFactory; adding one changes nothing here");

  @ArchTest
  static final ArchRule THE_SIMULATION_HAS_NO_REAL_TRANSPORT_OR_THREADS = noClasses()
      .that().resideInAPackage("org.rumbench.simulation..")
      .should().dependOnClassesThat().resideInAnyPackage("..system..", "io.netty..")
      .because("a simulation is one thread over runtime.sim, storage.sim and SimNetwork");

  // ---- driver

  @ArchTest
  static final ArchRule THE_DRIVER_KNOWS_NO_STORE = classes()
      .that().resideInAPackage("org.rumbench.workload..")
      .should().onlyDependOnClassesThat()
      .resideInAnyPackage("java..", "org.rumbench.workload..", "org.rumbench.runtime..", "org.rumbench.result..",
          "org.rumbench.coding..", "org.agrona..", "org.HdrHistogram..", "site.ycsb..", "org.jspecify..")
      .because("a workload speaks to KeyValueTarget; adapters for engines and clusters live in the harness");

  @ArchTest
  static final ArchRule THE_DRIVER_TOUCHES_THE_MACHINE_IN_ONE_PLACE = noClasses()
      .that().resideInAPackage("org.rumbench.workload..")
      .and().resideOutsideOfPackage("..system..")
      .should().dependOnClassesThat()
      .resideInAnyPackage("java.nio.file..", "java.nio.channels..", "java.net..", "java.util.concurrent.locks..",
          "java.util.concurrent.atomic..", "org.rumbench.workload.system..")
      .orShould().dependOnClassesThat()
      .belongToAnyOf(Thread.class, Instant.class, UUID.class, ThreadLocalRandom.class, Random.class, Executors.class)
      .orShould().callMethod(System.class, "nanoTime")
      .orShould().callMethod(System.class, "currentTimeMillis")
      .orShould().callMethod(Math.class, "random")
      .because("time comes from DriverLoop and chance from Entropy, so that a simulation can replay a run");

  // ---- results and reports; Maven keeps them in that order

  @ArchTest
  static final ArchRule THE_ANALYSIS_IS_IN_ITS_LAYERS = classes()
      .that().resideInAPackage("org.rumbench.analysis..").and().doNotHaveSimpleName("package-info")
      .should().resideInAnyPackage(ANALYSIS_LAYERS.toArray(String[]::new))
      .because("a new package needs a place in ANALYSIS_LAYERS and in results/README.md");

  /// It cannot see the use of a constant, which the compiler inlines.
  @ArchTest
  static void theAnalysisDependsDownwards(JavaClasses all) {
    checkDownwards(ANALYSIS_LAYERS, all);
  }

  @ArchTest
  static final ArchRule THE_PLANNER_IS_IN_ITS_LAYERS = classes()
      .that().resideInAPackage("org.rumbench.harness.plan..").and().doNotHaveSimpleName("package-info")
      .should().resideInAnyPackage(PLAN_LAYERS.toArray(String[]::new))
      .because("a new package needs a place in PLAN_LAYERS and in docs/internals/architecture.md");

  /// The names of keys are constants, which the compiler inlines, so this reads the imports too.
  @ArchTest
  static void thePlannerDependsDownwards(JavaClasses all) throws IOException {
    checkDownwards(PLAN_LAYERS, all);
    for (int i = 0; i < PLAN_LAYERS.size() - 1; i++) {
      try (Stream<Path> files = Files.list(Path.of("src/main/java", PLAN_LAYERS.get(i).split("\\.")))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          assertThat(Files.readString(file).lines().filter(line -> line.startsWith("import ")).collect(joining()))
              .as("the imports of %s", file).doesNotContain(PLAN_LAYERS.subList(i + 1, PLAN_LAYERS.size()));
        }
      }
    }
  }

  private static void checkDownwards(List<String> layers, JavaClasses all) {
    for (int i = 0; i < layers.size() - 1; i++) {
      String[] above = layers.subList(i + 1, layers.size()).toArray(String[]::new);
      noClasses().that().resideInAPackage(layers.get(i))
          .should().dependOnClassesThat().resideInAnyPackage(above)
          .because("a layer knows only those below it: move the shared code down")
          .check(all);
    }
  }

  @ArchTest
  static final ArchRule HISTORIES_ARE_ANYBODYS = noClasses()
      .that().resideInAPackage("org.rumbench.analysis.history")
      .should().dependOnClassesThat(
          resideInAPackage("org.rumbench..").and(not(resideInAPackage("org.rumbench.analysis.history"))))
      .because("a check that knows the store cannot judge it from outside");

  @ArchTest
  static final ArchRule RESULTS_HAVE_NO_CLOCK_OR_UNSEEDED_CHANCE = noClasses()
      .that().resideInAnyPackage("org.rumbench.result..", "org.rumbench.analysis..", "org.rumbench.report..")
      .should().callMethod(System.class, "nanoTime")
      .orShould().callMethod(System.class, "currentTimeMillis")
      .orShould().dependOnClassesThat().belongToAnyOf(ThreadLocalRandom.class)
      .because("what is stored and shown is a pure function of what was measured");

  @ArchTest
  static final ArchRule ANALYSIS_AND_REPORTS_OPEN_NO_FILES = noClasses()
      .that().resideInAnyPackage("org.rumbench.analysis..", "org.rumbench.report..")
      .should().dependOnClassesThat().resideInAnyPackage("java.nio.file..", "java.net..")
      .because("files belong to the result store: take a record or a StoredRun");
}
