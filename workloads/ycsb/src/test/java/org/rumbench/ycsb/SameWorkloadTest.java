package org.rumbench.ycsb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.Vector;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rumbench.harness.UserException;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.DrawnOperations;
import org.rumbench.workload.DrawnOperations.Drawn;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;
import org.rumbench.workload.system.WorkloadFiles;
import site.ycsb.BasicDB;
import site.ycsb.ByteIterator;
import site.ycsb.Status;
import site.ycsb.WorkloadException;
import site.ycsb.measurements.Measurements;
import site.ycsb.workloads.CoreWorkload;

/// Goal: `ycsb` refuses a random workload file, or the stock CoreWorkload sends to BasicDB what `run` would send.
///
/// The stock generators take no seed, so the two samples may differ by [#DEVIATIONS] standard deviations.
class SameWorkloadTest {
  private static final int OPERATIONS = 4_000;
  private static final int DEVIATIONS = 6;
  private static final String ZIPFIAN = "requestdistribution=zipfian\n";
  /// Mistakes, and what only `run` can do.
  private static final List<String> REFUSED = List.of(
      "updateproporton=0.5", "insertorder=hashed # scattered", "requestdistribution=zipf",
      ZIPFIAN + "zipfianconstant=0.2", ZIPFIAN + "zipfian_const=0.99", "requestdistribution=zipfian-exact",
      "deleteproportion=0.1", "ttlseconds=60", "fieldcount=0", "updateproportion=1\nwriteallfields=yes");

  @TempDir
  private Path directory;

