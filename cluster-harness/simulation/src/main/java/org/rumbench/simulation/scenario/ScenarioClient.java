package org.rumbench.simulation.scenario;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.history.Operation;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.PageReader;
import org.rumbench.cluster.net.Network;
import org.rumbench.cluster.version.Dot;
import org.rumbench.cluster.version.VectorClock;
import org.rumbench.engine.Capability;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.RandomStream;
import org.rumbench.simulation.SimCluster;

/// One client of a run: the real [ClusterClient] under a random load, which reports every outcome to a listener as an
/// [Operation]. Everything happens on its own loop.
///
/// Besides the shared keys it writes cold keys of its own, which nobody reads during the load, so that neither later
/// writes nor read repair can hide a loss. Most are written once; some are overwritten or deleted once more.
final class ScenarioClient {
  /// The outcome of a write whose client was killed.
  static final String KILLED = "client killed";
  /// The outcome of a [#probe] that succeeded; the others are not recorded.
  static final String PROBED = "ok at a fixed coordinator";

  private static final long FIRST_PAUSE_NANOS = 1_000_000;
  /// Clients that move on leave one key each time this much time has passed, and use this many at a time.
  private static final long MOVE_NANOS = 64_000_000;
  private static final int KEYS_AT_A_TIME = 8;
  private static final int MOST_SCANNED = 64;
  private static final long COLD_INTERVAL_NANOS = 64_000_000;
  private static final int SLOWDOWN = 4;
  private static final int PROBES = 48;
  private static final long PROBE_INTERVAL_NANOS = 10_000_000;

  private final int id;
  private final SimCluster cluster;
  private final Scenario scenario;
  private final Consumer<Operation> history;
  private final SiblingCheck siblings;
  /// What the client has read last of each key, where keys can have siblings.
  private final Map<String, Sight> sights = new HashMap<>();
  private final RandomStream contexts;
  private final Environment environment;
  private final RandomStream random;
  private final List<String> keys;
  private @Nullable ClusterClient client;
  private boolean isStopping;
  private int active;
  private int writes;
  private long begun;
  private final List<Slot> slots = new ArrayList<>();
  private final List<String> writtenOnce = new ArrayList<>();
  private long nextColdNanos;
  private int pauseFactor = 1;

  /// A client on the host `owner`. No other client has its `id`, nor had an earlier one on that host.
  ScenarioClient(int id, String owner, SimCluster cluster, Scenario scenario, List<String> keys,
      Consumer<Operation> history, SiblingCheck siblings) {
    this.id = id;
    this.cluster = cluster;
    this.scenario = scenario;
    this.keys = keys;
    this.history = history;
    this.siblings = siblings;
    environment = cluster.runtime().environment(owner);
    random = environment.entropy().stream("operations");
    contexts = environment.entropy().stream("contexts");
    Network network = cluster.network().endpoint(owner);
    environment.scheduler().execute(() -> {
      client =
          new ClusterClient(cluster.spec().config(), cluster.view(), environment, network, scenario.isOneTag() ? 0 : id);
      if (scenario.options().deployment().readsLocally()) {
        client.setDataCentre(scenario.options().deployment().siteOf(FaultPlayer.idOf(owner)).dataCentre());
      }
    });
  }

  private ClusterClient client() {
    ClusterClient begun = client;
    if (begun == null) {
      throw new IllegalStateException("client " + id + " has not begun");
    }
    return begun;
  }

  boolean isConnected() {
    return client != null && client().isConnected();
  }

  /// Whether it has nothing in flight and will send nothing more.
  boolean isIdle() {
    return active == 0;
  }

  /// Begins the drawn load, until [#stop].
  void begin() {
    isStopping = false;
    for (int i = 0; i < scenario.load().inFlight(); i++) {
      active++;
      Slot slot = new Slot();
      slots.add(slot);
      environment.scheduler().schedule(random.nextLong(FIRST_PAUSE_NANOS), () -> nextDrawn(slot));
    }
  }

  /// Sends gets to fixed coordinators for a while, without waiting for the answers. The ordinary load would fail over
  /// from a coordinator with an outdated view, or be blocked by it, before that could answer wrongly.
  void probe() {
    for (int i = 0; i < PROBES && !isStopping; i++) {
      environment.scheduler().schedule(i * PROBE_INTERVAL_NANOS, () -> {
        Slot slot = new Slot();
        slot.coordinatorId = random.nextInt(cluster.idBound());
        slot.submit(Operation.Kind.GET, scenario.load().movesOn() ? nearbyKey() : popularKey(), 0, () -> {});
      });
    }
  }

  /// Goes on at a fraction of its rate.
  void slowDown() {
    pauseFactor = SLOWDOWN;
  }

  /// Its process was killed: nobody will learn the outcome of the writes in flight.
  void onKilled() {
    active = 0;
    slots.forEach(Slot::abandon);
  }

  long retries() {
    return client == null ? 0 : client().metrics().resent();
  }

  /// Sends nothing more; what is in flight still ends.
  void stop() {
    isStopping = true;
  }

