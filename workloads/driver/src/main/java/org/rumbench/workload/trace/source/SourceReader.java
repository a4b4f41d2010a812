package org.rumbench.workload.trace.source;

/// Parses the lines of one file.
interface SourceReader {
  /// The resolution of the file's timestamps; 0 if it has none.
  long tickMicros();

  /// Passes the operations of a line to `mapper`; it may overwrite the line's bytes.
  ///
  /// @throws IllegalArgumentException with the reason, if the line is malformed
  void read(Line line, OperationMapper mapper);

  /// The file has ended.
  default void end(OperationMapper mapper) {}
}
