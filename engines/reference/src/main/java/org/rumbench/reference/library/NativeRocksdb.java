package org.rumbench.reference.library;

import static org.rumbench.reference.library.NativeLibrary.call;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineOptions;
import org.rumbench.reference.rocksdb.ForkLibrary;
import org.rumbench.reference.rocksdb.ForkOptions;
import org.rumbench.reference.rocksdb.OptionsTrial;
import org.rumbench.reference.rocksdb.ResolvedFork;
import org.rumbench.reference.system.LibraryJvm;

/// Tries options on a library that exports `rumbench_open_rocksdb`. A refusal is an [IllegalArgumentException].
final class NativeRocksdb implements ForkLibrary {
  /// Both by the options and the digests of their files.
  private static final Map<List<Object>, ResolvedFork> RESOLVED = new ConcurrentHashMap<>();
  private static final Map<List<Object>, OptionsTrial> TRIED = new ConcurrentHashMap<>();

  private final NativeLibrary library;

  private NativeRocksdb(NativeLibrary library) {
    this.library = library;
  }

  /// In this JVM, once for all its stores.
  static ResolvedFork resolved(NativeLibrary library, EngineOptions options) {
    ForkOptions fork = NativeFactory.forkOptions(options);
    return RESOLVED.computeIfAbsent(List.of(fork, library.comment, fork.optionsFile().comment()),
        _ -> fork.resolve(new NativeRocksdb(library)));
  }

  /// In another JVM, so that the library cannot end the one that plans; unless this one has opened such a store.
  static EffectiveOptions tried(EngineOptions options) {
    ForkOptions fork = NativeFactory.forkOptions(options);
    List<Object> key = List.of(fork, NativeFactory.library(options).comment(), fork.optionsFile().comment());
    ResolvedFork here = RESOLVED.get(key);
    OptionsTrial trial = here != null ? here.trial() : TRIED.computeIfAbsent(key, _ ->
        OptionsTrial.ofResponse(LibraryJvm.call(NativeFactory.library(options), NativeRocksdb.class, options.texts())));
    return trial.effective();
  }

  /// The other JVM.
  static void main() {
    LibraryJvm.serve(request -> OptionsTrial.response(() -> {
      EngineOptions options = new EngineOptions(new TreeMap<>(request));
      return resolved(new NativeLibrary(NativeFactory.library(options)), options).trial();
    }));
  }

  @Override
  public void parse(String options) {
    try (Arena arena = Arena.ofConfined()) {
      int status = call(library.open, 0, arena.allocateFrom(options).address(), 0);
      if (status != NativeLibrary.OK) {
        throw new IllegalArgumentException(library.errorText(status));
      }
    }
  }

  @Override
  public void create(String directory, String options) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment store = arena.allocate(ValueLayout.JAVA_LONG);
      long path = arena.allocateFrom(directory).address();
      library.check("open", call(library.open, path, arena.allocateFrom(options).address(), store.address()));
      library.check("close", call(library.close, store.get(ValueLayout.JAVA_LONG, 0), 0, 0));
    }
  }
}
