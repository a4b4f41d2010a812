/// Refusals, notices and the names of workloads, for points whose settings are complete.
///
/// It changes no setting, and must not know the planner or the finished plan.
@NullMarked
package org.rumbench.harness.plan.check;

import org.jspecify.annotations.NullMarked;
