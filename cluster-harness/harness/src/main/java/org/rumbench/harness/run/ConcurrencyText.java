package org.rumbench.harness.run;

import static org.rumbench.harness.plan.sizing.Concurrency.requests;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.sizing.ClientThreadSettings;
import org.rumbench.harness.plan.sizing.Concurrency;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.harness.plan.workload.PhaseWork;

/// The line of a plan on how many requests really run concurrently.
final class ConcurrencyText {
  private ConcurrencyText() {}

  /// That of the closed loops; empty without one.
  static String of(PlannedCell cell) {
    Configuration settings = cell.configuration();
    Map<String, List<String>> phases = new LinkedHashMap<>();
    for (PhasePlan phase : cell.phases().stream().filter(each -> each.isClosed(settings)).toList()) {
      String requests = settings.target().isBare() ? ofEngine(settings, phase) : ofCluster(settings, phase);
      phases.computeIfAbsent(requests, _ -> new ArrayList<>()).add(phase.name());
    }
    String text = phases.entrySet().stream()
        .map(each -> each.getKey() + (phases.size() == 1 ? "" : " in " + String.join(", ", each.getValue())))
        .collect(Collectors.joining("; "));
    return text.isEmpty() || !settings.target().hasOwnNodes()
        ? text
        : text + "; a node runs " + ofNode(Concurrency.readLanes(settings));
  }

  private static String ofCluster(Configuration settings, PhasePlan phase) {
    return requests(Concurrency.inFlight(settings, phase)) + (Share.of(settings).isPart() ? " from each driver" : "");
  }

  private static String ofNode(long readLanes) {
    return readLanes == 1 ? "one read at a time" : "up to " + readLanes + " reads and one write at a time";
  }

  /// An engine's calls block their thread. Only a write that waits for an fsync frees it for the next request.
  private static String ofEngine(Configuration settings, PhasePlan phase) {
    long inFlight = Concurrency.inFlight(settings, phase);
    long clients = ClientThreadSettings.COUNT.in(settings);
    long readThreads = ClientThreadSettings.READ_THREADS.in(settings);
    if (readThreads > 0) {
      return requests(inFlight) + ", of which the engine runs " + ofNode(Math.min(inFlight, readThreads));
    }
    boolean overlapsFsyncs = inFlight > 1 && StoreKeys.isSynced(settings)
        && PhaseWork.measuresWrites(settings, List.of(phase));
    String waiting = String.format(Locale.ROOT, ", and up to %,d writes that wait for an fsync", clients * inFlight);
    return requests(clients) + (clients == 1 ? ", on one thread" : ", on " + clients + " threads")
        + (overlapsFsyncs ? waiting : "");
  }
}
