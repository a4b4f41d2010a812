package org.rumbench.reference.sqlite;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.reference.OutsideOpenJob;
import org.rumbench.reference.ReplicaFactory;
import org.rumbench.storage.system.TemporaryDirectory;

/// The design `sqlite`.
public final class SqliteFactory implements EngineFactory {
  private static final Set<Capability> CAPABILITIES =
      Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(Capability.VERSIONED)));

  /// For the service loader.
  public SqliteFactory() {}

  @Override
  public String name() {
    return "sqlite";
  }

  @Override
  public String summary() {
    return "external engine: SQLite, an update-in-place B-tree (WITHOUT ROWID) with a WAL";
  }

  @Override
  public Set<Capability> capabilities() {
    return CAPABILITIES;
  }

  @Override
  public List<OptionSpec> options() {
    return SqliteOptions.SPECS;
  }

  @Override
  public Map<String, String> miniature() {
    return Map.of("pageBytes", "512", "checkpointPages", "60");
  }

  @Override
  public boolean needsKernelCounts() {
    return true;
  }

  @Override
  public boolean isOutside() {
    return true;
  }

  @Override
  public EngineFactory forReplica() {
    return new ReplicaFactory(this);
  }

  @Override
  public Map<String, String> optionsForBudget(long budgetBytes) {
    return Map.of("cacheBytes", Long.toString(budgetBytes - ReplicaFactory.MEMORY_BYTES));
  }

  @Override
  public void checkOptions(EngineOptions options) {
    var _ = SqliteOptions.of(options);
  }

  @Override
  public EffectiveOptions effectiveOptions(EngineOptions options) {
    // With this property, the user has chosen where the driver unpacks its library.
    if (System.getProperty("org.sqlite.tmpdir") == null) {
      TemporaryDirectory.present().requireExecutable("SQLite");
    }
    SortedMap<String, String> texts = new TreeMap<>(options.texts());
    texts.put("compression", "none");
    return new EffectiveOptions(texts, List.of());
  }

  @Override
  public OpenJob open(EngineContext context) {
    SqliteOptions options = SqliteOptions.of(context.options());
    return new OutsideOpenJob(context, name(), capabilities(), (files, _) -> SqliteStore.open(files, options));
  }
}
