package org.rumbench.cluster.node;

import java.util.ArrayDeque;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.coordinator.ClientSink;
import org.rumbench.cluster.coordinator.Coordinator;
import org.rumbench.cluster.message.ClientAnswer;
import org.rumbench.cluster.message.ClientPage;
import org.rumbench.cluster.message.ClientRead;
import org.rumbench.cluster.message.ClientScan;
import org.rumbench.cluster.message.Message;
import org.rumbench.cluster.message.MessageReader;
import org.rumbench.cluster.message.MessageWriter;
import org.rumbench.cluster.net.Connection;
import org.rumbench.runtime.Environment;

/// Backpressure on the gets and scans of a node's clients, by the bytes of their answers. Belongs to the node's loop.
///
/// A request begins while the expected answers of all running requests, and the bytes queued on its own connection,
/// fit the window. Otherwise it waits behind its client's earlier ones, and is shed if that takes most of its timeout.
/// So a client that does not read delays only itself.
final class ReadWindow {
  private static final long WINDOW_BYTES = Connection.CONGESTED_BYTES;
  /// Connections do not report that they have drained, so waiting requests are checked at this interval.
  private static final long POLL_NANOS = 1_000_000;
  /// However short recent records were, a request counts as one part in this many of its longest possible answer. That
  /// bounds a sudden burst of long ones.
  private static final int MIN_GET_DIVISOR = 64;
  private static final int MIN_SCAN_DIVISOR = 8;
  /// The weight of one answer in the mean.
  private static final double MEAN_WEIGHT = 1.0 / 16;
  private static final String REASON = "the node has " + (WINDOW_BYTES >> 20) + " MiB of answers under way";

  private final Coordinator coordinator;
  private final Environment environment;
  private final ClusterConfig.Limits limits;
  private final MessageWriter writer = new MessageWriter();
  private final MessageReader reader = new MessageReader();
  /// The clients with waiting requests, which take turns.
  private final ArrayDeque<Client> backlogged = new ArrayDeque<>();
  private long runningGets;
  private long runningScanBytes;
  /// The moving means of the records in answers. Scans have their own, or short gets would admit too many large scans.
  private double getRecordBytes;
  private double scanRecordBytes;
  /// Whether a client waits for the share of others, so that no new request may pass it.
  private boolean isContended;
  private boolean isPollDue;

  private record Waiting(UnsafeBuffer request, long sinceNanos, int budgetMillis) {
    int heapBytes() {
      return request.capacity() + 128;
    }
  }

  ReadWindow(Coordinator coordinator, Environment environment, ClusterConfig.Limits limits) {
    this.coordinator = coordinator;
    this.environment = environment;
    this.limits = limits;
    this.getRecordBytes = limits.maxRecordBytes();
    this.scanRecordBytes = limits.maxRecordBytes();
  }

  /// Takes a [ClientRead] or a [ClientScan], which need be valid only during the call.
  void submit(Link link, Message request, int budgetMillis) {
    Client client = link.reads;
    if (client == null) {
      client = new Client(link);
      link.reads = client;
    }
    if (client.waiting.isEmpty() && !isContended && hasRoom(link)) {
      begin(client, request, budgetMillis);
    } else if (client.waitingBytes >= WINDOW_BYTES / 4) {
      coordinator.shed(request, link, REASON);
    } else {
      if (client.waiting.isEmpty()) {
        backlogged.add(client);
      }
      int budget = Math.min(budgetMillis, limits.requestTimeoutMillis());
      client.add(new Waiting(encode(request), environment.clock().nanos(), budget));
      isContended |= client.keepsUp();
      schedulePoll();
    }
  }

  private boolean hasRoom(Link link) {
    double getBytes = Math.max(getRecordBytes, (double) limits.maxRecordBytes() / MIN_GET_DIVISOR);
    return runningGets * getBytes + runningScanBytes + link.connection().queuedBytes() < WINDOW_BYTES;
  }

