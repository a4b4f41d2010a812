package org.rumbench.harness.plan.catalogue;

import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.rumbench.analysis.answer.TailCommand;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Setting;
import org.rumbench.workload.system.WorkloadFiles;

/// The settings behind the options that `advise` and `run` share.
public final class WorkloadOptions {
  public static final String READS = "Fraction of reads, such as 0.8, or a percentage.";
  public static final String VALUE_BYTES = "Size of a value; updates replace it blindly.";
  public static final String COMPRESSION = "How well values compress: a ratio up to 20, such as 2, or its reciprocal.";
  public static final String KEY_BYTES = "Size of a key, 8 to 204 B; default: YCSB's, about 23 B.";
  public static final String ZIPF = "Draw true Zipf keys with this exponent, from 0 (uniform) to 2.";

  private WorkloadOptions() {}

  /// YCSB's name for a workload stands for the built-in one, unless a file has that name.
  public static String spec(String workload) {
    return WorkloadFiles.letterOf(workload).filter(_ -> !Files.isRegularFile(Path.of(workload))).orElse(workload);
  }

  public static Map<String, String> ofValueBytes(int valueBytes) {
    return TailCommand.ofValueBytes(Integer.toString(valueBytes));
  }

  /// Cassandra prints the ratio as compressed over plain size.
  public static Map<String, String> ofCompression(String text) {
    UserException.require(!text.matches("[a-zA-Z].*"), "--compression: '" + text + "' is not the ratio by which values "
        + "compress, such as 2; a codec is the setting engine.*.compression");
    double ratio = RunOption.COMPRESSION.number(text, "×");
    double stored = Math.min(ratio, 1 / ratio);
    UserException.require(stored >= 0.05,
        "--compression " + ratio + ": write a ratio from 1 to 20, or its reciprocal from 0.05 to 1");
    return Map.of("workload.valueCompressibility", String.format(Locale.ROOT, "%.4f", 1 - stored));
  }

  /// Refuses a `--set` that gives another value to a setting that an option implies.
  public static void checkAgreement(Map<String, String> implied, Map<String, String> set) {
    set.forEach((key, text) -> implied.forEach((impliedKey, impliedText) -> UserException.require(
        !impliedKey.equalsIgnoreCase(key.strip()) || Setting.isEqual(impliedText, text.strip()),
        "--set " + key + " contradicts another option, which sets it to " + impliedText + "; leave one out")));
  }

  /// Updates are the rest.
  public static Map<String, String> ofReads(String text) {
    return TailCommand.ofReads(share(text));
  }

  /// The value of `--reads` as a fraction.
  public static String share(String text) {
    return share("--reads", text);
  }

  /// A fraction or a percentage, as a fraction.
  public static String share(String option, String text) {
    if (text.matches("[0-9]*\\.?[0-9]+ ?%?")) {
      BigDecimal share = new BigDecimal(text.replace("%", "").strip()).movePointLeft(text.endsWith("%") ? 2 : 0);
      if (share.compareTo(BigDecimal.ONE) <= 0) {
        return share.toPlainString();
      }
    }
    throw new UserException(option + " " + text + ": write a fraction such as 0.8, or a percentage such as 80%");
  }
}
