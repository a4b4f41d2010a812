package org.rumbench.harness.node;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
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
import org.rumbench.harness.plan.TopologySettings;
import org.rumbench.harness.plan.catalogue.NodeSettings;
import org.rumbench.harness.plan.engines.ExternalModule;

/// Decides who a node is, from its command line, its directory and the running members, and reserves its address.
/// It writes nothing.
final class Bootstrap {
  /// How long a hung peer can delay a restart.
  private static final long PEER_TIMEOUT_MILLIS = 3_000;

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
    // To a node that has served, a seed is only a contact point, for when the addresses that it knows have changed.
    boolean isOtherJoin = !options.seeds().isEmpty() && ((stored.seeds().isEmpty() && !stored.hasServed())
        || options.replacedId() != stored.replacedId() || !options.site().apply(Site.of(member)).equals(Site.of(member)));
    if (isOtherFounder || isOtherJoin) {
      throw new UserException(owner + "; restart it without --new and --join, or give a new directory");
    }
    List<NodeAddress> known = Stream.of(options.seeds(), stored.seeds(), settings.founders()).flatMap(List::stream)
        .filter(address -> !address.equals(listen) && address.port() != 0).distinct().toList();
    control.describeAll(known, PEER_TIMEOUT_MILLIS).forEach((address, other) -> {
      // An unrelated cluster may use an address that this one has given up.
      boolean isMeant = options.seeds().contains(address) || (other.isServing()
          && other.layout().view().members().stream().anyMatch(each -> each.address().equals(listen)));
      if (isMeant && !other.config().name().equals(settings.clusterName())) {
        throw otherCluster(address);
      }
    });
    return new NodeFile(Site.of(member).member(member.id(), loop.reserve(listen)),
        options.seeds().isEmpty() ? stored.seeds() : options.seeds(), stored.replacedId(), tls, stored.expected(),
        settings);
  }

  private UserException otherCluster(NodeAddress address) {
    return new UserException(options.directory() + " belongs to another cluster than the node at " + address
        + "; correct the path, or stop that node");
  }

  /// The first start, on an empty directory. Empty while a founder has to wait for the first, which names the cluster.
  Optional<NodeFile> create() {
    if (options.founders().isEmpty() && options.seeds().isEmpty()) {
      throw new UserException(options.directory() + " is empty; check the path, or add --new to create a cluster, "
          + "--join to join one, or --join and --replace for a node that lost its data");
    }
    NodeAddress listen = options.listen();
    if (listen == null) {
      throw new UserException("a new node needs an address; add --listen PORT");
    }
    return options.seeds().isEmpty() ? found(listen) : Optional.of(join(listen));
  }

  private Optional<NodeFile> found(NodeAddress listen) {
    List<NodeAddress> founders = options.founders();
    int id = founders.indexOf(listen);
    if (id < 0 || founders.stream().map(loop.options()::resolve).distinct().count() < founders.size()
        || (founders.size() > 1 && founders.stream().anyMatch(address -> address.port() == 0))) {
      throw new UserException("--new must list every node once, with a fixed port, including " + listen);
    }
    NodeSettings settings = NodeSettings.ofNewCluster(given);
    Collection<NodeReport> others = otherFounders(settings, id);
    // No founder serves before it has met all the others.
    if (others.stream().anyMatch(NodeReport::isServing)) {
      throw new UserException(options.directory() + " is unexpectedly empty: node " + id + " has run before; check the "
          + "path, or " + NodeDirectory.REPLACE + id);
    }
    if (id > 0 && others.isEmpty()) {
      return Optional.empty();
    }
    String name = others.isEmpty() ? UUID.randomUUID().toString() : others.iterator().next().config().name();
    Member member = TopologySettings.siteOf(settings.effective(), id).member(id, loop.reserve(listen));
    return Optional.of(
        new NodeFile(member, List.of(), Layout.NOBODY, tls, List.of(), settings.with(Map.of(NodeSettings.NAME, name))));
  }

  /// The reports of the other founders that run. Refuses settings that differ from theirs.
  Collection<NodeReport> otherFounders(NodeSettings settings, int id) {
    List<NodeAddress> others = new ArrayList<>(settings.founders());
    others.remove(id);
    Map<NodeAddress, NodeReport> reports = control.describeAll(others);
    reports.forEach((address, report) -> {
      new NodeSettings(report.settings()).checkSameCluster(settings, "the node at " + address);
      if (settings.texts().containsKey(NodeSettings.NAME) && !report.config().name().equals(settings.clusterName())) {
        throw otherCluster(address);
      }
    });
    return reports.values();
  }

  private NodeFile join(NodeAddress listen) {
    NodeReport seed = control.describeAny(options.seeds());
    Layout layout = seed.layout();
    NodeSettings inherited = new NodeSettings(seed.settings());
    NodeSettings settings = inherited.with(given);
    inherited.checkSameCluster(settings, "the cluster");
    settings.texts().forEach((key, text) -> {
      if (ExternalModule.namesFile(key) && !text.equals("-") && !given.containsKey(key)) {
        throw new UserException("the seed sets " + key + ", which is never taken from another node; give yours with --set");
      }
    });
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
