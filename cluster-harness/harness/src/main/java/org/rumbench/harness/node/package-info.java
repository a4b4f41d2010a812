/// A standalone node, as `rumbench node` runs it: its directory, how it enters a cluster, and its control requests.
@NullMarked
package org.rumbench.harness.node;

import org.jspecify.annotations.NullMarked;
