package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.client.system.ClusterException;
import org.rumbench.cluster.client.system.ControlClient;
import org.rumbench.cluster.client.system.RemoteCluster;
import org.rumbench.cluster.control.ControlFrame;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.system.MutualTls;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.cluster.net.system.TcpOptions;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.version.Expiry;
import org.rumbench.harness.UserException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `client`: one request to a running cluster.
@Command(name = "client",
    description = "Read, write or administer a cluster of running nodes.",
    footer = {"", "Requests:",
        "  put KEY [VALUE]  without VALUE, reads the value from standard input",
        "  get KEY",
        "  delete KEY",
        "  scan [FROM]      keys and values in key order",
        "  status           the members, their state and the purge fence",
        "  repair           one round of anti-entropy over the whole cluster",
        "  purge            repairs, then lets compaction drop old tombstones",
        "  leave ID         a running node hands over its partitions and exits",
        "  remove ID        declares a stopped node lost, without a replacement",
        "  accept           finishes a move although the corrupt keys that status names could not be copied",
        "  abort            aborts the membership change in progress",
        "", "Exit code: 0; 1 if the request fails or status is not healthy; 2 on invalid input; 5 if get finds no "
            + "value."},
    mixinStandardHelpOptions = true, sortOptions = false)
final class ClientCommand implements Callable<Integer> {
  private static final int NOT_FOUND = 5;
  private static final int SCAN_PAGE = 100;

  @Spec
  @SuppressWarnings("NullAway.Init") // picocli sets it before call
  private CommandSpec spec;

  @Parameters(arity = "1..3", paramLabel = "REQUEST",
      description = "The request and its arguments. Put -- before those that start with a hyphen.")
  private List<String> words = new ArrayList<>();

  @Option(names = {"-c", "--contact"}, paramLabel = "ADDRESSES", required = true,
      description = "Contact points as [HOST:]PORT, separated by commas. One running node is enough.")
  private String contacts = "";

  @Option(names = "--level", paramLabel = "LEVEL",
      description = "Consistency level: one, quorum, all, strong, local-quorum or each-quorum (default: quorum).")
  private String level = "quorum";

  @Option(names = "--ttl", paramLabel = "DURATION", converter = QuantityOptions.Seconds.class,
      description = "Makes the value of a put expire, after so many seconds or such as 14d (default: never).")
  private @Nullable Double ttl;

  @Option(names = "--limit", paramLabel = "N", description = "Most records that a scan prints (default: all).")
  private long limit = Long.MAX_VALUE;

  @Option(names = "--raw", description = "Has get write the exact bytes, without escapes or a newline.")
  private boolean isRaw;

  @Option(names = "--escaped", description = "Reads key and value as scan prints them, with \\xHH for a byte and \\\\ for a backslash.")
  private boolean isEscaped;

  @Option(names = "--wait", paramLabel = "DURATION", converter = QuantityOptions.Seconds.class,
      description = "Has status wait this long for a healthy cluster: all nodes connected, no partitions moving.")
  private double waitSeconds;

  @Option(names = "--tls", paramLabel = "DIR", description = "Uses mutual TLS, with ca.pem, cert.pem and key.pem.")
  private @Nullable Path tls;

  @Override
  public Integer call() throws IOException, InterruptedException {
    String request = words.getFirst().toLowerCase(Locale.ROOT);
    checkArguments(request);
    ConsistencyLevel wanted = level();
    try {
      long ttlMillis = ttl == null ? 0 : Expiry.parseTtlMillis(BigDecimal.valueOf(ttl).stripTrailingZeros().toPlainString());
      List<NodeAddress> addresses = NodeAddress.parseAll(contacts);
      MutualTls credentials = tls == null ? null : MutualTls.load(tls);
      if (request.matches("put|get|delete|scan")) {
        try (RemoteCluster cluster = RemoteCluster.connect(addresses, credentials)) {
          return access(cluster, request, wanted, ttlMillis);
        }
      }
      try (TcpLoop loop = TcpLoop.start("client-loop", TcpOptions.of(credentials))) {
        ControlClient control = new ControlClient(loop);
        if (request.equals("status")) {
          ClusterAdmin status = ClusterAdmin.onceHealthy(control, addresses, (int) Math.ceil(waitSeconds));
          status.printStatus(out());
          return status.isHealthy() ? 0 : 1;
        }
        ClusterAdmin admin = new ClusterAdmin(control, addresses);
        out().println(admin.execute(ControlFrame.Kind.valueOf(request.toUpperCase(Locale.ROOT)),
            words.size() > 1 ? Integer.parseInt(words.get(1)) : Layout.NOBODY, line -> {
              spec.commandLine().getErr().println(line);
              spec.commandLine().getErr().flush();
            }));
        return 0;
      }
    } catch (IllegalArgumentException e) {
      throw new UserException(String.valueOf(e.getMessage())).onOneLine();
    } catch (ClusterException e) {
      throw new UserException(String.valueOf(e.getMessage()), 1).onOneLine();
    }
  }

