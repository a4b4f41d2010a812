package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.PairedBlocks;
import org.rumbench.harness.cell.TurnSample;
import org.rumbench.harness.plan.sizing.Turns;
import org.rumbench.result.PairedError;
import org.rumbench.result.PairedStatistic;
import org.rumbench.result.PairedValue;
import org.rumbench.result.PhaseTurns;
import org.rumbench.study.TurnVerdict;
import org.rumbench.study.TurnVerdict.Round;

/// The rounds of one phase: what each cell measured in them, and which are dropped. One owner.
///
/// Only whole rounds are dropped, and only for a cause outside the cells. To drop a cell's own bad turns would remove its
/// compactions, which are the tail. A disturbance lasts until the cells that it delayed have caught up.
///
/// A long pause of the machine runs on the clock of the cell that has the turn, which then skips many rounds. These
/// are *lost*: they are always dropped, and count neither towards the length of the phase nor as a busy machine.
final class PhaseRounds {
  private static final List<PairedStatistic> PERCENTILES =
      List.of(PairedStatistic.P50, PairedStatistic.P95, PairedStatistic.P99, PairedStatistic.P999);
  /// A turn that had a pause and lasted this long begins lost rounds. A busy machine has many shorter pauses.
  private static final long LONG_PAUSE_NANOS = 4 * Turns.TURN_NANOS;
  /// The most rounds of a phase, the lost ones included, as a multiple of the planned ones.
  private static final int MAX_LENGTH_FACTOR = 3;

  private final boolean isOpenLoop;
  private final double baseRate;
  private final Map<String, Track> tracks = new HashMap<>();
  private final BitSet disturbed = new BitSet();
  /// A subset of the disturbed rounds.
  private final BitSet lost = new BitSet();
  private int rounds;

  /// One cell's part.
  private static final class Track {
    final int plannedRounds;
    final List<TurnSample> turns = new ArrayList<>();
    long stopWaitNanos;
    long clockNanos;
    /// The latest round that it did not skip.
    int latestRound;
    boolean hasBacklog;
    /// Whether it was behind when the latest round ended: with a backlog, or with a clock that skips the next round.
    boolean wasBehind;
    /// Whether it fell behind in a disturbed round, and has not caught up.
    boolean isRecovering;
    /// Whether it had a long pause, and has not caught up.
    boolean hadLongPause;

    Track(int plannedRounds) {
      this.plannedRounds = plannedRounds;
    }
  }

  /// Consecutive rounds of one cell.
  private record Block(PairedBlocks.Rate rate, Map<String, Histogram> responses) {}

  /// `baseRate` is 0 if there is none yet.
  PhaseRounds(boolean isOpenLoop, double baseRate) {
    this.isOpenLoop = isOpenLoop;
    this.baseRate = baseRate;
  }

  /// A cell takes part that needs so many undisturbed rounds; 0 if it ends the phase itself, and is not compared.
  void join(String cell, int plannedRounds) {
    tracks.put(cell, new Track(plannedRounds));
  }

  /// Adds a cell's turn in the present round.
  void onTurn(String cell, TurnSample sample, TurnMember.Observed observed) {
    Track track = track(cell);
    track.turns.add(track.plannedRounds == 0 ? TurnSample.NONE : sample);
    track.stopWaitNanos += observed.stopWaitNanos();
    track.clockNanos += sample.nanos();
    if (!sample.equals(TurnSample.NONE)) {
      track.hasBacklog = sample.hasBacklog();
      track.latestRound = rounds;
    }
    track.hadLongPause |= observed.wasPaused() && sample.nanos() >= LONG_PAUSE_NANOS;
    if (track.hadLongPause) {
      lost.set(rounds);
    }
    if (observed.wasPaused() || track.isRecovering || track.hadLongPause) {
      disturbed.set(rounds);
    }
  }

