package org.rumbench.cluster.membership;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Where a node listens. A simulation gives any name and number a meaning.
///
/// @param host host name or IP literal
/// @param port 0 (chosen by the system) to 65535
public record NodeAddress(String host, int port) {
  private static final Pattern TEXT = Pattern.compile("(?:([\\w.-]{1,253}|\\[[0-9a-f:.]{2,45}]):)?(\\d{1,5})");

  /// Checks the bounds.
  public NodeAddress {
    if (host.isEmpty()) {
      throw new IllegalArgumentException("a node address needs a host");
    }
    if (port < 0 || port > 65535) {
      throw new IllegalArgumentException("port " + port + " is outside 0 to 65535");
    }
  }

  /// Parses `HOST:PORT`, `[IPV6]:PORT`, or a port alone, which means loopback.
  public static NodeAddress parse(String text) {
    Matcher matcher = TEXT.matcher(text.strip().toLowerCase(Locale.ROOT));
    if (!matcher.matches()) {
      throw new IllegalArgumentException("'" + text + "' is not an address; write HOST:PORT, or PORT for 127.0.0.1");
    }
    String host = Objects.requireNonNullElse(matcher.group(1), "127.0.0.1");
    return new NodeAddress(host.replaceAll("[\\[\\]]", ""), Integer.parseInt(matcher.group(2)));
  }

  /// Parses addresses that are separated by commas.
  public static List<NodeAddress> parseAll(String text) {
    return Stream.of(text.split(",", -1)).map(NodeAddress::parse).toList();
  }

  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
