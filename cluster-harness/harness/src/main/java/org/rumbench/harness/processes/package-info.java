/// `target=processes`: one JVM for each node, controlled by the cell through its standard input and output.
///
/// Requests and replication use loopback TCP. The pipes carry counters and commands, and end a node with its parent.
@NullMarked
package org.rumbench.harness.processes;

import org.jspecify.annotations.NullMarked;
