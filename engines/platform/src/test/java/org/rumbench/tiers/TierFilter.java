package org.rumbench.tiers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.rumbench.runtime.Rotation;

/// Removes the tests of other tiers and quarters before they run, so that they do not count as skipped.
public final class TierFilter implements PostDiscoveryFilter {
  private final Tiers tiers;
  private final Tiers.Selection selection;

  /// Tests that `-Dtest` names run whatever their time.
  public TierFilter() throws IOException {
    String list = System.getProperty("testTimes");
    tiers = list == null || System.getProperty("test") != null
        ? new Tiers(List.of(), Set.of())
        : new Tiers(Tiers.read(Path.of(list)), Tiers.readLongClasses(Path.of(list)));
    Optional<Set<String>> changed = Optional.ofNullable(System.getProperty("longTests"))
        .filter(names -> !names.equals("rotate")).map(names -> Set.copyOf(List.of(names.split(",", -1))));
    selection = new Tiers.Selection(System.getProperty("testTier", "").equals("deep"), Rotation.quarter(),
        Boolean.getBoolean("rotation.only"), changed);
  }

  TierFilter(Tiers tiers, Tiers.Selection selection) {
    this.tiers = tiers;
    this.selection = selection;
  }

  @Override
  public FilterResult apply(TestDescriptor test) {
    TestSource source = test.getSource().orElse(null);
    return FilterResult.includedIf(source == null
        || tiers.includes(selection, TestKind.classOf(source).orElse(""), TestKind.of(source, test.getTags())));
  }

  boolean includesWhole(String className) {
    return Stream.of(TestKind.values()).allMatch(kind -> tiers.includes(selection, className, kind));
  }
}