  private void begin(Client client, Message request, int budgetMillis) {
    if (request instanceof ClientRead get) {
      get.budgetMillis = budgetMillis;
      runningGets++;
      coordinator.read(get, client);
    } else if (request instanceof ClientScan scan) {
      scan.budgetMillis = budgetMillis;
      long longestBytes = Math.min((long) scan.count * limits.maxRecordBytes(), Coordinator.PAGE_BYTES);
      long expectedBytes =
          (long) Math.min(scan.count * scanRecordBytes, Math.max(Coordinator.PAGE_BYTES, scanRecordBytes));
      long pageBytes = Math.max(expectedBytes, longestBytes / MIN_SCAN_DIVISOR);
      runningScanBytes += pageBytes;
      coordinator.scan(scan, new Scan(client.link, pageBytes));
    }
  }

  private static double nextMean(double meanBytes, int records, int lengthBytes) {
    return records > 0 && lengthBytes > 0
        ? meanBytes + MEAN_WEIGHT * ((double) lengthBytes / records - meanBytes)
        : meanBytes;
  }

  private void schedulePoll() {
    if (!isPollDue && !backlogged.isEmpty()) {
      isPollDue = true;
      environment.scheduler().schedule(POLL_NANOS, this::poll);
    }
  }

  private void poll() {
    isPollDue = false;
    int blocked = 0;
    while (blocked < backlogged.size()) {
      Client client = backlogged.remove();
      blocked = advance(client) ? 0 : blocked + 1;
      if (!client.waiting.isEmpty()) {
        backlogged.add(client);
      }
    }
    isContended = backlogged.stream().anyMatch(Client::keepsUp);
    schedulePoll();
  }

  /// Begins, sheds or drops a client's oldest waiting request. Returns false if it has to wait longer.
  private boolean advance(Client client) {
    if (!client.link.connection().isOpen()) {
      client.waiting.clear();
      return true;
    }
    Waiting first = client.waiting.element();
    long waitedMillis = (environment.clock().nanos() - first.sinceNanos) / 1_000_000;
    if (waitedMillis > first.budgetMillis * 3L / 4) {
      coordinator.shed(decode(client.remove()), client.link, REASON);
    } else if (hasRoom(client.link)) {
      begin(client, decode(client.remove()), first.budgetMillis - (int) waitedMillis);
    } else {
      return false;
    }
    return true;
  }

  private UnsafeBuffer encode(Message request) {
    UnsafeBuffer bytes = new UnsafeBuffer(new byte[request.boundBytes()]);
    bytes.wrap(bytes, 0, writer.write(request, bytes, 0));
    return bytes;
  }

  private Message decode(Waiting waiting) {
    return Objects.requireNonNull(reader.read(waiting.request, 0, waiting.request.capacity()));
  }

  /// One client's waiting requests, and the way of its gets' answers.
  final class Client implements ClientSink {
    private final Link link;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>(0);
    private long waitingBytes;

    private Client(Link link) {
      this.link = link;
    }

    private boolean keepsUp() {
      return link.connection().queuedBytes() < WINDOW_BYTES / 2;
    }

    private void add(Waiting request) {
      waiting.add(request);
      waitingBytes += request.heapBytes();
    }

    private Waiting remove() {
      waitingBytes -= waiting.element().heapBytes();
      return waiting.remove();
    }

    @Override
    public void onAnswer(ClientAnswer message) {
      runningGets--;
      getRecordBytes = nextMean(getRecordBytes, 1, message.value.length());
      link.onAnswer(message);
    }

    @Override
    public void onPage(ClientPage message) {
      throw new IllegalStateException("a get has no page");
    }
  }

  /// The way of a scan's page.
  private final class Scan implements ClientSink {
    private final Link link;
    private final long pageBytes;

    Scan(Link link, long pageBytes) {
      this.link = link;
      this.pageBytes = pageBytes;
    }

    @Override
    public void onAnswer(ClientAnswer message) {
      throw new IllegalStateException("a scan is answered by a page");
    }

    @Override
    public void onPage(ClientPage message) {
      runningScanBytes -= pageBytes;
      scanRecordBytes = nextMean(scanRecordBytes, message.recordCount, message.records.length());
      link.onPage(message);
    }
  }
}
