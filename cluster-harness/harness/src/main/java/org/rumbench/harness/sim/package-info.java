/// Seeded runs of the cluster simulator for the `sim` command. They check correctness and write no run record.
@NullMarked
package org.rumbench.harness.sim;

import org.jspecify.annotations.NullMarked;
