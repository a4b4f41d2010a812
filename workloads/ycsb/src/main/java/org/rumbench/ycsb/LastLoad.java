package org.rumbench.ycsb;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The file `ycsb.load` of a data directory: the properties that decided the keys of the last load, and the size of the
/// largest loaded record. The former serve only as advice, because runs and other programs insert records too.
final class LastLoad {
  static final String UNKNOWN = "give the recordcount of the load, as in -p recordcount=N";

  private static final String FILE = "ycsb.load";
  private static final List<String> NAMES = List.of("recordcount", "insertorder", "zeropadding");
  private static final String RECORD_BYTES = "recordbytes";

  private LastLoad() {}

  static void write(Path directory, Properties load, long recordBytes) {
    Stream<String> ofKeys = NAMES.stream().filter(load::containsKey).map(name -> name + "=" + load.getProperty(name));
    String ofSize = RECORD_BYTES + "=" + Math.max(recordBytes, recordBytes(directory));
    try {
      Files.write(directory.resolve(FILE), Stream.concat(ofKeys, Stream.of(ofSize)).toList());
    } catch (IOException e) {
      // The load itself reports a full disk.
    }
  }

  /// For a load that ended early, as at its time limit. The client inserts the records in the order of their numbers.
  static void writePartial(Path directory, Properties load, long inserted) {
    long records = Long.parseLong(load.getProperty("insertstart", "0")) + inserted;
    if (records > 0) {
      Properties partial = new Properties();
      partial.putAll(load);
      partial.setProperty("recordcount", Long.toString(records));
      write(directory, partial, 0);
    }
  }

  /// The largest record of all loads; 0 if it is unknown.
  static long recordBytes(Path directory) {
    return read(directory).map(load -> load.getProperty(RECORD_BYTES)).filter(text -> text.matches("[0-9]{1,12}"))
        .map(Long::parseLong).orElse(0L);
  }

  private static Optional<Properties> read(Path directory) {
    Properties load = new Properties();
    try (InputStream in = Files.newInputStream(directory.resolve(FILE))) {
      load.load(in);
      return Optional.of(load);
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /// What to do about a run whose reads miss.
  static String remedy(Path directory, Properties run) {
    return read(directory).map(load -> remedy(load, run)).orElse(UNKNOWN);
  }

  private static String remedy(Properties load, Properties run) {
    String options = NAMES.stream()
        .filter(name -> load.containsKey(name) && !load.getProperty(name).equals(run.getProperty(name)))
        .map(name -> "-p " + name + "=" + load.getProperty(name))
        .collect(Collectors.joining(" "));
    return options.isEmpty()
        ? "the load had the same recordcount, so check that it inserted all records"
        : "add " + options + ", as in the load";
  }
}
