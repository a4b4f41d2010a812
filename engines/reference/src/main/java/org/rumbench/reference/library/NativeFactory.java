package org.rumbench.reference.library;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.OptionSpec.Kind;
import org.rumbench.reference.OutsideOpenJob;
import org.rumbench.reference.ReplicaFactory;
import org.rumbench.reference.ReplicaTerms;
import org.rumbench.reference.library.NativeExports.Feature;
import org.rumbench.reference.rocksdb.ForkOptions;
import org.rumbench.reference.rocksdb.ResolvedFork;
import org.rumbench.reference.system.UserFile;

/// A user's shared library as a design: `native`, or one under a name of its own.
public final class NativeFactory implements ReplicaTerms {
  private static final String LIBRARY = "library";
  private static final String OPTIONS_FILE = "optionsFile";
  private static final String COLUMN_FAMILY = "columnFamily";
  private static final String DEFAULT_FAMILY = "default";
  private static final String BUDGET = "budgetBytes";
  private static final String DIRECT_READS = "directReads";

  private final String name;
  /// Decides the capabilities; without one, the design has all that a library can have.
  private final UserFile bound;
  /// A replica asks for the capabilities with every scan.
  private volatile @Nullable NativeExports exports;

  /// For the service loader.
  public NativeFactory() {
    this("native", UserFile.NONE);
  }

