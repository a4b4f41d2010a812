package org.rumbench.harness.cell;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.harness.machine.ProcessMeter;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerRow;
import org.rumbench.result.LedgerSection;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.ProcessUse;

/// Checks the count of an engine's written bytes against what it has accepted, and against the kernel's.
final class UncountedWrites {
  static final double MAX_RATIO = 1.5;
  /// For logs, histograms and the partial pages of small files.
  private static final long SLACK_BYTES = 8 << 20;

  /// Lock tables are mapped too, and are smaller.
  private static final long LEAST_MAPPED_BYTES = 256 << 10;
  private static final String REMEDY = "a plugin must write through Storage, a Java library without a mapping, and a C "
      + "library can count all writes in rumbench_counters";

  private UncountedWrites() {}

  /// A write must survive `kill -9`, so its value reaches a file, at most compressed by `compressibility`.
  static Optional<Mark> bypassed(List<LedgerSection> ledger, double compressibility, boolean hasMappedFiles) {
    List<LedgerSection> sections = ledger.stream()
        .filter(section -> section.layer() == Layer.ENGINE && section.window().equals(Phase.LOAD)).toList();
    long countedBytes = sections.stream().mapToLong(section -> section.total().writtenIssuedBytes()).sum();
    long valueBytes = sections.stream().mapToLong(LedgerSection::acceptedValueBytes).sum();
    boolean isCountedByKernel =
        sections.stream().flatMap(section -> section.rows().stream()).anyMatch(row -> row.purpose().equals("PAGES"));
    if (countedBytes >= valueBytes * (1 - compressibility) / 2 && !(isCountedByKernel && hasMappedFiles)) {
      return Optional.empty();
    }
    return Optional.of(new Mark(MarkKind.UNCOUNTED_WRITES, MarkCause.BYPASSED_COUNTER, (hasMappedFiles
        ? "the engine writes through a memory mapping"
        : String.format(Locale.ROOT, "only %,d bytes were counted for %,d bytes of values", countedBytes, valueBytes))
        + ", so write amplification is left empty; " + REMEDY));
  }

  /// Whether this process or one that it started has a large file of an external engine mapped for writing.
  static boolean hasMappedFiles() {
    return Stream.concat(Stream.of(ProcessHandle.current()), ProcessHandle.current().descendants())
        .flatMap(process -> ProcessMeter.lines(Path.of("/proc", Long.toString(process.pid()), "maps")).stream())
        .filter(line -> line.contains(" rw-s ") && line.contains("/engine/own/") && !line.endsWith("-shm"))
        .map(line -> line.split("[- ]", 3))
        .anyMatch(range ->
            Long.parseUnsignedLong(range[1], 16) - Long.parseUnsignedLong(range[0], 16) > LEAST_MAPPED_BYTES);
  }

  /// Whether the engines accepted a value after the load.
  static boolean hasWritesAfterLoad(List<LedgerSection> ledger) {
    return ledger.stream()
        .anyMatch(section -> !section.window().equals(Phase.LOAD) && section.acceptedValueBytes() > 0);
  }

  /// Only for writes without fsync: each fsync has the kernel write the last page again.
  static Optional<Mark> mark(List<Phase> phases, List<LedgerSection> ledger) {
    long kernelBytes = 0;
    long countedBytes = 0;
    for (Phase phase : phases) {
      ProcessUse process = phase.process();
      Long writtenBytes = process == null ? null : process.deviceWrittenBytes();
      if (writtenBytes != null) {
        kernelBytes += writtenBytes;
        countedBytes += ledger.stream()
            .filter(section -> section.layer() == Layer.ENGINE && section.window().equals(phase.name()))
            .flatMap(section -> section.rows().stream()).mapToLong(LedgerRow::writtenIssuedBytes).sum();
      }
    }
    return kernelBytes <= MAX_RATIO * countedBytes + SLACK_BYTES
        ? Optional.empty()
        : Optional.of(new Mark(MarkKind.UNCOUNTED_WRITES, String.format(Locale.ROOT,
            "the engine counted %,d written bytes and the kernel %,d; %s",
            countedBytes, kernelBytes, REMEDY)));
  }
}
