package org.rumbench.ycsb;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;

/// The file `ycsb.load` of a data directory: the properties that decided the keys of the last load. It serves only as
/// advice, because runs and other programs insert records too.
final class LastLoad {
  static final String UNKNOWN = "give the recordcount of the load, as in -p recordcount=N";

  private static final String FILE = "ycsb.load";
  private static final List<String> NAMES = List.of("recordcount", "insertorder", "zeropadding");

  private LastLoad() {}

  static void write(Path directory, Properties load) {
    try {
      Files.write(directory.resolve(FILE),
          NAMES.stream().filter(load::containsKey).map(name -> name + "=" + load.getProperty(name)).toList());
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
      write(directory, partial);
    }
  }

  /// What to do about a run whose reads miss.
  static String remedy(Path directory, Properties run) {
    Properties load = new Properties();
    try (InputStream in = Files.newInputStream(directory.resolve(FILE))) {
      load.load(in);
    } catch (IOException | IllegalArgumentException e) {
      return UNKNOWN;
    }
    String options = NAMES.stream()
        .filter(name -> load.containsKey(name) && !load.getProperty(name).equals(run.getProperty(name)))
        .map(name -> "-p " + name + "=" + load.getProperty(name))
        .collect(Collectors.joining(" "));
    return options.isEmpty()
        ? "the load had the same recordcount, so check that it inserted all records"
        : "add " + options + ", as in the load";
  }
}
