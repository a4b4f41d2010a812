package org.rumbench.harness.advise;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.text.Units;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.advise.DesignSizing.Cluster;
import org.rumbench.harness.plan.engines.SpaceLadders;

/// Which design carries a [Service] on how many nodes, from the cost models alone.
public final class ClusterAdvice {
  /// The false positives of Bloom filters add a little to the one read of a miss.
  private static final double MAX_READS_PER_MISS = 1.1;

  private final Question question;
  private final Service service;
  private final ClusterSizing sizing;
  private final List<EngineFactory> capable = new ArrayList<>();
  private final List<String> ruledOut = new ArrayList<>();

  /// Makes the forecasts. `question` has the data of the service, and the limits of one node.
  public ClusterAdvice(Question question, Service service) {
    UserException.require(service.operationsPerSecond() == 0 || !question.workload().hasScans(),
        "--total-rate: the I/O of scans is not forecast; leave it out, and find the rate with run tail-latency");
    UserException.require(
        service.operationsPerSecond() == 0 || question.device().isPresent() || Double.isFinite(question.diskBytes()),
        "--total-rate needs the device of a node, such as --device gp3, or for the wear alone its --disk");
    this.question = question;
    this.service = service;
    for (EngineFactory design : question.modelledDesigns()) {
      List<String> missing = Candidate.missingCapabilities(design, question.workload());
      if (missing.isEmpty()) {
        capable.add(design);
      } else {
        ruledOut.add(design.name() + " is ruled out: " + String.join("; ", missing) + ".");
      }
    }
    sizing = ClusterSizing.of(question, service, capable);
    sizing.unfit().forEach(each -> ruledOut.add(String.format(Locale.ROOT,
        "%s is ruled out: on %,d nodes it is still limited by %s.",
        each.design(), each.nodes(), each.used().limit().words())));
  }

  /// The answer, with the advice first. `pluginOptions` are those of the user's command, each after a space.
  public String text(String pluginOptions) throws IOException {
    if (sizing.fitting().isEmpty()) {
      return paragraph(List.of("Advice: none fits. Raise the limits of a node.")) + paragraph(ruledOut) + "\n"
          + heading() + paragraph(notes(question));
    }
    Cluster advised = sizing.advised();
    List<String> blindUpdates = BlindUpdates.ofCluster(question, service, capable).stream().toList();
    return paragraph(List.of(advice(advised))) + paragraph(fewerWrites(advised)) + paragraph(blindUpdates)
        + paragraph(new Caveats(question, sizing).sentences())
        + table() + paragraph(remarks()) + paragraph(ruledOut) + "\n"
        + heading() + paragraph(notes(question.withData(advised.dataBytes()))) + "\n"
        + new TailModel(question, service, advised).text(pluginOptions);
  }

  private static String paragraph(List<String> lines) {
    return lines.stream().map(AdviceText::wrapped).collect(Collectors.joining());
  }

  private String advice(Cluster advised) {
    String advice = "Advice: " + advised.design() + " on " + advised.size() + ".";
    List<String> equal =
        sizing.equalToAdvised().stream().map(each -> each.design() + " (" + Units.number(each.nodes()) + ")").toList();
    if (!equal.isEmpty()) {
      advice += " Within the error of the forecast, " + AdviceText.list(equal) + (equal.size() == 1 ? " is" : " are")
          + " equal to it, and could need as few nodes.";
    }
    List<String> merits = new ArrayList<>();
    if (sizing.finalists().size() < sizing.smallest().size()) {
      merits.add(Verdict.merit(question.device().isPresent()));
    }
    if (sizing.finalists().size() > 1) {
      boolean isLeast =
          sizing.finalists().stream().allMatch(each -> each.needs().diskBytes() >= advised.needs().diskBytes());
      merits.add((merits.isEmpty() ? "" : "then ") + "needs " + (isLeast ? "" : "about ") + "the least disk space");
    }
    return merits.isEmpty() ? advice : advice + " Of the designs with that count, it " + AdviceText.list(merits) + ".";
  }

  /// At most one remark: on the smallest equal cluster that writes much less, or else on one that writes much more.
  /// With scans, no design is known to be equal.
  private List<String> fewerWrites(Cluster advised) {
    if (question.workload().hasScans()) {
      return List.of(Verdict.SCANS);
    }
    List<Cluster> equal = sizing.equalToAdvised().stream()
        .sorted(Comparator.comparingInt(Cluster::nodes)
            .thenComparingDouble(each -> sizing.node(each).value(Quantity.WRITE)))
        .toList();
    return Stream.concat(equal.stream().map(other -> wear(advised, other)),
        equal.stream().map(other -> wear(other, advised))).flatMap(Optional::stream).limit(1).toList();
  }

  private Optional<String> wear(Cluster more, Cluster less) {
    return Wear.remark(sizing.node(more), sizing.node(less), price(less, more));
  }

  private static String price(Cluster own, Cluster rival) {
    return "%s, each with up to %s of disk instead of %s, and %s of memory without the cache".formatted(own.size(),
        AdviceText.disk(own.needs().diskBytes()), AdviceText.disk(rival.needs().diskBytes()),
        AdviceText.memory(own.needs().memoryBytes()));
  }

