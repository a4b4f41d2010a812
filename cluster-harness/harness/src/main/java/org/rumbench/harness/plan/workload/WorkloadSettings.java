package org.rumbench.harness.plan.workload;

import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.workload.KnownProperties;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.RequestDistribution;
import org.rumbench.workload.UpdateMode;
import org.rumbench.workload.WorkloadSpec;
import org.rumbench.workload.system.WorkloadFiles;

/// Translates between workload files and settings. A file is read once and copied into the settings, because it may
/// change or disappear during a run.
public final class WorkloadSettings {
  public static final String SPEC = "workload.spec";
  public static final String RECORDS = "workload.records";
  public static final String RECORD_COUNT = KeyNames.YCSB_PREFIX + "recordcount";
  public static final String DISTRIBUTION = "workload.distribution";
  public static final String REQUEST_DISTRIBUTION = KeyNames.YCSB_PREFIX + "requestdistribution";
  /// Records that the properties of the workload file are among the settings.
  public static final String READ = "workload.read";

  /// Live data of each node.
  public static final Key<Long> DATA_BYTES = Key.count("workload.dataBytes", 0,
      "live keys and values of each node; decides workload.records, unless that is set with the same precedence or a "
          + "higher one; 0: off");

  public static final Key<String> ZIPF = Key.text("workload.zipf", "-",
      "draw true Zipf keys with this exponent, from 0 (uniform) to 2; '-': the workload's own distribution");

  public static final String UPDATE = "workload.update";
  private static final String WRITE_ALL_FIELDS = KeyNames.YCSB_PREFIX + "writeallfields";
  /// The only property that names a file of the workload. It is read with the workload file, before any setting.
  private static final String HISTOGRAM = KeyNames.YCSB_PREFIX + "fieldlengthhistogram";
  private static final String INSERT_START = KeyNames.YCSB_PREFIX + "insertstart";
  private static final String INSERT_COUNT = KeyNames.YCSB_PREFIX + "insertcount";
  /// They load a part of the records, and hold only with the workload file's own count.
  public static final Set<String> PARTIAL_LOAD = Set.of(INSERT_START, INSERT_COUNT);

  private final Function<String, Map<String, String>> reader;
  private final Map<String, Map<String, String>> files = new HashMap<>();

  public WorkloadSettings(Function<String, Map<String, String>> reader) {
    this.reader = reader;
  }

  /// The settings that the workload file contributes. One that the command line names overrides the experiment's.
  public Map<String, String> fromFile(PointSettings point) {
    Configuration settings = point.stated();
    UserException.require(settings.texts().keySet().stream().noneMatch(HISTOGRAM::equalsIgnoreCase),
        HISTOGRAM + " names a file, which a setting cannot do; put it into a workload file, and give that with "
            + "--workload");
    Layer above = point.isSet(SPEC, Layer.COMMAND_LINE) ? Layer.POINT : Layer.SETTINGS;
    String spec = settings.text(SPEC);
    Map<String, String> file = files.computeIfAbsent(spec, name -> checked(() -> reader.apply(name)));
    Map<String, String> content = new TreeMap<>();
    file.forEach((name, text) -> content.put(KeyNames.YCSB_PREFIX + name, text));
    boolean hasCount = content.remove(RECORD_COUNT) != null;
    if (WorkloadFiles.isBuiltIn(spec)) {
      // The name implies the properties; only those that override the experiment must be listed.
      content.keySet().removeIf(key -> !point.isSet(key));
    } else {
      content.remove(INSERT_START);
      content.remove(INSERT_COUNT);
      if (hasCount && !point.isSet(RECORDS, above)) {
        Map<String, String> others = parserSettings(settings);
        others.keySet().removeIf(key -> key.equals(RECORDS) || key.equals(RECORD_COUNT));
        WorkloadSpec alone = checked(() -> WorkloadFiles.load(spec, file, others));
        content.put(RECORDS, Long.toString(alone.records()));
        if (alone.insertCount() != alone.records()) {
          content.put(INSERT_START, Long.toString(alone.insertStart()));
          content.put(INSERT_COUNT, Long.toString(alone.insertCount()));
        }
      }
      content.put(READ, "whole");
      updateMode(content).ifPresent(mode -> content.put(UPDATE, mode));
    }
    content.keySet().removeIf(key -> point.isSet(key, above));
    return content;
  }

  /// Looks for a relative path in the working directory, then beside the experiment.
  public static Map<String, String> read(Path experiment, String spec) {
    Path beside = experiment.resolveSibling(spec);
    boolean isBeside = !WorkloadFiles.isBuiltIn(spec) && !Files.isRegularFile(Path.of(spec)) && Files.exists(beside);
    return WorkloadFiles.read(isBeside ? beside.toString() : spec);
  }

