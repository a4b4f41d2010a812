package org.rumbench.lsm;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import org.rumbench.runtime.DeterminismRules;

@AnalyzeClasses(packages = "org.rumbench.lsm", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
  @ArchTest
  static final ArchRule ONLY_SYSTEM_TOUCHES_THE_MACHINE = DeterminismRules.onlySystemTouchesTheMachine();

  @ArchTest
  static final ArchRule ONLY_SYSTEM_BLOCKS = DeterminismRules.onlySystemBlocks();

  @ArchTest
  static final ArchRule PARTS_DO_NOT_KNOW_THE_TREE = noClasses()
      .that()
      .resideInAnyPackage(
          "..lsm.record", "..lsm.memtable", "..lsm.table", "..lsm.merge", "..lsm.manifest", "..lsm.compaction",
          "..lsm.log", "..lsm.state")
      .should()
      .dependOnClassesThat()
      .resideInAnyPackage("org.rumbench.lsm", "..lsm.core", "..lsm.tree", "..lsm.twocomponent")
      .because("the tree joins its parts; a part is given what it needs");

  @ArchTest
  static final ArchRule KNOWS_NO_IMPLEMENTATION = noClasses()
      .should()
      .dependOnClassesThat()
      .resideInAnyPackage("org.rumbench.runtime.system", "org.rumbench.runtime.sim", "org.rumbench.storage.system",
          "org.rumbench.storage.sim", "org.rumbench.storage.fault")
      .because("whoever opens an engine chooses these and passes them down");

  @ArchTest
  static final ArchRule NO_PACKAGE_CYCLES = slices().matching("org.rumbench.(**)").should().beFreeOfCycles();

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
      .should()
      .beFreeOfCycles()
      .because("a part takes TreeParts or a callback, never the engine that owns it");
}
