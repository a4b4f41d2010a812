package org.rumbench.cassandra;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.Setting.Kind;

/// The settings that only this target has.
final class CassandraSettings {
  static final String CONTACT_POINTS = "cassandra.contactPoints";
  static final String JMX = "cassandra.jmx";
  static final String JMX_LOGIN = "cassandra.jmxLogin";
  static final String JMX_TLS = "cassandra.jmxTls";
  static final String DRIVER = "cassandra.driverConfig";
  static final String KEYSPACE = "cassandra.keyspace";
  static final String HEAP = "cassandra.heapMiB";
  static final String MEMTABLES = "cassandra.memtableMiB";
  static final String PATIENCE = "cassandra.startSeconds";

  private static final String NONE = "-";
  private static final Pattern OPTION = Pattern.compile("[a-z_]+=[A-Za-z0-9.,+-]+");
  private static final int CQL_PORT = 9042;
  private static final int JMX_PORT = 7199;
  private static final int MOST_PORT = 65_535;

  private CassandraSettings() {}

  static List<Setting> all() {
    return Stream.concat(general().stream(), Arrays.stream(Strategy.values()).map(strategy -> text(strategy.key(), NONE,
        "options of " + strategy.className() + ", NAME=VALUE separated by spaces; '-': its defaults"))).toList();
  }

  private static List<Setting> general() {
    return List.of(
        text(CONTACT_POINTS, NONE, "nodes of a running cluster, HOST or HOST:PORT, separated by commas; '-': start "
            + "cluster.nodes local nodes, which need Java 17"),
        text(JMX, NONE, "JMX addresses of all nodes of a running cluster, HOST or HOST:PORT; '-': none, so bytes and "
            + "space are not measured"),
        text(JMX_LOGIN, NONE, "file with one line: JMX user and password, separated by a space; '-': no login"),
        new Setting(JMX_TLS, Kind.BOOLEAN, "false", List.of(), "connect to the JMX registry over TLS, like nodetool --ssl"),
        text(DRIVER, NONE, "configuration file of the DataStax Java driver, for user, password, TLS and the like; '-': none"),
        text(KEYSPACE, "rumbench", "keyspace that each cell creates and drops; it must not exist"),
        new Setting(HEAP, Kind.POSITIVE, "1024", List.of(), "heap size of each local node"),
        new Setting(MEMTABLES, Kind.COUNT, "0", List.of(), "memtable space of each local node, which flushes at half "
            + "of it; 0: a quarter of the heap"),
        new Setting(PATIENCE, Kind.POSITIVE, "300", List.of(), "start-up timeout of each local node, in seconds"));
  }

  private static Setting text(String key, String value, String description) {
    return new Setting(key, Kind.TEXT, value, List.of(), description);
  }

  /// Whether the cluster runs already.
  static boolean isRunning(Configuration settings) {
    return isSet(settings, CONTACT_POINTS);
  }

  static boolean isSet(Configuration settings, String key) {
    return !settings.text(key).equals(NONE);
  }

  static List<InetSocketAddress> contactPoints(Configuration settings) {
    return addresses(settings, CONTACT_POINTS, CQL_PORT);
  }

  /// Where each node answers JMX. With fewer addresses than nodes their bytes would be too few.
  static List<InetSocketAddress> jmx(Configuration settings) {
    if (!isSet(settings, JMX)) {
      return List.of();
    }
    List<InetSocketAddress> addresses = addresses(settings, JMX, JMX_PORT);
    long different = addresses.stream().distinct().count();
    if (different != addresses.size() || different != settings.longOf("cluster.nodes")) {
      throw new UserException(JMX + " has " + different + " different addresses, but cluster.nodes is "
          + settings.text("cluster.nodes") + "; give each node of the data centre once");
    }
    return addresses;
  }

  /// Refuses a configuration file of the driver that cannot be read. Its text may have a password, so none of it is shown.
  static void checkDriverConfig(Configuration settings) {
    if (!isSet(settings, DRIVER)) {
      return;
    }
    File file = new File(settings.text(DRIVER));
    try {
      Config _ = ConfigFactory.parseFile(file, ConfigParseOptions.defaults().setAllowMissing(false));
    } catch (ConfigException e) {
      boolean hasLine = e.origin() != null && e.origin().lineNumber() > 0;
      throw new UserException(DRIVER + ": " + file + (file.canRead()
          ? (hasLine ? ", line " + e.origin().lineNumber() : "") + " is not a valid driver configuration (HOCON)"
          : " cannot be read"));
    }
  }

  /// User and password for JMX; empty if none is needed.
  static List<String> jmxLogin(Configuration settings) {
    if (!isSet(settings, JMX_LOGIN)) {
      return List.of();
    }
    Path file = Path.of(settings.text(JMX_LOGIN));
    try {
      List<String> words = Arrays.stream(Files.readString(file).strip().split("\\s+", 2)).toList();
      if (words.size() == 2 && words.getLast().lines().count() == 1) {
        return words;
      }
    } catch (IOException e) {
      throw new UserException(JMX_LOGIN + ": " + file + " cannot be read: " + e.getClass().getSimpleName());
    }
    throw new UserException(JMX_LOGIN + ": " + file + " must hold one line with user and password, separated "
        + "by a space");
  }

  private static List<InetSocketAddress> addresses(Configuration settings, String key, int usualPort) {
    return Arrays.stream(settings.text(key).split(",", -1)).map(String::strip).map(each -> address(key, each, usualPort)).toList();
  }

  /// HOST, HOST:PORT, or an IPv6 address, with its port behind brackets.
  private static InetSocketAddress address(String key, String text, int usualPort) {
    int colon = text.lastIndexOf(':');
    boolean hasPort = colon >= 0 && (text.indexOf(':') == colon || text.startsWith("[")) && !text.endsWith("]");
    String host = (hasPort ? text.substring(0, colon) : text).replaceAll("^\\[|]$", "");
    String port = hasPort ? text.substring(colon + 1) : Integer.toString(usualPort);
    if (host.isEmpty() || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > MOST_PORT || port.equals("0")) {
      throw new UserException(key + ": '" + text + "' is neither HOST nor HOST:PORT");
    }
    return InetSocketAddress.createUnresolved(host, Integer.parseInt(port));
  }

  /// The compaction of a table, as a map of CQL.
  static String compaction(Strategy strategy, Configuration settings) {
    StringBuilder map = new StringBuilder("{'class': '").append(strategy.className()).append('\'');
    if (isSet(settings, strategy.key())) {
      for (String option : settings.text(strategy.key()).strip().split("\\s+", 0)) {
        if (!OPTION.matcher(option).matches()) {
          throw new UserException(strategy.key() + ": '" + option + "' is not NAME=VALUE, such as sstable_size_in_mb=160");
        }
        String[] parts = option.split("=", 2);
        map.append(", '").append(parts[0]).append("': '").append(parts[1]).append('\'');
      }
    }
    return map.append('}').toString();
  }

  /// The keyspace, which CQL takes without quotes.
  static String keyspace(Configuration settings) {
    String name = settings.text(KEYSPACE);
    if (!name.matches("[a-z][a-z0-9_]{0,47}")) {
      throw new UserException(KEYSPACE + " is '" + name + "', but must be lower-case letters, digits and _, at most 48");
    }
    return name;
  }
}
