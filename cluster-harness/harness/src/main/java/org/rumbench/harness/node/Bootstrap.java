package org.rumbench.harness.node;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.rumbench.cluster.client.system.ControlClient;
import org.rumbench.cluster.control.NodeReport;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.membership.Site;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.cluster.topology.ChangeRequest;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Transitions;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.NodeSettings;
import org.rumbench.harness.plan.TopologySettings;

/// Decides who a node is, from its command line, its directory and the running members, and reserves its address.
/// It writes nothing.
final class Bootstrap {
  private final NodeOptions options;
  private final TcpLoop loop;
  private final String tls;
  private final ControlClient control;
  private final Map<String, String> given;

  Bootstrap(NodeOptions options, TcpLoop loop, String tls) {
    this.options = options;
    this.loop = loop;
    this.tls = tls;
    this.control = new ControlClient(loop);
    this.given = new TreeMap<>(options.settings());
    if (!options.founders().isEmpty()) {
      given.put(NodeSettings.FOUNDERS, NodeFile.textOf(options.founders()));
    }
  }

  /// A restart, which may repeat the options of the first start.
  NodeFile restart(NodeFile stored) {
    Member member = stored.member();
    String owner = options.directory() + " belongs to node " + member.id() + " at " + member.address();
    NodeSettings settings = stored.settings().with(given);
    stored.settings().checkSameDirectory(settings, options.directory().toString());
    NodeAddress listen = Objects.requireNonNullElse(options.listen(), member.address());
    boolean isOtherFounder = !options.founders().isEmpty() && options.founders().indexOf(listen) != member.id();
    boolean isOtherJoin = !options.seeds().isEmpty() && (stored.seeds().isEmpty()
        || options.replacedId() != stored.replacedId() || !options.site().apply(Site.of(member)).equals(Site.of(member)));
    if (isOtherFounder || isOtherJoin) {
      throw new UserException(owner + "; restart it without --new and --join, or give a new directory");
    }
    control.describeAll(options.seeds()).forEach((address, seed) -> {
      if (!new NodeSettings(seed.settings()).founders().equals(settings.founders())) {
        throw new UserException(owner + ", of another cluster than " + address + "; give a new directory");
      }
    });
    return new NodeFile(Site.of(member).member(member.id(), loop.reserve(listen)),
        options.seeds().isEmpty() ? stored.seeds() : options.seeds(), stored.replacedId(), tls, stored.expected(),
        settings);
  }

  /// The first start, on an empty directory.
  NodeFile create() {
    if (options.founders().isEmpty() && options.seeds().isEmpty()) {
      throw new UserException(options.directory() + " is empty; check the path, or add --new to create a cluster, "
          + "--join to join one, or --join and --replace for a node that lost its data");
    }
    NodeAddress listen = options.listen();
    if (listen == null) {
      throw new UserException("a new node needs an address; add --listen PORT");
    }
    return options.seeds().isEmpty() ? found(listen) : join(listen);
  }

  private NodeFile found(NodeAddress listen) {
    List<NodeAddress> founders = options.founders();
    int id = founders.indexOf(listen);
    if (id < 0 || founders.stream().map(loop.options()::resolve).distinct().count() < founders.size()
        || (founders.size() > 1 && founders.stream().anyMatch(address -> address.port() == 0))) {
      throw new UserException("--new must list every node once, with a fixed port, including " + listen);
    }
    NodeSettings settings = NodeSettings.ofNewCluster(given);
    // No founder serves before it has met all the others.
    if (otherFounders(settings, id).stream().anyMatch(NodeReport::isServing)) {
      throw new UserException(options.directory() + " is unexpectedly empty: node " + id + " has run before; check the "
          + "path, or " + NodeDirectory.REPLACE + id);
    }
    Member member = TopologySettings.siteOf(settings.effective(), id).member(id, loop.reserve(listen));
    return new NodeFile(member, List.of(), Layout.NOBODY, tls, List.of(), settings);
  }

  /// The reports of the other founders that run. Refuses settings that differ from theirs.
  Collection<NodeReport> otherFounders(NodeSettings settings, int id) {
    List<NodeAddress> others = new ArrayList<>(settings.founders());
    others.remove(id);
    Map<NodeAddress, NodeReport> reports = control.describeAll(others);
    reports.forEach(
        (address, report) -> new NodeSettings(report.settings()).checkSameCluster(settings, "the node at " + address));
    return reports.values();
  }

  private NodeFile join(NodeAddress listen) {
    NodeReport seed = control.describeAny(options.seeds());
    Layout layout = seed.layout();
    NodeSettings inherited = new NodeSettings(seed.settings());
    NodeSettings settings = inherited.with(given);
    inherited.checkSameCluster(settings, "the cluster");
    int id = layout.idBound();
    int replacedId = options.replacedId();
    Site site = TopologySettings.siteOf(settings.effective(), id);
    for (Member member : layout.view().members()) {
      if (member.id() == replacedId) {
        site = Site.of(member);
        if (!control.describeAll(List.of(member.address())).isEmpty()) {
          throw new UserException("node " + replacedId + " is running; stop it first, or have it leave");
        }
      } else if (member.address().equals(listen)) {
        throw new UserException(options.directory() + " is empty, but " + listen + " is the address of node "
            + member.id() + "; use another address, or add --replace " + member.id() + " if its data are lost");
      }
    }
    Member member = options.site().apply(site).member(id, loop.reserve(listen));
    if (Transitions.towards(layout, ChangeRequest.join(member, 0, replacedId)) == null) {
      throw new UserException("another membership change is in progress (" + layout.describe() + "); retry after it");
    }
    return new NodeFile(member, options.seeds(), replacedId, tls, List.of(), settings);
  }
}
