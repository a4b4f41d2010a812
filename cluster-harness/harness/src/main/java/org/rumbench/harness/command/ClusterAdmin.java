package org.rumbench.harness.command;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.rumbench.cluster.client.system.ClusterException;
import org.rumbench.cluster.client.system.ControlClient;
import org.rumbench.cluster.control.ControlFrame;
import org.rumbench.cluster.control.NodeReport;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.cluster.node.NodeProblem;
import org.rumbench.cluster.topology.ChangeRequest;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Transitions;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.catalogue.NodeSettings;
import org.rumbench.harness.run.TextTable;

/// The control requests of `client`, on the basis of what every member reports.
final class ClusterAdmin {
  private static final long POLL_MILLIS = 200;
  private static final long PROGRESS_MILLIS = 5_000;

  private final ControlClient control;
  private final int contactId;
  private final Layout layout;
  private final Map<NodeAddress, NodeReport> reports;

  ClusterAdmin(ControlClient control, List<NodeAddress> contactPoints) {
    this.control = control;
    NodeReport contact = control.describeAny(contactPoints);
    this.contactId = contact.nodeId();
    this.layout = contact.layout();
    this.reports = new HashMap<>(control.describeAll(layout.view().members().stream().map(Member::address).toList()));
    reports.values().removeIf(report -> !report.config().name().equals(contact.config().name()));
  }

  /// The cluster as soon as it is healthy, or as it is after the timeout.
  static ClusterAdmin onceHealthy(ControlClient control, List<NodeAddress> contactPoints, int timeoutSeconds)
      throws InterruptedException {
    long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
    while (System.nanoTime() - deadlineNanos < 0) {
      try {
        ClusterAdmin cluster = new ClusterAdmin(control, contactPoints);
        if (cluster.isHealthy()) {
          return cluster;
        }
      } catch (ClusterException _) {
        // The contact points may be starting; the last attempt reports the failure.
      }
      Thread.sleep(POLL_MILLIS);
    }
    return new ClusterAdmin(control, contactPoints);
  }

  /// A replacement may have taken over the member's address.
  private Optional<NodeReport> reportOf(Member member) {
    return Optional.ofNullable(reports.get(member.address())).filter(report -> report.nodeId() == member.id());
  }

  private boolean isServing(Member member) {
    return reportOf(member).filter(NodeReport::isServing).isPresent();
  }

  boolean isHealthy() {
    return !layout.isChanging() && layout.view().contains(contactId)
        && layout.view().members().stream().allMatch(member -> reportOf(member)
            .filter(report -> report.problems().isEmpty())
            .filter(report -> report.liveNodes() == layout.view().size() && report.layout().epoch() == layout.epoch())
            .isPresent());
  }

