package org.rumbench.harness.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.ring.Replication;
import org.rumbench.cluster.ring.TextbookPlacement;
import org.rumbench.harness.UserException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `ring`: balance and movement of the placement for any set of nodes.
@Command(name = "ring",
    description = "Show how evenly nodes share the data and how much a join or leave moves, beside random tokens and "
        + "hash modulo n.",
    footer = {"", "A GROUP is COUNT[@[DATACENTER/]RACK][:WEIGHT], as in: ring 2@a 2@b 1@c:2 --join 1@a"},
    mixinStandardHelpOptions = true, sortOptions = false)
final class RingCommand implements Callable<Integer> {
  private static final int MAX_NODES = 256;
  private static final int MAX_PARTITIONS = 16_384;
  private static final int MAX_REPLICAS = 16;
  private static final int MAX_CHANGES = 16;
  private static final Pattern GROUP =
      Pattern.compile("([1-9][0-9]{0,8})(?:@(?:([\\w.-]+)/)?([\\w.-]+))?(?::([0-9]*\\.?[0-9]+))?");
  private static final Pattern CENTRE_REPLICAS = Pattern.compile("([\\w.-]+)[=:]([0-9]{1,4})");

  @Spec
  @SuppressWarnings("NullAway.Init") // picocli sets it before call
  private CommandSpec spec;

  @Parameters(paramLabel = "GROUP", defaultValue = "5", description = "The nodes, numbered from 0 (default: 5).")
  private List<String> groups = new ArrayList<>();

  @Option(names = "--replicas", paramLabel = "N|DC=N,...",
      description = "Replication factor, in total or per data centre (default: 3).")
  private String replicas = "3";

  @Option(names = "--virtual-nodes", paramLabel = "V", defaultValue = "64",
      description = "Partitions, or random tokens, per initial node (default: ${DEFAULT-VALUE}).")
  private int virtualNodes;

  @Option(names = "--join", paramLabel = "GROUP",
      description = "Nodes that join, one at a time; without --join and --leave, one like the last node.")
  private List<String> joins = new ArrayList<>();

  @Option(names = "--leave", paramLabel = "ID", split = ",", description = "Nodes that leave after the joins.")
  private List<Integer> leaves = new ArrayList<>();

  @Option(names = "--seed", paramLabel = "S", defaultValue = "1",
      description = "Seed of the random tokens (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Override
  public Integer call() {
    try {
      spec.commandLine().getOut().print(report());
    } catch (IllegalArgumentException e) {
      throw new UserException("ring: " + e.getMessage()).onOneLine();
    }
    spec.commandLine().getOut().flush();
    return 0;
  }

  private String report() {
    List<Member> members = members(groups, 0);
    List<Member> newcomers = members(joins, members.size());
    if (joins.isEmpty() && leaves.isEmpty()) {
      Member last = members.getLast();
      newcomers.add(new Member(members.size(), last.address(), last.rack(), last.dataCentre(), last.weight()));
    }
    Replication replication = replication();
    int maxReplicas = Math.min(MAX_REPLICAS, members.size());
    require(replication.replicas() <= maxReplicas,
        "--replicas " + replicas + ": at most " + maxReplicas + " are possible with " + members.size() + " nodes");
    require(virtualNodes >= 1 && virtualNodes <= MAX_PARTITIONS / members.size(),
        "--virtual-nodes " + virtualNodes + ": 1 to " + MAX_PARTITIONS / members.size() + " are possible");
    require(newcomers.size() + leaves.size() <= MAX_CHANGES, "at most " + MAX_CHANGES + " nodes can join and leave");
    double tokensPerWeight = virtualNodes
        / Stream.concat(members.stream(), newcomers.stream()).mapToDouble(Member::weight).average().orElseThrow();
    RingReport report = new RingReport(members, virtualNodes, replication,
        nodes -> TextbookPlacement.randomTokens(nodes, tokensPerWeight, replication.replicas(), seed));
    newcomers.forEach(report::join);
    leaves.forEach(report::leave);
    return report.text();
  }

  private static List<Member> members(List<String> groups, int firstId) {
    List<Member> members = new ArrayList<>();
    for (String text : groups) {
      Matcher group = GROUP.matcher(text.toLowerCase(Locale.ROOT));
      require(group.matches(), "'" + text + "' is not COUNT[@[DATACENTER/]RACK][:WEIGHT], such as 5 or 2@east/a:1.5");
      for (int left = Integer.parseInt(group.group(1)); left > 0; left--) {
        Member plain = Member.of(firstId + members.size(), new NodeAddress("unused", 0));
        require(plain.id() < MAX_NODES, "at most " + MAX_NODES + " nodes are possible");
        members.add(new Member(plain.id(), plain.address(), Objects.requireNonNullElse(group.group(3), plain.rack()),
            Objects.requireNonNullElse(group.group(2), plain.dataCentre()),
            Double.parseDouble(Objects.requireNonNullElse(group.group(4), "1"))));
      }
    }
    return members;
  }

  private Replication replication() {
    if (replicas.matches("[0-9]{1,4}")) {
      return Replication.of(Integer.parseInt(replicas));
    }
    Map<String, Integer> counts = new TreeMap<>();
    for (String text : replicas.toLowerCase(Locale.ROOT).split(",", -1)) {
      Matcher count = CENTRE_REPLICAS.matcher(text.strip());
      require(count.matches() && counts.put(count.group(1), Integer.valueOf(count.group(2))) == null,
          "--replicas " + replicas + ": give a number, or one per data centre, as in east=3,west=2");
    }
    return Replication.of(counts);
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
