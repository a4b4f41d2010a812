package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.cluster.version.Sibling;

/// Tells a request in lines: whom its coordinator asked, what each answered and when, and what came of it.
final class RequestTale {
  private final Request request;
  private final List<Conversation.Step> steps;
  private final LongFunction<String> times;
  private final boolean isSloppy;
  private final boolean hasSiblings;
  private final List<String> lines = new ArrayList<>();
  /// Whom a coordinator has asked since the last line.
  private final List<Exchange> asked = new ArrayList<>();
  private final Set<Integer> coordinators = new HashSet<>();
  private final Set<Long> versionsFound = new HashSet<>();
  private final Set<Long> expiringVersions = new HashSet<>();
  private int answers;

  /// Of what was said since `request` began; `times` shows a wall time.
  RequestTale(Request request, List<Conversation.Step> said, LongFunction<String> times, ClusterConfig config) {
    this.request = request;
    this.steps = said.stream()
        .filter(step -> step.exchange().purpose != Exchange.Purpose.HINT)
        .filter(step -> step.exchange().nanos >= request.beginNanos()).toList();
    this.times = times;
    this.isSloppy = config.quorums().isSloppy();
    this.hasSiblings = config.versionMode().hasSiblings();
  }

  List<String> tell() {
    lines.add(Words.shown(request.key()) + " belongs to " + Plain.nodes(request.owners()));
    request.owners().forEach(this::tellAbsence);
    for (Conversation.Step step : steps) {
      if (step.isAnswer()) {
        tellAsked();
        tellAnswer(step.exchange());
      } else {
        asked.add(step.exchange());
      }
    }
    tellAsked();
    lines.add(ending());
    for (Conversation.Step step : steps) {
      if (step.exchange().answer == null) {
        lines.add("node " + step.exchange().replica + " has not answered yet");
      }
    }
    return lines;
  }

  /// Says of an owner that is not up what follows for the request.
  private void tellAbsence(int owner) {
    int coordinator = coordinator();
    Health health = request.before().health(coordinator, owner);
    if (health == Health.UP) {
      return;
    }
    String consequence = "";
    if (!isSloppy) {
      consequence = "; a strict quorum uses no fallback node";
    } else if (health == Health.SUSPECT) {
      consequence = "; a node that is only suspect gets no fallback";
    } else if (steps.stream().noneMatch(step -> step.exchange().standsInFor == owner)
        && !request.before().isAnyUp(coordinator, node -> !request.owners().contains(node) && !isStandIn(node))) {
      consequence = "; no fallback exists, as every live node is already in use";
    }
    String absence = request.before().isServing(owner)
        ? "node " + coordinator + " cannot reach node " + owner
        : "node " + owner + " is " + Plain.words(health);
    lines.add(absence + consequence);
  }

  /// A coordinator without a quorum asks nobody. Unless the request named it, a serving node stands for it.
  private int coordinator() {
    if (!steps.isEmpty()) {
      return steps.getFirst().exchange().coordinator;
    }
    return request.via() >= 0 ? request.via() : request.before().firstServing(request.owners());
  }

  private boolean isStandIn(int node) {
    return steps.stream().anyMatch(step -> step.exchange().replica == node && step.exchange().standsInFor >= 0);
  }

  /// One line for all that were asked one after the other.
  private void tellAsked() {
    if (asked.isEmpty()) {
      return;
    }
    Exchange first = asked.getFirst();
    asked.sort(Comparator.comparing((Exchange each) -> each.standsInFor >= 0)
        .thenComparing(each -> each.replica != each.coordinator));
    String names = Plain.listed(asked.stream().map(each -> {
      String name = each.replica == each.coordinator ? "itself" : "node " + each.replica;
      return each.standsInFor < 0 ? name : name + " in place of node " + each.standsInFor;
    }).toList());
    String version = version(first.version);
    String who = "node " + first.coordinator + (coordinators.add(first.coordinator) ? " coordinates and" : " also");
    at(first.nanos, who + switch (first.purpose) {
      case READ -> " asks " + names;
      case WRITE -> " sends version " + version + " to " + names;
      case REPAIR, HINT -> " starts a read repair: it sends version " + version + " to " + names;
    });
    asked.clear();
  }

  private void tellAnswer(Exchange exchange) {
    Exchange.Answer answer = exchange.answer;
    if (answer == null) {
      return;
    }
    String who = "node " + exchange.replica;
    if (!answer.refusal().isEmpty()) {
      at(answer.nanos(), who + " refuses: " + answer.refusal());
      return;
    }
    String what = switch (exchange.purpose) {
      case READ -> found(answer);
      case WRITE -> exchange.standsInFor < 0 ? " has written it" : " stores a hint for node " + exchange.standsInFor;
      case REPAIR, HINT -> " has written it";
    };
    boolean isQuorum = exchange.purpose != Exchange.Purpose.REPAIR && ++answers == request.end().answered()
        && request.end().outcome() == Outcome.OK;
    at(answer.nanos(), who + what + (isQuorum ? "; that makes a quorum of " + answers : ""));
  }

  private String found(Exchange.Answer answer) {
    versionsFound.add(answer.version());
    if (answer.expiryMillis() != 0) {
      expiringVersions.add(answer.version());
    }
    return switch (answer.state()) {
      case ABSENT -> " does not have the key";
      case VALUE -> hasSiblings ? " has " + answer.value()
          : " has " + Words.shown(answer.value()) + ", version " + version(answer.version())
              + (answer.expiryMillis() == 0 ? "" : ", expiry " + times.apply(answer.expiryMillis()));
      case TOMBSTONE -> " has a tombstone, version " + version(answer.version());
    };
  }

  private String ending() {
    Request.End end = request.end();
    String time = "after " + Plain.millis(end.nanos() - request.beginNanos());
    if (end.outcome() != Outcome.OK) {
      String later = end.isIndeterminate() ? "; it may still take effect" : "";
      String how = end.outcome() == Outcome.FAILED ? "" : ", " + Plain.words(end.outcome());
      return "failed " + time + how + ": " + end.reason() + later;
    }
    String key = Words.shown(request.key());
    if (!request.isRead()) {
      return (request.kind() == ClientOperation.Kind.PUT ? key + " is written " : key + " is deleted ") + time;
    }
    List<Sibling> siblings = end.siblings().siblings();
    if (!siblings.isEmpty()) {
      boolean isGone = siblings.stream().allMatch(Sibling::isDelete);
      return key + (isGone ? " has no value" : " is " + Plain.siblings(siblings)) + ", read " + time
          + (siblings.size() > 1 ? "; they are siblings" : "") + "; the context is " + end.siblings().clock()
          + (end.reason().isEmpty() ? "" : "; " + end.reason());
    }
    String choice = versionsFound.size() > 1 ? "; the newest version wins" : "; the answers agree";
    String absence = expiringVersions.contains(end.version()) ? " has expired" : " has no value";
    return key + (end.isFound() ? " is " + Words.shown(end.value()) : absence) + ", read " + time
        + (answers > 1 ? choice : "");
  }

  private String version(long version) {
    return times.apply(HybridTime.millisOf(version));
  }

  private void at(long nanos, String what) {
    lines.add(Plain.at(nanos - request.beginNanos(), what));
  }
}
