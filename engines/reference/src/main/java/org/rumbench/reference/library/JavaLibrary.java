package org.rumbench.reference.library;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.OptionSpec.Kind;
import org.rumbench.reference.OutsideOpenJob;
import org.rumbench.reference.ReplicaFactory;
import org.rumbench.reference.ReplicaTerms;
import org.rumbench.reference.system.ReplicaIo;

/// A key-value library for Java as a design. It does its own I/O, which the kernel counts, so it must not write
/// through a memory mapping; if it updates parts of pages in place, its writes are not compared. Extend
/// [OrderedLibrary] if it can scan, which a replica needs.
///
/// Puts and deletes come from one thread at a time, and must survive `kill -9` on return. The other methods may be
/// called concurrently. Several stores may be open in one process. Keys are never empty, and the library may keep all
/// arrays that it is given. A failed put or delete stops all later ones.
///
/// @param <S> an open store of the library
public abstract class JavaLibrary<S> implements ReplicaTerms {
  private static final String BUDGET = "budgetBytes";
  private static final String OPTIONS = "options";

  private final String name;

  /// `name` is that of the design, in lower case.
  protected JavaLibrary(String name) {
    this.name = name;
  }

  /// Opens or recovers the store in `directory`, which exists.
  ///
  /// @param budgetBytes memory for its indexes, write buffers and caches together
  /// @param options     the pairs of `engine.NAME.options`; a copy
  protected abstract S open(Path directory, long budgetBytes, Properties options) throws Exception;

  /// Returns null if the key is absent.
  protected abstract byte @Nullable [] get(S store, byte[] key) throws Exception;

  /// Stores a value, without an fsync.
  protected abstract void put(S store, byte[] key, byte[] value) throws Exception;

  /// Deletes a key, which may be absent, without an fsync.
  protected abstract void delete(S store, byte[] key) throws Exception;

  /// Makes all earlier writes survive a power loss.
  protected abstract void sync(S store) throws Exception;

  /// Returns when no compaction is running or due, and forces none. Without it, the counts leave out the backlog.
  protected void awaitCompaction(S store) throws Exception {}

  /// Releases the store. No other call is in progress.
  protected abstract void close(S store) throws Exception;

  @Override
  public final String name() {
    return name;
  }

  @Override
  public String summary() {
    return "external engine: the Java library " + name;
  }

  @Override
  public final Set<Capability> capabilities() {
    return listsEntries() ? Set.of(Capability.EXPIRY, Capability.ORDERED_SCAN) : Set.of(Capability.EXPIRY);
  }

  @Override
  public final boolean listsEntries() {
    return this instanceof OrderedLibrary;
  }

  @Override
  public final boolean hasAtomicBatches() {
    return false;
  }

  @Override
  public final boolean isOutside() {
    return true;
  }

  @Override
  public final boolean needsKernelCounts() {
    return true;
  }

  @Override
  public final List<OptionSpec> options() {
    return List.of(
        new OptionSpec(OPTIONS, Kind.TEXT, "-", "the library's own options, as 'name=value;name=value'; '-': none"),
        new OptionSpec(BUDGET, Kind.LONG, "32m", "memory that it is told to stay within; a memory budget sets it"));
  }

  @Override
  public final Map<String, String> optionsForBudget(long budgetBytes) {
    return Map.of(BUDGET, Long.toString(budgetBytes - ReplicaFactory.MEMORY_BYTES));
  }

  @Override
  public final void checkOptions(EngineOptions options) {
    if (options.longOf(BUDGET) <= 0) {
      throw new IllegalArgumentException(BUDGET + " is " + options.text(BUDGET) + ", but must be above 0");
    }
    var _ = parse(options.text(OPTIONS));
  }

  static Properties parse(String text) {
    Properties properties = new Properties();
    for (String pair : text.split("[;\\r\\n]", -1)) {
      String[] parts = pair.split("=", 2);
      if (parts.length == 2 && !parts[0].isBlank()) {
        properties.setProperty(parts[0].strip(), parts[1].strip());
      } else if (!pair.isBlank() && !text.equals("-")) {
        throw new IllegalArgumentException(OPTIONS + " has '" + pair.strip() + "'; write name=value;name=value");
      }
    }
    return properties;
  }

  @Override
  public final EngineFactory forReplica() {
    return new ReplicaFactory(this);
  }

  @Override
  public final List<String> checkAsReplica(EngineOptions options) {
    if (!listsEntries()) {
      throw new IllegalArgumentException(
          "a replica must list its records for recovery and repair; extend OrderedLibrary, or set target=engine");
    }
    return List.of();
  }

  @Override
  public final OpenJob open(EngineContext context) {
    EngineOptions options = context.options();
    checkOptions(options);
    return new OutsideOpenJob(context, name, capabilities(), (files, isReplica) -> {
      if (isReplica) {
        var _ = checkAsReplica(options);
        context.environment().scheduler().execute(ReplicaIo::excludeCurrentThread);
      }
      return new JavaStore<>(this, files, options.longOf(BUDGET), parse(options.text(OPTIONS)), isReplica);
    });
  }
}
