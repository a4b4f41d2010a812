/// Anti-entropy with Merkle trees, which also transfers partitions to a new owner.
/// The leader of a `Round` has each node build a `MerkleForest` in its `Session`. Each receiver then runs a `Pull`
/// against a `RecordSource` on each of its sources, and fsyncs. Source: DeCandia et al., *Dynamo*, SOSP 2007, 4.7.
@NullMarked
package org.rumbench.cluster.antientropy;

import org.jspecify.annotations.NullMarked;
