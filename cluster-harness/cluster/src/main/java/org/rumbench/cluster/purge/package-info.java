/// The only part of a cluster that destroys data: moves the purge fence, and discards moved partitions. Both act only
/// on a durable view. Everything runs on the node's loop. See docs/internals/deletes.md.
@NullMarked
package org.rumbench.cluster.purge;

import org.jspecify.annotations.NullMarked;
