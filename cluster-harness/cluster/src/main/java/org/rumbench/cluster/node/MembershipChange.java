package org.rumbench.cluster.node;

import org.rumbench.runtime.Completion;

/// A join, leave or replacement that was asked for.
///
/// @param nodeId the node that joins, or else the one that leaves
/// @param done   completes with the final view; fails with one line if the change is refused or aborted
public record MembershipChange(int nodeId, Completion done) {}
