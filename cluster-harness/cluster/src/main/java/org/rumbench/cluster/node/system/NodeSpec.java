package org.rumbench.cluster.node.system;

import java.util.function.Function;
import org.rumbench.cluster.membership.Site;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.runtime.Environment;
import org.rumbench.storage.Storage;

/// What one embedded node is made of.
///
/// @param storage opens its directory, given its environment; the cluster closes it
/// @param engine  its engine
/// @param site    its rack, data centre and weight
public record NodeSpec(Function<Environment, Storage> storage, ReplicaSpec engine, Site site) {
  /// A node at [Site#DEFAULT].
  public NodeSpec(Function<Environment, Storage> storage, ReplicaSpec engine) {
    this(storage, engine, Site.DEFAULT);
  }
}