  static LongStream seeds() {
    return Seeds.of(60);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aFileIsRefusedOrMeansWhatItMeansToRun(long seed) throws IOException, WorkloadException {
    Random random = new Random(seed);
    Map<String, String> properties = randomProperties(random);
    String sound = write("sound", properties, random);
    WorkloadSpec spec = WorkloadFiles.load(sound, Map.of());

    int records = (int) spec.insertCount();
    List<Drawn> load = DrawnOperations.of(spec, seed, true, records);
    List<Drawn> stockLoad = stock("-load", sound, records);
    assertThat(stockLoad.stream().map(Drawn::key).toList()).isEqualTo(load.stream().map(Drawn::key).toList());
    assertSameSizes(stockLoad, load, OperationType.INSERT);

    List<Drawn> run = DrawnOperations.of(spec, seed, false, OPERATIONS);
    List<Drawn> stockRun = stock("-t", sound, OPERATIONS);
    for (OperationType type : OperationType.values()) {
      Predicate<Drawn> isOfType = each -> each.type() == type;
      assertSameShare(type.name(), count(stockRun, isOfType), count(run, isOfType));
      assertSameSizes(stockRun, run, type);
    }
    Map.Entry<String, Long> hottest = hottest(run);
    assertSameShare("the hottest key of each", hottest(stockRun).getValue(), hottest.getValue());
    assertSameShare(hottest.getKey(), count(stockRun, each -> each.key().equals(hottest.getKey())), hottest.getValue());

    REFUSED.get(random.nextInt(REFUSED.size())).lines().map(line -> line.split("=", 2))
        .forEach(pair -> properties.put(pair[0], pair[1]));
    String faulty = write("faulty", properties, random);
    assertThatThrownBy(() -> stock("-t", faulty, 1))
        .isInstanceOfAny(UserException.class, IllegalArgumentException.class).hasMessageNotContaining("\n");
  }

  private Map<String, String> randomProperties(Random random) throws IOException {
    Map<String, String> properties = new TreeMap<>();
    properties.put("recordcount", pick(random, "300", "1000"));
    properties.put("operationcount", pick(random, "0", "4000", "1000000", "9000000000"));
    properties.put("maxexecutiontime", "60");
    properties.put("readproportion", pick(random, "0.2", "0.5", "1"));
    for (String operation : List.of("update", "insert", "scan", "readmodifywrite")) {
      properties.put(operation + "proportion", pick(random, "", "0", "0.3", "1"));
    }
    properties.put("requestdistribution", pick(random,
        "", "zipfian", "Zipfian", "ycsb-compat", "latest", "hotspot", "exponential", "sequential"));
    properties.put("hotspotdatafraction", pick(random, "", "0.01"));
    properties.put("exponential.frac", pick(random, "", "0.02"));
    properties.put("insertorder", pick(random, "", "ordered", "HASHED"));
    properties.put("insertstart", pick(random, "", "", "100"));
    properties.put("zeropadding", pick(random, "", "24"));
    properties.put("fieldcount", pick(random, "", "1", "3"));
    properties.put("fieldlength", pick(random, "", "40"));
    properties.put("minfieldlength", pick(random, "", "20"));
    properties.put("fieldlengthdistribution", pick(random, "", "uniform", "zipfian", "histogram"));
    properties.put("writeallfields", pick(random, "", "True"));
    properties.put("scanlengthdistribution", pick(random, "", "constant", "zipfian"));
    properties.put("maxscanlength", pick(random, "", "20"));
    properties.values().removeIf(String::isEmpty);
    Files.writeString(directory.resolve("hist.txt"),
        "BlockSize\t20\n0\t%d\n1\t%d\n2\t%d\n".formatted(random.nextInt(3), random.nextInt(3), 1 + random.nextInt(3)));
    return properties;
  }

  private static String pick(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String write(String name, Map<String, String> properties, Random random) throws IOException {
    List<String> lines = new ArrayList<>();
    properties.forEach((key, value) -> lines.add(pick(random, "%s=%s", "%S = %s ", "%s=\"%s\"").formatted(key, value)));
    return Files.write(directory.resolve(name), lines).toString();
  }

  /// What a thread of the client does with the properties that `ycsb` gives it.
  private List<Drawn> stock(String phase, String file, int count) throws IOException, WorkloadException {
    ClientPlan plan = ClientArguments.parse(List.of(phase, "-P", file, "-db", BasicDB.class.getName()));
    Properties properties = plan.properties();
    Optional<List<String>> histogram = StockWorkload.histogram(Objects.requireNonNull(plan.workload()).shape());
    if (histogram.isPresent()) {
      Path translated = Files.write(directory.resolve("translated.txt"), histogram.get());
      properties.setProperty(StockWorkload.HISTOGRAM, translated.toString());
    }
    Measurements.setProperties(properties);
    CoreWorkload workload = new CoreWorkload();
    workload.init(properties);
    Recording db = new Recording();
    List<Drawn> drawn = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      db.calls.clear();
      assertThat(plan.isLoading() ? workload.doInsert(db, db) : workload.doTransaction(db, db)).isTrue();
      Drawn first = db.calls.getFirst();
      drawn.add(db.calls.size() == 1 ? first : new Drawn(OperationType.READ_MODIFY_WRITE, first.key(), 0));
    }
    return drawn;
  }

  /// Keeps the calls that BasicDB would print.
  private static final class Recording extends BasicDB {
    private final List<Drawn> calls = new ArrayList<>();

    private Status add(OperationType type, String key, long size) {
      calls.add(new Drawn(type, key, size));
      return Status.OK;
    }

    @Override
    public Status read(String table, String key, Set<String> fields, Map<String, ByteIterator> result) {
      return add(OperationType.READ, key, 0);
    }

    @Override
    @SuppressWarnings("NonApiType") // the signature is DB's
    public Status scan(
        String table, String key, int length, Set<String> fields, Vector<HashMap<String, ByteIterator>> result) {
      return add(OperationType.SCAN, key, length);
    }

    @Override
    public Status update(String table, String key, Map<String, ByteIterator> values) {
      return add(OperationType.UPDATE, key, 0);
    }

    @Override
    public Status insert(String table, String key, Map<String, ByteIterator> values) {
      return add(OperationType.INSERT, key, values.values().stream().mapToLong(ByteIterator::bytesLeft).sum());
    }
  }

  private static long count(List<Drawn> operations, Predicate<Drawn> isCounted) {
    return operations.stream().filter(isCounted).count();
  }

  private static Map.Entry<String, Long> hottest(List<Drawn> operations) {
    Map<String, Long> counts = operations.stream().collect(Collectors.groupingBy(Drawn::key, Collectors.counting()));
    return Collections.max(counts.entrySet(), Map.Entry.comparingByValue());
  }

  /// The variance of a count is at most its mean. Counts below 1 % are too far from normal to be told apart.
  private static void assertSameShare(String what, long stock, long ours) {
    double deviation = Math.sqrt(Math.max((double) (stock + ours), 2 * 0.01 * OPERATIONS));
    assertThat((double) stock).as(what).isCloseTo((double) ours, within(DEVIATIONS * deviation));
  }

  private static void assertSameSizes(List<Drawn> stock, List<Drawn> ours, OperationType type) {
    long[] first = stock.stream().filter(each -> each.type() == type).mapToLong(Drawn::size).toArray();
    long[] second = ours.stream().filter(each -> each.type() == type).mapToLong(Drawn::size).toArray();
    double deviation = Math.sqrt(varianceOfMean(first) + varianceOfMean(second));
    assertThat(mean(first)).as("size of " + type).isCloseTo(mean(second), within(DEVIATIONS * deviation + 1e-9));
  }

  private static double mean(long[] values) {
    return LongStream.of(values).average().orElse(0);
  }

  private static double varianceOfMean(long[] values) {
    double mean = mean(values);
    return LongStream.of(values).mapToDouble(value -> Math.pow((value - mean) / values.length, 2)).sum();
  }
}
