package org.rumbench.ycsb;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.rumbench.harness.UserException;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.RecordShape;
import org.rumbench.workload.RequestDistribution;
import org.rumbench.workload.WorkloadSpec;
import org.rumbench.workload.system.WorkloadFiles;

/// A workload on its way through the parser of `run` to the stock CoreWorkload. The client gets the parser's values
/// instead of the file's text, so both draw from the same distributions.
final class StockWorkload {
  static final String HISTOGRAM = "fieldlengthhistogram";

  /// Properties of the client and of our binding, which are no part of a workload.
  private static final Pattern OF_CLIENT =
      Pattern.compile("db|dotransactions|status|label|exportfile|spin\\.sleep|(rumbench|htrace)\\..*");
  /// The mix of operations and what depends on it, of which a load reads nothing.
  private static final Pattern OF_MIX =
      Pattern.compile(".*proportion|(min|max)scanlength|scanlengthdistribution|scanstart|delete(order|batch|method)");
  /// Properties that only `run` ignores.
  private static final Set<String> HONOURED =
      Set.of("operationcount", "maxexecutiontime", "target", "threadcount", "readallfields");

  private StockWorkload() {}

  /// Parses the client's properties, which came from `files` and from options. Refuses what `run` refuses, and what the
  /// client cannot do.
  static WorkloadSpec read(Properties properties, List<Path> files) {
    UserException.require(properties.containsKey("recordcount"), "recordcount is missing; add -p recordcount=N");
    Map<String, String> own = new TreeMap<>();
    properties.stringPropertyNames().stream().filter(OF_CLIENT.asMatchPredicate().negate())
        .forEach(name -> own.put(name.toLowerCase(Locale.ROOT), properties.getProperty(name)));
    if (ClientArguments.isLoading(properties)) {
      own.keySet().removeIf(OF_MIX.asMatchPredicate());
    }
    String source = files.isEmpty() ? "of -p" : String.join(", ", files.stream().map(Path::toString).toList());
    String histogram = own.getOrDefault(HISTOGRAM, "hist.txt");
    Path besideHistogram = files.reversed().stream().filter(file -> Files.exists(file.resolveSibling(histogram)))
        .findFirst().orElse(Path.of(""));
    WorkloadFiles.inlineHistogram(source, besideHistogram, own);
    WorkloadSpec spec = WorkloadSpec.parse(source, source, own, Map.of());
    checkRecords(spec, properties);
    if (!ClientArguments.isLoading(properties)) {
      checkOperations(spec, properties);
    }
    return spec;
  }

  private static void checkRecords(WorkloadSpec spec, Properties properties) {
    refuseIf(spec.hasTtls(), "ttlseconds is set, but the stock client sets no TTL", "ttlseconds=0");
    // The client takes any other text for false.
    for (String name : List.of("readallfields", "dataintegrity")) {
      String text = properties.getProperty(name, "false");
      UserException.require(text.matches("(?i)true|false"), name + " is '" + text + "', but must be true or false");
    }
    UserException.require(spec.shape().isConstant() || !Boolean.parseBoolean(properties.getProperty("dataintegrity")),
        "dataintegrity needs fields of constant length; add -p dataintegrity=false");
    UserException.require(spec.shape().histogramWeights().stream().mapToDouble(Long::doubleValue).sum()
        <= Integer.MAX_VALUE, "the weights of " + HISTOGRAM + " exceed " + Integer.MAX_VALUE + "; scale them down");
  }

  private static void checkOperations(WorkloadSpec spec, Properties properties) {
    refuseIf(spec.mix().delete() > 0,
        "deleteproportion is " + spec.mix().delete() + ", but the stock client cannot delete", "deleteproportion=0");
    refuseIf(spec.queue().isScanFromHead(), "scanstart is head, which the stock client lacks", "scanstart=request");
    String cause = List.of("zipfianconstant", "zipfian_const").stream().filter(properties::containsKey).findFirst()
        .orElse("requestdistribution");
    // Even with an exponent of 0.99, the client's distribution is much flatter than Zipf's law.
    refuseIf(spec.requests().distribution() == RequestDistribution.ZIPFIAN_EXACT,
        cause + "=" + properties.getProperty(cause) + " asks for Zipf's law, but the stock client has only its own, "
            + "fixed zipfian", "requestdistribution=ycsb-compat");
  }

