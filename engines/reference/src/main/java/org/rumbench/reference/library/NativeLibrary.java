package org.rumbench.reference.library;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.reference.library.NativeExports.Feature;
import org.rumbench.reference.system.NativeLocale;
import org.rumbench.reference.system.UserFile;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.DeviceException;
import org.rumbench.storage.StorageFullException;

/// The functions of `rumbench_engine.h` in one shared library, which stays loaded. Pointers are passed as longs.
@SuppressWarnings("restricted")
final class NativeLibrary {
  static final int ABI = 1;
  static final int OK = 0;
  static final int NOT_FOUND = -1;

  private static final int INVALID = -2;
  private static final int FULL = -3;
  private static final int CORRUPT = -4;

  /// Its name and digest, as a comment.
  final String comment;
  /// `rumbench_open_rocksdb`, or else `rumbench_open_with`, or else `rumbench_open`.
  final MethodHandle open;
  final boolean takesSettings;
  final boolean isRocksdb;
  final boolean linksRocksdb;
  final MethodHandle close;
  final MethodHandle write;
  final MethodHandle sync;
  final MethodHandle get;
  final @Nullable MethodHandle seek;
  final @Nullable MethodHandle entries;
  /// Present with either of the two, as is [#end].
  final @Nullable MethodHandle next;
  final @Nullable MethodHandle end;
  final @Nullable MethodHandle flush;
  final @Nullable MethodHandle compact;
  final @Nullable MethodHandle pending;
  final @Nullable MethodHandle counters;
  final @Nullable MethodHandle stalls;
  final boolean hasInlineIo;

  private final String name;
  private final SymbolLookup symbols;
  private final MethodHandle error;

  /// Throws an [IllegalArgumentException] of one line for a library that does not fit.
  NativeLibrary(UserFile file) {
    name = String.valueOf(file.checked().getFileName());
    comment = file.comment();
    NativeLocale.reset();
    try {
      symbols = LoadedLibraries.load(file.checked());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + " cannot be loaded; " + loadAdvice(file), e);
    }
    int abi = call(required("abi", 0));
    if (abi != ABI) {
      throw new IllegalArgumentException(
          name + " has ABI version " + abi + ", not " + ABI + "; build it with this release's rumbench_engine.h");
    }
    MethodHandle openRocksdb = optional("open_rocksdb", 3);
    MethodHandle openWith = optional("open_with", 4);
    isRocksdb = openRocksdb != null;
    linksRocksdb = isRocksdb || symbols.find("rocksdb_open").isPresent();
    takesSettings = !isRocksdb && openWith != null;
    open = openRocksdb != null ? openRocksdb : openWith != null ? openWith : required("open", 3);
    close = required("close", 1);
    write = required("write", 3);
    sync = required("sync", 1);
    get = required("get", 6);
    seek = optional("seek", 4);
    entries = optional("entries", 2);
    next = seek == null && entries == null ? null : required("next", 2);
    end = next == null ? null : required("end", 1);
    error = required("error", 3);
    flush = optional("flush", 1);
    compact = optional("compact", 1);
    pending = optional("pending", 1);
    counters = optional("counters", 2);
    stalls = optional("stalls", 3);
    MethodHandle inline = optional("has_inline_io", 0);
    hasInlineIo = inline != null && call(inline) != 0;
  }

  /// Only `System.load` passes on the reason that the loader gives.
  private static String loadAdvice(UserFile file) {
    try {
      System.load(file.checked().toString());
    } catch (UnsatisfiedLinkError e) {
      if (String.valueOf(e.getMessage()).contains("static TLS")) {
        return "its static TLS block is too large for a running process, as jemalloc's is by default; build jemalloc "
            + "with --disable-initial-exec-tls, or set GLIBC_TUNABLES=glibc.rtld.optional_static_tls=65536";
      }
      if (String.valueOf(e.getMessage()).contains("failed to map segment")) {
        return "its file system may be mounted noexec; move it to another";
      }
    }
    return "it must be a shared library for this machine, and ldd must find all that it needs";
  }

  List<Feature> features() {
    return Stream.of(Feature.values()).filter(feature -> switch (feature) {
      case ORDERED_ITERATOR -> seek != null;
      case ITERATOR -> next != null;
      case SETTINGS -> takesSettings;
      case ROCKSDB -> isRocksdb;
      case LINKS_ROCKSDB -> linksRocksdb;
      case COUNTERS -> counters != null;
      case INLINE_IO -> hasInlineIo;
    }).toList();
  }

  private MethodHandle required(String function, int arguments) {
    MethodHandle handle = optional(function, arguments);
    if (handle == null) {
      throw new IllegalArgumentException(name + " does not export rumbench_" + function + "; see rumbench_engine.h");
    }
    return handle;
  }

  /// Every function returns an `int` and takes 64-bit arguments. The handle takes six, and drops those too many.
  private @Nullable MethodHandle optional(String function, int arguments) {
    FunctionDescriptor type =
        FunctionDescriptor.of(JAVA_INT, Collections.nCopies(arguments, JAVA_LONG).toArray(MemoryLayout[]::new));
    return symbols.find("rumbench_" + function).map(address -> MethodHandles.dropArguments(
        Linker.nativeLinker().downcallHandle(address, type), arguments, Collections.nCopies(6 - arguments, long.class)))
        .orElse(null);
  }

  static int call(MethodHandle function) {
    return call(function, 0, 0, 0);
  }

  static int call(MethodHandle function, long a, long b, long c) {
    return call(function, a, b, c, 0, 0, 0);
  }

  static int call(MethodHandle function, long a, long b, long c, long d, long e, long f) {
    try {
      return (int) function.invokeExact(a, b, c, d, e, f);
    } catch (RuntimeException | Error failure) {
      throw failure;
    } catch (Throwable impossible) {
      throw new IllegalStateException("a C function threw a checked exception", impossible);
    }
  }

  /// Throws unless `status` is [#OK].
  void check(String action, int status) {
    if (status == OK) {
      return;
    }
    String message = name + " failed to " + action + ": " + errorText(status) + " (status " + status + ")";
    throw switch (status) {
      case INVALID -> new IllegalArgumentException(message);
      case FULL -> new StorageFullException(message, null);
      case CORRUPT -> new CorruptionException(name + "'s files", 0, "what was written", message);
      default -> new DeviceException(message, null);
    };
  }

  /// The library's own words for the last failure of this thread, in one line.
  String errorText(int status) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment text = arena.allocate(512);
      var _ = call(error, status, text.address(), text.byteSize() - 1);
      return text.getString(0).replaceAll("\\s+", " ");
    }
  }
}
