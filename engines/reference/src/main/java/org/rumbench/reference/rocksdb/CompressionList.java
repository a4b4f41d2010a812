package org.rumbench.reference.rocksdb;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The older form of compression options, such as `-14:6:0`, whose members have no names.
final class CompressionList {
  private static final List<String> MEMBERS = List.of("window_bits", "level", "strategy", "max_dict_bytes",
      "zstd_max_train_bytes", "parallel_threads", "enabled", "max_dict_buffer_bytes", "use_zstd_dict_trainer");
  private static final int MIN_MEMBERS = 3;

  private CompressionList() {}

  /// The same with names, so that it replaces only its own members.
  static String inBraces(OptionEntry entry) {
    String[] values = OptionNumbers.list(entry).split(":", -1);
    if (values.length < MIN_MEMBERS || values.length > MEMBERS.size()) {
      throw entry.refused("which is not window_bits:level:strategy; write those, or members such as {level=3}");
    }
    List<String> names = new ArrayList<>(MEMBERS);
    if (values.length == MEMBERS.indexOf("enabled")) {
      // A list that ends here is from before parallel_threads.
      names.remove("parallel_threads");
    }
    return OptionString.inBraces(IntStream.range(0, values.length).mapToObj(i -> entry.with(names.get(i), values[i]))
        .toList());
  }
}
