package org.rumbench.engine.cost;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/// Garbage collection of an append-only log, in a bounded number of time steps. The records that one step appends or
/// copies form a cohort, whose live records decay by the popularity of their keys. Sizes are in records and times in
/// writes. One owner.
public final class LogModel {
  private static final int MAX_STEPS = 400;
  private static final double ZONE_RATIO = 4;

  /// When segments are collected.
  ///
  /// @param segmentRecords   size of a segment
  /// @param deadFraction     known dead fraction at which a segment is collected
  /// @param deadShare        known dead fraction of the whole log above which its deadest segments are collected
  /// @param relocateFraction known dead fraction from which compactions move a segment's records
  /// @param sweepWrites      time in which compactions pass over all keys
  /// @param hiddenPerKey     dead records of a key that the engine does not know to be dead yet, in steady state
  public record Rules(
      double segmentRecords, double deadFraction, double deadShare, double relocateFraction, double sweepWrites,
      ToDoubleFunction<Popularity.Group> hiddenPerKey) {
    /// For an engine that knows of a dead record at once, and collects by one threshold.
    public static Rules threshold(double segmentRecords, double deadFraction) {
      return new Rules(segmentRecords, deadFraction, 1, 1, Double.POSITIVE_INFINITY, _ -> 0);
    }
  }

  /// Records copied per write by collections and by compactions, and the size of the log.
  public record Result(double collected, double relocated, double meanRecords, double peakRecords) {
    /// Records per write in the segments that collections read whole, if at most `deadFraction` of these is dead.
    public double scanned(double deadFraction) {
      return Math.min(1 + collected + relocated, collected / Math.max(0.01, 1 - deadFraction));
    }

    /// The log as a read cache sees it.
    public List<CacheModel.Zone> zones(Traffic traffic, double recordBytes) {
      List<CacheModel.Zone> zones = new ArrayList<>();
      double oldest = Math.min(traffic.writes(), meanRecords / (1 + collected + relocated)) / 2;
      double from = 0;
      for (double to = 1; to < oldest; to *= ZONE_RATIO) {
        zones.add(new CacheModel.Zone(from, to, (to - from) * recordBytes, to / 2, recordBytes, recordBytes));
        from = to;
      }
      zones.add(new CacheModel.Zone(
          from, Double.POSITIVE_INFINITY, (meanRecords - from) * recordBytes, oldest, recordBytes, recordBytes));
      return zones;
    }
  }

  private static final class Cohort {
    private final double[] live;
    private final double[] hidden;
    private double records;
    private double knownDead;
    private double unswept = 1;

    Cohort(int groups) {
      live = new double[groups];
      hidden = new double[groups];
    }

    double deadFraction() {
      return knownDead / records;
    }

    /// Moves a fraction of the live records, and finds as much of the hidden ones dead.
    void move(double fraction, Cohort target) {
      for (int i = 0; i < live.length; i++) {
        target.live[i] += fraction * live[i];
        target.records += fraction * live[i];
        knownDead += fraction * (live[i] + hidden[i]);
        live[i] *= 1 - fraction;
        hidden[i] *= 1 - fraction;
      }
    }
  }

  private final Rules rules;
  private final List<Popularity.Group> groups;
  private final int steps;
  private final double stepWrites;
  private final double[] overwritten;
  private final double[] staysHidden;
  private final double[] becomesHidden;
  private final List<Cohort> cohorts = new ArrayList<>();
  /// What is left of one step's writes when it ends, which is the same in every step.
  private double freshRecords;

  private LogModel(Traffic traffic, Rules rules) {
    this.rules = rules;
    this.groups = traffic.popularity().groups();
    this.steps = Math.clamp(Math.round(traffic.writes() / rules.segmentRecords()), 1, MAX_STEPS);
    this.stepWrites = traffic.writes() / steps;
    this.overwritten = groups.stream().mapToDouble(group -> group.chosen(stepWrites)).toArray();
    this.staysHidden = new double[groups.size()];
    this.becomesHidden = new double[groups.size()];
    for (int i = 0; i < groups.size(); i++) {
      double hidden = rules.hiddenPerKey().applyAsDouble(groups.get(i));
      if (hidden > 0 && overwritten[i] > 0) {
        // By Little's law, a dead record stays hidden for `hidden / probability` writes.
        double discoveries = stepWrites * groups.get(i).probability() / hidden;
        staysHidden[i] = Math.exp(-discoveries);
        becomesHidden[i] = -Math.expm1(-discoveries) / discoveries;
      }
    }
  }