  void onRoundEnded(boolean wasDisturbed) {
    if (wasDisturbed) {
      disturbed.set(rounds);
    }
    for (Track track : tracks.values()) {
      boolean skipsNextRound = track.clockNanos >= (rounds + 2) * Turns.TURN_NANOS;
      boolean isBehind = track.hasBacklog || skipsNextRound;
      track.isRecovering = isBehind && (track.isRecovering || (!track.wasBehind && disturbed.get(rounds)));
      track.hadLongPause &= track.isRecovering || skipsNextRound;
      track.wasBehind = isBehind;
    }
    rounds++;
  }

  int rounds() {
    return rounds;
  }

  /// Those that were not disturbed.
  int cleanRounds() {
    return rounds - disturbed.cardinality();
  }

  /// Whether a cell has its undisturbed rounds, or has tried for half as long again. It gives up at the planned length if
  /// the extra rounds could not make half of all rounds clean.
  boolean isComplete(String cell) {
    int planned = track(cell).plannedRounds;
    int counted = rounds - lost.cardinality();
    return planned > 0 && (cleanRounds() >= planned || 2 * counted >= 3 * planned
        || (counted == planned && 4 * cleanRounds() < planned) || rounds >= MAX_LENGTH_FACTOR * planned);
  }

  /// The verdict on a cell's latest turn, whose round must have ended.
  TurnVerdict verdict(String cell) {
    Track track = track(cell);
    if (track.turns.isEmpty()) {
      return TurnVerdict.KEEP_ALL;
    }
    Round unlessLost = disturbed.get(track.latestRound) ? Round.DISTURBED : Round.CLEAN;
    return new TurnVerdict(lost.get(track.latestRound) ? Round.LOST : unlessLost, worstKept(track));
  }

  /// The records of the cells that ran the phase to its end. Those in `compared` get the errors of their ratios.
  Map<String, PhaseTurns> records(List<String> complete, List<String> compared) {
    List<String> cells = complete.stream().filter(tracks::containsKey).toList();
    Map<String, List<Block>> blocks = new HashMap<>();
    cells.forEach(cell -> blocks.put(cell, blocks(track(cell))));
    Map<String, PhaseTurns> records = new HashMap<>();
    for (String cell : cells) {
      Track track = track(cell);
      Map<String, List<Block>> rivals = new TreeMap<>(blocks);
      rivals.keySet().removeIf(other -> !compared.contains(cell) || !compared.contains(other) || other.equals(cell)
          || track(other).turns.size() != track.turns.size());
      List<Integer> dropped = dropped(track).stream().boxed().toList();
      List<Block> own = blocks.getOrDefault(cell, List.of());
      SortedMap<String, String> kept = new TreeMap<>();
      if (!dropped.isEmpty()) {
        operations(own).forEach(operation -> kept.put(operation, PhaseTurns.encode(total(own, operation))));
      }
      records.put(cell, new PhaseTurns(track.turns.size(), dropped, isBusy(track), track.stopWaitNanos / 1e9,
          baseRate > 0 ? Double.valueOf(baseRate) : null,
          hasValues(track) ? values(cell, own, rivals) : List.of(), kept));
    }
    return records;
  }

  private Track track(String cell) {
    Track track = tracks.get(cell);
    if (track == null) {
      throw new IllegalArgumentException("cell " + cell + " takes no part in this phase");
    }
    return track;
  }

  /// False for a phase that is not paired, or that has lost too many rounds.
  private boolean hasValues(Track track) {
    int lostRounds = count(lost, track);
    return track.plannedRounds > 0 && (lostRounds == 0 || track.turns.size() - lostRounds >= PairedBlocks.BLOCKS);
  }

  /// The calmer half of a busy machine's rounds is no better than the other, so only lost rounds are dropped then;
  /// likewise if too few would remain.
  private boolean isBusy(Track track) {
    int counted = track.turns.size() - count(lost, track);
    int dirty = count(disturbed, track) - count(lost, track);
    return 2 * dirty > counted || (dirty > 0 && counted - dirty < PairedBlocks.BLOCKS);
  }

  private static int count(BitSet someRounds, Track track) {
    return someRounds.get(0, track.turns.size()).cardinality();
  }

