package org.rumbench.workload.trace.source;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rumbench.workload.trace.TraceWriter;

/// Converts consecutive files of one format into a trace, in one pass unless it [#needsSecondPass]. Bad or unreadable
/// input is an [IllegalArgumentException] with one line that names the file and the line; the output is then
/// incomplete.
public final class TraceImport {
  private final OutputStream out;
  private final ImportOptions options;
  private @Nullable OperationMapper mapper;
  private String firstKind = "";
  /// Null except between the passes.
  private @Nullable OperationMapper firstPass;

  /// Starts an import into `out`, which the caller closes.
  public TraceImport(OutputStream out, ImportOptions options) {
    this.out = out;
    this.options = options;
  }

  /// Appends the operations of an uncompressed file. The last file completes the trace.
  public void read(String name, InputStream in, boolean isLastFile) {
    var lines = new LineInput(name, in);
    OperationMapper target;
    try {
      target = read(lines, isLastFile);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + ", line " + lines.number() + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw new IllegalArgumentException(name + ", line " + lines.number() + ": cannot read on: "
          + (e instanceof EOFException ? "the file is truncated" : e.getMessage()), e);
    }
    if (isLastFile) {
      target.finish(name);
    }
  }

  /// Whether the last file has left the trace incomplete, because later rows decide the lengths of earlier scans.
  public boolean needsSecondPass() {
    return mapper != null && mapper.needsSecondPass();
  }

  /// Starts again. The caller empties the output, and then passes the same files to [#read].
  public void startSecondPass() {
    firstPass = mapper;
    mapper = null;
  }

  /// The format that an import would detect in an uncompressed file; empty if it would refuse its start.
  public static Optional<SourceFormat> formatOf(String name, InputStream in) {
    try {
      return Optional.of(SourceFormat.detect(firstLine(new LineInput(name, in)).head()));
    } catch (IOException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static Line firstLine(LineInput lines) throws IOException {
    var line = new Line();
    // Excel names the separator in a line of its own.
    if (!lines.next(line) || (line.head().matches("\"?sep=.?\"?") && !lines.next(line))) {
      throw new IllegalArgumentException("the file is empty");
    }
    return line;
  }

  private OperationMapper read(LineInput lines, boolean isLastFile) throws IOException {
    Line line = firstLine(lines);
    SourceFormat format = options.format() == null ? SourceFormat.detect(line.head()) : options.format();
    SourceReader reader = format.reader(line.head(), isLastFile);
    long tickMicros = options.ignoresTimes() ? 0 : reader.tickMicros();
    String kind = format + (tickMicros == 0 ? " without timestamps" : "");
    if (mapper == null) {
      var writer = new TraceWriter(out, format.toString(), tickMicros);
      mapper = firstPass == null ? new OperationMapper(writer, options) : firstPass.secondPass(writer);
      firstPass = null;
      firstKind = kind;
    } else if (!kind.equals(firstKind)) {
      throw new IllegalArgumentException(
          "this file is " + kind + ", but the first is " + firstKind + "; import them separately");
    }
    do {
      reader.read(line, mapper);
    } while (lines.next(line));
    reader.end(mapper);
    return mapper;
  }
}