  private NativeFactory(String name, String library) {
    this.name = name;
    this.bound = new UserFile(LIBRARY, library);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String summary() {
    return "external engine: your own, as a shared library with Rumbench's C interface";
  }

  @Override
  public Optional<EngineFactory> withLibrary(String ownName, String library) {
    return Optional.of(new NativeFactory(ownName, library));
  }

  private boolean has(Feature feature) {
    NativeExports known = exports;
    if (known == null && bound.isSet()) {
      known = NativeExports.of(bound);
      exports = known;
    }
    return known == null || known.has(feature);
  }

  @Override
  public Set<Capability> capabilities() {
    Set<Capability> all = EnumSet.of(Capability.EXPIRY, Capability.ATOMIC_VISIBILITY);
    if (has(Feature.ORDERED_ITERATOR)) {
      all.add(Capability.ORDERED_SCAN);
    }
    return all;
  }

  @Override
  public boolean listsEntries() {
    return has(Feature.ITERATOR);
  }

  @Override
  public List<OptionSpec> options() {
    return List.of(
        new OptionSpec(LIBRARY, Kind.TEXT, UserFile.NONE,
            "the shared library that implements rumbench_engine.h; engine.NAME.library makes one the design NAME"),
        new OptionSpec(ForkOptions.OPTIONS, Kind.TEXT, "-",
            "text that is passed to rumbench_open, or RocksDB's own options for a build of it; '-': the empty string"),
        new OptionSpec(OPTIONS_FILE, Kind.TEXT, UserFile.NONE,
            "a file whose text is passed to rumbench_open_with, or an OPTIONS file for a build of RocksDB"),
        new OptionSpec(COLUMN_FAMILY, Kind.TEXT, DEFAULT_FAMILY,
            "for a build of RocksDB, the column family of optionsFile whose options are used"),
        new OptionSpec(BUDGET, Kind.LONG, "0", "memory that the library is told to stay within; 0: no budget"),
        new OptionSpec(DIRECT_READS, Kind.BOOLEAN, "false",
            "the library is told to bypass the page cache; storage=direct-reads turns it on"));
  }

  @Override
  public Map<String, String> optionsForBudget(long budgetBytes) {
    return Map.of(BUDGET, Long.toString(budgetBytes - ReplicaFactory.MEMORY_BYTES));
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
  public void checkOptions(EngineOptions options) {
    var _ = library(options).checked();
    var _ = budgetBytes(options);
    if (optionsFile(options).isSet()) {
      var _ = optionsFile(options).checked();
    }
  }

  /// A database stands for its newest OPTIONS file, as for the bundled RocksDB.
  private static UserFile optionsFile(EngineOptions options) {
    return new UserFile(OPTIONS_FILE, options.text(OPTIONS_FILE)).orNewestIn("OPTIONS-");
  }

  private static long budgetBytes(EngineOptions options) {
    if (options.longOf(BUDGET) < 0) {
      throw new IllegalArgumentException(BUDGET + " is " + options.text(BUDGET) + ", but must be 0 or more");
    }
    return options.longOf(BUDGET);
  }

  private static String text(EngineOptions options) {
    return options.text(ForkOptions.OPTIONS).equals("-") ? "" : options.text(ForkOptions.OPTIONS);
  }

  static ForkOptions forkOptions(EngineOptions options) {
    return new ForkOptions(optionsFile(options), options.text(COLUMN_FAMILY), text(options), budgetBytes(options),
        options.booleanOf(DIRECT_READS));
  }

  @Override
  public Set<String> unusedOptions(EngineOptions options) {
    if (options.text(OPTIONS_FILE).equals(UserFile.NONE)) {
      return Set.of(COLUMN_FAMILY);
    }
    try {
      return NativeExports.tried(library(options)).has(Feature.ROCKSDB) ? Set.of(BUDGET) : Set.of();
    } catch (IllegalArgumentException refusedByEffectiveOptions) {
      return Set.of();
    }
  }

  @Override
  public EffectiveOptions effectiveOptions(EngineOptions options) {
    NativeExports tried = NativeExports.tried(library(options));
    if (tried.has(Feature.ROCKSDB)) {
      return NativeRocksdb.tried(options);
    }
    boolean isTold = tried.has(Feature.SETTINGS);
    boolean hasFile = optionsFile(options).isSet();
    List<String> notices = new ArrayList<>();
    if (!isTold && options.longOf(BUDGET) != 0) {
      notices.add("does not export rumbench_open_with, so it does not know the memory budget");
    }
    if (!isTold && hasFile) {
      notices.add("does not export rumbench_open_with, so " + OPTIONS_FILE + " has no effect");
    }
    if (tried.has(Feature.LINKS_ROCKSDB) && (hasFile || !text(options).isEmpty())) {
      notices.add("does not export rumbench_open_rocksdb, so its options are not checked, and RocksDB reads 2.5M as 2; "
          + "build it from this release's example");
    }
    if (hasFile && !options.text(COLUMN_FAMILY).equals(DEFAULT_FAMILY)) {
      notices.add("does not export rumbench_open_rocksdb, so " + COLUMN_FAMILY + " has no effect");
    }
    boolean readsDirectly = isTold && options.booleanOf(DIRECT_READS);
    return new EffectiveOptions(new TreeMap<>(Map.of(DIRECT_READS, Boolean.toString(readsDirectly))), notices);
  }

  @Override
  public List<String> checkAsReplica(EngineOptions options) {
    NativeExports tried = NativeExports.tried(library(options));
    if (!tried.has(Feature.ITERATOR)) {
      throw new IllegalArgumentException("a replica must list its records for recovery and repair; export "
          + "rumbench_entries or rumbench_seek, or set target=engine");
    }
    if (!tried.has(Feature.COUNTERS) && !tried.has(Feature.INLINE_IO)) {
      throw new IllegalArgumentException("as a replica, this library's bytes cannot be told from those of other nodes "
          + "and sockets; export rumbench_counters or rumbench_has_inline_io, or set target=engine");
    }
    return tried.has(Feature.ROCKSDB) ? forkOptions(options).noticesOfReplica() : List.of();
  }

  static UserFile library(EngineOptions options) {
    UserFile library = new UserFile(LIBRARY, options.text(LIBRARY));
    if (!library.isSet()) {
      throw new IllegalArgumentException(LIBRARY + " is not set; name a shared library, such as that of engines/example-native");
    }
    return library;
  }

  @Override
  public OpenJob open(EngineContext context) {
    EngineOptions options = context.options();
    UserFile library = library(options);
    long budgetBytes = budgetBytes(options);
    return new OutsideOpenJob(context, name(), capabilities(), (files, isReplica) -> {
      NativeLibrary loaded = new NativeLibrary(library);
      ResolvedFork fork = loaded.isRocksdb ? NativeRocksdb.resolved(loaded, options) : null;
      String text = fork == null ? text(options) : fork.optionString(isReplica);
      return new NativeStore(
          loaded, files, text, optionsFile(options), budgetBytes, options.booleanOf(DIRECT_READS), fork);
    });
  }
}