  /// Gets or puts each of `wanted` at all its replicas, one after the other.
  void visitAll(Operation.Kind kind, Queue<String> wanted) {
    active++;
    Slot slot = new Slot();
    environment.scheduler().execute(() -> nextOf(slot, kind, wanted));
  }

  private void nextOf(Slot slot, Operation.Kind kind, Queue<String> wanted) {
    String key = wanted.poll();
    if (key == null) {
      active--;
      return;
    }
    slot.submit(kind, key, scenario.replicas(), () -> nextOf(slot, kind, wanted));
  }

  private void nextDrawn(Slot slot) {
    Scenario.Load load = scenario.load();
    if (load.operations() > 0 ? begun++ >= load.operations() : isStopping) {
      active--;
      return;
    }
    String key = load.movesOn() ? nearbyKey() : popularKey();
    int drawn = random.nextInt(100);
    int deletes = load.getPercent() + load.deletePercent();
    Operation.Kind kind = drawn < load.getPercent() ? Operation.Kind.GET
        : drawn < deletes ? Operation.Kind.DELETE
        : drawn < deletes + load.scanPercent() ? Operation.Kind.SCAN : Operation.Kind.PUT;
    long pauseNanos = (long) (1_000L * pauseFactor * load.pauseMicros() * random.nextExponential());
    Runnable next = () -> environment.scheduler().schedule(pauseNanos, () -> nextDrawn(slot));
    if (kind == Operation.Kind.PUT && cluster.runtime().nanos() >= nextColdNanos && random.nextBoolean()) {
      nextColdNanos = cluster.runtime().nanos() + pauseFactor * COLD_INTERVAL_NANOS;
      writeCold(slot, next);
    } else if (scenario.options().purge() != null && kind != Operation.Kind.SCAN && random.nextInt(4) == 0) {
      // Gets go on for a while after the last write of a key.
      int age = random.nextInt(kind == Operation.Kind.GET ? 8 * KEYS_AT_A_TIME : KEYS_AT_A_TIME);
      slot.submit(kind, TtlCheck.KEY_PREFIX + Math.abs(cluster.runtime().nanos() / MOVE_NANOS - age), 0, next);
    } else {
      // A write that all replicas acknowledged must survive on each, so the others cannot hide its loss.
      boolean isForAll = load.operations() > 0 && kind == Operation.Kind.PUT && random.nextInt(4) == 0;
      slot.submit(kind, key, isForAll ? scenario.replicas() : 0, next);
    }
  }

  /// Cold keys sort before the shared ones, so no scan reaches them.
  private void writeCold(Slot slot, Runnable next) {
    if (writtenOnce.isEmpty() || random.nextInt(4) > 0) {
      writtenOnce.add("cold-" + id + "-" + writes);
      slot.submit(Operation.Kind.PUT, writtenOnce.getLast(), 0, next);
    } else {
      String key = writtenOnce.remove(random.nextInt(writtenOnce.size()));
      slot.submit(random.nextBoolean() ? Operation.Kind.PUT : Operation.Kind.DELETE, key, 0, next);
    }
  }

  /// Half of the operations use a few keys, so that clients meet.
  private String popularKey() {
    return keys.get((int) (keys.size() * Math.pow(random.nextDouble(), 2)));
  }

  /// All clients use the same keys at the same time, so that they meet.
  private String nearbyKey() {
    long place = cluster.runtime().nanos() / MOVE_NANOS + random.nextInt(KEYS_AT_A_TIME);
    return keys.get((int) (place % keys.size()));
  }

  /// What a get has returned of a key with siblings.
  private record Sight(VectorClock context, Map<String, List<Dot>> names) {
    static final Sight NOTHING = new Sight(VectorClock.NONE, Map.of());
  }

  /// One operation in flight.
  private final class Slot {
    private final ClientOperation request = new ClientOperation();
    private final UnsafeBuffer keyBytes = new UnsafeBuffer(new byte[0]);
    private final UnsafeBuffer valueBytes = new UnsafeBuffer(new byte[0]);

    private Sight seen = Sight.NOTHING;

    /// The write in flight, as it is recorded if the client dies.
    private @Nullable Operation unanswered;
    private int coordinatorId = -1;

    void abandon() {
      if (unanswered != null) {
        record(unanswered);
      }
    }

