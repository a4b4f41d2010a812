package org.rumbench.testkit.script;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.rumbench.engine.Durability;
import org.rumbench.runtime.RandomStream;

/// Draws a script whose range deletes cover whole tables, or just fail to.
///
/// Each round flushes a stretch of keys, and then deletes this or an earlier stretch. The delete may come in adjoining
/// pieces, spare one key, begin at the first key, or have a version among those of its records. Snapshots open before
/// and after it, and lives end before it is flushed and while its tables are freed. Some rounds add so many narrow
/// range deletes that a miniature tree rewrites tables to purge them.
public final class RangeScript {
  /// The rounds of a script for the model check.
  public static final int MODEL_ROUNDS = 30;

  private static final int KEYS = 200;
  private static final int BATCH = 5;
  private static final int SNAPSHOTS = 2;
  private static final int NARROW_RANGES = 80;

  /// The keys from `first` to before `end`.
  private record Stretch(int first, int end) {}

  private final RandomStream random;
  private final List<Operation> operations = new ArrayList<>();
  private final List<Stretch> stretches = new ArrayList<>();
  private long counter = 1_000;

  private RangeScript(long seed) {
    this.random = new RandomStream(seed);
  }

  /// The script of a seed.
  public static Script of(long seed, int rounds) {
    RangeScript drawing = new RangeScript(seed);
    drawing.plainRound();
    for (int round = 1; round < rounds; round++) {
      drawing.round();
    }
    return new Script(seed, new TreeMap<>(), drawing.operations);
  }

  /// Has every script seek once and drop once, whatever its seed.
  private void plainRound() {
    Stretch stretch = fill();
    operations.add(new Operation.Flush(true));
    operations.add(new Operation.Settle());
    operations.add(new Operation.TakeSnapshot(0));
    write(List.of(new Edit.DeleteRange(key(stretch.first), key(stretch.end), version(0))));
    operations.add(new Operation.Check());
    operations.add(new Operation.ReadSnapshot(0));
    operations.add(new Operation.CloseSnapshot(0));
    operations.add(new Operation.Flush(true));
    operations.add(new Operation.Settle());
  }

  private void round() {
    int slot = random.nextInt(SNAPSHOTS);
    maybe(4, new Operation.TakeSnapshot(slot));
    Stretch filled = fill();
    operations.add(new Operation.Flush(random.nextInt(4) > 0));
    maybe(3, new Operation.TakeSnapshot(slot));
    Stretch doomed = random.nextBoolean() ? filled : stretches.get(random.nextInt(stretches.size()));
    delete(doomed);
    if (random.nextInt(4) == 0) {
      deleteNarrowRanges();
    }
    maybe(6, new Operation.TakeSnapshot((slot + 1) % SNAPSHOTS));
    if (random.nextInt(3) == 0) {
      write(List.of(new Edit.Put(key(within(doomed)), version(random.nextInt(20)), valueBytes(), 0)));
    }
    operations.add(new Operation.Check());
    maybe(4, new Operation.OpenCursor(0, random.nextBoolean()));
    maybe(4, new Operation.Settle());
    maybe(10, new Operation.PowerCut(random.nextLong()));
    operations.add(new Operation.Flush(random.nextBoolean()));
    operations.add(new Operation.Run(random.nextInt(30)));
    maybe(8, random.nextInt(4) == 0 ? new Operation.Kill() : new Operation.PowerCut(random.nextLong()));
    maybe(3, new Operation.Purge((counter - random.nextInt(40)) * 1_000));
    maybe(2, new Operation.Settle());
    operations.add(new Operation.Scan(key(within(doomed)), key(within(doomed) + random.nextInt(40))));
    operations.add(new Operation.ReadCursor(0));
    for (int each = 0; each < SNAPSHOTS; each++) {
      operations.add(new Operation.ReadSnapshot(each));
      maybe(2, new Operation.CloseSnapshot(each));
    }
  }

  private Stretch fill() {
    int first = random.nextInt(KEYS);
    Stretch stretch = new Stretch(first, first + BATCH * (1 + random.nextInt(6)));
    for (int from = first; from < stretch.end; from += BATCH) {
      List<Edit> edits = new ArrayList<>();
      for (int number = from; number < from + BATCH; number++) {
        boolean isDelete = !stretches.isEmpty() && random.nextInt(12) == 0;
        long version = version(random.nextInt(12) == 0 ? random.nextInt(60) : 0);
        edits.add(
            isDelete ? new Edit.Delete(key(number), version) : new Edit.Put(key(number), version, valueBytes(), 0));
      }
      write(edits);
    }
    stretches.add(stretch);
    return stretch;
  }

  private void delete(Stretch stretch) {
    int middle = within(stretch);
    switch (random.nextInt(8)) {
      case 0 -> deleteRange(0, stretch.end, 0);
      case 1 -> deleteRange(stretch.first, stretch.end - 1, 0);
      case 2 -> deleteRange(stretch.first, stretch.end, 2 + random.nextInt(10));
      case 3, 4, 5 -> {
        deleteRange(stretch.first, middle, 0);
        maybe(3, new Operation.Flush(false));
        maybe(4, new Operation.TakeSnapshot(0));
        deleteRange(middle + (random.nextInt(3) == 0 ? 1 : 0), stretch.end, 0);
      }
      default -> deleteRange(stretch.first, stretch.end, 0);
    }
  }

  /// Most lie between two keys, so that records remain for later rounds.
  private void deleteNarrowRanges() {
    List<Edit> edits = new ArrayList<>();
    for (int i = 0; i < NARROW_RANGES; i++) {
      String from = key(random.nextInt(KEYS)) + (random.nextInt(6) == 0 ? "" : "/" + counter);
      edits.add(new Edit.DeleteRange(from, from + "/", version(0)));
    }
    write(edits);
    maybe(2, new Operation.Purge(counter * 1_000));
  }

  private void deleteRange(int first, int end, int lateness) {
    if (first < end) {
      write(List.of(new Edit.DeleteRange(key(first), key(end), version(lateness))));
    }
  }

  private void write(List<Edit> edits) {
    operations.add(new Operation.Write(edits, random.nextInt(4) == 0 ? Durability.SYNCED : Durability.BUFFERED, true));
  }

  private void maybe(int oneIn, Operation operation) {
    if (random.nextInt(oneIn) == 0) {
      operations.add(operation);
    }
  }

  /// A unique version, below those of the last `lateness` records.
  private long version(int lateness) {
    counter++;
    return (counter - lateness) * 1_000 + counter % 1_000;
  }

  private int within(Stretch stretch) {
    return stretch.first + random.nextInt(stretch.end - stretch.first);
  }

  private int valueBytes() {
    return random.nextInt(160);
  }

  private static String key(int number) {
    return "key" + (1_000 + number);
  }
}
