package org.rumbench.harness.plan.store;

import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.TargetKind;
import org.rumbench.harness.plan.engines.ExternalModule;

/// The hosts of `target=processes`, and the command that starts a node on one.
public final class NodeHosts {
  /// Key of the command.
  public static final String LAUNCH = "nodes.launch";
  /// Where a run's configuration describes the hosts.
  public static final String MACHINES = "nodes.machines";

  private static final String NONE = "-";
  /// Nothing that a shell or `ssh` would take for more than a name.
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:-]{0,252}");
  private static final Pattern WORD = Pattern.compile("(?:[^\\s'\"]++|'[^']*+'|\"[^\"]*+\")++");
  private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"([^\"]*)\"");

  private static final Key<String> COMMAND = Key.text(LAUNCH, NONE,
      "command that runs the rumbench launcher for a node, such as 'ssh {host} /opt/rumbench/bin/rumbench', with {host} and {node} "
          + "replaced; only from --set, and never stored; '-': a local JVM")
      .onlyOn(TargetKind::hasNodeProcesses).perRun("run each separately").with(Key.Trait.SWITCH);
  /// The hosts.
  public static final Key<String> HOSTS = launched("nodes.hosts",
      "names or addresses of the nodes' hosts, one for each node, separated by commas or spaces; '-': all on this one");
  /// The directory on each host.
  public static final Key<String> DIRECTORY = launched("nodes.dir",
      "existing directory on each host, in which its node creates one for its files; '-': the temporary directory");
  /// The user's credentials.
  public static final Key<String> TLS = launched("nodes.tls",
      "directory with ca.pem, cert.pem and key.pem, here and on each host; '-': made for each cell if a host is not loopback");
  public static final List<Key<?>> SETTINGS = List.of(COMMAND, HOSTS, DIRECTORY, TLS);

  private NodeHosts() {}

  private static Key<String> launched(String name, String description) {
    return Key.text(name, NONE, description).onlyOn(TargetKind::hasNodeProcesses).perRun("run each separately").with(Key.Trait.SWITCH);
  }

  /// Whether a command of the user's starts the nodes.
  public static boolean isOn(Configuration settings) {
    return settings.target().hasNodeProcesses() && !settings.texts().getOrDefault(LAUNCH, NONE).equals(NONE);
  }

  /// The host of each node.
  public static List<String> of(Configuration settings) {
    int nodes = settings.intOf("cluster.nodes");
    if (HOSTS.in(settings).equals(NONE)) {
      return Collections.nCopies(nodes, "127.0.0.1");
    }
    List<String> hosts = named(settings);
    hosts.forEach(host -> UserException.require(HOST.matcher(host).matches(),
        HOSTS + " has '" + host + "', which is no host name or address; "
            + (host.contains("@") ? "a user name belongs in " + LAUNCH : "write out each name")));
    UserException.require(hosts.size() >= nodes,
        HOSTS + " names " + hosts.size() + " hosts for " + nodes + " nodes; add some, or lower cluster.nodes");
    return hosts.subList(0, nodes);
  }

  private static List<String> named(Configuration settings) {
    return List.of(HOSTS.in(settings).strip().split("[,\\s]+", 0));
  }

  /// For the plan, which a run stores and which therefore names no host; empty if every host is used.
  public static String notice(Configuration settings) {
    int unused = isOn(settings) ? named(settings).size() - settings.intOf("cluster.nodes") : 0;
    return unused > 0 ? "the last " + unused + " of " + HOSTS + " get no node; raise cluster.nodes to use them" : "";
  }

  /// The words of a node's command. Quotes keep spaces in a word; no shell reads them here.
  public static List<String> command(Configuration settings, int node) {
    String text = settings.text(LAUNCH);
    UserException.require(!text.isBlank() && WORD.matcher(text).replaceAll("").isBlank(), LAUNCH + " is empty or lacks a closing quote");
    return WORD.matcher(text).results().map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2")
        .replace("{host}", of(settings).get(node)).replace("{node}", Integer.toString(node))).toList();
  }

  /// Refuses settings that cannot work together, and a command other than the one that the user `typed`.
  public static void check(String design, Configuration settings, @Nullable String typed) {
    UserException.require(settings.text(LAUNCH).equals(NONE) || (typed != null && settings.text(LAUNCH).strip().equals(typed.strip())),
        LAUNCH + " runs a command, so an experiment file cannot set it; give it with --set");
    if (!isOn(settings)) {
      Stream.of(HOSTS, DIRECTORY, TLS).forEach(key -> key.needs(key.in(settings).equals(NONE), "target=processes and " + LAUNCH));
      return;
    }
    var _ = command(settings, 0);
    COMMAND.needs(of(settings).stream().distinct().count() == 1 || settings.text(LAUNCH).matches("(?s).*\\{(host|node)}.*"), "{host} in its command");
    UserException.require(NodeDirectories.roots(settings).isEmpty() && settings.text("data.dir").equals(NONE),
        "with " + LAUNCH + " the nodes' files go to " + DIRECTORY + "; set that instead of data.dir and " + NodeDirectories.KEY);
    UserException.require(ExternalModule.jar(design, settings).isEmpty(),
        "with " + LAUNCH + " a node runs the rocksdbjni of its package; replace it there, and leave out the option library");
  }
}