    void submit(Operation.Kind kind, String key, int quorum, Runnable next) {
      keyBytes.wrap(key.getBytes(StandardCharsets.US_ASCII));
      boolean mayExpire = key.startsWith(TtlCheck.KEY_PREFIX)
          && cluster.spec().replica().factory().capabilities().contains(Capability.EXPIRY);
      long ttlMillis = mayExpire && random.nextInt(4) > 0 ? 64L << random.nextInt(12) : 0;
      String value = kind == Operation.Kind.PUT
          ? "c" + id + "-" + ++writes + (ttlMillis == 0 ? "" : TtlCheck.TTL_MARK + ttlMillis)
          : Operation.ABSENT;
      int count = kind == Operation.Kind.SCAN ? 1 + random.nextInt(Math.min(keys.size(), MOST_SCANNED)) : 0;
      switch (kind) {
        case GET -> request.get(keyBytes, 0, keyBytes.capacity());
        case DELETE -> request.delete(keyBytes, 0, keyBytes.capacity());
        case SCAN -> request.scan(keyBytes, 0, keyBytes.capacity(), count);
        case PUT -> {
          // Siblings pile up, and each write writes all of them.
          int length = scenario.versionMode().hasSiblings() ? 0 : scenario.load().valueBytes();
          valueBytes.wrap(UniqueValue.bytes(value, length));
          request.put(keyBytes, 0, keyBytes.capacity(), valueBytes, 0, valueBytes.capacity()).ttlMillis(ttlMillis);
        }
      }
      if (scenario.versionMode().hasSiblings()) {
        // Now and then a client writes as if it had read nothing.
        seen = contexts.nextInt(8) == 0 ? Sight.NOTHING : sights.getOrDefault(key, Sight.NOTHING);
        request.after(seen.context);
      }
      long beginNanos = cluster.runtime().nanos();
      boolean isWrite = kind == Operation.Kind.PUT || kind == Operation.Kind.DELETE;
      if (scenario.isStrong() && quorum == 0) {
        request.at(ConsistencyLevel.STRONG);
      } else if (scenario.options().deployment().readsLocally() && quorum == 0) {
        request.at(isWrite ? ConsistencyLevel.EACH_QUORUM : ConsistencyLevel.LOCAL_QUORUM);
      }
      if (isWrite) {
        long endNanos = beginNanos + scenario.timeoutMillis() * 1_250_000L;
        unanswered = new Operation(
            id, kind, key, value, beginNanos, endNanos, Operation.Fate.UNKNOWN, scenario.writeQuorum(), 0, KILLED);
      }
      client().submit(request.quorum(quorum).via(coordinatorId), ended -> {
        unanswered = null;
        if (kind == Operation.Kind.SCAN && ended.outcome() == Outcome.OK) {
          tellScan(key, count, beginNanos);
        } else if (coordinatorId < 0 || ended.outcome() == Outcome.OK) {
          boolean isGet = kind == Operation.Kind.GET && ended.isFound();
          String found = isGet
              ? UniqueValue.read(ended.valueBuffer(), ended.valueOffset(), ended.valueLength())
              : value;
          tell(kind, key, found, beginNanos, quorum, ended.version());
        }
        next.run();
      });
    }

    private void tell(Operation.Kind kind, String key, String value, long beginNanos, int quorum, long version) {
      boolean isWrite = kind == Operation.Kind.PUT || kind == Operation.Kind.DELETE;
      Operation.Fate fate = request.outcome() == Outcome.OK ? Operation.Fate.DONE
          : request.isIndeterminate() ? Operation.Fate.UNKNOWN : Operation.Fate.FAILED;
      int usual = isWrite ? scenario.writeQuorum() : scenario.readQuorum();
      String outcome = coordinatorId >= 0 ? PROBED
          : fate == Operation.Fate.DONE ? "ok"
          : request.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' ')
          + (request.text().isEmpty() ? "" : " (" + request.text() + ")");
      Operation operation = new Operation(id, kind, key, value, beginNanos, cluster.runtime().nanos(), fate,
          quorum == 0 ? usual : quorum, version, outcome);
      record(operation);
    }

    private void record(Operation operation) {
      history.accept(operation);
      if (scenario.versionMode().hasSiblings() && operation.kind() != Operation.Kind.SCAN) {
        tellSiblings(operation);
      }
    }

    private void tellSiblings(Operation operation) {
      if (operation.isWrite()) {
        String name = operation.kind() == Operation.Kind.PUT
            ? operation.value()
            : UniqueValue.nameOfDelete(operation.version(), request.nonce());
        siblings.wrote(new SiblingCheck.Write(operation, name, seen.names));
      } else if (operation.isDone()) {
        Map<String, List<Dot>> names = new HashMap<>();
        request.siblings().forEach(sibling -> names.put(UniqueValue.nameOf(sibling), sibling.dots()));
        siblings.read(new SiblingCheck.Read(operation, names, request.context()));
        sights.put(operation.key(), new Sight(request.context(), names));
      }
    }

    /// Reports for every key in the range its value, or that it has none. The range ends with the last record if there
    /// may be more.
    private void tellScan(String from, int count, long beginNanos) {
      Map<String, String> found = new HashMap<>();
      String last = from;
      PageReader records = request.records();
      while (records.next()) {
        last = records.buffer().getStringWithoutLengthAscii(records.keyOffset(), records.keyLength());
        found.put(last, UniqueValue.read(records.buffer(), records.valueOffset(), records.valueLength()));
      }
      for (String key : keys) {
        boolean isCovered = key.compareTo(from) >= 0 && (found.size() < count || key.compareTo(last) <= 0);
        if (isCovered) {
          tell(Operation.Kind.SCAN, key, found.getOrDefault(key, Operation.ABSENT), beginNanos, 0, 0);
        }
      }
    }
  }
}
