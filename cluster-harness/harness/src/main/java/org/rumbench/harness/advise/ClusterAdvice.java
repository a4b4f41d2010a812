package org.rumbench.harness.advise;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.rumbench.analysis.Units;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.advise.DesignSizing.Cluster;
import org.rumbench.harness.plan.SpaceLadders;

/// Which design carries a [Service] on how many nodes, from the cost models alone.
public final class ClusterAdvice {
  private final Question question;
  private final Service service;
  private final Map<String, DesignSizing> sizings = new LinkedHashMap<>();
  private final List<String> ruledOut = new ArrayList<>();
  private final List<Cluster> fitting = new ArrayList<>();

  /// Makes the forecasts. `question` has the data of the service, and the limits of one node.
  public ClusterAdvice(Question question, Service service) {
    UserException.require(service.operationsPerSecond() == 0 || !question.workload().hasScans(),
        "--total-rate: the I/O of scans is not forecast; leave it out, and measure the load with run tail-latency");
    UserException.require(service.operationsPerSecond() == 0 || question.device().isPresent(),
        "--total-rate needs the device of a node, such as --device gp3");
    this.question = question;
    this.service = service;
    for (EngineFactory design : question.modelledDesigns()) {
      List<String> missing = Candidate.missingCapabilities(design, question.workload());
      if (missing.isEmpty()) {
        sizings.put(design.name(), new DesignSizing(question, design));
      } else {
        ruledOut.add(design.name() + " is ruled out: " + String.join("; ", missing) + ".");
      }
    }
    for (Cluster each : sizings.values().parallelStream().map(sizing -> sizing.fewest(service)).toList()) {
      if (each.fits()) {
        fitting.add(each);
      } else {
        ruledOut.add(String.format(Locale.ROOT, "%s is ruled out: on %,d nodes it is still limited by %s.",
            each.design(), each.nodes(), each.used().limit().words()));
      }
    }
  }

  /// The designs that need about the fewest nodes: no more, if their needs are forecast too high by the known error.
  private List<Cluster> alike() {
    int fewest = fitting.stream().mapToInt(Cluster::nodes).min().orElseThrow();
    Service lighter = new Service(service.dataBytes() / Verdict.TOLERANCE,
        service.operationsPerSecond() / Verdict.LOAD_TOLERANCE, service.deployment(), service.headroom());
    List<Cluster> alike = fitting.stream().filter(each -> sizing(each).fewest(lighter).nodes() <= fewest).toList();
    return question.device().filter(_ -> service.operationsPerSecond() == 0)
        .map(device -> Verdict.highestLoad(alike, Cluster::perOperation, device)).orElse(alike);
  }

  private DesignSizing sizing(Cluster cluster) {
    return Objects.requireNonNull(sizings.get(cluster.design()));
  }

  private double diskBytes(Cluster cluster) {
    return cluster.needs().diskBytes() * service.survivors(cluster.nodes());
  }

  /// The answer. `tailCheck` starts the command that simulates its workload on its device.
  public String text(String tailCheck) throws IOException {
    List<String> lines = new ArrayList<>();
    String check = "";
    if (fitting.isEmpty()) {
      lines.add("Advice: none fits. Raise the limits of a node.");
    } else {
      List<Cluster> alike = alike();
      List<Cluster> best = Verdict.leastSpace(alike, this::diskBytes);
      lines.add(advice(alike, best));
      Cluster first =
          Collections.min(best, Comparator.comparingInt(Cluster::nodes).thenComparingDouble(this::diskBytes));
      check = "\nTo check the tail latency of " + first.design() + ", on a simulated scale model"
          + (service.operationsPerSecond() > 0 ? " whose disks are as busy" : "") + ":\n  "
          + tailCheck + TailModel.arguments(question, service, first) + "\n";
    }
    fitting.stream().filter(each -> !each.step().isEmpty()).forEach(each -> lines.add(
        "The row of " + each.design() + " needs " + SpaceLadders.arguments(each.design(), each.step()) + "."));
    fitting.stream().filter(each -> each.needs().memoryBytes() * Verdict.TOLERANCE > question.memoryBytes()).forEach(
        each -> lines.add(each.design() + " fills over 80 % of the memory without a cache, so forecast error could "
            + "change whether it fits."));
    lines.addAll(ruledOut);
    lines.addAll(notes());
    return heading() + (fitting.isEmpty() ? "" : table()) + "\n"
        + lines.stream().map(AdviceText::wrapped).collect(Collectors.joining()) + check;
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
    columns.put("limited by", each ->
        each.nodes() == service.deployment().replicas() ? "replicas" : sizing(each).limit(service, each).words());
    columns.put("data/node", each -> AdviceText.disk(each.dataBytes()));
    columns.put("peak disk/node", each -> AdviceText.disk(each.needs().diskBytes()));
    question.device().ifPresent(
        _ -> columns.put("fills the disks at, op/s", each -> AdviceText.load(each.perOperation())));
    return "\nFORECAST from cost models, with " + AdviceText.percent(service.headroom())
        + " of disk space and load free"
        + (service.deployment().replicas() == 1 ? "" : " after the loss of one node") + "\n"
        + AdviceText.table(columns, fitting);
  }

  private String advice(List<Cluster> alike, List<Cluster> best) {
    String chosen = AdviceText.list(best.stream()
        .map(each -> each.design() + " on " + Units.number(each.nodes()) + (each.nodes() == 1 ? " node" : " nodes"))
        .toList());
    if (alike.size() == 1) {
      boolean isAlone = fitting.stream().filter(each -> each.nodes() <= best.getFirst().nodes()).count() == 1;
      return "Advice: " + chosen + (isAlone ? "." : ", where it serves the highest load.");
    }
    return "Advice: " + (best.size() == 1 ? "" : "no difference between ") + chosen + ". The nodes that "
        + AdviceText.list(alike.stream().map(Cluster::design).toList()) + " need are equal within the error of the "
        + "forecast, " + (best.equals(alike) ? "and so is their disk space." : "so the least disk space decides.");
  }

  private List<String> notes() {
    Deployment deployment = service.deployment();
    List<String> notes = new ArrayList<>(AdviceText.notes(Scale.real(question)));
    if (service.operationsPerSecond() == 0) {
      notes.add("Note: Without --total-rate, the nodes only hold the data; their CPU and network are left out too.");
    }
    if (Math.max(deployment.readQuorum(), deployment.writeQuorum()) == deployment.replicas()) {
      notes.add("Note: A quorum needs every replica, so requests fail while a node is down.");
    }
    return notes;
  }
}