  private void checkArguments(String request) {
    int count = words.size() - 1;
    String expected = switch (request) {
      case "put" -> count >= 1 && !words.get(1).isEmpty() ? "" : "a key and a value";
      case "get", "delete" -> count == 1 && !words.get(1).isEmpty() ? "" : "one key";
      case "scan" -> count <= 1 && limit > 0 ? "" : "at most one key, and a --limit above 0";
      case "leave", "remove" -> count == 1 && words.get(1).matches("[0-9]{1,9}") ? "" : "the id of a node";
      case "status", "repair", "purge", "accept", "abort" -> count == 0 ? "" : "no argument";
      default -> throw new UserException("unknown request " + request + " (./rumbench help client)").onOneLine();
    };
    if (ttl != null && !request.equals("put")) {
      throw new UserException("only put takes --ttl");
    }
    if (request.equals("put") && count == 1 && (isRaw || limit != Long.MAX_VALUE || waitSeconds != 0)) {
      throw new UserException("put takes no --raw, --limit or --wait; put -- before a value that starts with a hyphen");
    }
    if (!expected.isEmpty()) {
      throw new UserException(request + " takes " + expected + " (./rumbench help client)");
    }
  }

  private ConsistencyLevel level() {
    List<String> names = Stream.of(ConsistencyLevel.values())
        .map(each -> each.name().toLowerCase(Locale.ROOT).replace('_', '-')).toList();
    int index = names.indexOf(level.toLowerCase(Locale.ROOT).replace('_', '-'));
    if (index < 0) {
      throw new UserException("--level " + level + ": one of " + String.join(", ", names));
    }
    return ConsistencyLevel.values()[index];
  }

  private int access(RemoteCluster cluster, String request, ConsistencyLevel wanted, long ttlMillis)
      throws IOException {
    byte[] key = words.size() > 1 ? bytesOf(words.get(1)) : new byte[0];
    switch (request) {
      case "put" -> cluster.put(key, value(cluster.contact().config().limits().maxRecordBytes()), wanted, ttlMillis);
      case "delete" -> cluster.delete(key, wanted);
      case "scan" -> scan(cluster, key, wanted);
      default -> {
        byte[] value =
            cluster.get(key, wanted).orElseThrow(() -> new UserException(escape(key) + ": not found", NOT_FOUND));
        if (isRaw) {
          System.out.writeBytes(value);
        } else {
          out().println(escape(value));
        }
      }
    }
    return System.out.checkError() ? 1 : 0;
  }

  private byte[] value(int maxBytes) throws IOException {
    byte[] value = words.size() > 2 ? bytesOf(words.get(2)) : System.in.readNBytes(maxBytes);
    if (value.length >= maxBytes) {
      throw new UserException("key and value are over cluster.maxRecordBytes, which is " + maxBytes);
    }
    return value;
  }

  /// Each page asks for one record more than it prints, which is where the next one starts.
  private void scan(RemoteCluster cluster, byte[] first, ConsistencyLevel wanted) {
    byte[] from = first;
    for (long left = limit; left > 0 && !System.out.checkError(); left -= SCAN_PAGE) {
      int count = (int) Math.min(left, SCAN_PAGE);
      List<Map.Entry<byte[], byte[]>> page = cluster.scan(from, count + 1, wanted);
      page.stream().limit(count).forEach(each -> out().println(escape(each.getKey()) + "\t" + escape(each.getValue())));
      if (page.size() <= count) {
        return;
      }
      from = page.getLast().getKey();
    }
  }

  private byte[] bytesOf(String word) {
    return isEscaped ? unescape(word) : word.getBytes(UTF_8);
  }

  /// The inverse of [#escape].
  static byte[] unescape(String text) {
    return Pattern.compile("\\\\(\\\\|x\\p{XDigit}{2})?").matcher(new String(text.getBytes(UTF_8), ISO_8859_1)).replaceAll(found -> {
      if (found.group(1) == null) {
        throw new UserException("with --escaped, a backslash is followed by another or by xHH");
      }
      return Matcher.quoteReplacement(found.group(1).length() == 1 ? "\\" : Character.toString(Integer.parseInt(found.group(1), 1, 3, 16)));
    }).getBytes(ISO_8859_1);
  }

  /// UTF-8 as it is, except `\\` for a backslash, and `\xHH` for the bytes of control characters, U+FFFD and invalid
  /// sequences.
  static String escape(byte[] bytes) {
    HexFormat hex = HexFormat.of().withPrefix("\\x");
    CharsetDecoder decoder = UTF_8.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer valid = CharBuffer.allocate(bytes.length);
    StringBuilder text = new StringBuilder();
    while (in.hasRemaining()) {
      boolean isInvalid = decoder.decode(in, valid.clear(), true).isError();
      valid.flip().codePoints().forEach(code -> text.append(Character.isISOControl(code) || code == 0xfffd
          ? hex.formatHex(Character.toString(code).getBytes(UTF_8))
          : Character.toString(code).replace("\\", "\\\\")));
      if (isInvalid) {
        text.append(hex.formatHex(new byte[] {in.get()}));
      }
    }
    return text.toString();
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