  private List<String> remarks() {
    List<String> lines = new ArrayList<>();
    sizing.fitting().stream().filter(each -> !each.step().isEmpty()).forEach(each -> lines.add(
        "The row of " + each.design() + " needs " + SpaceLadders.arguments(each.design(), each.step()) + "."));
    sizing.fitting().stream().filter(each -> each.needs().memoryBytes() * Verdict.TOLERANCE > question.memoryBytes())
        .forEach(each -> lines.add(each.design() + " fills over 80 % of the memory without a cache, so forecast error "
            + "could change whether it fits."));
    // A larger cluster is near a limit by its nature, and grows by one node at a time.
    sizing.fitting().stream().filter(each -> sizing.limit(each).isEmpty())
        .filter(each -> each.needs().diskBytes() * Verdict.TOLERANCE > question.usableDiskBytes())
        .forEach(each -> lines.add(each.design() + " is within 20 % of the "
            + AdviceText.disk(question.usableDiskBytes())
            + " that a node may fill, so growth or forecast error could add nodes."));
    return lines;
  }

  private String heading() {
    Deployment deployment = service.deployment();
    double rate = service.operationsPerSecond();
    return String.format(Locale.ROOT, """
        service   %s of data%s; replication factor %d, read quorum %d, write quorum %d
        node      %s of memory; %s
        """, AdviceText.disk(service.dataBytes()), rate == 0 ? "" : " and " + Units.number(rate) + " op/s",
        deployment.replicas(), deployment.readQuorum(), deployment.writeQuorum(),
        AdviceText.memory(question.memoryBytes()), AdviceText.space(question))
        + AdviceText.work(Scale.real(question));
  }

  private String table() {
    Map<String, Function<Cluster, String>> columns = new LinkedHashMap<>(Map.of("design", Cluster::design));
    columns.put("nodes", each -> Units.number(each.nodes()));
    columns.put("limited by", each -> sizing.limit(each).map(Limit::words).orElse("replication factor"));
    columns.put("data/node", each -> AdviceText.disk(each.dataBytes()));
    columns.put("peak disk/node", each -> AdviceText.disk(each.needs().diskBytes()));
    if (service.operationsPerSecond() > 0) {
      columns.put("op/s per node", each -> Units.number(each.requestsPerSecond()));
    }
    if (question.workload().getShare() > 0 && readsOneFileOnAMiss()) {
      columns.put("cache hits", ClusterAdvice::cacheHits);
    } else if (question.workload().getShare() > 0) {
      columns.put("reads/get", each -> Units.number(each.needs().fileReadsPerGet()));
    }
    question.device().ifPresent(
        _ -> columns.put("saturates at, op/s", each -> AdviceText.load(each.perOperation())));
    return "\nFORECAST from cost models, with " + AdviceText.percent(service.headroom())
        + " of disk space and I/O free"
        + (service.deployment().replicas() == 1 ? "" : " after the loss of one node") + "\n"
        + AdviceText.table(columns, sizing.fitting()) + writes();
  }

  /// Lines of their own, because the table would not fit a terminal with them.
  private String writes() {
    WorkloadProfile workload = question.workload();
    if (workload.writeShare() == 0) {
      return "";
    }
    String amplification =
        byDesign("Write amplification", each -> AdviceText.number(sizing.node(each).value(Quantity.WRITE)));
    double bytesPerSecond = service.operationsPerSecond() * workload.writeShare() * workload.recordBytes();
    if (bytesPerSecond == 0 || !Double.isFinite(question.diskBytes())) {
      return amplification;
    }
    return amplification + byDesign("SSD wear, in " + Wear.COLUMN, each -> Units.number(Wear.driveWritesPerDay(
        sizing.node(each), bytesPerSecond * service.writeShare(each.nodes()), question.diskBytes())));
  }

  private String byDesign(String title, Function<Cluster, String> value) {
    return sizing.fitting().stream().map(each -> each.design() + " " + value.apply(each))
        .collect(Collectors.joining(", ", title + ": ", ".\n"));
  }

  /// False if some gets ask for absent keys, or if a design probes several files.
  private boolean readsOneFileOnAMiss() {
    return question.workload().spec().absentShare() == 0
        && sizing.fitting().stream().allMatch(each -> each.needs().fileReadsPerGet() < MAX_READS_PER_MISS);
  }

  /// The share of the gets that read no file.
  private static String cacheHits(Cluster cluster) {
    double percent = 100 * Math.max(0, 1 - cluster.needs().fileReadsPerGet());
    return String.format(Locale.ROOT, percent > 99 ? "%.1f %%" : "%.0f %%", percent);
  }

  private List<String> notes(Question node) {
    Deployment deployment = service.deployment();
    List<String> notes = new ArrayList<>(AdviceText.notes(Scale.real(node)));
    if (service.operationsPerSecond() == 0) {
      notes.add("Note: Without --total-rate, the nodes only hold the data; their CPU and network are left out too.");
    } else if (question.device().isEmpty()) {
      notes.add("Note: Without --device, the nodes only hold the data, and the rate gives only the wear.");
    }
    if (Math.max(deployment.readQuorum(), deployment.writeQuorum()) == deployment.replicas()) {
      notes.add("Note: A quorum needs every replica, so requests fail while a node is down.");
    }
    return notes;
  }
}