  private static void refuseIf(boolean isLacking, String problem, String property) {
    UserException.require(!isLacking, problem + "; use ./rumbench run, or add -p " + property);
  }

  /// The properties without an effect on CoreWorkload and the client.
  static List<String> ignored(WorkloadSpec spec) {
    return spec.ignored().stream().filter(name -> !HONOURED.contains(name)).toList();
  }

  /// Sets what CoreWorkload reads, except for the file of [#histogram]. `operationcount` must have its final value.
  static void translate(WorkloadSpec spec, Properties properties) {
    RecordShape shape = spec.shape();
    WorkloadSpec.Requests requests = spec.requests();
    // A load chooses no keys, but the client would prepare the distribution.
    RequestDistribution distribution =
        ClientArguments.isLoading(properties) ? RequestDistribution.UNIFORM : requests.distribution();
    boolean isZipfian = distribution == RequestDistribution.YCSB_COMPAT;
    Map<String, Object> values = new TreeMap<>();
    values.put("recordcount", spec.records());
    values.put("insertstart", spec.insertStart());
    values.put("insertcount", spec.insertCount());
    values.put("insertorder", spec.isOrdered() ? "ordered" : "hashed");
    values.put("zeropadding", spec.zeroPadding());
    values.put("fieldcount", shape.fieldCount());
    values.put("fieldlength", shape.fieldBytes());
    values.put("minfieldlength", shape.minFieldBytes());
    values.put("fieldlengthdistribution", shape.lengths().name().toLowerCase(Locale.ROOT));
    values.put("writeallfields", shape.isWritingAllFields());
    values.put("minscanlength", spec.minScanLength());
    values.put("maxscanlength", spec.maxScanLength());
    values.put("scanlengthdistribution", spec.isScanZipfian() ? "zipfian" : "uniform");
    values.put("requestdistribution", isZipfian ? "zipfian" : distribution.settingName());
    values.put("hotspotdatafraction", requests.hotData());
    values.put("hotspotopnfraction", requests.hotOperations());
    values.put("exponential.percentile", requests.exponentialPercentile());
    values.put("exponential.frac", requests.exponentialFraction());
    double scale = isZipfian && spec.mix().insert() > 0 ? scaleOfWeights(spec, properties) : 1;
    for (OperationType type : OperationType.values()) {
      values.put(type.shareProperty(), scale * spec.mix().of(type));
    }
    values.forEach((name, value) -> properties.setProperty(name, value.toString()));
  }

  /// The client reserves `2 × operationcount × insertproportion` ranks for inserts, rounded down, and draws again until
  /// it hits a record that exists. With a large count it would do little else. Scaling all weights keeps the mix, and
  /// reserves as many ranks as `run` does.
  private static double scaleOfWeights(WorkloadSpec spec, Properties properties) {
    double operations = Double.parseDouble(properties.getProperty("operationcount"));
    return (spec.expectedNewRecords() + 0.5) / (2 * operations * spec.mix().insert());
  }

  /// The lines of the client's histogram of field lengths, if it needs one. The client gives the first bucket one draw
  /// too many and the last the length of the one before, so one draw moves from the first to an additional bucket.
  static Optional<List<String>> histogram(RecordShape shape) {
    if (shape.lengths() != RecordShape.FieldLengths.HISTOGRAM) {
      return Optional.empty();
    }
    List<Long> weights = new ArrayList<>(shape.histogramWeights());
    weights.set(0, weights.getFirst() - 1);
    weights.add(1L);
    List<String> lines = new ArrayList<>(List.of("BlockSize\t" + shape.histogramBlockBytes()));
    for (int bucket = 0; bucket < weights.size(); bucket++) {
      lines.add(bucket + "\t" + weights.get(bucket));
    }
    return Optional.of(lines);
  }
}
