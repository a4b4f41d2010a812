package org.rumbench.harness.plan.workload;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// What a phase does if it has an operation mix of its own, or is limited by overwrites.
public final class PhaseWork {
  private static final Pattern SHARE = Pattern.compile("([a-z-]+)\\s*[=:]\\s*([0-9]{1,9}(?:\\.[0-9]*)?|\\.[0-9]+)");

  private static final double ROWS_PER_GET = 2.5;

  private PhaseWork() {}

  /// The phase's own mix; empty if it has the workload's.
  public static Optional<OperationMix> ownMix(Configuration settings, PhasePlan phase) {
    String key = phase.name() + PhasePlan.MIX;
    String text = settings.texts().getOrDefault(key, PhasePlan.OF_WORKLOAD).strip().toLowerCase(Locale.ROOT);
    return text.equals(PhasePlan.OF_WORKLOAD)
        ? Optional.empty() : Optional.of(parse(key, text, WorkloadSettings.workload(settings).mix()));
  }

  /// The workload's mix, and those of the phases.
  public static Stream<OperationMix> mixes(Configuration settings, List<PhasePlan> phases) {
    return Stream.concat(Stream.of(WorkloadSettings.workload(settings).mix()),
        phases.stream().flatMap(phase -> ownMix(settings, phase).stream()));
  }

  /// Whether any of these phases writes.
  public static boolean measuresWrites(Configuration settings, List<PhasePlan> phases) {
    OperationMix workload = WorkloadSettings.workload(settings).mix();
    return phases.stream().map(phase -> ownMix(settings, phase).orElse(workload))
        .anyMatch(mix -> WriteMix.writeShare(mix) + mix.delete() > 0);
  }

  /// Whether the workload or any phase has scans.
  public static boolean hasScans(Configuration settings, List<PhasePlan> phases) {
    return mixes(settings, phases).anyMatch(mix -> mix.scan() > 0);
  }

  static OperationMix parse(String key, String text, OperationMix workload) {
    Map<String, Double> given = new HashMap<>();
    List<String> names = Stream.of(OperationType.values()).map(PhaseWork::nameOf).toList();
    // The names of YCSB's properties, and percentages, are weights too.
    String plain = text.replaceAll("proportion(?=\\s*[=:])|(?<=[0-9.]) ?%", "")
        .replace("readmodifywrite", "read-modify-write");
    for (String part : plain.split("\\s*[,;]\\s*|(?<=[0-9.])\\s+", -1)) {
      Matcher share = SHARE.matcher(part);
      UserException.require(share.matches() && names.contains(share.group(1))
              && given.put(share.group(1), Double.valueOf(share.group(2))) == null,
          key + ": '" + part + "' is invalid or repeated; write weights such as 'read=95 update=5', of "
              + String.join(", ", names));
    }
    UserException.require(given.values().stream().anyMatch(weight -> weight > 0), key + ": every weight is 0; raise one");
    double[] weights = names.stream().mapToDouble(name -> given.getOrDefault(name, 0.0)).toArray();
    OperationMix mix =
        new OperationMix(weights[0], weights[1], weights[2], weights[3], weights[4], weights[5], workload.isDeleteOldest());
    for (OperationType type : List.of(OperationType.INSERT, OperationType.DELETE)) {
      // The key distribution and the checks of answers are set up for the workload's own kinds.
      UserException.require(mix.of(type) == 0 || workload.of(type) > 0, key + " has " + nameOf(type) + "s, which change "
          + "the set of records; set " + KeyNames.YCSB_PREFIX + nameOf(type) + "proportion above 0 too");
    }
    return mix;
  }

  /// As a mix is written.
  public static String nameOf(OperationType type) {
    return type.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Turns overwrites into operations, unless those are set, and lifts a default duration. A trace has its own length.
  public static void derive(PointSettings point, List<PhasePlan> phases) {
    Configuration settings = point.current();
    for (PhasePlan phase : phases) {
      double overwrites = settings.doubleOf(phase.name() + PhasePlan.OVERWRITES);
      String key = phase.name() + ".operations";
      if (overwrites > 0 && settings.longOf(key) == 0 && !TraceSettings.isOn(settings)) {
        WorkloadSpec spec = WorkloadSettings.workload(settings);
        OperationMix mix = ownMix(settings, phase).orElse(spec.mix());
        point.replace(Rule.PHASE_WORK, Map.of(key, Long.toString(mix.operationsToWrite(overwrites * spec.records()))));
        if (point.isOpen(phase.name() + ".seconds") && !settings.text(phase.name() + ".arrival").equals("ramp")) {
          point.derive(Rule.PHASE_WORK, phase.name() + ".seconds", TraceSettings.UNLIMITED_SECONDS);
        }
      }
    }
  }

  /// Refuses a mix where the operations are not the driver's to choose.
  public static void check(Configuration settings, List<PhasePlan> phases) {
    for (PhasePlan phase : phases) {
      UserException.require(ownMix(settings, phase).isEmpty() || !(TraceSettings.isOn(settings)
              || Share.of(settings).isPart() || StudyPlan.ownPhase(settings).isPresent()),
          phase.name() + PhasePlan.MIX
              + " needs a generated workload, one driver, and no study that steers the phase; leave it out");
    }
    settings.target().require(kind -> !kind.isExternal() || !hasScans(settings, phases)
        || WorkloadSettings.workload(settings).mix().scan() > 0, "a phase with scans");
  }

  /// About how many gets take as long as one operation of a mix.
  public static double costInGets(WorkloadSpec spec, OperationMix mix) {
    double rows = Math.min((spec.minScanLength() + (double) spec.maxScanLength()) / 2, (double) spec.records());
    return 1 + mix.shareOf(OperationType.SCAN) * rows / ROWS_PER_GET;
  }
}
