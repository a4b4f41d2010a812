package org.rumbench.reference.rocksdb;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.rocksdb.RocksDB;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineOptions;
import org.rumbench.reference.system.LibraryJvm;

/// Tries a design's options on an empty database, for the plan. One JVM can load one RocksDB, so a user's library gets
/// another.
///
/// @param effective what the plan shows
/// @param file      the OPTIONS file that RocksDB wrote
public record OptionsTrial(EffectiveOptions effective, String file) {
  private static final String DESIGN = "#design";
  private static final String NOTICES = "#notices";
  private static final String COMPRESSES = "#compresses";
  private static final String MEMTABLES_PER_FLUSH = "#memtablesPerFlush";
  private static final String BASELINE = "#baseline";
  private static final String FILE = "#file";
  private static final String REFUSAL = "#refusal";
  /// By the options and the digests of their files.
  private static final Map<List<Object>, OptionsTrial> RESULTS = new ConcurrentHashMap<>();

  OptionsText written() {
    return OptionsText.of(file);
  }

  static OptionsTrial of(RocksdbFactory design, EngineOptions options) {
    RocksdbOverrides overrides = RocksdbOverrides.of(options);
    boolean isLoaded = !overrides.library().isSet() || overrides.library().isSourceOf(RocksDB.class);
    return RESULTS.computeIfAbsent(List.of(design.name(), options.texts(), overrides.fileComments()),
        _ -> isLoaded ? here(design, options) : inLibrary(design, options, overrides));
  }

  private static OptionsTrial here(RocksdbFactory design, EngineOptions options) {
    try {
      RocksdbLoader.load();
      try (NativeOptions chosen = new NativeOptions(
          design.name(), RocksdbOptions.of(options), design.shape(options), RocksdbOverrides.of(options))) {
        ResolvedOptions resolved = chosen.resolved;
        if (resolved == null) {
          return new OptionsTrial(
              new EffectiveOptions(options.texts(), chosen.notices), RocksdbDefaults.optionsFileOf(chosen.options));
        }
        EffectiveOptions effective = new EffectiveOptions(NamedOptions.inEffect(options, resolved), chosen.notices,
            DesignRules.compresses(resolved.written()), resolved.memtablesPerFlush(), resolved.baseline());
        return new OptionsTrial(effective, resolved.written().toString());
      }
    } catch (LinkageError e) {
      throw RocksdbFailures.unlinked(e);
    }
  }

  private static OptionsTrial inLibrary(RocksdbFactory design, EngineOptions options, RocksdbOverrides overrides) {
    Map<String, String> request = new HashMap<>(options.texts());
    request.put(DESIGN, design.name());
    return ofResponse(LibraryJvm.call(overrides.library(), OptionsTrial.class, request));
  }

  /// Reads a [#response], and throws its refusal.
  public static OptionsTrial ofResponse(Map<String, String> received) {
    SortedMap<String, String> response = new TreeMap<>(received);
    if (response.containsKey(REFUSAL)) {
      throw new IllegalArgumentException(response.get(REFUSAL));
    }
    List<String> notices = Objects.requireNonNull(response.remove(NOTICES)).lines().toList();
    boolean compresses = Boolean.parseBoolean(response.remove(COMPRESSES));
    int memtablesPerFlush = Integer.parseInt(Objects.requireNonNull(response.remove(MEMTABLES_PER_FLUSH)));
    String baseline = Objects.requireNonNull(response.remove(BASELINE));
    String file = Objects.requireNonNull(response.remove(FILE));
    return new OptionsTrial(new EffectiveOptions(response, notices, compresses, memtablesPerFlush, baseline), file);
  }

  /// The other JVM.
  static void main() {
    LibraryJvm.serve(OptionsTrial::respond);
  }

  private static Map<String, String> respond(Map<String, String> request) {
    SortedMap<String, String> texts = new TreeMap<>(request);
    String name = texts.remove(DESIGN);
    RocksdbFactory design = Stream.of(new RocksdbLeveledFactory(), new RocksdbUniversalFactory(),
        new RocksdbBlobFactory())
        .filter(each -> each.name().equals(name)).findFirst().orElseThrow();
    return response(() -> {
      EngineOptions options = new EngineOptions(texts);
      RocksdbOverrides.of(options).checkLoaded();
      return here(design, options);
    });
  }

  /// The result of a trial, or its refusal, for the JVM that plans.
  public static Map<String, String> response(Supplier<OptionsTrial> attempt) {
    try {
      OptionsTrial trial = attempt.get();
      EffectiveOptions effective = trial.effective();
      Map<String, String> response = new HashMap<>(effective.texts());
      response.put(FILE, trial.file());
      response.put(NOTICES, String.join("\n", effective.notices()));
      response.put(COMPRESSES, Boolean.toString(effective.compresses()));
      response.put(MEMTABLES_PER_FLUSH, Integer.toString(effective.memtablesPerFlush()));
      response.put(BASELINE, effective.baseline());
      return Collections.unmodifiableMap(response);
    } catch (IllegalArgumentException refusal) {
      return Map.of(REFUSAL, String.valueOf(refusal.getMessage()));
    }
  }
}
