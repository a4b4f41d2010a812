package org.rumbench.harness.node;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.membership.Site;

/// The command line of a node. What is null or empty comes from its directory, its seed or the defaults.
///
/// @param directory  its directory
/// @param listen     its address
/// @param founders   all members of a new cluster
/// @param seeds      members through which to join
/// @param replacedId the stopped member whose partitions it takes, or [Layout#NOBODY]
/// @param site       applied to the default site of a node that joins
/// @param tls        its TLS directory
/// @param settings   checked settings, with the design as [NodeSettings#ENGINE]
public record NodeOptions(
    Path directory, @Nullable NodeAddress listen, List<NodeAddress> founders, List<NodeAddress> seeds, int replacedId,
    UnaryOperator<Site> site, @Nullable Path tls, Map<String, String> settings) {}
