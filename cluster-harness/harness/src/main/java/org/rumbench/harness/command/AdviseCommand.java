package org.rumbench.harness.command;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.UserException;
import org.rumbench.harness.advise.Advice;
import org.rumbench.harness.advise.ClusterAdvice;
import org.rumbench.harness.advise.Deployment;
import org.rumbench.harness.advise.Expectations;
import org.rumbench.harness.advise.KeyAdvice;
import org.rumbench.harness.advise.Question;
import org.rumbench.harness.advise.TraceFit;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.catalogue.WorkloadOptions;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.system.TraceFiles;
import org.rumbench.workload.trace.Trace;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `advise`: which design suits a workload at a given size.
@Command(name = "advise", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Recommend a design for a workload and data size, or the nodes of a cluster, from forecasts.")
final class AdviseCommand implements Callable<Integer> {
  private static final String YCSB = "workload.ycsb.";
  private static final String MIN_DATA = "1MB";
  private static final String MAX_DATA = "1000000TB";

  @CommandLine.Spec
  @SuppressWarnings("NullAway.Init") // picocli sets it
  private CommandLine.Model.CommandSpec spec;

  @Option(names = "--data", paramLabel = "SIZE",
      description = "Live keys and values per node, replicas included, such as 500GB.")
  private @Nullable String data;

  @Option(names = "--memory", paramLabel = "SIZE",
      description = "Memory of a node's engine, cache included, such as 64GiB. Required.")
  private @Nullable String memory;

  @Option(names = "--disk", paramLabel = "SIZE", description = "Disk space per node; default: no limit.")
  private @Nullable String disk;

  @Option(names = "--device", paramLabel = "NAME",
      description = "Disk of each node, for the load that fills it: gp3 (or cloud), single-queue, nvme, sata or hdd.")
  private @Nullable String device;

  @Mixin
  private ServiceOptions service = new ServiceOptions();

  @Option(names = "--workload", paramLabel = "SPEC",
      description = "A name in workloads/specs or the path of a YCSB workload file; default: a.")
  private @Nullable String workload;

  @Option(names = "--trace", paramLabel = "FILE", description = "An imported trace, to which the workload is fitted.")
  private @Nullable Path trace;

  @Option(names = "--reads", paramLabel = "SHARE", description = WorkloadOptions.READS)
  private @Nullable String reads;

  @Option(names = "--value-bytes", paramLabel = "SIZE", converter = QuantityOptions.Bytes.class,
      description = WorkloadOptions.VALUE_BYTES)
  private @Nullable Integer valueBytes;

  @Option(names = "--key-bytes", paramLabel = "SIZE", converter = QuantityOptions.Bytes.class,
      description = WorkloadOptions.KEY_BYTES)
  private @Nullable Integer keyBytes;

  @Option(names = "--zipf", paramLabel = "EXPONENT", description = WorkloadOptions.ZIPF)
  private @Nullable String zipf;

  @Option(names = "--rate", paramLabel = "N", converter = QuantityOptions.Rate.class,
      description = "Requests per second that a node's engine serves. With a device, it rules out slower designs.")
  private @Nullable Double rate;

  @Option(names = "--compression", paramLabel = "RATIO",
      description = WorkloadOptions.COMPRESSION + " Designs that can then use zstd.")
  private @Nullable String compression;

  @Option(names = "--set", paramLabel = "KEY=VALUE",
      description = "Overrides one setting, as for run. Engine sizes are those of the real node.")
  private Map<String, String> set = new LinkedHashMap<>();

  @Option(names = "--model-data", paramLabel = "SIZE",
      description = "Data of the scale model; default: the least of 100MB, 300,000 records and a tenth of --data.")
  private @Nullable String modelData;

  @Option(names = "--check-data", paramLabel = "SIZE",
      description = "Data of the check experiment; default: ten times the scale model, at most --data.")
  private @Nullable String checkData;

  @Option(names = "--out", paramLabel = "DIR", description = "Directory to create; default: under results/runs.")
  private @Nullable Path out;

  @Option(names = "--plan", description = "Print the forecasts of the cost models; measure and write nothing.")
  private boolean isPlan;

  @Option(names = "--keys",
      description = "Forecast write amplification by running the compaction policies of --set engines on the keys "
          + "alone; measure and write nothing. With --trace and no --data, on the trace's own keys.")
  private boolean isFromKeys;

  @Option(names = "--check", arity = "2", paramLabel = "ADVICE RUN", hideParamSyntax = true,
      description = "Print the errors of the forecasts in directory ADVICE against RUN, a run of its check.yaml.")
  private List<String> check = new ArrayList<>();

  @Option(names = "--p99", hidden = true)
  private @Nullable String p99;

  @Mixin
  private PluginsOption plugins = new PluginsOption();

  @Override
  public Integer call() throws IOException {
    UserException.require(p99 == null,
        "--p99: advise forecasts no latency; leave it out, and measure the tails with ./rumbench run tail-latency");
    if (!check.isEmpty()) {
      return compare();
    }
    Optional.ofNullable(set.get(Plugins.PATH)).ifPresent(Plugins::add);
    if (isFromKeys) {
      print(fromKeys());
      return 0;
    }
    if (service.data() != null) {
      print(sized());
      return 0;
    }
    Advice advice = new Advice(question(data), modelData == null ? 0 : size("--model-data", modelData, "1kB", MAX_DATA),
        checkData == null ? 0 : size("--check-data", checkData, "1kB", MAX_DATA));
    if (isPlan || !advice.hasCandidates()) {
      print(advice.planText());
      return 0;
    }
    Path directory = createDirectory();
    Path experiment = advice.writeModel(directory);
    Path run = directory.resolve(Advice.MODEL_RUN);
    Path log = directory.resolve(Advice.MODEL_RUN + ".txt");
    print(advice.openingText() + "Its duration and progress are in " + log + "\n");
    int status = RumbenchCommand.execute(
        "run", experiment.toString(), "--out", run.toString(), MeasuringCommand.LOG, log.toString());
    if (status == UserException.BAD_INPUT) {
      Files.deleteIfExists(log);
      Files.delete(experiment);
      Files.delete(directory);
      return status;
    }
    // An overloaded open loop is a result: its latencies are omitted, and no forecast uses them.
    if (status != ExperimentRun.FINE && status != ExperimentRun.OVERLOADED) {
      print("\n" + Files.readString(log));
      return status;
    }
    String path = RunCommand.typed(directory.toString());
    print(advice.conclude(directory)
        + "\nThe scale model's own measurements:\n  ./rumbench results show " + path + "/" + Advice.MODEL_RUN + "\n"
        + "To check the forecasts with " + advice.checkSize() + ":\n"
        + "  ./rumbench run " + path + "/" + Advice.CHECK_FILE + " --out " + path + "/check\n"
        + "  ./rumbench advise --check " + path + " " + path + "/check\n");
    return 0;
  }

  private int compare() throws IOException {
    if (spec.commandLine().getParseResult().matchedOptions().size() > 1) {
      throw new UserException("--check takes no other option: the advice directory holds the question");
    }
    Expectations expectations = Expectations.read(Path.of(check.getFirst()));
    StoredRun run;
    try {
      run = RunStore.load(ResultsCommand.directory(check.getLast()));
    } catch (IOException e) {
      throw new UserException(String.valueOf(e.getMessage()));
    }
    print(expectations.compare(run));
    return expectations.isCoveredBy(run) ? 0 : ExperimentRun.FAILED;
  }

  private void refuseWith(String mode, String... options) {
    for (String option : options) {
      UserException.require(!spec.commandLine().getParseResult().hasMatchedOption(option),
          option + " has no effect with " + mode + "; leave one out");
    }
  }

  private String sized() throws IOException {
    refuseWith(ServiceOptions.DATA, "--data", "--rate", "--model-data", "--check-data", "--out");
    Question question = question(service.data());
    return new ClusterAdvice(question, service.service(question.dataBytes(), question.deployment().orElseThrow()))
        .text(plugins.typed());
  }

  private String fromKeys() throws IOException {
    refuseWith("--keys", "--disk", "--device", "--rate", "--compression", "--model-data", "--check-data", "--out",
        "--headroom", ServiceOptions.DATA);
    if (trace == null || data != null) {
      return KeyAdvice.of(question(data), isPlan);
    }
    UserException.require(valueBytes == null && keyBytes == null
        && set.keySet().stream().noneMatch(key -> key.startsWith("workload.") && !key.equals("workload.seed")),
        "--keys runs on the trace as it is; add --data, or leave out --value-bytes, --key-bytes and workload settings");
    return KeyAdvice.of(question(MIN_DATA), open(trace), isPlan);
  }

  private Question question(@Nullable String dataSize) throws IOException {
    if (dataSize == null) {
      throw new UserException("advise needs the size of a node, such as --data 500GB --memory 64GiB; for a cluster, "
          + ServiceOptions.DATA + " replaces --data");
    }
    if (memory == null) {
      throw new UserException("advise needs the memory of a node's engine; add it as in --memory 64GiB");
    }
    boolean isCluster = service.data() != null;
    Map<String, String> given = new TreeMap<>(service.settings());
    given.compute(DeviceSettings.KEY, (_, _) -> device);
    List<String> notes = List.of();
    Map<String, String> fitted = Map.of();
    if (trace != null) {
      if (workload != null || reads != null || zipf != null) {
        throw new UserException("--trace determines the workload; leave out --workload, --reads and --zipf");
      }
      TraceFit fit = TraceFit.of(open(trace));
      fitted = fit.settings();
      notes = fit.notes();
    }
    if (workload != null) {
      given.put("workload.spec", WorkloadOptions.spec(workload));
    }
    if (zipf != null) {
      given.put("workload.zipf", zipf);
    }
    if (reads != null) {
      given.put(YCSB + "readproportion", WorkloadOptions.share(reads));
    }
    if (valueBytes != null) {
      given.putAll(WorkloadOptions.ofValueBytes(valueBytes));
    }
    if (keyBytes != null) {
      given.put("workload.keyBytes", keyBytes.toString());
    }
    if (compression != null) {
      given.putAll(WorkloadOptions.ofCompression(compression));
      given.put("engine.*.compression", "zstd");
      notes = Stream.concat(notes.stream(), Stream.of("Only SSTables are compressed, not the WAL, Bitcask's segments or "
          + "WiscKey's value log. CPU time is not forecast.")).toList();
    }
    UserException.require(rate == null || (rate > 0 && rate <= 1e9), "--rate " + rate + ": write requests per second, above 0");
    // A design may use another codec than the one that --compression assumes.
    WorkloadOptions.checkAgreement(given, set.entrySet().stream().filter(each -> !each.getKey().startsWith("engine."))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    fitted.forEach(given::putIfAbsent);
    set.forEach((key, text) -> given.put(key.strip(), text.strip()));
    Optional<Deployment> deployment = Deployment.extract(given, isCluster);
    double dataBytes = size(isCluster ? ServiceOptions.DATA : "--data", dataSize, MIN_DATA, MAX_DATA);
    double memoryBytes = size("--memory", memory, "1MiB", "64TiB");
    double diskBytes = disk == null ? Double.POSITIVE_INFINITY : size("--disk", disk, "1MB", MAX_DATA);
    Question question = Question.of(dataBytes, memoryBytes, diskBytes, given, notes);
    if (reads != null && WorkloadSettings.workload(question.plan().base()).mix().shareOf(OperationType.READ) == 1) {
      // The workload has no other operation that could take the rest.
      given.putIfAbsent(YCSB + "updateproportion",
          BigDecimal.ONE.subtract(new BigDecimal(WorkloadOptions.share(reads))).toPlainString());
      question = Question.of(dataBytes, memoryBytes, diskBytes, given, notes);
    }
    return question.at(rate == null ? 0 : rate, service.headroom(), deployment);
  }

  private static Trace open(Path file) {
    try {
      return TraceFiles.open(file);
    } catch (IllegalArgumentException e) {
      throw new UserException(String.valueOf(e.getMessage()));
    }
  }

  private static double size(String option, String text, String min, String max) {
    double bytes;
    try {
      bytes = Units.parse(text, "B");
    } catch (IllegalArgumentException e) {
      throw new UserException(option + ": " + e.getMessage());
    }
    if (bytes < Units.parse(min, "B") || bytes > Units.parse(max, "B")) {
      throw new UserException(option + " is " + text + ", but must be between " + min + " and " + max);
    }
    return bytes;
  }

  private Path createDirectory() {
    String stamp =
        DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).format(ZonedDateTime.now(ZoneId.systemDefault()));
    Path directory = out != null ? out : Home.present().runs().resolve("advise-" + stamp);
    if (Files.exists(directory)) {
      throw new UserException(directory + " exists; advice is never overwritten, so give another --out");
    }
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw new UserException(directory + " cannot be created: " + e.getMessage() + "; give another --out");
    }
    return directory;
  }

  private void print(String text) {
    spec.commandLine().getOut().append(text).flush();
  }
}
