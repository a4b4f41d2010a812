/// The stored cluster view: members, partition tables, and the steps from one epoch to the next.
/// 
/// Pure: it knows nothing of connections, liveness or storage.
@NullMarked
package org.rumbench.cluster.topology;

import org.jspecify.annotations.NullMarked;