  /// The cost of the overwrites, starting from a log without garbage.
  public static Result of(Traffic traffic, Rules rules) {
    return new LogModel(traffic, rules).run();
  }

  private Result run() {
    Cohort loaded = new Cohort(groups.size());
    Arrays.setAll(loaded.live, i -> groups.get(i).keys());
    loaded.records = Arrays.stream(loaded.live).sum();
    cohorts.add(loaded);
    double copiedWithinStep = collectWithinStep();
    double collected = 0;
    double relocated = 0;
    double sum = 0;
    double peak = 0;
    for (int step = 0; step < steps; step++) {
      double records = records();
      sum += records + stepWrites / 2;
      peak = Math.max(peak, records + stepWrites);
      cohorts.forEach(this::decay);
      append();
      collected += copiedWithinStep;
      relocated += relocate();
      collected += collect();
    }
    return new Result(collected / steps / stepWrites, relocated / steps / stepWrites, sum / steps, peak);
  }

  private double records() {
    return cohorts.stream().mapToDouble(cohort -> cohort.records).sum();
  }

  private void decay(Cohort cohort) {
    double referenced = 0;
    for (int i = 0; i < overwritten.length; i++) {
      double died = cohort.live[i] * overwritten[i];
      cohort.live[i] -= died;
      cohort.hidden[i] = cohort.hidden[i] * staysHidden[i] + died * becomesHidden[i];
      referenced += cohort.live[i] + cohort.hidden[i];
    }
    cohort.knownDead = cohort.records - referenced;
  }

  /// Sets [#freshRecords]. A step may span thousands of segments, and under skew these are collected before it ends;
  /// returns the records that this copies.
  private double collectWithinStep() {
    double copied = 0;
    freshRecords = stepWrites;
    for (double age = rules.segmentRecords(); age < stepWrites; age *= 1.2) {
      double survivors = 0;
      for (Popularity.Group group : groups) {
        survivors += group.keys() * group.chosen(age) * stepWrites / age;
      }
      if (survivors <= freshRecords * (1 - Math.min(rules.deadFraction(), rules.relocateFraction()))) {
        freshRecords = survivors;
        copied += survivors;
      }
    }
    return copied;
  }

  /// Appends one step's writes.
  private void append() {
    Cohort fresh = new Cohort(groups.size());
    Arrays.setAll(fresh.live, i -> groups.get(i).keys() * overwritten[i]);
    fresh.records = freshRecords;
    fresh.knownDead = freshRecords - Arrays.stream(fresh.live).sum();
    cohorts.add(fresh);
  }

  private double relocate() {
    Cohort output = new Cohort(groups.size());
    double swept = stepWrites / rules.sweepWrites();
    for (Cohort cohort : cohorts) {
      if (cohort.deadFraction() >= rules.relocateFraction() && cohort.unswept > 0) {
        cohort.move(Math.min(1, swept / cohort.unswept), output);
        cohort.unswept -= swept;
      }
    }
    return add(output);
  }

  private double collect() {
    Cohort output = new Cohort(groups.size());
    cohorts.sort(Comparator.comparingDouble(Cohort::deadFraction).reversed());
    double excess = cohorts.stream().mapToDouble(cohort -> cohort.knownDead).sum() - rules.deadShare() * records();
    for (Cohort cohort : cohorts) {
      boolean isDue = cohort.deadFraction() >= rules.deadFraction();
      if (!isDue && excess <= 0) {
        break;
      }
      double gain = cohort.knownDead * (1 - rules.deadShare());
      double fraction = isDue || gain <= excess ? 1 : excess / gain;
      cohort.move(fraction, output);
      cohort.knownDead -= fraction * cohort.records;
      cohort.records *= 1 - fraction;
      excess -= gain;
    }
    cohorts.removeIf(cohort -> cohort.records <= 0);
    return add(output);
  }

  private double add(Cohort output) {
    if (output.records > 0) {
      cohorts.add(output);
    }
    return output.records;
  }
}
