/// The rules and most keys of the system under test: cluster, hosts, device, memory budget, faults and membership changes.
///
/// `run`, `node` and `ycsb` share it. It must not know the experiment file, the method or a cell.
@NullMarked
package org.rumbench.harness.plan.store;

import org.jspecify.annotations.NullMarked;
