/// Blocking clients of a cluster whose nodes run in other processes.
@NullMarked
package org.rumbench.cluster.client.system;

import org.jspecify.annotations.NullMarked;
