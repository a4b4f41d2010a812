package org.rumbench.harness.command;

import java.math.BigDecimal;
import java.util.Map;
import org.rumbench.harness.UserException;

/// The settings behind the options that `advise` and `run` share.
final class WorkloadOptions {
  static final String READS = "Fraction of reads, such as 0.8, or a percentage.";
  static final String VALUE_BYTES = "Size of a value; updates replace it blindly.";
  private static final String YCSB = "workload.ycsb.";

  private WorkloadOptions() {}

  static Map<String, String> ofValueBytes(int valueBytes) {
    return Map.of(YCSB + "fieldcount", "1", YCSB + "fieldlength", Integer.toString(valueBytes),
        YCSB + "fieldlengthdistribution", "constant", "workload.update", "whole-record");
  }

  /// Updates are the rest.
  static Map<String, String> ofReads(String text) {
    String reads = share(text);
    return Map.of(YCSB + "readproportion", reads,
        YCSB + "updateproportion", BigDecimal.ONE.subtract(new BigDecimal(reads)).toPlainString());
  }

  /// The value of `--reads` as a fraction.
  static String share(String text) {
    if (text.matches("[0-9]*\\.?[0-9]+ ?%?")) {
      BigDecimal share = new BigDecimal(text.replace("%", "").strip()).movePointLeft(text.endsWith("%") ? 2 : 0);
      if (share.compareTo(BigDecimal.ONE) <= 0) {
        return share.toPlainString();
      }
    }
    throw new UserException("--reads " + text + ": write a fraction such as 0.8, or a percentage such as 80%");
  }
}
