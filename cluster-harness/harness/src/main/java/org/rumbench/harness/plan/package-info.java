/// What a setting is: keys, their values and origins, phases and their rates, and what studies and targets add.
///
/// It is the lowest layer of the planner, and has the types that plugins see, among them consistency levels and the
/// shares of drivers. It must not know the designs, the workload, the experiment file or a cell.
@NullMarked
package org.rumbench.harness.plan;

import org.jspecify.annotations.NullMarked;
