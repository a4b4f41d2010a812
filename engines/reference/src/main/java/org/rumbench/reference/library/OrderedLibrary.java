package org.rumbench.reference.library;

import java.util.Map;

/// A [JavaLibrary] that keeps its keys in order, and so can serve scans and be a replica.
///
/// @param <S> an open store of the library
public abstract class OrderedLibrary<S> extends JavaLibrary<S> {
  /// `name` is that of the design, in lower case.
  protected OrderedLibrary(String name) {
    super(name);
  }

  /// The records from `from` on, in the order of [java.util.Arrays#compareUnsigned(byte[], byte[])]. Writes go on
  /// meanwhile, and may show in it. One thread at a time uses its iterator, and closes it if it is [AutoCloseable].
  protected abstract Iterable<Map.Entry<byte[], byte[]>> scan(S store, byte[] from) throws Exception;
}