  /// Adds what YCSB's names and a Zipf exponent mean for the record count, the distribution and the updates, unless
  /// those are set.
  public static Map<String, String> withSynonyms(Map<String, String> texts) {
    Map<String, String> all = new TreeMap<>(texts);
    String count = texts.get(RECORD_COUNT);
    if (count != null) {
      all.putIfAbsent(RECORDS, count);
    }
    if (texts.containsKey(REQUEST_DISTRIBUTION)) {
      all.putIfAbsent(DISTRIBUTION, "file");
    }
    if (!texts.getOrDefault(ZIPF.name(), ZIPF.defaultText()).equals(ZIPF.defaultText())) {
      all.putIfAbsent(DISTRIBUTION, RequestDistribution.ZIPFIAN_EXACT.settingName());
    }
    updateMode(texts).ifPresent(mode -> all.putIfAbsent(UPDATE, mode));
    return all;
  }

  /// The value of [#UPDATE] that the properties of a workload file ask for, if they do.
  public static Optional<String> updateModeOfFile(Map<String, String> properties) {
    return updateMode(properties.entrySet().stream()
        .collect(Collectors.toMap(each -> KeyNames.YCSB_PREFIX + each.getKey(), Map.Entry::getValue)));
  }

  /// What `writeallfields` asks for. The parser refuses its other values.
  private static Optional<String> updateMode(Map<String, String> texts) {
    return Optional.ofNullable(texts.get(WRITE_ALL_FIELDS))
        .map(KnownProperties::unquoted)
        .map(text -> Boolean.parseBoolean(text) ? UpdateMode.WHOLE_RECORD : UpdateMode.READ_MODIFY_WRITE)
        .map(UpdateMode::settingName);
  }

  /// The operation whose proportion a key sets, if any.
  public static Optional<OperationType> operationOf(String key) {
    return Arrays.stream(OperationType.values())
        .filter(type -> key.equals(KeyNames.YCSB_PREFIX + type.shareProperty())).findFirst();
  }

  /// Keeps the proportions of the command line exact, and scales the others to fill the remainder.
  public static void deriveMix(PointSettings point) {
    OperationMix weights = workload(point.current()).mix();
    Map<OperationType, Double> exact = new EnumMap<>(OperationType.class);
    point.setFrom(Layer.COMMAND_LINE).keySet()
        .forEach(key -> operationOf(key).ifPresent(type -> exact.put(type, weights.of(type))));
    if (exact.isEmpty()) {
      return;
    }
    OperationMix mix = weights.with(exact);
    Map<String, String> all = new TreeMap<>();
    for (OperationType type : OperationType.values()) {
      all.put(KeyNames.YCSB_PREFIX + type.shareProperty(),
          new BigDecimal(mix.of(type)).round(new MathContext(12)).stripTrailingZeros().toPlainString());
    }
    point.replace(Rule.EXACT_MIX, all);
  }

  /// The workload that a configuration describes. A workload file is not read again.
  public static WorkloadSpec workload(Configuration settings) {
    if (TraceSettings.isOn(settings)) {
      return checked(() -> TraceSettings.replay(settings).workload(settings.doubleOf("workload.valueCompressibility")));
    }
    String spec = settings.text(SPEC);
    return checked(() -> settings.texts().containsKey(READ)
        ? WorkloadFiles.load(spec, Map.of(), parserSettings(settings))
        : WorkloadFiles.load(spec, parserSettings(settings)));
  }

  private static Map<String, String> parserSettings(Configuration settings) {
    Map<String, String> texts = new TreeMap<>();
    settings.under(KeyNames.YCSB_PREFIX).forEach((key, text) -> texts.put(KeyNames.YCSB_PREFIX + key, text));
    for (String key : List.of(RECORDS, DISTRIBUTION, UPDATE, "workload.valueCompressibility",
        "workload.keyBytes", "workload.absentShare")) {
      texts.put(key, settings.text(key));
    }
    texts.remove(DISTRIBUTION, "file");
    texts.put(ZIPF.name(), settings.texts().getOrDefault(ZIPF.name(), ZIPF.defaultText()));
    texts.remove(ZIPF.name(), ZIPF.defaultText());
    settings.texts().forEach((key, text) -> {
      if (key.endsWith(PhasePlan.MIX) && !text.equals(PhasePlan.OF_WORKLOAD)) {
        texts.merge("workload.phaseMixes", text, (first, second) -> first + " " + second);
      }
    });
    return texts;
  }

  private static <T> T checked(Supplier<T> step) {
    try {
      return step.get();
    } catch (IllegalArgumentException e) {
      throw new UserException(String.valueOf(e.getMessage()));
    }
  }
}
