/// The workload or the trace that settings describe, and the work of each phase.
///
/// It must not know the store that serves the workload, or the experiment file.
@NullMarked
package org.rumbench.harness.plan.workload;

import org.jspecify.annotations.NullMarked;