  private Round worstKept(Track track) {
    if (!hasValues(track)) {
      return Round.LOST;
    }
    return isBusy(track) ? Round.DISTURBED : Round.CLEAN;
  }

  private BitSet dropped(Track track) {
    return switch (worstKept(track)) {
      case CLEAN -> disturbed.get(0, track.turns.size());
      case DISTURBED -> lost.get(0, track.turns.size());
      case LOST -> new BitSet();
    };
  }

  private List<TurnSample> kept(Track track) {
    BitSet dropped = dropped(track);
    return IntStream.range(0, track.turns.size()).filter(round -> !dropped.get(round))
        .mapToObj(track.turns::get).toList();
  }

  private List<Block> blocks(Track track) {
    List<TurnSample> kept = kept(track);
    return IntStream.range(0, PairedBlocks.BLOCKS)
        .mapToObj(i -> pooled(kept.subList(
            i * kept.size() / PairedBlocks.BLOCKS, (i + 1) * kept.size() / PairedBlocks.BLOCKS)))
        .toList();
  }

  private static Block pooled(List<TurnSample> turns) {
    Map<String, Histogram> responses = new TreeMap<>();
    turns.forEach(turn -> turn.addTo(responses));
    return new Block(new PairedBlocks.Rate(
        turns.stream().mapToLong(TurnSample::operations).sum(), turns.stream().mapToLong(TurnSample::nanos).sum()),
        responses);
  }

  private List<PairedValue> values(String cell, List<Block> own, Map<String, List<Block>> rivals) {
    if (!isOpenLoop) {
      long operations = own.stream().mapToLong(block -> block.rate.operations()).sum();
      long nanos = own.stream().mapToLong(block -> block.rate.nanos()).sum();
      return List.of(new PairedValue(PairedStatistic.THROUGHPUT, null, 1e9 * operations / Math.max(1, nanos), operations,
          errors(cell, own, rivals, PairedStatistic.THROUGHPUT, null)));
    }
    List<PairedValue> values = new ArrayList<>();
    for (String operation : operations(own)) {
      Histogram all = total(own, operation);
      for (PairedStatistic statistic : PERCENTILES) {
        long nanos = all.getValueAtPercentile(100 * statistic.fraction());
        values.add(new PairedValue(statistic, operation, (double) nanos, all.getTotalCount(),
            errors(cell, own, rivals, statistic, operation),
            PairedBlocks.burstFraction(histograms(own, operation), nanos)));
      }
    }
    return List.copyOf(values);
  }

  private static Histogram total(List<Block> blocks, String operation) {
    Histogram all = TurnSample.newHistogram();
    histograms(blocks, operation).forEach(all::add);
    return all;
  }

  private static List<PairedError> errors(
      String cell, List<Block> own, Map<String, List<Block>> rivals, PairedStatistic statistic,
      @Nullable String operation) {
    List<PairedError> errors = new ArrayList<>();
    rivals.forEach((rival, other) -> {
      if (operation != null && !operations(other).contains(operation)) {
        return;
      }
      // In a fixed order, so that both cells get the same numbers.
      List<Block> first = cell.compareTo(rival) < 0 ? own : other;
      List<Block> second = cell.compareTo(rival) < 0 ? other : own;
      PairedBlocks pair = operation == null
          ? PairedBlocks.ofRates(first.stream().map(Block::rate).toList(), second.stream().map(Block::rate).toList())
          : PairedBlocks.ofPercentile(histograms(first, operation), histograms(second, operation), statistic.fraction());
      errors.add(new PairedError(rival, pair.logRatioError(), pair.swapProbability()));
    });
    return errors;
  }

  private static List<String> operations(List<Block> blocks) {
    return blocks.stream().flatMap(block -> block.responses.keySet().stream()).distinct().sorted().toList();
  }

  private static List<Histogram> histograms(List<Block> blocks, String operation) {
    return blocks.stream().map(block -> block.responses.getOrDefault(operation, TurnSample.newHistogram())).toList();
  }
}
