/// Expands an experiment and a command line into a plan, by applying the rules and checks of the other layers in order.
///
/// It is the highest layer. It must not know how a cell runs, or how a plan is printed.
@NullMarked
package org.rumbench.harness.plan.planner;

import org.jspecify.annotations.NullMarked;
