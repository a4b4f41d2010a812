/// What a setting is: keys, their values and origins, phases, and what studies and targets add to a plan.
///
/// It is the lowest layer of the planner, and has the types that plugins see. It must not know the designs, the
/// workload, the experiment file or a cell. Nothing in this package or below it runs a measurement.
@NullMarked
package org.rumbench.harness.plan;

import org.jspecify.annotations.NullMarked;