  void printStatus(PrintWriter out) {
    out.println(layout.describe() + "; N=" + layout.ring().replicas() + ", " + layout.ring().partitionCount()
        + " partitions, " + layout.versionMode().text());
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("id", "address", "state", "site", "partitions", "reaches", "disk MiB", "hints KiB", "engine"));
    for (Member member : layout.view().members()) {
      long partitions = IntStream.range(0, layout.ring().partitionCount())
          .filter(partition -> layout.ring().rankOf(partition, member.id()) >= 0).count();
      List<String> row = new ArrayList<>(List.of(Integer.toString(member.id()), member.address().toString(),
          state(member), member.dataCentre() + "/" + member.rack(), Long.toString(partitions)));
      row.addAll(reportOf(member).map(report -> List.of(
              report.liveNodes() + "/" + layout.activeIds().size(),
              String.format(Locale.ROOT, "%.1f", report.diskBytes() / (double) (1 << 20)),
              Long.toString(Math.ceilDiv(report.hintBytes(), 1 << 10)), new NodeSettings(report.settings()).engine()))
          .orElse(Collections.nCopies(4, "-")));
      rows.add(row);
    }
    TextTable.render(rows, 4).lines().forEach(out::println);
    // The member with the lowest id leads the purges.
    layout.view().members().stream().filter(this::isServing).findFirst().flatMap(this::reportOf)
        .ifPresent(report -> out.println(report.fence()));
    progress(reports.values()).forEach(out::println);
    layout.view().members().forEach(member -> problems(member).forEach(each -> out.println("node " + member.id() + " " + each.text())));
  }

  private static List<String> progress(Collection<NodeReport> reports) {
    return reports.stream().flatMap(report -> report.progress().lines()).distinct().sorted().toList();
  }

  private List<NodeProblem> problems(Member member) {
    return reportOf(member).map(NodeReport::problems).orElse(List.of());
  }

  private String state(Member member) {
    if (!layout.isActive(member.id())) {
      return "lost";
    }
    if (!isServing(member)) {
      return reportOf(member).isEmpty() ? "down" : "starting";
    }
    if (!problems(member).isEmpty()) {
      return problems(member).getFirst().isFailure() ? "failed" : "degraded";
    }
    return member.id() == layout.joiningId() ? "joining" : member.id() == layout.leavingId() ? "leaving" : "up";
  }

  /// Sends a request about a node, or about [Layout#NOBODY], through a member that stays, and returns its summary.
  /// Until then, `onProgress` gets each line of progress that is new.
  String execute(ControlFrame.Kind kind, int nodeId, Consumer<String> onProgress) throws InterruptedException {
    List<Member> serving = layout.view().members().stream().filter(this::isServing).toList();
    if (kind == ControlFrame.Kind.ACCEPT) {
      return accept(serving);
    }
    if (nodeId != Layout.NOBODY) {
      checkCanGo(kind == ControlFrame.Kind.REMOVE, nodeId);
    }
    if (kind != ControlFrame.Kind.REPAIR && kind != ControlFrame.Kind.PURGE
        && 2 * serving.stream().filter(each -> layout.voters().contains(each.id())).count() <= layout.voters().size()) {
      throw new UserException("a membership change needs a majority of nodes " + layout.voters() + "; start them", 1);
    }
    Member via = serving.stream().filter(each -> each.id() != nodeId && each.id() != layout.joiningId()).findFirst()
        .orElseThrow(() -> new UserException("no member that could run the request is serving", 1));
    ControlFrame request = nodeId == Layout.NOBODY ? ControlFrame.of(kind) : ControlFrame.of(kind, nodeId);
    CompletableFuture<String> result = new CompletableFuture<>();
    Thread sender = Thread.ofVirtual().uncaughtExceptionHandler((_, failure) -> result.completeExceptionally(failure))
        .start(() -> result.complete(control.execute(via.address(), request)));
    Set<String> shown = new HashSet<>();
    while (!sender.join(Duration.ofMillis(PROGRESS_MILLIS))) {
      progress(control.describeAll(serving.stream().map(Member::address).toList(), PROGRESS_MILLIS).values()).stream()
          .filter(shown::add).forEach(onProgress);
    }
    return TcpLoop.await(result);
  }

  private String accept(List<Member> serving) {
    String accepted = serving.stream().map(member -> control.execute(member.address(), ControlFrame.of(ControlFrame.Kind.ACCEPT)))
        .filter(text -> !text.isEmpty()).distinct().collect(Collectors.joining("; "));
    if (accepted.isEmpty()) {
      throw new UserException("no move waits for unreadable keys to be accepted; see status", 1);
    }
    return "accepted: " + accepted;
  }

  /// Refuses what is impossible, or would wait for a node that is down.
  private void checkCanGo(boolean isLost, int nodeId) {
    Transitions.towards(layout, isLost ? ChangeRequest.remove(nodeId) : ChangeRequest.leave(nodeId));
    if (isLost && reportOf(layout.view().member(nodeId)).isPresent()) {
      throw new UserException("node " + nodeId + " is running; use leave, or stop it first");
    }
    for (int id : layout.activeIds()) {
      if (!isLost && !isServing(layout.view().member(id))) {
        throw new UserException("node " + id + " is down; start it first, or use remove " + id + " if it is lost", 1);
      }
    }
  }
}
