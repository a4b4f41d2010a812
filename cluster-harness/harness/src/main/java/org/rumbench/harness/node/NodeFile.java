package org.rumbench.harness.node;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.harness.plan.catalogue.NodeSettings;

/// The contents of `node.properties`: all that a node needs to restart.
///
/// @param member     its id, address and site
/// @param seeds      through which it joins or has joined; empty for a founder
/// @param replacedId the member that it replaces, or [Layout#NOBODY]
/// @param tls        its TLS directory; empty for none
/// @param expected   the subdirectories that had files when it last began to serve; empty until it has served
/// @param settings   its settings
record NodeFile(
    Member member, List<NodeAddress> seeds, int replacedId, String tls, List<String> expected, NodeSettings settings) {
  private static final String FORMAT = "1";
  private static final String SETTING = "set.";

  boolean hasServed() {
    return !expected.isEmpty();
  }

  NodeFile expecting(List<String> directories) {
    return new NodeFile(member, seeds, replacedId, tls, directories, settings);
  }

  static String textOf(List<NodeAddress> addresses) {
    return addresses.stream().map(NodeAddress::toString).collect(Collectors.joining(","));
  }

  String encode() throws IOException {
    Properties file = new Properties();
    Map.of("format", FORMAT, "id", member.id(), "listen", member.address(), "rack", member.rack(),
            "datacenter", member.dataCentre(), "weight", member.weight(), "seeds", textOf(seeds),
            "replaces", replacedId, "tls", tls, "expects", String.join(",", expected))
        .forEach((key, value) -> file.setProperty(key, value.toString()));
    settings.texts().forEach((key, text) -> file.setProperty(SETTING + key, text));
    StringWriter text = new StringWriter();
    file.store(text, "Written by rumbench node. Change settings with --set, not here.");
    return text.toString();
  }

  /// Throws [IllegalArgumentException] if the text is not such a file.
  static NodeFile decode(String text) throws IOException {
    Properties file = new Properties();
    file.load(new StringReader(text));
    UnaryOperator<String> field = key -> Optional.ofNullable(file.getProperty(key))
        .orElseThrow(() -> new IllegalArgumentException(key + " is missing"));
    if (!field.apply("format").equals(FORMAT)) {
      throw new IllegalArgumentException("format " + field.apply("format") + " needs a newer release");
    }
    SortedMap<String, String> settings = new TreeMap<>();
    file.stringPropertyNames().stream().filter(key -> key.startsWith(SETTING))
        .forEach(key -> settings.put(key.substring(SETTING.length()), field.apply(key)));
    return new NodeFile(
        new Member(Integer.parseInt(field.apply("id")), NodeAddress.parse(field.apply("listen")), field.apply("rack"),
            field.apply("datacenter"), Double.parseDouble(field.apply("weight"))),
        items(field.apply("seeds")).stream().map(NodeAddress::parse).toList(),
        Integer.parseInt(field.apply("replaces")), field.apply("tls"), items(field.apply("expects")),
        new NodeSettings(settings));
  }

  private static List<String> items(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
  }
}
